package dev.ordeal.checkers.anomalies.internal;

import dev.ordeal.checkers.internal.catalogue.AnomalyCatalogue;
import dev.ordeal.checkers.internal.catalogue.SharedFix;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Looks up the anomalies that the built-in checkers report, by their names and aliases. */
public final class AnomalyTable {

  private static final Map<String, AnomalyKind> BY_NAME = read();

  private AnomalyTable() {}

  /** Returns all kinds of anomaly, grouped by topic. */
  public static Collection<AnomalyKind> all() {
    return BY_NAME.values();
  }

  /**
   * Returns the kind of anomaly with the given name, or empty if there is none, as for most
   * anomalies of custom checkers.
   */
  public static Optional<AnomalyKind> named(String name) {
    return Optional.ofNullable(BY_NAME.get(name));
  }

  /** Returns the usual fix as Markdown. It names the {@link #sharedFixes} by their titles. */
  public static String fix(AnomalyKind kind) {
    return SharedFix.replaceIn(AnomalyCatalogue.fixOf(kind.name()), (words, _) -> words);
  }

  /** Returns the title and the text of each shared fix that the usual {@link #fix} names. */
  public static List<String> sharedFixes(AnomalyKind kind) {
    return SharedFix.in(AnomalyCatalogue.fixOf(kind.name())).stream()
        .map(one -> one.title() + ": " + one.text())
        .toList();
  }

  /**
   * Returns whether {@code requested} is the name, a formal name or an alias of the anomaly {@code
   * name}.
   */
  public static boolean isCalled(String name, String requested) {
    return name.equals(requested)
        || named(name).filter(kind -> isCalled(kind, requested)).isPresent();
  }

  private static boolean isCalled(AnomalyKind kind, String requested) {
    return kind.alsoCalled().contains(requested)
        || List.of(kind.formalName().split(", ")).contains(requested);
  }

  /** Returns the canonical name for an alias. Any other name is returned unchanged. */
  static String nameOf(String name) {
    return BY_NAME.containsKey(name)
        ? name
        : all().stream()
            .filter(kind -> kind.alsoCalled().contains(name))
            .findFirst()
            .map(AnomalyKind::name)
            .orElse(name);
  }

  private static Map<String, AnomalyKind> read() {
    var kinds = new LinkedHashMap<String, AnomalyKind>();
    AnomalyCatalogue.ENTRIES.forEach((name, one) ->
        kinds.put(
            name,
            new AnomalyKind(
                one.topic(), name, one.formalName(), one.meaning(), one.causes(), one.aliases())));
    return Collections.unmodifiableMap(kinds);
  }
}

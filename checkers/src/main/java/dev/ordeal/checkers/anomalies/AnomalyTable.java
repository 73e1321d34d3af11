package dev.ordeal.checkers.anomalies;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The catalogue of anomalies that the built-in checkers report, loaded from {@code anomalies.txt}.
 *
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public final class AnomalyTable {
  private static final String FILE = "anomalies.txt";
  private static final String TOPIC = "# ";
  private static final String COMMENT = "##";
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

  /**
   * Returns whether {@code asked} is the name, a formal name or an alias of the anomaly {@code
   * name}.
   */
  public static boolean isCalled(String name, String asked) {
    return name.equals(asked) || named(name).filter(kind -> isCalled(kind, asked)).isPresent();
  }

  private static boolean isCalled(AnomalyKind kind, String asked) {
    return kind.alsoCalled().contains(asked)
        || List.of(kind.formalName().split(", ")).contains(asked);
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
    String topic = "";
    for (String line : lines()) {
      if (line.startsWith(TOPIC)) {
        topic = line.substring(TOPIC.length());
      } else if (!line.isBlank() && !line.startsWith(COMMENT)) {
        AnomalyKind kind = kind(topic, line);
        kinds.put(kind.name(), kind);
      }
    }
    return Collections.unmodifiableMap(kinds);
  }

  private static AnomalyKind kind(String topic, String line) {
    var cells = Arrays.stream(line.split("\\|")).map(cell -> cell.strip()).toList();
    var alsoCalled = orNothing(cells.get(4));
    return new AnomalyKind(
        topic,
        cells.get(0),
        orNothing(cells.get(1)),
        cells.get(2),
        cells.get(3),
        alsoCalled.isEmpty() ? List.of() : List.of(alsoCalled.split(", ")));
  }

  private static String orNothing(String cell) {
    return cell.equals("-") ? "" : cell;
  }

  private static List<String> lines() {
    var lines = new ArrayList<String>();
    try (var in = Objects.requireNonNull(AnomalyTable.class.getResourceAsStream(FILE), FILE);
        var reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
      reader.lines().forEach(lines::add);
    } catch (IOException e) {
      throw new UncheckedIOException(FILE + " cannot be read from the class path", e);
    }
    return lines;
  }
}

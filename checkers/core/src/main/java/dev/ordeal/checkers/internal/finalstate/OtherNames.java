package dev.ordeal.checkers.internal.finalstate;

import dev.ordeal.checkers.Verdict;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The names that also fit the violations of one verdict, and that assertions therefore accept. A
 * fractured commit, for example, may have been found as a read skew.
 */
public final class OtherNames {
  private static final String STAT = "other-names";

  private OtherNames() {}

  /** Returns a copy of a verdict whose statistics list the names. */
  public static Verdict add(Verdict verdict, Set<String> names) {
    var stats = new LinkedHashMap<String, @Nullable Object>(verdict.stats());
    var all =
        new LinkedHashSet<Object>(stats.get(STAT) instanceof List<?> known ? known : List.of());
    all.addAll(names);
    stats.put(STAT, List.copyOf(all));
    return names.isEmpty() ? verdict : verdict.withStats(stats);
  }

  /** Returns whether an invalid verdict, or one of its parts, lists a name. */
  public static boolean include(Verdict verdict, String name) {
    return !verdict.anomalies().isEmpty()
        && (verdict.stats().get(STAT) instanceof List<?> names && names.contains(name)
            || verdict.parts().values().stream().anyMatch(part -> include(part, name)));
  }
}

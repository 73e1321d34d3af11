package dev.ordeal.results.run;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.history.History;
import java.util.LinkedHashMap;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The prefix of a history that a verdict covers when the rest proves nothing. After a machine is
 * lost, for example, it is unknown what its nodes did.
 *
 * @param until the last op time that is covered, in nanoseconds since the run began
 */
public record JudgedPart(long until) {
  private static final String UNTIL = "judged-until";

  /** Returns the prefix that a verdict covers, or empty if it covers the whole history. */
  public static Optional<JudgedPart> of(Verdict verdict) {
    return verdict.stats().get(UNTIL) instanceof Number until
        ? Optional.of(new JudgedPart(until.longValue()))
        : Optional.empty();
  }

  /**
   * Returns whether a statistic is the internal one that stores the prefix, which is not displayed.
   */
  public static boolean isStat(String name) {
    return name.equals(UNTIL);
  }

  /** Returns the ops of a history up to and including the time {@code until}. */
  public History in(History history) {
    return History.of(history.stream().takeWhile(op -> op.time() <= until).toList());
  }

  /** Returns a copy of the verdict that records that it covers only this prefix. */
  public Verdict told(Verdict verdict) {
    var stats = new LinkedHashMap<String, @Nullable Object>(verdict.stats());
    stats.put(UNTIL, until);
    return verdict.withStats(stats);
  }
}

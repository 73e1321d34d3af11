package dev.ordeal.results.run.internal;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.history.History;
import java.util.LinkedHashMap;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The initial part of a history to which a verdict applies, when the rest of the history cannot be
 * trusted. For example, after Ordeal loses a machine, it is unknown what the nodes on that machine
 * did, so only the operations up to then are checked.
 *
 * @param until the time up to which operations were checked, in nanoseconds since the run began
 */
public record JudgedPart(long until) {
  private static final String UNTIL = "judged-until";

  /**
   * Returns the initial part of the history to which a verdict applies, or empty if the verdict
   * applies to the whole history.
   */
  public static Optional<JudgedPart> of(Verdict verdict) {
    return verdict.stats().get(UNTIL) instanceof Number until
        ? Optional.of(new JudgedPart(until.longValue()))
        : Optional.empty();
  }

  /**
   * Returns whether {@code name} is the key under which a verdict's statistics record the time up
   * to which the history was checked. That entry is internal, and is not displayed.
   */
  public static boolean isStat(String name) {
    return name.equals(UNTIL);
  }

  /** Returns the ops of a history up to and including the time {@code until}. */
  public History in(History history) {
    return History.of(history.stream().takeWhile(op -> op.time() <= until).toList());
  }

  /**
   * Returns a copy of the verdict whose statistics record that the history was checked only up to
   * the time {@code until}.
   */
  public Verdict told(Verdict verdict) {
    var stats = new LinkedHashMap<String, @Nullable Object>(verdict.stats());
    stats.put(UNTIL, until);
    return verdict.withStats(stats);
  }
}

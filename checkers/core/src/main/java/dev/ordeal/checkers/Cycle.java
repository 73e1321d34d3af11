package dev.ordeal.checkers;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A dependency cycle: each transaction must precede the next one and the last must precede the
 * first, so they have no serial order. A verdict stores its cycles as plain data in its {@link
 * Verdict#stats} under {@link #STAT}, and {@link #in} reads them.
 *
 * @param steps the dependency from each transaction to the next
 */
public record Cycle(List<Step> steps) {
  /**
   * The key under which a verdict's statistics store the transaction dependency cycles. The value
   * is a list with one entry per cycle, in the format of {@link #plain}.
   */
  public static final String STAT = "cycles";

  /** Creates a cycle with a copy of the list. */
  public Cycle {
    steps = List.copyOf(steps);
  }

  /** Why a transaction must come before the next one. */
  public enum Reason {
    /** The next transaction read a write of this one (a write-read dependency). */
    SAW,
    /** The next transaction overwrote or appended to a write of this one (write-write). */
    OVERWROTE,
    /** This transaction did not see a write of the next one (a read-write anti-dependency). */
    MISSED,
    /** This transaction had ended when the next one began (a real-time dependency). */
    ENDED_BEFORE
  }

  /**
   * The dependency from one transaction to the next.
   *
   * @param transaction the position of the transaction's invocation in the history
   * @param reason why the transaction must precede the next one
   * @param because the reason as a sentence that names the key and the value
   */
  public record Step(int transaction, Reason reason, String because) {}

  /**
   * Returns this dependency cycle as JSON-like lists and maps, so that it can be stored in the
   * statistics of a verdict.
   */
  public List<Map<String, Object>> plain() {
    return steps.stream()
        .map(step ->
            Map.<String, Object>of(
                "transaction",
                (long) step.transaction,
                "reason",
                step.reason.name().toLowerCase(Locale.ROOT),
                "because",
                step.because))
        .toList();
  }

  /**
   * Returns the transaction dependency cycles that are stored in a verdict, or in the verdicts that
   * it is composed of. Malformed entries are skipped.
   */
  public static List<Cycle> in(Verdict verdict) {
    var cycles = new ArrayList<Cycle>();
    if (verdict.stats().get(STAT) instanceof List<?> all) {
      for (Object one : all) {
        if (one instanceof List<?> plain) {
          cycles.add(new Cycle(plain.stream().flatMap(Cycle::step).toList()));
        }
      }
    }
    verdict.parts().values().forEach(part -> cycles.addAll(in(part)));
    return cycles;
  }

  private static Stream<Step> step(Object plain) {
    if (plain instanceof Map<?, ?> map
        && map.get("transaction") instanceof Long at
        && map.get("because") instanceof String because) {
      return Stream.of(Reason.values())
          .filter(reason -> reason.name().equalsIgnoreCase(String.valueOf(map.get("reason"))))
          .map(reason -> new Step(at.intValue(), reason, because));
    }
    return Stream.empty();
  }
}

package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Gap;
import dev.ordeal.history.Op;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Something that a rule cannot know about some operations, and that may explain an anomaly. Only
 * the judge acts on a doubt: it replaces each anomaly that the doubt weakens by its finding.
 *
 * @param concerns selects the ops that are in doubt
 * @param mayExplain selects the kinds of anomalies that could follow from that
 * @param finding returns the finding that replaces an anomaly
 */
public record Doubt(
    Predicate<Op> concerns, Predicate<Anomaly> mayExplain, Function<Anomaly, Gap> finding) {
  /** Returns a doubt about what some ops mean, which may explain any kind of anomaly. */
  public static Doubt about(Predicate<Op> ops, Gap finding) {
    return new Doubt(ops, _ -> true, _ -> finding);
  }

  /** Returns whether this doubt concerns the witness of an anomaly, and may explain it. */
  public boolean weakens(Anomaly anomaly) {
    return mayExplain.test(anomaly) && anomaly.witness().stream().anyMatch(concerns);
  }
}

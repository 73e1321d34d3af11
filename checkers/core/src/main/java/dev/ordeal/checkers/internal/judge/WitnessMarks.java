package dev.ordeal.checkers.internal.judge;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.rules.Reads;
import dev.ordeal.checkers.vocabulary.ImportTraits;
import dev.ordeal.history.Op;
import dev.ordeal.history.formats.Mapping;
import java.util.ArrayList;
import java.util.function.Predicate;

/**
 * Marks the suspects in the witnesses of an imported history, for the checkers that only find where
 * it breaks. Any read of a cycle may be the wrong one, and either of two acquires.
 */
final class WitnessMarks {
  /** More marks than these do not fit on a screen. */
  private static final int SHOWN_MARKS = 8;

  private WitnessMarks() {}

  static Verdict addedTo(Verdict verdict, Reads reads) {
    var marked = verdict.anomalies().stream().map(one -> marked(one, reads)).toList();
    return new Verdict(
        verdict.validity(),
        marked,
        verdict.reason(),
        verdict.evidence(),
        verdict.stats(),
        verdict.parts(),
        verdict.counts());
  }

  private static Anomaly marked(Anomaly anomaly, Reads reads) {
    boolean hasCycles =
        reads.vocabulary().functions().contains("txn")
            || ImportTraits.of(reads.vocabulary()).contains(Mapping.Trait.SESSIONS);
    Predicate<Op> isSuspect =
        anomaly.name().equals("mutual-exclusion")
            ? op -> op.f().equals(anomaly.breaks().f())
            : op -> hasCycles && reads.observes(op);
    var suspects =
        new ArrayList<>(
            anomaly.witness().stream()
                .filter(op -> op.type() == Op.Type.OK)
                .filter(isSuspect)
                .toList());
    if (suspects.isEmpty() || suspects.size() > SHOWN_MARKS || Suspects.of(anomaly).size() > 1) {
      return anomaly;
    }
    Op breaks =
        suspects.contains(anomaly.breaks()) ? anomaly.breaks() : suspects.get(suspects.size() - 1);
    suspects.remove(breaks);
    return Suspects.add(
        new Anomaly(
            anomaly.name(), anomaly.because(), anomaly.witness(), anomaly.argument(), breaks),
        suspects);
  }
}

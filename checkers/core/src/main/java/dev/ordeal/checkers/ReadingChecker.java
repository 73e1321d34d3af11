package dev.ordeal.checkers;

import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.custom.CustomCode;
import dev.ordeal.checkers.vocabulary.Misunderstanding;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.checkers.vocabulary.internal.Rejections;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;

/**
 * A checker that first validates a history's operations and converts them to the format that the
 * check expects. The verdict is unknown if an operation cannot be converted. Witnesses show the ops
 * as they were recorded, not as they were converted.
 */
record ReadingChecker(
    Vocabulary vocabulary, Function<Reading, Verdict> judge, boolean hasCustomCode)
    implements Checker, CustomCode {
  /** Creates a checker that gives another one the history as a vocabulary reads it. */
  ReadingChecker(Vocabulary vocabulary, Checker inner) {
    this(vocabulary, inner::judge, CustomCode.isIn(inner));
  }

  @Override
  public Verdict check(History history) {
    Reading reading = vocabulary.read(history, Budget::spend);
    var objection = reading.objection();
    if (objection.isPresent()) {
      return Verdict.unknown(Gap.Cause.UNREADABLE_HISTORY, objection.get());
    }
    Verdict verdict = judge.apply(reading);
    if (verdict.validity() == Validity.INVALID) {
      var unparsed = reading.unparsed(witnesses(verdict));
      if (unparsed.isPresent()) {
        return Verdict.unknown(Gap.Cause.UNREADABLE_HISTORY, unparsed.get().text());
      }
      var rejections = Rejections.in(reading);
      if (!rejections.isEmpty()) {
        return confirmed(verdict, reading, rejections);
      }
    }
    return reading.plain() == reading.recorded() ? verdict : recorded(verdict, reading);
  }

  /** Keeps an invalid verdict only if it does not depend on what suspected rejections mean. */
  private Verdict confirmed(Verdict verdict, Reading reading, Rejections rejections) {
    Reading failed = rejections.asFailed();
    Verdict other = judge.apply(failed);
    boolean isInWitness = rejections.areIn(witnesses(verdict));
    Misunderstanding doubt = rejections.description();
    if (other.validity() == Validity.VALID || other.validity() == Validity.UNKNOWN && isInWitness) {
      return Verdict.unknown(Gap.Cause.CHECK_UNDECIDED, doubt.text());
    }
    if (!isInWitness) {
      return recorded(verdict, reading);
    }
    var note =
        Evidence.noting(
            doubt.because() + ". The history is invalid whether such operations failed or not.");
    return (rejections.includeAcquire() ? recorded(other, failed) : recorded(verdict, reading))
        .withEvidence(note);
  }

  private static List<Op> witnesses(Verdict verdict) {
    return verdict.anomalies().stream().flatMap(one -> one.witness().stream()).toList();
  }

  private static Verdict recorded(Verdict verdict, Reading reading) {
    var parts = new LinkedHashMap<String, Verdict>();
    verdict.parts().forEach((name, part) -> parts.put(name, recorded(part, reading)));
    return new Verdict(
        verdict.validity(),
        verdict.anomalies().stream().map(one -> recorded(one, reading)).toList(),
        verdict.reason(),
        verdict.evidence(),
        verdict.stats(),
        parts,
        verdict.counts());
  }

  private static Anomaly recorded(Anomaly anomaly, Reading reading) {
    return new Anomaly(
        anomaly.name(),
        anomaly.because(),
        anomaly.witness().stream().map(reading::recorded).toList(),
        anomaly.argument(),
        reading.recorded(anomaly.breaks()));
  }

  @Override
  public Verdict judge(Reading reading) {
    return judge.apply(reading);
  }
}

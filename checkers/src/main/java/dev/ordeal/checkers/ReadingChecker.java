package dev.ordeal.checkers;

import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.history.History;
import java.util.LinkedHashMap;
import java.util.function.Function;

/**
 * A checker that first validates a history's operations and converts them to the format that the
 * check expects. The verdict is unknown if an operation cannot be converted. Witnesses show the ops
 * as they were recorded, not as they were converted.
 */
record ReadingChecker(Vocabulary vocabulary, Function<Reading, Verdict> judge) implements Checker {

  @Override
  public Verdict check(History history) {
    Reading reading = vocabulary.read(history);
    var objection = reading.objection();
    if (objection.isPresent()) {
      return Verdict.unknown(objection.get());
    }
    Verdict verdict = judge.apply(reading);
    if (verdict.validity() == Validity.INVALID) {
      var witnesses = verdict.anomalies().stream().flatMap(one -> one.witness().stream()).toList();
      var unparsed = reading.unparsed(witnesses);
      if (unparsed.isPresent()) {
        return Verdict.unknown(unparsed.get().text());
      }
    }
    return reading.plain() == reading.recorded() ? verdict : recorded(verdict, reading);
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

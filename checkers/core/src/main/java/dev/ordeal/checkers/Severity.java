package dev.ordeal.checkers;

import dev.ordeal.checkers.internal.catalogue.AnomalyTrait;
import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.RunEvent;
import java.util.Comparator;
import java.util.List;

/** The severity of an anomaly. A verdict lists its anomalies in this order. */
enum Severity {
  DATA_LOSS,
  OVERWRITE,
  OTHER,
  HANG,
  CONSEQUENCE;

  /** Data loss is recognised by a prefix, so that it includes the anomalies of custom checkers. */
  static Severity of(String name) {
    if (AnomalyTrait.OVERWRITE.isOf(name)) {
      return OVERWRITE;
    }
    if (name.startsWith("lost-") || name.startsWith("vanished-")) {
      return DATA_LOSS;
    }
    if (AnomalyTrait.HANG.isOf(name)) {
      return HANG;
    }
    return AnomalyTrait.CONSEQUENCE.isOf(name) ? CONSEQUENCE : OTHER;
  }

  /** Returns the anomalies with the most severe first; equally severe ones keep their order. */
  static List<Anomaly> ranked(List<Anomaly> anomalies) {
    return anomalies.stream()
        .sorted(Comparator.comparing(Severity::precedesLoad).thenComparing(one -> of(one.name())))
        .toList();
  }

  /** A failed first start concerns another cluster than the history does, and so comes last. */
  private static boolean precedesLoad(Anomaly anomaly) {
    return anomaly.breaks().isNemesis()
        && EventCodec.mayHold(anomaly.breaks().f(), RunEvent.FirstStart.class);
  }
}

package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.RunEvent.Outage;
import dev.ordeal.checkers.internal.events.Survival;
import dev.ordeal.checkers.internal.experiments.Goals;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Reports the outages under a loss of nodes that their cluster is declared to survive. */
public final class AvailabilityRule {
  /** The name of the anomaly. */
  public static final String ANOMALY = "unavailable";

  private AvailabilityRule() {}

  /** Returns an anomaly for each such outage. */
  public static Verdict check(RunFacts facts) {
    History history = facts.history();
    return Verdict.of(
        Events.all(history, Outage.class)
            .filter(one -> one.event().isViolation())
            .map(one -> anomaly(one.event(), one.op(), history))
            .toList());
  }

  private static Anomaly anomaly(Outage outage, Op mark, History history) {
    Survival survival = outage.survival().orElseThrow();
    String loss =
        "%s must survive the loss of %s, but "
            .formatted(outage.service(), String.join(" and ", survival.lost()));
    if (!outage.isTooLong()) {
      int changes = outage.leaderChanges().orElse(0);
      String text = "its leader changed %d times during the fault, and kept changing";
      return Anomaly.of(ANOMALY, loss + text.formatted(changes), mark);
    }
    List<Op> witness =
        outage.witness().stream()
            .filter(at -> at < mark.index())
            .flatMap(at -> Stream.of(at, history.partner(at)))
            .filter(at -> at >= 0 && at < mark.index())
            .sorted()
            .map(history::get)
            .toList();
    Duration longest = outage.longest().orElse(outage.complete());
    String text =
        "%s at the other nodes for %s%s; the limit is %s"
            .formatted(
                longest.equals(outage.complete()) && !witness.isEmpty()
                    ? "no " + witness.get(0).f() + " succeeded"
                    : "some operations kept failing or waiting",
                survival.isServing() ? "" : "at least ",
                Goals.seconds(longest),
                Goals.seconds(survival.limit()));
    int changes = outage.leaderChanges().orElse(0);
    text += changes > 1 ? ". The leader changed " + changes + " times" : "";
    return new Anomaly(ANOMALY, loss + text, witness.isEmpty() ? List.of(mark) : witness);
  }
}

package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.facts.LoadEnd;
import dev.ordeal.checkers.internal.facts.Requests;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.PassedCheck;
import dev.ordeal.history.History;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Reports a generator, or a part of one, that ended before most faults. Those faults could not
 * damage what it writes, or it could not read what they damaged.
 */
public final class GeneratorRule {
  private static final String FIX =
      ": add .repeat() to it, or remove .limit(...). The trial stops it.";

  private final History history;
  private final List<AppliedFault> faults;

  /** The operations of the generator, without those of the checks and of the final phase. */
  private final Requests load;

  private GeneratorRule(RunFacts facts) {
    history = facts.history();
    faults = facts.timeline().faults().stream().filter(AppliedFault::isConfirmed).toList();
    var ofChecks = new BitSet();
    PassedCheck.in(history).forEach(check -> ofChecks.set(check.began(), check.ended()));
    int end = facts.timeline().endOfMainPhase();
    load = Requests.in(history).load().where(at -> at < end && !ofChecks.get(at));
  }

  /** Returns a finding for the generator, or one for each function that it stopped invoking. */
  public static Evidence check(RunFacts facts) {
    LoadEnd end = LoadEnd.in(facts.recorded());
    if (end.whole() >= 0) {
      return Evidence.missing(new GeneratorRule(facts).ofWhole(end));
    }
    return end.parts().isEmpty()
        ? Evidence.none()
        : Evidence.missing(new GeneratorRule(facts).ofParts(end, facts));
  }

  private List<Gap> ofWhole(LoadEnd end) {
    Requests all = load.where(at -> at < end.whole());
    boolean hasStoppedPlan =
        Events.all(history, RunEvent.Unrecovered.class)
            .anyMatch(mark -> end.isBefore(mark.op().index()));
    if (!hasStoppedPlan && (all.isEmpty() || !missesMostFaults(all))) {
      return List.of();
    }
    String text =
        "The generator ended at %s, after %d operations and before %s"
            .formatted(lastTime(all), all.size(), hasStoppedPlan ? "the plan did" : missed(all));
    return List.of(new Gap(Gap.Cause.GENERATOR_ENDED, text + FIX));
  }

  /** A part that ends before the first fault, together with those beside it, prepares the load. */
  private List<Gap> ofParts(LoadEnd end, RunFacts facts) {
    var gaps = new ArrayList<Gap>();
    load.by(history::f)
        .forEach((f, own) -> {
          if (missesMostFaults(own)
              && end.parts().getOrDefault(f, -1L) > faults.getFirst().began().position()
              && !facts.expected().exempt().contains(f)) {
            String text =
                "The generator of %s ended at %s, before %s"
                    .formatted(f, lastTime(own), missed(own));
            gaps.add(Gap.of(Gap.Cause.GENERATOR_ENDED, f, text + FIX));
          }
        });
    return gaps;
  }

  private long faultsAfter(Requests requests) {
    int end = requests.end(requests.last());
    return faults.stream().filter(fault -> fault.began().position() > end).count();
  }

  private boolean missesMostFaults(Requests requests) {
    return 2 * faultsAfter(requests) > faults.size();
  }

  private String missed(Requests requests) {
    return faultsAfter(requests) == faults.size()
        ? "the first fault"
        : faultsAfter(requests) + " of " + faults.size() + " faults";
  }

  private String lastTime(Requests requests) {
    return Notation.moment(requests.isEmpty() ? 0 : history.time(requests.last()));
  }
}

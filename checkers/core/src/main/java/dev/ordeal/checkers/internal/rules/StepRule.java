package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Evidence.NoteKind;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Gap.Cause;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.Events.Recorded;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.ProbeReason;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.events.RunEvent.AgendaEnd;
import dev.ordeal.checkers.internal.events.RunEvent.Release;
import dev.ordeal.checkers.internal.events.RunEvent.Unrecovered;
import dev.ordeal.checkers.internal.facts.LoadEnd;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.RecordedStep;
import dev.ordeal.history.History;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks that a plan that proceeds in steps reached its end, and lists what did not fit. */
public final class StepRule {
  private static final Gap ENDED_AT_CHECK =
      new Gap(Cause.INTERRUPTED, "The trial ended at a check between two faults.");
  private static final Gap OUT_OF_TIME =
      new Gap(
          Cause.FAULT_NOT_APPLIED,
          "The time ended before the plan had tested each link and service to the end.");

  private static final String NO_FAILOVER =
      "Some outages of the leader ended after a minute without a new one. If the system should fail"
          + " over, check the leader query, or shorten the system's timeouts.";

  private StepRule() {}

  /** Returns the findings and notes about the steps, if the plan has any. */
  public static Evidence check(RunFacts facts) {
    History history = facts.history();
    var gaps = new ArrayList<Gap>();
    var notes = new ArrayList<String>();
    long open =
        Events.all(history, RunEvent.Agenda.class).filter(one -> one.event().isStepwise()).count();
    for (AgendaEnd end : Events.all(history, AgendaEnd.class).map(Recorded::event).toList()) {
      open -= end.isStepwise() && end.untested().isEmpty() ? 1 : 0;
      for (String step : end.missed()) {
        var faults = faultsOf(step, facts);
        if (hadNothingToReject(faults)) {
          notes.add("The " + step + " rejected nothing: " + ProbeReason.ONLY_READS.text() + ".");
        } else if (!hasRejectedLater(faults)) {
          gaps.add(missed(step, faults));
        }
      }
      notes.addAll(omitted(end.omitted()));
    }
    Events.all(history, Unrecovered.class)
        .filter(mark -> !LoadEnd.in(facts.recorded()).isBefore(mark.op().index()))
        .flatMap(one -> history.completion(one.op()).stream())
        .forEach(done -> gaps.add(unrecovered(done.time(), facts)));
    // GeneratorRule reports a check that could not pass because the load had ended.
    if (open > 0
        && gaps.isEmpty()
        && Events.next(history, 0, Unrecovered.class) == history.size()) {
      gaps.add(hasEndedEarly(history) ? ENDED_AT_CHECK : OUT_OF_TIME);
    }
    Events.all(history, RunEvent.Missed.class)
        .forEach(one -> finding(one.event()).ifPresent(gaps::add));
    if (lacksFailover(history)) {
      notes.add(NO_FAILOVER);
    }
    return Evidence.missing(gaps)
        .and(Evidence.noting(NoteKind.UNTESTED, notes))
        .and(GoalRule.check(history));
  }

  /**
   * Returns the finding about an experiment that had no effect, unless it had nothing to affect.
   */
  public static Optional<Gap> finding(RunEvent.Missed missed) {
    String text =
        FaultNotes.sentence(
            "The fault %s was never confirmed%s. Last observation: %s"
                .formatted(
                    missed.kind(),
                    missed.link().isEmpty() ? "" : " on " + missed.link(),
                    missed.observation()));
    Gap gap =
        missed.link().isEmpty()
            ? Gap.of(Cause.FAULT_UNCONFIRMED, missed.kind(), text)
            : Gap.of(Cause.LINK_UNTESTED, missed.link(), text);
    return Optional.of(gap).filter(any -> !missed.kind().isEmpty());
  }

  private static boolean lacksFailover(History history) {
    return Events.all(history, RunEvent.Unwatch.class)
        .anyMatch(one -> one.event().id().text().equals(InjectionId.FAILOVER_WATCH));
  }

  /** Returns whether the system failed a check of its recovery, which ended the load. */
  static boolean hasEndedEarly(History history) {
    int check =
        Events.all(history, RunEvent.RecoveryCheck.class)
            .mapToInt(one -> one.op().index())
            .max()
            .orElse(history.size());
    return (Events.next(history, check, Release.class) < history.size()
            && Events.next(history, check, RunEvent.Recovered.class) == history.size())
        || FinalHeal.isTentative(history, FinalHeal.position(history).orElse(-1))
        || Events.next(history, 0, Unrecovered.class) < history.size();
  }

  private static Gap unrecovered(long time, RunFacts facts) {
    String text =
        facts.timeline().faults().isEmpty()
            ? "A node or a function of the workload had no success by %s, before any fault, so no"
                + " fault was injected. If the system is only slow, raise Trial.recovery."
            : "The system had not recovered from its last fault at %s, so the remaining faults were"
                + " not injected. If it is only slow, raise Trial.recovery or the start timeout.";
    return new Gap(Cause.NODE_NOT_RECOVERED, text.formatted(Notation.moment(time)));
  }

  /** Returns the faults of all runs of the step with this name. */
  private static List<AppliedFault> faultsOf(String name, RunFacts facts) {
    return RecordedStep.in(facts.timeline()).stream()
        .filter(step -> step.event().name().equals(name))
        .flatMap(step -> step.faults().stream())
        .toList();
  }

  /** Returns whether faults that reject writes met requests, all of which were reads. */
  static boolean hadNothingToReject(List<AppliedFault> faults) {
    return faults.stream().anyMatch(AppliedFault::metOnlyReads)
        && faults.stream()
            .allMatch(one -> one.metOnlyReads() || one.probe().reason() == ProbeReason.NO_REQUESTS);
  }

  /** A system that seldom writes may not do so before a later pass. */
  private static boolean hasRejectedLater(List<AppliedFault> faults) {
    return hadNothingToReject(faults.stream().filter(one -> !one.isConfirmed()).toList());
  }

  private static Gap missed(String step, List<AppliedFault> faults) {
    String why =
        faults.stream()
            .filter(one ->
                one.isIneffective() && !one.metOnlyReads() && !one.probe().observation().isEmpty())
            .map(one -> " Last observation: " + FaultNotes.sentence(one.probe().observation()))
            .reduce("", (before, last) -> last);
    return Gap.of(Cause.FAULT_UNCONFIRMED, step, "The " + step + " was never confirmed." + why);
  }

  private static List<String> omitted(List<String> steps) {
    return steps.isEmpty()
        ? List.of()
        : List.of(
            "%d of the experiments did not fit into the trial's time: %s."
                .formatted(steps.size(), String.join(", ", steps)));
  }
}

package dev.ordeal.checkers.internal.judge;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Evidence.NoteKind;
import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.experiments.ExperimentLog;
import dev.ordeal.checkers.internal.experiments.ExperimentRow;
import dev.ordeal.checkers.internal.facts.Inventory;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.history.History;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Derives what a list of experiments has not tested if it is a part of another plan. Such a list
 * has no results of its own, so they are read from the history.
 */
final class NestedList {
  private static final ExperimentLog NO_LOG =
      new ExperimentLog(List.of(), List.of(), List.of(), List.of(), Optional.empty(), "", Map.of());

  private NestedList() {}

  /** Returns a valid verdict with a note for each {@link UntestedGroup}, if the run has a list. */
  static Verdict addedTo(Verdict valid, RunFacts facts) {
    if (!Inventory.isNested(facts.recorded())) {
      return valid;
    }
    Evidence evidence = valid.evidence();
    var share =
        new Untested.Share(NO_LOG, rows(facts.history()), evidence, List.of(facts.recorded()));
    // The obligations of this run give a better reason for those links and faults that have one.
    var groups =
        UntestedGroup.actionable(
            Untested.in(List.of(share)).stream()
                .filter(one -> evidence.obligations().stream().noneMatch(one::isAbout))
                .toList());
    return new Verdict(
        valid.validity(),
        valid.anomalies(),
        valid.reason(),
        Evidence.noting(NoteKind.UNTESTED, groups.stream().map(UntestedGroup::text).toList())
            .and(evidence),
        valid.stats(),
        valid.parts());
  }

  private static List<ExperimentRow> rows(History history) {
    var missed = new HashMap<InjectionId, RunEvent.Missed>();
    Events.all(history, RunEvent.Missed.class)
        .forEach(one -> missed.put(one.event().id(), one.event()));
    var begun =
        Events.all(history, RunEvent.Step.class)
            .map(Events.Recorded::event)
            .map(step ->
                Optional.ofNullable(missed.get(step.id()))
                    .map(why -> row(step.name(), Status.NOT_RUN, why.observation()))
                    .orElseGet(() -> row(step.name(), Status.PASSED, "")));
    var omitted =
        Events.all(history, RunEvent.AgendaEnd.class)
            .flatMap(end -> end.event().omitted().stream())
            .map(name -> row(name, Status.NOT_RUN, "out of time"));
    return Stream.concat(begun, omitted).toList();
  }

  private static ExperimentRow row(String name, Status status, String detail) {
    return new ExperimentRow(name, status, List.of(), detail, "", 0, Optional.empty());
  }
}

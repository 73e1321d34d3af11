package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Evidence.NoteKind;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.internal.Frequencies;
import dev.ordeal.checkers.internal.events.Impact.Caveat;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.Crash;
import dev.ordeal.checkers.internal.timeline.FailedStep;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.KindRecord;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/** Reports the faults that did not happen as planned. */
final class FaultNotes {
  /** A shortfall is worth a note if it concerns at least one in this many faults of a kind. */
  private static final int SHARE = 3;

  private static final String ONLY_KILLS =
      "power-loss only killed the nodes. Use withDisks(), and keep the nodes' data in place.data()";

  private static final String UNUSED_DISKS =
      "Unsynced writes were not tested: power-loss only killed the nodes, because they had"
          + " written no file in their data folders since they became ready.";

  private FaultNotes() {}

  /** Returns the notes as evidence. */
  static Evidence of(FaultTimeline timeline) {
    return Evidence.noting(NoteKind.CRASH, Crash.sentences(Crash.in(timeline)))
        .and(Evidence.noting(NoteKind.UNTESTED, untested(timeline)))
        .and(Evidence.noting(NoteKind.FAILED_STEP, failedHeals(timeline)))
        .and(unsyncedWrites(timeline));
  }

  /** Without disks, a power loss is documented as a kill. With them, the user expects more. */
  private static Evidence unsyncedWrites(FaultTimeline timeline) {
    var kills =
        timeline.kinds().keySet().stream()
            .map(timeline::ofKind)
            .filter(KindRecord::isAppliedAsKill)
            .toList();
    var bypassed =
        timeline.faults().stream()
            .filter(fault -> fault.has(Caveat.DISKS_UNUSED) && !isMadeUpFor(fault, timeline))
            .map(fault -> Gap.of(Gap.Cause.DISKS_BYPASSED, fault.kind(), UNUSED_DISKS))
            .findFirst();
    if (bypassed.isPresent()) {
      return Evidence.missing(List.of(bypassed.get()));
    }
    var loss = Obligation.open(Obligation.Kind.FAULT, "loss of unsynced writes");
    return Evidence.of(kills.isEmpty() ? List.of() : List.of(loss.notApplicable(ONLY_KILLS)));
  }

  /** Returns whether each node of a power loss has met another one, on a disk that was in use. */
  private static boolean isMadeUpFor(AppliedFault unused, FaultTimeline timeline) {
    var tested =
        timeline.faults().stream()
            .filter(fault -> fault.kind().equals(unused.kind()))
            .filter(fault -> !fault.has(Caveat.APPLIED_AS_KILL))
            .flatMap(fault -> fault.impact().targets().nodes().stream())
            .toList();
    return !tested.isEmpty() && tested.containsAll(unused.impact().targets().nodes());
  }

  /** A plan that proceeds in steps has spare injections, and repeats a step that had no effect. */
  private static List<String> untested(FaultTimeline timeline) {
    if (Agenda.in(timeline.history()).isStepwise()) {
      return List.of();
    }
    var notes = new ArrayList<String>();
    var kinds = timeline.kinds().keySet().stream().map(timeline::ofKind).toList();
    kinds.forEach(kind -> unconfirmed(kind).ifPresent(notes::add));
    kinds.forEach(kind -> unapplied(kind).ifPresent(notes::add));
    return notes;
  }

  private static List<String> failedHeals(FaultTimeline timeline) {
    var byKind = new LinkedHashMap<String, List<FailedStep>>();
    for (FailedStep step : timeline.failedHeals()) {
      byKind.computeIfAbsent(step.kind(), any -> new ArrayList<>()).add(step);
    }
    return byKind.values().stream().map(FaultNotes::failedHeal).toList();
  }

  private static String failedHeal(List<FailedStep> steps) {
    FailedStep first = steps.get(0);
    String what = first.kind().isEmpty() ? "final heal" : first.f() + " after " + first.kind();
    String when = steps.size() == 1 ? "at" : steps.size() + " times, first at";
    return sentence(
        "The %s failed %s %s: %s"
            .formatted(what, when, Notation.moment(first.at().time()), first.reason()));
  }

  /**
   * Returns a note if many faults had no effect. If none had one, that is reported as a gap
   * instead.
   */
  private static Optional<String> unconfirmed(KindRecord kind) {
    var observations =
        kind.applied().stream()
            .filter(AppliedFault::isIneffective)
            .map(fault -> fault.probe().observation())
            .toList();
    int confirmed = kind.confirmed().size();
    if (confirmed == 0 || observations.size() * SHARE < kind.applied().size()) {
      return Optional.empty();
    }
    var reasons = observations.stream().filter(text -> !text.isEmpty()).toList();
    return Optional.of(
        sentence(
            "Only %d of %d %s faults took effect%s"
                .formatted(confirmed, kind.applied().size(), kind.kind(), because(reasons))));
  }

  /**
   * Returns a note if many faults were not applied. If none was, that is reported as a gap instead.
   */
  private static Optional<String> unapplied(KindRecord kind) {
    int applied = kind.applied().size();
    int planned = kind.planned();
    if (applied == 0 || (planned - applied) * SHARE < planned) {
      return Optional.empty();
    }
    var reasons = new ArrayList<String>();
    reasons.addAll(Collections.nCopies(kind.skipped(), "the previous one was still in progress"));
    kind.missed().forEach(step -> reasons.add(step.reason()));
    return Optional.of(
        sentence(
            "Only %d of %d planned %s faults were applied%s"
                .formatted(applied, planned, kind.kind(), because(reasons))));
  }

  private static String because(List<String> reasons) {
    return reasons.isEmpty() ? "" : "; " + Frequencies.mostOftenAlike(reasons);
  }

  static String sentence(String text) {
    return text.endsWith(".") || text.endsWith("?") ? text : text + ".";
  }
}

package dev.ordeal.checkers.internal.evidence;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Evidence.NoteKind;
import dev.ordeal.checkers.Evidence.Tally;
import dev.ordeal.checkers.Expectations;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.SuspiciousEndings;
import dev.ordeal.checkers.TriggersOf;
import dev.ordeal.checkers.internal.recovery.AvailabilityMeter;
import dev.ordeal.checkers.timeline.internal.shared.FaultTimeline;
import dev.ordeal.checkers.timeline.internal.shared.PointTable;
import dev.ordeal.checkers.timeline.internal.shared.RecordedFaults;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.shared.Observers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects the evidence of a history: which operations clients ran, and under which faults. */
public final class RunEvidence {
  private static final Gap NO_OPERATIONS =
      new Gap(Gap.Cause.NO_OPERATIONS, "The history contains no client operations.");
  private static final int TYPES = Op.Type.values().length;

  private RunEvidence() {}

  /** Returns the evidence of a run whose plan is known. */
  public static Evidence planned(FaultTimeline timeline, Expectations expected) {
    History history = timeline.history();
    var tallies = tallies(history);
    var gaps = new ArrayList<Gap>();
    if (tallies.isEmpty()) {
      gaps.add(NO_OPERATIONS);
    }
    gaps.addAll(Successes.of(timeline).gaps(tallies, expected));
    var faults = new FaultTallies(timeline, true);
    gaps.addAll(faults.gaps());
    gaps.addAll(missedTriggers(history));
    var agenda = Agenda.of(timeline);
    gaps.addAll(agenda.gaps());
    PointTable.of(timeline).ifPresent(table -> gaps.addAll(missedPoints(table)));
    var standstills = new Standstills(AvailabilityMeter.measure(timeline, expected.exempt()));
    gaps.addAll(standstills.gaps());
    gaps.addAll(Exercise.gaps(timeline, expected.exempt()));
    return new Evidence(tallies, faults.all(), List.of())
        .and(Evidence.noting(NoteKind.UNTESTED, agenda.notes()))
        .and(FaultNotes.of(timeline))
        .and(SuspiciousEndings.evidence(history))
        .and(Evidence.noting(NoteKind.OBSERVATION, standstills.notes()))
        .and(Evidence.missing(gaps));
  }

  /** Returns the evidence of a history without a plan, such as an imported one. */
  public static Evidence imported(History history) {
    var timeline = FaultTimeline.inferred(history);
    var roles = new RecordedFaults(history);
    var tallies = tallies(history);
    var faults = new FaultTallies(timeline, false);
    var gaps = new ArrayList<>(faults.gaps());
    var standstills = new Standstills(AvailabilityMeter.measure(timeline, Set.of()));
    if (tallies.isEmpty()) {
      gaps.add(NO_OPERATIONS);
    } else {
      gaps.addAll(standstills.gaps());
      gaps.addAll(standstills.silences(roles.momentary()));
    }
    var notes = new ArrayList<>(standstills.unmet(faults.unmet()));
    if (tallies.values().stream().anyMatch(tally -> tally.ok() == 0)) {
      notes.addAll(Successes.of(timeline).nevers());
    }
    if (timeline.kinds().isEmpty() && !roles.others().isEmpty()) {
      notes.add(
          "The nemesis injected no recognised fault; its operations were: "
              + String.join(", ", roles.others())
              + ".");
    }
    return new Evidence(tallies, faults.all(), List.of(), notes)
        .and(FaultNotes.of(timeline))
        .and(Evidence.noting(NoteKind.OBSERVATION, standstills.notes()))
        .and(Evidence.missing(gaps));
  }

  private static List<Gap> missedTriggers(History history) {
    String text = "The trigger \"%s\" never fired, so this part of the plan did not run: %s.";
    return TriggersOf.history(history).stream()
        .filter(trigger -> trigger.hits().isEmpty())
        .map(
            trigger ->
                new Gap(
                    Gap.Cause.TRIGGER_NOT_FIRED, text.formatted(trigger.when(), trigger.plan())))
        .toList();
  }

  private static Map<String, Tally> tallies(History history) {
    var counts = new LinkedHashMap<String, int[]>();
    for (int at = 0; at < history.size(); at++) {
      if (history.type(at) == Op.Type.INVOKE && history.process(at) != Op.NEMESIS) {
        int[] outcomes = counts.get(history.f(at));
        if (outcomes == null) {
          outcomes = new int[TYPES];
          counts.put(history.f(at), outcomes);
        }
        outcomes[history.outcome(at).ordinal()]++;
      }
    }
    counts.keySet().removeIf(Observers::isObservation);
    var tallies = new LinkedHashMap<String, Tally>();
    counts.forEach(
        (f, by) -> {
          int ok = by[Op.Type.OK.ordinal()];
          int fail = by[Op.Type.FAIL.ordinal()];
          int info = by[Op.Type.INFO.ordinal()];
          tallies.put(f, new Tally(ok + fail + info, ok, fail, info));
        });
    return tallies;
  }

  private static List<Gap> missedPoints(PointTable table) {
    var texts = new ArrayList<String>();
    if (!table.hasEnded()) {
      texts.add(
          "The time ended before the sweep did, with %s: raise Trial.time, or narrow the sweep."
              .formatted(table.summary()));
    }
    if (!table.down().isEmpty()) {
      texts.add(
          "The sweep ended with %s, because these nodes stayed down: %s."
              .formatted(table.summary(), String.join(", ", table.down())));
    }
    if (!table.brokenHooks().isEmpty()) {
      texts.add(
          "The sweep misses points, because hooks of the Java agent do not work: %s."
              .formatted(String.join(", ", table.brokenHooks())));
    }
    return texts.stream().map(text -> new Gap(Gap.Cause.SWEEP_INCOMPLETE, text)).toList();
  }
}

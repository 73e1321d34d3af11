package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Evidence.NoteKind;
import dev.ordeal.checkers.Evidence.Tally;
import dev.ordeal.checkers.Expectations;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Obligation.Kind;
import dev.ordeal.checkers.internal.endings.SuspiciousEndings;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.RecordedFaults;
import dev.ordeal.checkers.internal.timeline.TriggersOf;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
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
  public static Evidence planned(RunFacts facts) {
    FaultTimeline timeline = facts.timeline();
    Expectations expected = facts.expected();
    History history = timeline.history();
    var tallies = tallies(history);
    var gaps = new ArrayList<Gap>();
    if (tallies.isEmpty()) {
      gaps.add(NO_OPERATIONS);
    }
    gaps.addAll(new Successes(timeline).gaps(expected));
    var faults = new FaultTallies(timeline, true);
    gaps.addAll(faults.gaps());

    var standstills = new Standstills(timeline, expected.exempt());
    gaps.addAll(standstills.gaps());
    gaps.addAll(Exercise.gaps(timeline, expected.exempt()));
    return new Evidence(tallies, faults.all(), List.of())
        .and(Evidence.of(served(tallies, expected)))
        .and(Evidence.of(faults.met()))
        .and(omitted(facts.recorded().omissions()))
        .and(FaultNotes.of(timeline))
        .and(SuspiciousEndings.evidence(history))
        .and(Evidence.noting(NoteKind.OBSERVATION, standstills.notes()))
        .and(Evidence.missing(gaps))
        .and(triggers(history));
  }

  private static Evidence omitted(List<String> reasons) {
    var optional =
        Obligation.open(Kind.FAULT, "(optional)").notApplicable(String.join(" ", reasons));
    return Evidence.noting(NoteKind.UNTESTED, reasons)
        .and(Evidence.of(reasons.isEmpty() ? List.of() : List.of(optional)));
  }

  private static List<Obligation> served(Map<String, Tally> tallies, Expectations expected) {
    var all = new ArrayList<Obligation>();
    long invoked = tallies.values().stream().mapToLong(Tally::invoked).sum();
    if (invoked > 0) {
      all.add(Obligation.open(Kind.RUN, "").met("ended after " + invoked + " operations"));
    }
    tallies.forEach((f, tally) -> {
      var open = Obligation.open(Kind.OPERATION, f);
      if (tally.ok() > 0) {
        all.add(open.met(tally.ok() + " of " + tally.invoked() + " succeeded"));
      } else if (expected.exempt().contains(f)) {
        all.add(open.notApplicable("it never succeeded, which the workload allows"));
      } else {
        all.add(open);
      }
    });
    return all;
  }

  /** Returns the evidence of a history without a plan, such as an imported one. */
  public static Evidence imported(History history) {
    var timeline = FaultTimeline.inferred(history);
    var roles = new RecordedFaults(history);
    var tallies = tallies(history);
    var faults = new FaultTallies(timeline, false);
    var gaps = new ArrayList<>(faults.gaps());
    var standstills = new Standstills(timeline, Set.of());
    if (tallies.isEmpty()) {
      gaps.add(NO_OPERATIONS);
    } else {
      gaps.addAll(standstills.gaps());
      gaps.addAll(standstills.silences(roles.momentary()));
    }
    var notes = new ArrayList<>(standstills.unmet(faults.unmet()));
    if (tallies.values().stream().anyMatch(tally -> tally.ok() == 0)) {
      notes.addAll(new Successes(timeline).neverSuccessful());
    }
    if (timeline.kinds().isEmpty() && !roles.others().isEmpty()) {
      notes.add(
          "The nemesis injected no recognised fault; its operations were: "
              + String.join(", ", roles.others())
              + ".");
    }
    return new Evidence(tallies, faults.all(), List.of())
        .and(Evidence.noting(notes))
        .and(FaultNotes.of(timeline))
        .and(Evidence.noting(NoteKind.OBSERVATION, standstills.notes()))
        .and(Evidence.missing(gaps));
  }

  private static Evidence triggers(History history) {
    String text = "The trigger \"%s\" never fired, so this part of the plan did not run: %s.";
    return Evidence.missing(
        TriggersOf.history(history).stream()
            .filter(trigger -> trigger.hits().isEmpty())
            .map(one ->
                Gap.of(
                    Gap.Cause.TRIGGER_NOT_FIRED,
                    one.when(),
                    text.formatted(one.when(), one.plan())))
            .toList());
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
    counts.forEach((f, by) -> {
      int ok = by[Op.Type.OK.ordinal()];
      int fail = by[Op.Type.FAIL.ordinal()];
      int info = by[Op.Type.INFO.ordinal()];
      tallies.put(f, new Tally(ok + fail + info, ok, fail, info));
    });
    return tallies;
  }
}

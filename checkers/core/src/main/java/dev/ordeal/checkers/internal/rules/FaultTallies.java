package dev.ordeal.checkers.internal.rules;

import static java.util.stream.Collectors.toSet;

import dev.ordeal.checkers.Evidence.FaultTally;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Obligation.Kind;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.events.ProbeReason;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.recovery.Spans;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FailedStep;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.FaultWindows;
import dev.ordeal.checkers.internal.timeline.KindRecord;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Counts the faults of each kind, and finds the kinds for which there is no evidence. */
final class FaultTallies {
  private final FaultTimeline timeline;
  private final boolean requiresProbes;
  private final Agenda agenda;
  private final Map<String, FaultTally> all = new LinkedHashMap<>();

  /**
   * Counts the faults of a timeline.
   *
   * @param requiresProbes whether a kind without probes is a gap; if not, only its times are kept
   */
  FaultTallies(FaultTimeline timeline, boolean requiresProbes) {
    this.timeline = timeline;
    this.agenda = Agenda.in(timeline.history());
    for (String name : timeline.kinds().keySet()) {
      KindRecord kind = timeline.ofKind(name);
      all.put(name, requiresProbes || kind.isProbed() ? probed(kind) : unprobed(kind));
    }
    this.requiresProbes = requiresProbes;
  }

  Map<String, FaultTally> all() {
    var reached = new LinkedHashMap<>(all);
    reached.keySet().removeIf(kind -> isOmitted(timeline.ofKind(kind)));
    return reached;
  }

  /** Returns the obligations of the kinds that took effect under load. */
  List<Obligation> met() {
    var met = new ArrayList<Obligation>();
    all.forEach((kind, tally) -> {
      if (tally.bit() > 0 && tally.inFlight() > 0) {
        String confirmed = tally.bit() + " of " + tally.applied() + " confirmed";
        met.add(
            Obligation.open(Kind.FAULT, kind)
                .met(confirmed + ", with " + tally.inFlight() + " operations in flight"));
      } else if (isAuxiliary(timeline.ofKind(kind))) {
        met.add(
            Obligation.open(Kind.FAULT, kind)
                .notApplicable("not confirmed, but it only supports other faults"));
      } else if (hadNothingToReject(timeline.ofKind(kind))) {
        met.add(Obligation.open(Kind.FAULT, kind).notApplicable("it met only reads"));
      } else if (isOmitted(timeline.ofKind(kind))) {
        met.add(Obligation.open(Kind.FAULT, kind).notApplicable("its turn did not come"));
      }
    });
    return met;
  }

  List<Gap> gaps() {
    var gaps = new ArrayList<Gap>();
    all.forEach((name, tally) -> {
      KindRecord kind = timeline.ofKind(name);
      if ((requiresProbes || kind.isProbed())
          && !isAuxiliary(kind)
          && !isOmitted(kind)
          && !hadNothingToReject(kind)) {
        gap(kind, tally).ifPresent(gaps::add);
        FaultOverlaps.of(kind, timeline).ifPresent(gaps::add);
      }
    });
    return gaps;
  }

  /** Returns the kinds without probes during which no client operation was in flight. */
  Set<String> unmet() {
    return all.entrySet().stream()
        .filter(kind -> !kind.getValue().unprobed().isEmpty() && kind.getValue().inFlight() == 0)
        .map(Map.Entry::getKey)
        .collect(toSet());
  }

  /** {@link StepRule} reports the steps that a plan has left out. */
  private boolean isOmitted(KindRecord kind) {
    return agenda.isStepwise() && kind.applied().isEmpty() && kind.failures().isEmpty();
  }

  private boolean hadNothingToReject(KindRecord kind) {
    return agenda.isStepwise() && StepRule.hadNothingToReject(kind.applied());
  }

  private boolean isAuxiliary(KindRecord kind) {
    return kind.applied().isEmpty()
        ? !kind.failures().isEmpty() && kind.failures().stream().allMatch(this::wasAvoided)
        : kind.applied().stream().allMatch(agenda::isAuxiliary);
  }

  /** Returns whether a system has rejected an injection, as its experiment allows. */
  private boolean wasAvoided(FailedStep step) {
    return !step.isHeal()
        && Events.all(timeline.history(), RunEvent.Missed.class)
            .map(Events.Recorded::event)
            .anyMatch(one -> one.kind().isEmpty() && step.id().isIn(one.id()));
  }

  private Optional<Gap> gap(KindRecord kind, FaultTally tally) {
    String fault = "The fault " + kind.kind();
    if (tally.applied() == 0) {
      String text = fault + " was planned but never applied" + lastFailure(kind.failures());
      return Optional.of(Gap.of(whyUnapplied(kind), kind.kind(), FaultNotes.sentence(text)));
    }
    if (tally.bit() == 0) {
      String text = fault + " was never confirmed to take effect" + lastObservation(kind);
      return Optional.of(
          Gap.of(Gap.Cause.FAULT_UNCONFIRMED, kind.kind(), FaultNotes.sentence(text)));
    }
    return tally.inFlight() == 0
        ? Optional.of(
            Gap.of(
                Gap.Cause.FAULT_WITHOUT_LOAD,
                kind.kind(),
                fault + " took effect, but no client operation was in flight while it was active."))
        : Optional.empty();
  }

  private Gap.Cause whyUnapplied(KindRecord kind) {
    var types = kind.failures().stream().map(FailedStep::type).toList();
    if (types.contains(FailedStep.Type.TARGET_DOWN)) {
      return Gap.Cause.TARGET_DOWN;
    }
    if (types.contains(FailedStep.Type.NO_TARGET)) {
      return Gap.Cause.NO_TARGET;
    }
    boolean hasFailed = !kind.failures().isEmpty() || !timeline.failedHeals().isEmpty();
    return hasFailed ? Gap.Cause.FAILED_STEP : Gap.Cause.FAULT_NOT_APPLIED;
  }

  private static String lastFailure(List<FailedStep> failures) {
    int tries = failures.size();
    return tries == 0
        ? ""
        : (tries == 1 ? "; the only attempt" : "; the last of " + tries + " attempts")
            + " failed: "
            + failures.get(tries - 1).reason();
  }

  /**
   * Prefers the latest observation at a heal, which is the more informative one. The run may have
   * ended before the last fault had that. An unfinished probe is reported only if there is no other
   * observation.
   */
  private static String lastObservation(KindRecord kind) {
    return kind.applied().stream()
        .filter(fault -> !fault.probe().observation().isEmpty())
        .sorted(
            Comparator.comparing(
                    (AppliedFault fault) -> fault.probe().reason() != ProbeReason.UNFINISHED)
                .thenComparing(
                    fault -> fault.probe().reported().position() > fault.applied().position())
                .thenComparingInt(fault -> fault.probe().reported().position()))
        .map(fault -> ": " + fault.probe().observation())
        .reduce(", because it was not probed", (before, last) -> last);
  }

  private FaultTally probed(KindRecord kind) {
    List<AppliedFault> confirmed = kind.confirmed();
    return new FaultTally(
        kind.applied().size(), confirmed.size(), healed(kind), inFlight(confirmed), List.of());
  }

  private FaultTally unprobed(KindRecord kind) {
    var spans = kind.applied().stream().map(Spans::of).toList();
    return new FaultTally(spans.size(), 0, healed(kind), inFlight(kind.applied()), spans);
  }

  private static int healed(KindRecord kind) {
    return (int) kind.applied().stream().filter(AppliedFault::isHealed).count();
  }

  private int inFlight(List<AppliedFault> faults) {
    History history = timeline.history();
    var windows = new FaultWindows(faults);
    int inFlight = 0;
    for (int at = 0; at < history.size() && !faults.isEmpty(); at++) {
      if (history.type(at) == Op.Type.INVOKE && Observers.isLoad(history, at)) {
        int end = history.partner(at);
        long until = end < 0 ? Long.MAX_VALUE : history.time(end);
        inFlight += windows.meet(history.time(at), until) ? 1 : 0;
      }
    }
    return inFlight;
  }
}

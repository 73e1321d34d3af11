package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.IncrementalChecker;
import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.events.RunEvent.HealAll;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.internal.phases.Resumable;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.history.History;
import dev.ordeal.history.HistoryBuilder;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Creates the checks of a {@link StepGate}, and runs the checker on the history so far. */
final class StepChecks {

  private final TrialSettings settings;
  private final HistoryBuilder history;
  private final FinalHeal heal;
  private final NodeWatch nodes;
  private final UnaryOperator<Duration> stretch;
  private final CheckerPace pace;

  /** The size of the history when it last had no violation. */
  private int checked;

  StepChecks(
      TrialSettings settings,
      HistoryBuilder history,
      FinalHeal heal,
      NodeWatch nodes,
      Optional<VirtualTime> virtual) {
    this.settings = settings;
    this.history = history;
    this.heal = heal;
    this.nodes = nodes;
    this.stretch = virtual.isEmpty() ? CpuShare::stretched : UnaryOperator.identity();
    this.pace = new CheckerPace(virtual.isEmpty() ? System::nanoTime : virtual.get()::now);
  }

  /** Returns the deadline of a final phase, tentative or not, that begins now. */
  FinalDeadline deadline() {
    return new FinalDeadline(
        history.build(),
        heal,
        stretch,
        new FinalDeadline.Violations(this::hasCertainViolation, !settings.accepted().isEmpty()));
  }

  /** Returns whether a check is a tentative final phase. */
  boolean pausesLoad() {
    return settings.workload().generator() instanceof Resumable
        && settings.workload().finalGenerator() instanceof Resumable;
  }

  /** Returns the event that begins the check of a step. */
  RunEvent.RecoveryCheck request(InjectionId step) {
    return new RunEvent.RecoveryCheck(step, pausesLoad() ? Optional.of(heal) : Optional.empty());
  }

  /** Returns how long clients may take to succeed again. */
  Duration timeout() {
    return settings.hasDeadline() ? heal.recovery() : heal.longestTimeout();
  }

  FaultTimeline timeline() {
    return FaultTimeline.of(history.build(), settings.faults().kinds());
  }

  RecoveryCheck begin(long now) {
    return pausesLoad()
        ? new TentativeFinalPhase(deadline(), settings.workload().finalGenerator())
        : new ServingCheck(history.build(), heal.nodes().size(), now + timeout().toNanos());
  }

  boolean hasDeadNode() {
    return nodes.hasDeadNode();
  }

  /** The phase itself has consulted a checker that is incremental. */
  boolean mayContinueAfter(TentativeFinalPhase phase) {
    return phase.hasPassed()
        && (settings.workload().checker() instanceof IncrementalChecker
            || !isInvalid(history::build));
  }

  private boolean hasCertainViolation() {
    if (!(settings.workload().checker() instanceof IncrementalChecker checker)) {
      return false;
    }
    History soFar = history.build();
    boolean isViolated = bounded(() -> checker.hasCertainViolation(soFar, checked));
    checked = isViolated ? checked : soFar.size();
    return isViolated;
  }

  /**
   * Checks the history as if the run were aborted now. A checker that rejects the very first such
   * history may depend on the final phase, and is not asked again.
   */
  boolean hasViolationUnderLoad() {
    if (!isInvalid(this::aborted)) {
      checked = history.size();
      return false;
    }
    pace.stop();
    return checked > 0;
  }

  private History aborted() {
    History soFar = history.build();
    var copy = History.builder();
    soFar.forEach(copy::add);
    long last = soFar.time(soFar.size() - 1);
    for (Op.Type type : new Op.Type[] {Op.Type.INVOKE, Op.Type.INFO}) {
      copy.add(
          new Op(
              copy.size(), last, Op.NEMESIS, type, EventCodec.function(HealAll.class), null, null));
    }
    return EndPhase.brokenOff(copy.build());
  }

  /**
   * Runs the checker if it is due. Without a deadline, a search is limited by its number of steps.
   */
  private boolean isInvalid(Supplier<History> soFar) {
    return pace.testIfDue(
        history.size(),
        () -> {
          History whole = soFar.get();
          return bounded(
              () ->
                  Deadline.NONE.judge(settings.workload().checker(), whole).validity()
                      == Validity.INVALID);
        });
  }

  private boolean bounded(Callable<Boolean> findsViolation) {
    try {
      return Bounded.interruptibly("the checker", settings.stepTimeout(), findsViolation);
    } catch (InterruptedException interrupt) {
      Thread.currentThread().interrupt();
      return false;
    } catch (Exception | AssertionError reportedByTheFinalCheck) {
      pace.stop();
      return false;
    }
  }
}

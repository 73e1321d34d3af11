package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.events.RunEvent.HealAll;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.judge.IncrementalChecker;
import dev.ordeal.checkers.internal.rules.RecoveryRule;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.internal.phases.Resumable;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.harness.internal.time.CpuShare;
import dev.ordeal.history.History;
import dev.ordeal.history.HistoryBuilder;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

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
    this.stretch =
        virtual.isPresent()
            ? UnaryOperator.identity()
            : settings.hasDeadline() ? CpuShare::stretchedModerately : CpuShare::stretched;
    this.pace = new CheckerPace(virtual.isEmpty() ? System::nanoTime : virtual.get()::now);
  }

  /** Returns the deadline of a final phase, tentative or not, that begins now. */
  private FinalDeadline deadline() {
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
        ? finalPhase()
        : new ServingCheck(history.build(), heal.nodes().size(), now + timeout().toNanos());
  }

  TentativeFinalPhase finalPhase() {
    return new TentativeFinalPhase(deadline(), settings.workload().finalGenerator());
  }

  /** Returns the time of the latest event. */
  long now() {
    return history.build().time(history.size() - 1);
  }

  /** Returns what the checker and the recovery rule would find if the run ended with this phase. */
  List<Anomaly> anomalies(FinalWindow window, List<String> serving) {
    var report =
        new RunEvent.NodeReport(List.of(), List.of(), List.of(), List.of(), window.extension());
    History ended = followedBy(RunEvent.ReportNodes.class, report.value());
    var facts =
        new RunFacts(
            FaultTimeline.of(ended, settings.faults().kinds()),
            settings.workload().expected(),
            serving,
            settings.recovery(),
            RecordedFacts.NONE);
    var found = new CopyOnWriteArrayList<>(RecoveryRule.check(facts).anomalies());
    bounded(
        () -> found.addAll(Deadline.NONE.judge(settings.workload().checker(), ended).anomalies()));
    return found;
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
    return EndPhase.brokenOff(followedBy(HealAll.class, null));
  }

  private History followedBy(Class<? extends RunEvent.Request> event, @Nullable Object result) {
    var copy = History.builder();
    history.build().forEach(copy::add);
    String f = EventCodec.function(event);
    copy.add(new Op(copy.size(), now(), Op.NEMESIS, Op.Type.INVOKE, f, null, null));
    copy.add(new Op(copy.size(), now(), Op.NEMESIS, Op.Type.INFO, f, result, null));
    return copy.build();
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

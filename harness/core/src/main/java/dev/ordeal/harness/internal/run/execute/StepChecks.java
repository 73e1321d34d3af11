package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.Events;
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
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.internal.phases.LivenessProbe;
import dev.ordeal.harness.internal.phases.Rereadable;
import dev.ordeal.harness.internal.phases.Resumable;
import dev.ordeal.harness.internal.run.configure.ListSession;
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
import java.util.concurrent.atomic.AtomicReference;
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
  private final Optional<Generator> reads;
  private final Optional<ListSession> session;

  /** The size of the history when it last had no violation. */
  private int checked;

  private boolean isViolated;

  StepChecks(
      TrialSettings settings,
      HistoryBuilder history,
      FinalHeal heal,
      NodeWatch nodes,
      Cluster cluster) {
    var virtual = cluster.capability(VirtualTime.class);
    this.session = settings.session();
    this.reads =
        settings.workload().finalGenerator() instanceof Rereadable phase
                && session.filter(one -> !one.isSolitary()).isPresent()
            ? Optional.of(phase.reads())
            : Optional.empty();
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
  private FinalDeadline deadline(History before) {
    return new FinalDeadline(
        before,
        heal,
        stretch,
        new FinalDeadline.Violations(this::hasCertainViolation, !settings.accepted().isEmpty()));
  }

  /** Returns whether a check is a tentative final phase. */
  boolean pausesLoad() {
    return Resumable.is(settings.workload());
  }

  /** Returns whether actions only continue so that late damage appears. */
  boolean isTrailing() {
    return pausesLoad() && session.filter(ListSession::isTrailing).isPresent();
  }

  /** Returns whether a check under load is followed by the final reads. */
  boolean rereads() {
    return reads.isPresent();
  }

  /** Returns whether those reads consume data, so that the load must receive their events. */
  boolean consumesData() {
    return session.isPresent() && readsConsume();
  }

  /** Returns whether the reads of the final phase consume data. */
  boolean readsConsume() {
    return settings.workload().finalGenerator() instanceof Rereadable phase && phase.consumes();
  }

  /** Returns those reads for a system under a fault, unless they would consume its data. */
  Optional<ReadsUnderFault> readsUnderFault(long now) {
    return settings.workload().finalGenerator() instanceof Rereadable phase && !phase.consumes()
        ? Optional.of(new ReadsUnderFault(phase.reads(), history.build(), now, heal.recovery()))
        : Optional.empty();
  }

  /** Returns a check for a system under a fault, unless the final phase cannot be repeated. */
  Optional<TentativeFinalPhase> phaseUnderFault(InjectionId step) {
    Generator last = settings.workload().finalGenerator();
    Optional<Generator> repeatable =
        last instanceof Rereadable phase
            ? Optional.of(phase.reads())
            : Optional.of(last).filter(_ -> pausesLoad());
    return repeatable.map(
        generator -> new TentativeFinalPhase(deadline(withCheckAt(position(), step)), generator));
  }

  /** Returns whether the workload has a final phase that may wait for the system's work. */
  boolean defersWork() {
    Generator last = settings.workload().finalGenerator();
    return !(last instanceof LivenessProbe) && !last.equals(Generators.nothing());
  }

  /** Returns the checker's verdict as if a final phase had begun at a position, if it has one. */
  Optional<Verdict> verdictWithCheckAt(int position, InjectionId step) {
    History ended = withCheckAt(position, step);
    var verdict = new AtomicReference<Verdict>();
    bounded(() -> {
      verdict.set(Deadline.NONE.judge(settings.workload().checker(), ended));
      return false;
    });
    return Optional.ofNullable(verdict.get());
  }

  /** Returns the id of the step that contains a watch. */
  InjectionId stepOf(InjectionId watch) {
    return Events.all(history.build(), RunEvent.Step.class)
        .map(step -> step.event().id())
        .filter(watch::isIn)
        .toList()
        .getLast();
  }

  /** Returns the position of the next event. */
  int position() {
    return history.size();
  }

  /** Returns the event that begins a check of a step, with or without load. */
  RunEvent.RecoveryCheck request(InjectionId step, boolean isPaused) {
    return new RunEvent.RecoveryCheck(step, Optional.of(heal).filter(any -> isPaused));
  }

  /** Returns how long clients may take to succeed again. */
  Duration timeout() {
    return settings.hasDeadline() ? heal.recovery() : heal.longestTimeout();
  }

  FaultTimeline timeline() {
    return settings.timeline(history.build());
  }

  RecoveryCheck begin(long now, boolean isRereading) {
    if (isRereading) {
      return new TentativeFinalPhase(deadline(history.build()), reads.orElseThrow());
    }
    if (pausesLoad()) {
      return finalPhase();
    }
    long from = consumesData() ? reconnected(now) : now;
    long timeout = from + timeout().toNanos();
    long cap = Math.max(timeout, from + heal.cap().toNanos());
    return new ServingCheck(history.build(), heal, from, timeout, cap);
  }

  /**
   * Returns when the nodes have presumably found each other again. An earlier drain would save the
   * data that one side discards in the merge. With exponential backoff, the next attempt to connect
   * follows within the length of the outage.
   */
  private long reconnected(long now) {
    long recovery = heal.recovery().toNanos();
    return timeline().faults().stream()
        .filter(one -> one.isHealed() && !one.isCrash())
        .mapToLong(one ->
            one.healed().time() + Math.min(recovery, one.healed().time() - one.began().time()))
        .reduce(now, Math::max);
  }

  TentativeFinalPhase finalPhase() {
    return new TentativeFinalPhase(deadline(history.build()), settings.workload().finalGenerator());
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
            settings.timeline(ended),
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

  /**
   * Returns whether the history would be invalid if it ended with the reads that have just ended.
   *
   * @param areComplete whether they have shown all expected data, so that the checker may be due
   *     later
   */
  boolean areReadsInvalid(boolean areComplete) {
    return areComplete ? isInvalid(history::build) : bounded(() -> isInvalid(history.build()));
  }

  /** Returns whether a check under load may search for a violation while it waits. */
  boolean searchesUnderLoad() {
    return session.isPresent()
        && Rereadable.isCoveredByChecks(settings.workload().finalGenerator());
  }

  /** Returns whether the checker has passed a history without a final phase. */
  boolean hasPassedUnderLoad() {
    return checked > 0;
  }

  /** Returns whether a violation ends the run at once, because none is accepted. */
  boolean endsAtViolation() {
    return settings.accepted().isEmpty();
  }

  /** Returns whether the history has a violation that no wait can undo. */
  boolean hasCertainViolation() {
    if (!(settings.workload().checker() instanceof IncrementalChecker checker)) {
      return searchesUnderLoad() && hasPassedUnderLoad() && hasViolationUnderLoad();
    }
    History soFar = history.build();
    boolean isCertain = bounded(() -> checker.hasCertainViolation(soFar, checked));
    checked = isCertain ? checked : soFar.size();
    return isCertain;
  }

  /**
   * Checks the history as if the run were aborted now. A checker that rejects the very first such
   * history may depend on the final phase, and is not asked again.
   */
  boolean hasViolationUnderLoad() {
    if (isViolated) {
      return true;
    } else if (!isInvalid(this::aborted)) {
      checked = history.size();
      return false;
    }
    pace.stop();
    isViolated = checked > 0;
    return isViolated;
  }

  private History aborted() {
    return EndPhase.brokenOff(followedBy(HealAll.class, null));
  }

  private History followedBy(Class<? extends RunEvent.Request> event, @Nullable Object result) {
    return inserting(position(), Op.invoke(EventCodec.function(event)), result);
  }

  private History withCheckAt(int position, InjectionId step) {
    return inserting(position, request(step, true).op(), new RunEvent.CheckBegun(false).value());
  }

  /** Returns a copy of the history with one more operation of the nemesis. */
  private History inserting(int position, Op request, @Nullable Object result) {
    History all = history.build();
    long time = all.time(position - 1);
    var copy = History.builder();
    all.stream().limit(position).forEach(copy::add);
    copy.add(
        new Op(position, time, Op.NEMESIS, Op.Type.INVOKE, request.f(), request.value(), null));
    copy.add(new Op(position + 1, time, Op.NEMESIS, Op.Type.INFO, request.f(), result, null));
    all.stream().skip(position).forEach(op -> copy.add(op.withIndex(copy.size())));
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
          return bounded(() -> isInvalid(whole));
        });
  }

  private boolean isInvalid(History whole) {
    return Deadline.NONE.judge(settings.workload().checker(), whole).validity() == Validity.INVALID;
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

package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.FirstStartReport;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.events.RunEvent.CheckBegun;
import dev.ordeal.checkers.internal.events.RunEvent.HealAll;
import dev.ordeal.checkers.internal.events.RunEvent.NodeReport;
import dev.ordeal.checkers.internal.events.RunEvent.Release;
import dev.ordeal.checkers.internal.events.RunEvent.ReportFirstStart;
import dev.ordeal.checkers.internal.events.RunEvent.ReportNodes;
import dev.ordeal.checkers.internal.events.RunEvent.RunControl;
import dev.ordeal.checkers.internal.facts.Inventory;
import dev.ordeal.checkers.internal.facts.LoadEnd;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.RunConnector;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Deaths;
import dev.ordeal.harness.cluster.Roles;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.internal.RightsHint;
import dev.ordeal.harness.internal.Tracing;
import dev.ordeal.harness.internal.diagnosis.Diagnostics;
import dev.ordeal.harness.internal.interpreter.Interpreter;
import dev.ordeal.harness.internal.interpreter.Setup;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.harness.internal.run.store.RunOutput;
import dev.ordeal.harness.internal.supervision.LeaderLog;
import dev.ordeal.history.History;
import dev.ordeal.history.HistoryBuilder;
import dev.ordeal.history.Op;
import dev.ordeal.results.Journal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Drives the clients and the nemesis through the phases of a trial, and records the history. The
 * phases are the main phase with faults, the final heal, and the final phase.
 *
 * <p>An aborted or interrupted run still heals its faults. Work that the abort left unfinished is
 * not a violation. If the final heal fails, the run aborts. The exception is a node that does not
 * start again, which is the anomaly {@code failed-restart}.
 *
 * <p>The final heal begins without waiting for the nemesis operations in flight. Waiting could
 * deadlock: a restarted node may be unable to become ready until a partition is healed. The final
 * heal does wait for those operations before it completes.
 */
final class Driver {
  /** How long a failed trial waits for the nemesis to become free for the final heal. */
  private static final Duration HEALING = Duration.ofSeconds(5);

  /** The events that the harness handles itself, one at a time. */
  private static final List<Class<? extends RunEvent>> EXCLUSIVE =
      List.of(
          HealAll.class,
          ReportNodes.class,
          ReportFirstStart.class,
          RunEvent.RecoveryCheck.class,
          Release.class);

  private final TrialSettings settings;
  private final RunOutput output;
  private final Cluster cluster;
  private final Nemesis nemesis;
  private final HistoryBuilder history = History.builder();
  private final LoadWatch load = new LoadWatch(history);
  private final List<String> problems = new ArrayList<>();
  private final MachineLoss machines;
  private final NodeWatch nodes;
  private final LogWatch logs;
  private final Releases releases;
  private final BoundedThread injections = new BoundedThread();
  private final LeaderLog leaders = new LeaderLog();
  private volatile boolean isSettled;
  private volatile NodeReport lateReport = NodeReport.EMPTY;
  private Optional<FirstStartReport> firstStart = Optional.empty();
  private boolean areCrashesRecorded;
  private Client.@Nullable Connector clients;
  private @Nullable Journal journal;
  private @Nullable Interpreter used;
  private @Nullable HangGuard guard;
  private volatile Bounded.@Nullable Hang hang;

  Driver(
      TrialSettings settings,
      Nemesis nemesis,
      RunOutput output,
      Cluster cluster,
      Diagnostics diagnostics) {
    this.releases = new Releases(settings, cluster, diagnostics);
    this.settings = settings;
    this.output = output;
    this.cluster = cluster;
    this.nemesis = nemesis;
    this.machines = new MachineLoss(cluster);
    this.nodes = new NodeWatch(settings, cluster);
    this.logs = new LogWatch(settings, cluster);
  }

  /** Makes the history begin with the crashes that preceded it. */
  void recordFirst(FirstStartReport report) {
    firstStart = Optional.of(report);
  }

  void drive(Consumer<Op> listener) throws InterruptedException {
    nemesis.requireSupport(cluster);
    nodes.requireKnown(cluster.nodes());
    nodes.begin();
    try (logs) {
      logs.begin();
      setUp();
      run(listener);
    }
  }

  private void run(Consumer<Op> listener) throws InterruptedException {
    try (nodes;
        injections;
        leaders;
        Journal opened = journal = output.journal().orElse(null);
        Interpreter interpreter = used = interpreter(opened, listener);
        var line = ProgressLine.of(settings, interpreter::progress)) {
      if (output.showsProgress()) {
        line.start();
      }
      try {
        phases(interpreter);
      } catch (Throwable broken) {
        healAfter(broken, interpreter);
        throw broken;
      }
    }
  }

  private void setUp() throws InterruptedException {
    for (TrialSettings.Hook hook : settings.hooks()) {
      try {
        Bounded.interruptibly(
            "the setup hook",
            settings.stepTimeout(),
            () -> {
              hook.run(cluster.nodes());
              return true;
            });
      } catch (InterruptedException interrupt) {
        throw interrupt;
      } catch (Exception | AssertionError failure) {
        var cause = failure.getCause() == null ? "" : ", caused by " + failure.getCause();
        var text = "the setup hook failed: " + failure + cause;
        throw new SetupFailure(text + RightsHint.after(text), failure);
      }
    }
  }

  /** See {@link MachineLoss#explained}. */
  Throwable explained(Throwable failure) {
    return machines.explained(failure);
  }

  private void phases(Interpreter interpreter) throws InterruptedException {
    try (var hangs = HangGuard.over(settings.stepTimeout(), interpreter::progress)) {
      if (cluster.capability(VirtualTime.class).isPresent()) {
        guard = hangs;
        hangs.start();
      }
      try {
        nemesis.connect(interpreter.signals());
        if (firstStart.isPresent()) {
          interpreter.run(Healing.awaited(new ReportFirstStart()));
        }
        reportLate(loadAndRecover(interpreter), interpreter);
      } catch (InterruptedException interrupt) {
        throw hangs.explained(interrupt);
      }
    }
  }

  /** Runs the main phase, the final heal and the final phase, and returns the last one's window. */
  private FinalWindow loadAndRecover(Interpreter interpreter) throws InterruptedException {
    FinalHeal heal = FinalPhases.settings(settings, cluster);
    var checks = new StepChecks(settings, history, heal, nodes, cluster);
    var main =
        new StepGate(
            new MainPhase(settings, cluster, history, load).generator(), checks, releases, load);
    // Heal before waiting for operations in flight: no fault may outlast the trial's time.
    Generator healing = Healing.awaited(new HealAll(Optional.of(heal)));
    Generator ending = Generators.sequence(healing, AfterLoad.of(settings, history));
    interpreter.run(
        Generators.sequence(
            main,
            context ->
                (main.finalPhase().isPresent() ? Generators.nothing() : ending).next(context)));
    if (main.finalPhase().isPresent()) {
      nodes.beginFinalHeal(settings.recovery());
      isSettled = true;
    } else if (!isSettled && hang == null) {
      // Recovery is measured from a recorded heal that succeeded.
      interpreter.run(healing);
    }
    requireHealed();
    var phases =
        new FinalPhases(interpreter, checks, releases, () -> healAgain(interpreter, healing));
    var window = main.finalPhase().isPresent() ? main.finalPhase().get() : phases.run(isServed());
    return phases.pastAcceptedStall(window, nodes);
  }

  private boolean healAgain(Interpreter interpreter, Generator healing)
      throws InterruptedException {
    isSettled = false;
    interpreter.run(healing);
    requireHealed();
    return isServed();
  }

  private boolean isServed() {
    return !nodes.haveAllFailed(Roles.serving(cluster));
  }

  /**
   * Returns the history so far. If writing the journal failed, returns only the events that reached
   * it, because only those are stored.
   */
  History history() {
    var whole = history.build();
    var kept = journal;
    return kept == null || kept.written() >= whole.size()
        ? whole
        : History.of(whole.stream().limit(kept.written()).toList());
  }

  /** Records any extension of the final phase, and the nodes that crashed in it. */
  private void reportLate(FinalWindow window, Interpreter interpreter) throws InterruptedException {
    report(nodes.lateReport(window).with(logs.finish()), interpreter);
    areCrashesRecorded = nodes.seesCrashes();
  }

  private void report(NodeReport findings, Interpreter interpreter) throws InterruptedException {
    lateReport = findings;
    if (!findings.equals(NodeReport.EMPTY)) {
      interpreter.run(Healing.awaited(new ReportNodes()));
    }
  }

  /** Returns whether the workload's generator ended by itself. */
  LoadEnd loadEnd() {
    return load.end();
  }

  /** Returns whether the history has every crash of a node. */
  boolean areCrashesRecorded() {
    return areCrashesRecorded;
  }

  /** Returns the event with which the run would request a control. */
  RunControl controlRequest() {
    return clients instanceof RunConnector run
        ? RunControl.of(history.build(), run::mayBeCutOff)
        : RunControl.PLAIN;
  }

  /** Returns the problems that occurred during the run but did not abort it. */
  List<String> problems() {
    var all = new ArrayList<>(problems);
    if (used != null) {
      all.addAll(used.problems());
    }
    return all;
  }

  private Interpreter interpreter(@Nullable Journal journal, Consumer<Op> listener) {
    machines.begin();
    cluster.capability(Tracing.class).ifPresent(tracing -> tracing.begin(history::size));
    var connector = clients = connector();
    var setup =
        Setup.of(
                connector,
                Roles.serving(cluster),
                settings.concurrency(),
                settings.seed(),
                new Recorder(
                    journal,
                    history,
                    listener.andThen(any -> checkProgress()),
                    settings.workload().checker().vocabulary().listen()))
            .withNemesis(new Injector(connector));
    return cluster
        .capability(VirtualTime.class)
        .map(time -> Interpreter.inVirtualTime(setup, time))
        .orElseGet(() -> inRealTime(setup));
  }

  /** The history's time begins with the interpreter, and so after the setup hooks. */
  private Interpreter inRealTime(Setup setup) {
    var interpreter = Interpreter.inRealTime(setup);
    output.markStart();
    output.directory().ifPresent(directory -> leaders.start(cluster, directory));
    return interpreter;
  }

  /** Returns some facts with the words of the observers' SQL queries, if there are observers. */
  RecordedFacts withQueries(RecordedFacts facts) {
    return clients instanceof RunConnector run
        ? run.queriedWords().map(words -> Inventory.withQueried(facts, words)).orElse(facts)
        : facts;
  }

  private Client.Connector connector() {
    var connector = settings.workload().connector();
    return connector instanceof RunConnector shared ? shared.forRun() : connector;
  }

  private void checkProgress() {
    if (guard != null) {
      guard.check();
    }
    machines.check();
  }

  /** Runs the ops of the nemesis. A simulation has one thread, and so one op at a time. */
  private final class Injector implements Setup.NemesisCall {
    private final Client.Connector connector;

    Injector(Client.Connector connector) {
      this.connector = connector;
    }

    @Override
    public @Nullable Object invoke(Op op) throws Exception {
      RunEvent event = EventCodec.decode(op);
      // A watch injects its fault by itself.
      if ((event instanceof RunEvent.FaultRequest
              || event instanceof RunEvent.Watch
              || event instanceof ReportFirstStart)
          && connector instanceof RunConnector run) {
        run.onFault();
      }
      if (event instanceof ReportNodes) {
        return lateReport.value();
      } else if (event instanceof ReportFirstStart) {
        return firstStart.map(report -> new RunEvent.FirstStart(report).value()).orElse(null);
      }
      nodes.begins(op);
      if (event instanceof HealAll all) {
        return heal(all.settings().isPresent());
      }
      var what = "the nemesis operation " + op.f();
      Callable<@Nullable Object> work =
          event instanceof RunEvent.RecoveryCheck
              ? () -> new CheckBegun(!nodes.restoreNodes()).value()
              : () ->
                  event instanceof Release
                      ? releases.execute().value()
                      : nemesis.invoke(op, cluster);
      // Only a simulation has a guard, and only there do ops never overlap.
      try {
        Object result =
            guard == null
                ? Bounded.interruptibly(what, settings.stepTimeout(), work)
                : guard.injecting(
                    () -> injections.interruptibly(what, settings.stepTimeout(), work));
        nodes.ended(op, result);
        // A line is thus attributed to the experiment during which it was printed.
        return event instanceof RunEvent.Recovered
            ? EventCodec.withReport(result, NodeReport.EMPTY.with(logs.take()))
            : result;
      } catch (Exception failure) {
        nodes.failed(op);
        throw failure;
      }
    }

    @Override
    public boolean isConcurrent(Op op) {
      return cluster.capability(VirtualTime.class).isEmpty()
          && EXCLUSIVE.stream().noneMatch(type -> EventCodec.mayHold(op.f(), type))
          && settings.faults().isConcurrent(op);
    }
  }

  private @Nullable Object unguarded(Callable<@Nullable Object> bounded) throws Exception {
    return guard == null ? bounded.call() : guard.resting(bounded);
  }

  private @Nullable Object healAndSettle() throws Exception {
    if (!settings.hasDeadline()) {
      nodes.allowForLoad();
    }
    nodes.beginFinalHeal(settings.recovery());
    Object result = nodes.settled(nemesis.healAndTell(cluster));
    isSettled = true;
    return result;
  }

  /**
   * Heals all faults. A heal that has hung is not attempted again, because its thread may hold a
   * lock that the next attempt would wait for.
   */
  private @Nullable Object heal(boolean isFinal) throws Exception {
    if (hang != null) {
      throw hang;
    }
    try {
      var reported = new AtomicReference<@Nullable Object>();
      return unguarded(() -> {
        Bounded.undisturbed(
            "healing the faults",
            settings.stepTimeout(),
            () -> reported.set(isFinal ? healAndSettle() : nemesis.healAndTell(cluster)));
        return reported.get();
      });
    } catch (Bounded.Hang hangs) {
      hang = hangs;
      throw hangs;
    }
  }

  /**
   * Heals again, which has no effect unless the recorded heals failed.
   *
   * @throws IllegalStateException if healing fails or the test infrastructure has failed; what
   *     clients observe under a fault that should be gone proves nothing about the system
   */
  private void requireHealed() {
    try {
      // A failed start that the final heal could not record must not count as healed.
      var failed = EventCodec.allHealed(heal(!isSettled)).nodes().failedStarts();
      if (!failed.isEmpty()) {
        throw new IllegalStateException("a node cannot start: " + failed);
      }
    } catch (Exception failure) {
      throw new IllegalStateException("the nemesis could not heal the faults: " + failure, failure);
    }
    cluster
        .capability(Deaths.class)
        .flatMap(Deaths::broken)
        .ifPresent(what -> {
          throw new IllegalStateException(what);
        });
  }

  /**
   * Heals all faults after the trial has failed, and records the heal in the history if possible.
   * Without that marker, the last operations of the clients could be mistaken for a final phase
   * that never ran.
   */
  private void healAfter(Throwable broken, Interpreter interpreter) {
    try {
      nodes.beginFinalHeal(Duration.ZERO);
    } catch (RuntimeException unreachable) {
      problems.add(
          "could not determine which nodes were running before the final heal: " + unreachable);
    }
    // If the simulation is stalled, running the interpreter again would stall too.
    if (guard == null || !guard.hasFired()) {
      try {
        interpreter.run(Healing.awaited(new HealAll(Optional.empty())).timeLimit(HEALING));
        report(nodes.failedAssertions().with(logs.take()), interpreter);
      } catch (Throwable again) {
        if (again != broken) {
          broken.addSuppressed(again);
        }
      }
    }
    try {
      heal(false);
    } catch (Throwable failure) {
      // The faults of a lost machine cannot be healed, and the verdict reports the loss.
      if (!machines.hasHappened()) {
        problems.add("the nemesis could not heal the faults: " + failure);
      }
    }
  }
}

package dev.ordeal.nemesis.internal.experiments.sessions;

import static dev.ordeal.checkers.internal.experiments.ExperimentLog.BASELINE;

import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.experiments.ExperimentLog;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Entry;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Omission;
import dev.ordeal.checkers.internal.experiments.Goals;
import dev.ordeal.checkers.internal.experiments.Shard;
import dev.ordeal.checkers.internal.judge.Blame;
import dev.ordeal.checkers.internal.judge.ExperimentJudge;
import dev.ordeal.checkers.internal.judge.Waivers;
import dev.ordeal.checkers.internal.names.NamePattern;
import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.HarnessFailure;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.ConfiguredShard;
import dev.ordeal.harness.internal.Terminal;
import dev.ordeal.harness.internal.platform.QuickCompilation;
import dev.ordeal.harness.internal.run.Control;
import dev.ordeal.harness.internal.run.ListRun;
import dev.ordeal.harness.internal.run.ShutdownHook;
import dev.ordeal.harness.internal.run.TrialRun;
import dev.ordeal.harness.internal.run.configure.ExperimentOptions;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.harness.internal.run.execute.ProgressLine;
import dev.ordeal.harness.internal.run.judge.Reruns;
import dev.ordeal.harness.internal.run.store.Describe;
import dev.ordeal.harness.internal.run.store.StoredOutput;
import dev.ordeal.nemesis.NamedPlan;
import dev.ordeal.nemesis.internal.experiments.planner.Experiment;
import dev.ordeal.nemesis.internal.experiments.planner.Planner;
import dev.ordeal.nemesis.internal.experiments.planner.Selection;
import dev.ordeal.nemesis.internal.experiments.planner.Session;
import dev.ordeal.nemesis.internal.experiments.steps.Dispatcher;
import dev.ordeal.nemesis.internal.experiments.steps.ReactionTimes;
import dev.ordeal.results.internal.environment.Daemons;
import dev.ordeal.results.internal.environment.Setting;
import dev.ordeal.results.internal.store.ExperimentFolder;
import dev.ordeal.results.run.Conclusion;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Runs the default plan as a list of experiments. A session ends when the system does not pass a
 * check, and the next one continues the list on a fresh stack.
 */
public final class ExperimentRunner implements ListRun {
  private final TrialSettings settings;
  private final ExperimentOptions options;
  private final List<String> problems = new CopyOnWriteArrayList<>();
  private final StoredOutput output;
  private final ExperimentFolder folder;
  private final Dispatcher dispatcher;
  private final Scoreboard board;
  private final SessionRunner.Shared shared;
  private final OldState oldState;
  private final Set<String> observerFindings = ConcurrentHashMap.newKeySet();
  private final List<SessionRunner> sessions = new CopyOnWriteArrayList<>();
  private final List<Throwable> errors = new CopyOnWriteArrayList<>();
  private final List<Thread> copies = new CopyOnWriteArrayList<>();

  /** The plan as it was fitted to the latest stack. */
  private volatile FaultPlan fitted;

  /** Whether the run has ended, so that each experiment that is left needs a reason. */
  private volatile boolean hasEnded;

  private boolean hasAnnounced;

  /** Prepares a run. {@link ListRun.Source#asList} describes the parameters. */
  public ExperimentRunner(
      NamedPlan plan,
      TrialSettings settings,
      ExperimentOptions options,
      Optional<Duration> cap,
      UnaryOperator<String> command) {
    Reruns.requireAllowed();
    this.settings = settings;
    this.options = options;
    fitted = settings.faults();
    var selection = selection(options, cap);
    output = new StoredOutput(settings, Instant.now(), problems);
    folder = new ExperimentFolder(output.folder());
    dispatcher = new Dispatcher(selection, new ReactionTimes(options.reaction(), false));
    var commands = new ConcurrentHashMap<String, String>();
    String again = settings.again();
    board =
        new Scoreboard(
            all ->
                new ExperimentLog(
                    entries(name -> commands.computeIfAbsent(name, command)),
                    all,
                    dispatcher.selection().acceptances(),
                    dispatcher.selection().exclusions(),
                    selection.shard(),
                    again,
                    losses()),
            folder,
            this::print);
    var stacks = new Stacks(settings, options.copies(), this::haveNoFreshStack);
    var control = new Control(settings, output, site -> stacks.open(site, List.of()));
    shared =
        new SessionRunner.Shared(
            settings, plan, stacks, dispatcher, board, control, this::onBaseline);
    oldState = new OldState(stacks, control);
  }

  /** Returns whether a trial runs the default plan as a list. Without a stack, it must ask to. */
  public static boolean applies(TrialSettings settings, ExperimentOptions options) {
    return options.isWhole()
        || settings
            .cluster()
            .map(open -> open.capability(Services.class).isPresent())
            .orElseGet(() -> settings.backend().orElseThrow().name().equals("services"));
  }

  /** A name overrides the quick list and the cap, and an exact one also the shard. */
  private static Selection selection(ExperimentOptions options, Optional<Duration> cap) {
    var only = Setting.EXPERIMENT.find().map(NamePattern::new);
    var shard =
        ConfiguredShard.find()
            .filter(any -> options.isSharded())
            .map(Shard::parse)
            .filter(any -> only.stream().noneMatch(NamePattern::isExact));
    return new Selection(
        only,
        options.isQuick() && only.isEmpty(),
        shard,
        options.exclusions(),
        options.acceptances(),
        cap.filter(any -> only.isEmpty())
            .map(time -> new Selection.Cap(time, Selection.Limit.USUAL)),
        options.failsFast(),
        options.reaction().needsMeasurement());
  }

  private List<Entry> entries(UnaryOperator<String> command) {
    Planner planner = dispatcher.planner();
    Map<String, Omission> left =
        hasEnded
            ? planner.reasons(
                options.isWhole() || !sessions.stream().allMatch(SessionRunner::isFinished))
            : Map.of();
    var entries = new ArrayList<Entry>();
    entries.add(new Entry(BASELINE, "", command.apply(BASELINE), Optional.empty()));
    for (Experiment one : planner.list().all()) {
      var omission =
          planner.list().omission(one).or(() -> Optional.ofNullable(left.get(one.name())));
      entries.add(new Entry(one.name(), one.target(), command.apply(one.name()), omission));
    }
    return entries;
  }

  /** A trial may waive the proof that a cluster survives its declared loss. */
  private Map<String, Integer> losses() {
    var waivers = new Waivers(settings.waivers());
    var losses = new HashMap<String, Integer>();
    options
        .reaction()
        .tolerance()
        .ifPresent(declared ->
            dispatcher.planner().list().mustShowSurvival().stream()
                .filter(one -> !waivers.cover(Goals.untestedLoss(one, declared.nodes())))
                .forEach(one -> losses.put(one, declared.nodes())));
    return losses;
  }

  private void stop(String why) {
    dispatcher.record(progress -> progress.stopped(why));
  }

  private void haveNoFreshStack(String why) {
    dispatcher.record(progress -> progress.withoutFreshStacks(why));
  }

  private void print(String line) {
    if (!settings.isQuiet()) {
      Terminal.printAbove(line);
    }
  }

  @Override
  public Result run(Consumer<Result> observer) {
    boolean isSimulated =
        settings.backend().filter(one -> one.name().equals("simulated")).isPresent();
    var compilation = isSimulated ? QuickCompilation.NONE : QuickCompilation.begin();
    try (compilation) {
      return runSessions(observer);
    }
  }

  private Result runSessions(Consumer<Result> observer) {
    output.begin();
    output.describe(
        settings,
        settings
            .backend()
            .map(Describe::planned)
            .orElseGet(() -> Describe.open(settings.cluster().orElseThrow(), "services")));
    settings.backend().ifPresent(own -> output.dropData());
    boolean isInterrupted;
    var hook = new ShutdownHook(this::abandon);
    try (hook;
        var line = ProgressLine.of(() -> settings.name() + ": " + board.progress())) {
      if (!settings.isQuiet()) {
        line.start();
      }
      work(false);
      isInterrupted = awaitCopies();
    }
    try {
      hasEnded = true;
      return conclude(board.publish(true), observer);
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void abandon() {
    board.abandon();
    output.abandon();
  }

  @Override
  public boolean needsShrinking(List<ExperimentResult> results) {
    var random =
        dispatcher.planner().list().all().stream()
            .filter(one -> one.has(Experiment.Trait.RANDOM))
            .map(Experiment::name);
    var failed =
        results.stream()
            .filter(one -> one.status() == Status.FAILED)
            .map(ExperimentResult::name)
            .toList();
    return !failed.isEmpty()
        && random.toList().containsAll(failed)
        && dispatcher.planner().progress().hasFreshStacks()
        && dispatcher.selection().only().isEmpty()
        && !settings.isQuiet();
  }

  /** Announces the cost of the list, unless that depends on a cap, and starts the copies. */
  private synchronized void onBaseline(Duration start, Duration check) {
    Planner planner = dispatcher.planner();
    Selection selection = dispatcher.selection();
    if (options.reaction().tolerance().isPresent()
        && planner.list().all().stream()
            .noneMatch(one -> one.has(Experiment.Trait.TESTS_SURVIVAL))) {
      abort(
          new SetupFailure(
              "survivesLossOf needs a cluster of which a node can be isolated or killed, but the"
                  + " list has no such experiment. Remove the call, or add replicas."));
      return;
    }
    if (options.reaction().snapshotLine().isPresent()
        && planner.list().all().stream().noneMatch(one -> one.has(Experiment.Trait.OF_CLUSTER))) {
      abort(
          new SetupFailure(
              "snapshotLogLine needs a cluster whose nodes catch up with each other, but the list"
                  + " has no experiment of a cluster. Remove the call, or add replicas."));
      return;
    }
    var due = planner.list().selected();
    if (!hasAnnounced
        && !due.isEmpty()
        && selection.cap().isEmpty()
        && !shared.stacks().checks().isSimulated()) {
      Duration trailing = planner.awaitsLateDamage(due) ? settings.recovery() : Duration.ZERO;
      var estimate = new Estimate(start, check, trailing, options.copies(), selection.isQuick());
      print(settings.name() + ": " + estimate.text(due));
    }
    hasAnnounced = true;
    while (copies.size() + 1 < options.copies()) {
      Thread copy = Daemons.thread("ordeal-copy-" + (copies.size() + 2), () -> work(true));
      copies.add(copy);
      copy.start();
    }
  }

  /** Waits until the other stacks are closed, and returns whether this thread was interrupted. */
  private boolean awaitCopies() {
    boolean isInterrupted = false;
    for (Thread copy : copies) {
      while (copy.isAlive()) {
        try {
          copy.join();
        } catch (InterruptedException interrupt) {
          isInterrupted = true;
          abort(interrupt);
          copies.forEach(Thread::interrupt);
        }
      }
    }
    return Thread.interrupted() || isInterrupted;
  }

  private void work(boolean isCopy) {
    try {
      Optional<Session> next;
      while ((next = dispatcher.beginSession(() -> board.judge().unresolved(), isCopy))
          .isPresent()) {
        runSession(next.get());
        if (Thread.currentThread().isInterrupted()) {
          abort(new InterruptedException());
        }
      }
    } catch (InterruptedException interrupt) {
      abort(interrupt);
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error failure) {
      abort(failure);
    }
  }

  /** A later stack that does not start ends the list as inconclusive, and so keeps its results. */
  private void failed(SessionRunner session, RuntimeException error) {
    if (error instanceof SetupFailure && session.number() > 1) {
      haveNoFreshStack("session " + session.number() + " did not start");
    } else {
      abort(error);
    }
  }

  private void abort(Throwable failure) {
    errors.add(failure);
    stop("the trial was aborted");
    haveNoFreshStack("the trial was aborted");
  }

  private void runSession(Session planned) {
    var session = new SessionRunner(shared, planned).run(folder);
    session.result().ifPresent(own -> fitted = own.faults());
    session.forgetCluster();
    board.awaitHaltIfAbandoned();
    Optional<String> failedControl = oldState.failedControl(session, sessions);
    board.end(session.facts(failedControl), session.result().map(TrialRun.Result::verdict));
    if (failedControl.isPresent()) {
      String why = "state outlives a stack: reset stubs and running services in Trial.setup";
      problems.add(
          "session %d does not count, because the fault-free control %s failed too, so %s"
              .formatted(session.number(), failedControl.get(), why));
      haveNoFreshStack(why);
    } else {
      count(session);
    }
    // Only now may another copy take its experiments, because the run may just have stopped.
    session.end(failedControl.isEmpty() && !session.hasFailedBaseline());
  }

  /** Each further session would wait for the same observer in vain. */
  private boolean repeatsObserverFailure(SessionRunner session) {
    return !session.isFinished()
        && !session.hasAnomalies()
        && !session.findings(Gap.Cause.OBSERVER_FAILED).stream().allMatch(observerFindings::add);
  }

  private void count(SessionRunner session) {
    sessions.add(session);
    session
        .error()
        .or(() ->
            session
                .result()
                .flatMap(one -> one.execution().error())
                .map(one -> new HarnessFailure("the trial was aborted: " + one, one)))
        .ifPresent(error -> failed(session, error));
    ExperimentJudge judge = board.judge();
    boolean hasFailedBaseline = session.hasFailedBaseline();
    if (judge.failsEveryCheck()
        || (hasFailedBaseline
            && session.error().isEmpty()
            && !(session.hasAnomalies() && session.checksBaseline()))) {
      stop("the system does not pass the check without faults");
    } else if (repeatsObserverFailure(session)) {
      stop("the same observer has failed on two stacks");
    } else if (options.failsFast()
        && judge.rows().stream().anyMatch(row -> row.status() == Status.FAILED)
        && judge.blames().stream().noneMatch(Blame::awaitsSeparation)) {
      stop("the trial ended at its first failure");
    }
  }

  private Result conclude(ExperimentJudge judge, Consumer<Result> observer) {
    Verdict verdict = judge.verdict();
    Selection selection = dispatcher.selection();
    var list = dispatcher.planner().list().all();
    if (dispatcher.hasList() && selection.isMissingFrom(list)) {
      errors.add(
          new SetupFailure(
              "-Dordeal.experiment=%s matches no experiment. The list is:%n  %s"
                  .formatted(
                      selection.only().orElseThrow().text(),
                      list.stream().map(Experiment::name).collect(Collectors.joining("\n  ")))));
    }
    if (!errors.isEmpty() && verdict.anomalies().isEmpty()) {
      if (errors.get(0) instanceof InterruptedException) {
        output.folder().interrupted().ifPresent(this::print);
      }
      throw concluded(errors.get(0));
    }
    errors.stream()
        .limit(1)
        .forEach(error -> problems.add("the trial was aborted after the violation: " + error));
    Reruns.note(verdict);
    Result result = stored(judge, verdict);
    try {
      observer.accept(result);
    } catch (RuntimeException | Error failure) {
      problems.add("the observer failed: " + failure);
      result = stored(judge, verdict);
    }
    print(result.whole().report().text());
    return result;
  }

  private RuntimeException concluded(Throwable error) {
    RuntimeException failure =
        error instanceof SetupFailure || error instanceof HarnessFailure
            ? (RuntimeException) error
            : new HarnessFailure("the trial was aborted: " + error, error);
    String message = String.valueOf(failure.getMessage());
    folder.fail(
        failure instanceof SetupFailure
            ? Conclusion.setupFailure(message, Instant.now())
            : Conclusion.harnessFailure(message, Instant.now()));
    return failure;
  }

  private Result stored(ExperimentJudge judge, Verdict verdict) {
    int number = judge.leadingSession();
    var leading =
        sessions.stream()
            .filter(one -> one.number() == number)
            .findFirst()
            .flatMap(SessionRunner::result)
            .orElseThrow();
    var report = output.report(folder.conclude(judge, problems), folder::details);
    return new Result(
        new TrialRun.Result(fitted, leading.execution(), verdict, report),
        List.copyOf(judge.rows()),
        sessions.stream().flatMap(one -> one.result().stream()).toList());
  }
}

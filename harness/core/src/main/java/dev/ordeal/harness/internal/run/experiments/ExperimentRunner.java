package dev.ordeal.harness.internal.run.experiments;

import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.experiments.ExperimentLog;
import dev.ordeal.checkers.internal.judge.Blame;
import dev.ordeal.checkers.internal.judge.ExperimentJudge;
import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.HarnessFailure;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.internal.capabilities.Experiment;
import dev.ordeal.harness.cluster.internal.capabilities.ExperimentQueue;
import dev.ordeal.harness.internal.platform.QuickCompilation;
import dev.ordeal.harness.internal.run.Control;
import dev.ordeal.harness.internal.run.TrialRun;
import dev.ordeal.harness.internal.run.configure.ExperimentOptions;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.harness.internal.run.execute.ProgressLine;
import dev.ordeal.harness.internal.run.judge.Reruns;
import dev.ordeal.harness.internal.run.store.Describe;
import dev.ordeal.harness.internal.run.store.StoredOutput;
import dev.ordeal.results.ExperimentFolder;
import dev.ordeal.results.internal.environment.Daemons;
import dev.ordeal.results.run.Conclusion;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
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
public final class ExperimentRunner {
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

  /**
   * A list that has a verdict.
   *
   * @param whole has that verdict, and the history of the session that leads it
   */
  public record Result(
      TrialRun.Result whole, List<ExperimentResult> experiments, List<TrialRun.Result> sessions) {}

  /**
   * Prepares a run.
   *
   * @param cap the trial time after which only the first experiments of their targets begin
   * @param command returns the command that runs only the experiment of a name
   */
  public ExperimentRunner(
      TrialSettings settings,
      ExperimentOptions options,
      Optional<Duration> cap,
      UnaryOperator<String> command) {
    Reruns.requireAllowed();
    this.settings = settings;
    this.options = options;
    fitted = settings.faults();
    var selection = Selection.configured(options);
    output = new StoredOutput(settings, Instant.now(), problems);
    folder = new ExperimentFolder(output.folder());
    dispatcher = new Dispatcher(options, selection, cap);
    var commands = new ConcurrentHashMap<String, String>();
    String again = settings.again();
    board =
        new Scoreboard(
            all ->
                new ExperimentLog(
                    dispatcher.entries(name -> commands.computeIfAbsent(name, command)),
                    all,
                    dispatcher.options().acceptances(),
                    dispatcher.options().exclusions(),
                    selection.shard(),
                    again),
            folder,
            this::print);
    var stacks = new Stacks(settings, options.copies(), dispatcher::haveNoFreshStack);
    var control = new Control(settings, output, site -> stacks.open(site, List.of()));
    shared =
        new SessionRunner.Shared(settings, stacks, dispatcher, board, control, this::startCopies);
    oldState = new OldState(stacks, control);
  }

  /**
   * Returns whether a trial runs the default plan, and nothing else, as a list of experiments. On
   * other backends than a stack, it must request that.
   */
  public static boolean applies(TrialSettings settings, ExperimentOptions options) {
    boolean isStack =
        settings
            .cluster()
            .map(open -> open.capability(Services.class).isPresent())
            .orElseGet(() -> settings.backend().orElseThrow().name().equals("services"));
    return (isStack || options.isWhole())
        && settings.faults().nemesis() instanceof ExperimentQueue.Source plan
        && plan.isListOfExperiments();
  }

  private void print(String line) {
    if (!settings.isQuiet()) {
      ProgressLine.printAbove(line);
    }
  }

  /**
   * Runs the list.
   *
   * @param observer receives the result once it is stored; if it throws, that is only a problem
   */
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
    Thread atExit = new Thread(() -> abandon(), "ordeal-verdict-so-far");
    Runtime.getRuntime().addShutdownHook(atExit);
    try (var line = ProgressLine.of(() -> settings.name() + ": " + board.progress())) {
      if (!settings.isQuiet()) {
        line.start();
      }
      work(false);
      isInterrupted = awaitCopies();
    } finally {
      remove(atExit);
    }
    try {
      dispatcher.close(sessions.stream().allMatch(SessionRunner::isFinished));
      return conclude(board.publish(true), observer);
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void abandon() {
    board.abandon();
    folder.interrupted().ifPresent(this::print);
  }

  private static void remove(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException shuttingDown) {
      // The hook is running.
    }
  }

  /** Returns whether the finished run should be shrunk, because only random mixes failed. */
  public boolean needsShrinking(List<ExperimentResult> results) {
    var random = dispatcher.list().stream().filter(Experiment::isRandom).map(Experiment::name);
    var failed =
        results.stream()
            .filter(one -> one.status() == Status.FAILED)
            .map(ExperimentResult::name)
            .toList();
    return !failed.isEmpty()
        && random.toList().containsAll(failed)
        && dispatcher.hasFreshStacks()
        && dispatcher.selection().only().isEmpty()
        && !settings.isQuiet();
  }

  private synchronized void startCopies() {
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
      Optional<Assignment> next;
      while ((next = dispatcher.assign(board.judge().unresolved(), isCopy)).isPresent()) {
        run(next.get(), isCopy);
        if (Thread.currentThread().isInterrupted()) {
          abort(new InterruptedException());
        }
      }
    } catch (RuntimeException | Error failure) {
      abort(failure);
    }
  }

  /** A later stack that does not start ends the list as inconclusive, and so keeps its results. */
  private void failed(SessionRunner session, RuntimeException error) {
    if (error instanceof SetupFailure && session.number() > 1) {
      dispatcher.haveNoFreshStack("session " + session.number() + " did not start");
    } else {
      abort(error);
    }
  }

  private void abort(Throwable failure) {
    errors.add(failure);
    dispatcher.stop("the trial was aborted");
    dispatcher.haveNoFreshStack("the trial was aborted");
  }

  private void run(Assignment assignment, boolean isCopy) {
    var session = new SessionRunner(shared, assignment, isCopy).run(folder);
    session.result().ifPresent(own -> fitted = own.faults());
    session.forgetCluster();
    board.awaitHaltIfAbandoned();
    Optional<String> failedControl = oldState.failedControl(session, sessions);
    board.end(session.facts(failedControl), session.result().map(TrialRun.Result::verdict));
    session.end();
    if (failedControl.isPresent()) {
      String why = "state outlives a stack: reset stubs and running services in Trial.setup";
      problems.add(
          "session %d does not count, because the fault-free control %s failed too, so %s"
              .formatted(session.number(), failedControl.get(), why));
      session.putBack();
      dispatcher.haveNoFreshStack(why);
    } else {
      count(session);
    }
  }

  /** Each further session would wait for the same observer in vain. */
  private boolean repeatsObserverFailure(SessionRunner session) {
    return !session.isFinished()
        && !session.hasAnomalies()
        && !session.findings(Gap.Cause.OBSERVER_FAILED).stream().allMatch(observerFindings::add);
  }

  private void count(SessionRunner session) {
    dispatcher.spend(session.unreportedTime());
    sessions.add(session);
    session
        .error()
        .or(
            () ->
                session
                    .result()
                    .flatMap(one -> one.execution().error())
                    .map(one -> new HarnessFailure("the trial was aborted: " + one, one)))
        .ifPresent(error -> failed(session, error));
    ExperimentJudge judge = board.judge();
    boolean hasFailedBaseline = session.hasFailedBaseline();
    if (hasFailedBaseline) {
      dispatcher.putBack(session.experiments());
    }
    if (judge.failsEveryCheck()
        || (hasFailedBaseline
            && session.error().isEmpty()
            && !(session.hasAnomalies() && session.checksBaseline()))) {
      dispatcher.stop("the system does not pass the check without faults");
    } else if (repeatsObserverFailure(session)) {
      dispatcher.stop("the same observer has failed on two stacks");
    } else if (options.failsFast()
        && judge.rows().stream().anyMatch(row -> row.status() == Status.FAILED)
        && judge.blames().stream().noneMatch(Blame::awaitsSeparation)) {
      dispatcher.stop("the trial ended at its first failure");
    }
  }

  private Result conclude(ExperimentJudge judge, Consumer<Result> observer) {
    Verdict verdict = judge.verdict();
    Selection selection = dispatcher.selection();
    if (dispatcher.hasList() && selection.isMissingFrom(dispatcher.list())) {
      errors.add(
          new SetupFailure(
              "-Dordeal.experiment=%s matches no experiment. The list is:%n  %s"
                  .formatted(
                      selection.only().orElseThrow().text(),
                      dispatcher.list().stream()
                          .map(Experiment::name)
                          .collect(Collectors.joining("\n  ")))));
    }
    if (!errors.isEmpty() && verdict.anomalies().isEmpty()) {
      if (errors.get(0) instanceof InterruptedException) {
        folder.interrupted().ifPresent(this::print);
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

package dev.ordeal.harness.internal.run;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.checkers.internal.judge.VerdictPolicy;
import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.HarnessFailure;
import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Machines;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.internal.capabilities.FirstStartCrashes;
import dev.ordeal.harness.internal.diagnosis.Diagnostics;
import dev.ordeal.harness.internal.run.configure.SearchedLogs;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.harness.internal.run.cut.LinkCuts;
import dev.ordeal.harness.internal.run.execute.Bounded;
import dev.ordeal.harness.internal.run.execute.Execution;
import dev.ordeal.harness.internal.run.execute.Executor;
import dev.ordeal.harness.internal.run.execute.ProgressLine;
import dev.ordeal.harness.internal.run.judge.Checking;
import dev.ordeal.harness.internal.run.judge.Reruns;
import dev.ordeal.harness.internal.run.start.FirstStart;
import dev.ordeal.harness.internal.run.store.Describe;
import dev.ordeal.harness.internal.run.store.FailureDiagram;
import dev.ordeal.harness.internal.run.store.RunOutput;
import dev.ordeal.harness.internal.supervision.DataArchiving;
import dev.ordeal.harness.internal.time.CpuShare;
import dev.ordeal.history.History;
import dev.ordeal.results.internal.contents.DataArchives;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.RunInfo.ClusterInfo;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes one run through its stages: opens the cluster and fits the plan to it, executes the
 * workload and the faults, judges the facts, and stores the result. If the verdict depends on a
 * {@link Control}, the run is judged again with that.
 *
 * <p>Errors are classified as follows. A cluster that cannot start is a setup failure. A violation
 * is still reported if an error aborts the trial afterwards. Any other error is a harness failure.
 * A resource that cannot be closed is reported as a problem next to the verdict.
 */
public final class TrialRun {
  private static final String CHECK_AGAIN =
      "; the history is kept: recheck the run with more memory (java -Xmx and -Xss)";
  private static final History NOTHING = History.of(List.of());

  private TrialSettings settings;
  private Nemesis nemesis;
  private final RunOutput output;
  private final Opener opener;

  /** Absent if this run is itself a control. */
  private final Optional<Control> control;

  private final List<String> problems = new CopyOnWriteArrayList<>();
  private final List<String> leftOut = new ArrayList<>();

  private List<String> clientsAt = List.of();
  private Optional<RecordedFacts> afterCuts = Optional.empty();

  /**
   * A run that has a verdict.
   *
   * @param faults the plan as it was fitted to the cluster
   */
  public record Result(
      FaultPlan faults, Execution execution, Verdict verdict, RunOutput.Report report) {
    /** Returns a copy with another report. */
    public Result with(RunOutput.Report newReport) {
      return new Result(faults, execution, verdict, newReport);
    }
  }

  /** Provides the cluster of a run. */
  public interface Opener {
    /** Returns the trial's open cluster, or else starts one at the site. */
    FirstStart open(Supplier<Site> site);
  }

  /** Creates a run whose output is made from the list of the run's problems. */
  public TrialRun(TrialSettings settings, Function<List<String>, RunOutput> output) {
    this(settings, output, null, own -> Optional.of(new Control(settings, own, null)));
  }

  /** Creates a session of a list of experiments. */
  public TrialRun(
      TrialSettings settings,
      Function<List<String>, RunOutput> output,
      Opener opener,
      Control shared) {
    this(settings, output, opener, (RunOutput own) -> Optional.of(shared));
  }

  private TrialRun(
      TrialSettings settings,
      Function<List<String>, RunOutput> output,
      @Nullable Opener opener,
      Function<RunOutput, Optional<Control>> control) {
    this.opener = opener == null ? this::start : opener;
    this.settings = settings;
    this.nemesis = settings.faults().nemesis();
    this.output = output.apply(problems);
    this.control = control.apply(this.output);
  }

  /** Creates a control, whose cluster comes from an opener unless that is null. */
  static TrialRun ofControl(
      TrialSettings settings, Function<List<String>, RunOutput> output, @Nullable Opener opener) {
    return new TrialRun(settings, output, opener, (RunOutput own) -> Optional.empty());
  }

  /**
   * Runs all stages.
   *
   * @param observer receives the result once it is stored; if it throws, that is only a problem
   */
  public Result run(Consumer<Result> observer) {
    Reruns.requireAllowed();
    output.begin();
    FirstStart start = open();
    Cluster cluster = start.cluster();
    Execution execution;
    FailureDiagram diagram;
    FutureTask<Verdict> judged;
    Optional<String> withoutControl;
    try (var diagnostics = Diagnostics.begin(cluster, output.directory())) {
      execution =
          new Executor(settings, cluster, output, problems)
              .execute(nemesis, leftOut, start, diagnostics);
      output.record(execution.facts());
      diagram = new FailureDiagram(cluster);
      withoutControl = Control.obstacle(settings, cluster);
      // A failure of the checker is held back, so that its message has the problems of closing.
      judged = new FutureTask<>(() -> keepingData(start, judge(execution, cluster, diagnostics)));
      judged.run();
    } finally {
      close(cluster);
    }
    try {
      Execution whole = afterCuts.map(execution::with).orElse(execution);
      Verdict verdict = verdict(judged, execution);
      Execution compared = withControl(whole, verdict, withoutControl);
      if (compared.history().size() > whole.history().size()) {
        var again =
            new FutureTask<>(
                () -> Checking.judge(settings, compared, clientsAt).apply(compared.facts()));
        again.run();
        verdict = verdict(again, compared);
      }
      return store(compared, verdict, diagram, observer);
    } finally {
      if (execution.error().orElse(null) instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Like {@link #run}, for a run that stores what it has so far if the JVM shuts down. */
  public Result runAlone(Consumer<Result> observer) {
    var hook = new ShutdownHook(output::abandon);
    try (hook) {
      return run(observer);
    }
  }

  private FirstStart open() {
    try {
      if (settings.cluster().isPresent()) {
        Cluster open = opener.open(output::site).cluster();
        fitFaultsTo(open);
        describe(Describe.open(open, open.backend()));
        return FirstStart.plain(open);
      }
      Backend backend = settings.backend().orElseThrow();
      describe(Describe.planned(backend));
      FirstStart start =
          opener.open(() ->
              SearchedLogs.announce(
                  settings.forbiddenLines(),
                  settings.experiments(),
                  output.site().wanting(settings.faults().wanted())));
      describe(start, backend);
      return start;
    } catch (SetupFailure failure) {
      output.dropData();
      throw concluded(failure);
    } catch (HarnessFailure failure) {
      output.dropData();
      throw failure;
    } catch (Throwable failure) {
      output.dropData();
      throw harnessFailure("the backend failed", failure, NOTHING);
    }
  }

  private FirstStart start(Supplier<Site> site) {
    if (settings.cluster().isPresent()) {
      return FirstStart.plain(settings.cluster().get());
    }
    Backend backend = settings.backend().orElseThrow();
    var crashes = FirstStartCrashes.of(nemesis, backend, settings.time());
    String phase =
        crashes.isPresent()
            ? "starting the cluster, and crashing its first start"
            : "starting the cluster";
    long began = System.nanoTime();
    try (var line =
        ProgressLine.of(() ->
            "%s: %s, %d s"
                .formatted(
                    settings.name(),
                    phase,
                    Duration.ofNanos(System.nanoTime() - began).toSeconds()))) {
      if (output.showsProgress()) {
        line.start();
      }
      return crashes.isPresent()
          ? FirstStart.withCrashes(
              backend, site.get(), crashes.get(), settings, CpuShare::slowdown, problems::add)
          : FirstStart.plain(backend.open(site.get()));
    }
  }

  private void describe(FirstStart start, Backend backend) {
    Cluster open = start.cluster();
    try {
      if (start.isUsable()) {
        fitFaultsTo(open);
      }
      describe(Describe.open(open, backend.describe()));
      open.capability(Machines.class).map(Machines::down).stream()
          .flatMap(List::stream)
          .map(machine -> "machine " + machine + " was down, so no node ran on it")
          .forEach(problems::add);
    } catch (SetupFailure unfitPlan) {
      close(open);
      throw unfitPlan;
    } catch (Throwable failure) {
      close(open);
      throw harnessFailure(
          "the metadata of the run (its cluster, faults and settings) could not be recorded",
          failure,
          NOTHING);
    }
  }

  /** Removes unsupported optional faults, so that the stored plan does not list them either. */
  private void fitFaultsTo(Cluster cluster) {
    FaultPlan fitted =
        settings
            .session()
            .map(own -> own.planFor(cluster, leftOut::add))
            .orElseGet(() -> settings.faults().fittedTo(cluster, leftOut::add));
    if (fitted != settings.faults()) {
      settings = settings.under(fitted);
      nemesis = fitted.nemesis();
    }
  }

  private void describe(ClusterInfo cluster) {
    clientsAt = cluster.clientsAt();
    output.describe(settings, cluster);
  }

  private SetupFailure concluded(SetupFailure failure) {
    var message = String.valueOf(failure.getMessage());
    output.conclude(Conclusion.setupFailure(message, Instant.now()), NOTHING);
    return new SetupFailure(message + whereAndAgain(), failure);
  }

  private void close(Cluster cluster) {
    if (settings.cluster().isPresent()) {
      return;
    }
    try {
      Bounded.undisturbed("Cluster.close", settings.stepTimeout(), cluster::close);
    } catch (Throwable failure) {
      problems.add("the cluster could not be closed: " + failure);
    }
  }

  /**
   * Judges the run while the nodes still run, so that the threads of a stuck system can be dumped,
   * and doubtful links can be cut.
   */
  private Verdict judge(Execution execution, Cluster cluster, Diagnostics diagnostics)
      throws Exception {
    var judge = Checking.judge(settings, execution, clientsAt);
    Verdict verdict = judge.apply(execution.facts());
    if (VerdictPolicy.isStuck(verdict)) {
      problems.addAll(diagnostics.dumpThreads());
    }
    afterCuts = LinkCuts.run(settings, cluster, execution, verdict, problems);
    afterCuts.ifPresent(output::record);
    return afterCuts.map(judge).orElse(verdict);
  }

  /** The control needs a fresh cluster, so it runs only after this one is closed. */
  private Execution withControl(Execution execution, Verdict verdict, Optional<String> obstacle) {
    boolean isComplete =
        execution.facts().interruption().isEmpty() && execution.history().size() > 0;
    return control
        .filter(any -> isComplete && verdict.validity() != Validity.VALID)
        .map(one -> execution.with(one.appendedTo(execution, obstacle, output)))
        .orElse(execution);
  }

  /** Has the data of an invalid run archived when its cluster closes. */
  private Verdict keepingData(FirstStart start, Verdict verdict) {
    boolean isOwn = settings.cluster().isEmpty() && output.directory().isPresent();
    if (isOwn && verdict.validity() == Validity.INVALID) {
      var kind = start.isUsable() ? DataArchives.END : DataArchives.FIRST_START;
      start
          .cluster()
          .capability(DataArchiving.class)
          .ifPresent(data -> data.keep(kind, problems::add));
    }
    return verdict;
  }

  /**
   * Returns the verdict, unless the checker failed or an error aborted a run without a violation.
   */
  private Verdict verdict(FutureTask<Verdict> judged, Execution execution) {
    History history = execution.history();
    Throwable error = execution.error().orElse(null);
    if (error instanceof SetupFailure failure && history.size() == 0) {
      throw concluded(failure);
    }
    Verdict verdict;
    try {
      verdict = judged.get();
    } catch (ExecutionException | InterruptedException wrapper) {
      Throwable failure = Objects.requireNonNullElse(wrapper.getCause(), wrapper);
      if (error != null && error != failure) {
        failure.addSuppressed(error);
      }
      var kept = failure instanceof VirtualMachineError ? CHECK_AGAIN : "";
      throw harnessFailure(
          "the checker failed on the history: " + failure + kept, true, failure, history);
    }
    boolean isInvalid = verdict.validity() == Validity.INVALID;
    if (error != null && !isInvalid) {
      throw harnessFailure("the trial was aborted", error, history);
    } else if (error != null) {
      problems.add("the trial was aborted after the violation: " + error);
    } else if (isInvalid) {
      execution.facts().interruption().ifPresent(why -> problems.add("later, " + why.text()));
    }
    return verdict;
  }

  private Result store(
      Execution execution, Verdict verdict, FailureDiagram diagram, Consumer<Result> observer) {
    History history = execution.history();
    output
        .directory()
        .flatMap(folder -> diagram.store(folder, history, settings.faults().kinds(), verdict))
        .ifPresent(problems::add);
    control.ifPresent(any -> Reruns.note(verdict));
    Function<RunOutput.Report, Result> result =
        report -> new Result(settings.faults(), execution, verdict, report);
    return result.apply(
        output.finish(
            Conclusion.of(verdict, Instant.now()),
            history,
            report -> observer.accept(result.apply(report))));
  }

  private HarnessFailure harnessFailure(String what, Throwable cause, History history) {
    return harnessFailure(what + ": " + cause, false, cause, history);
  }

  private HarnessFailure harnessFailure(
      String message, boolean ofChecker, Throwable cause, History history) {
    output.conclude(
        Conclusion.harnessFailure(message, Instant.now()).withBrokenChecker(ofChecker), history);
    return new HarnessFailure(message + whereAndAgain(), cause);
  }

  private String whereAndAgain() {
    var text = new StringBuilder();
    problems.forEach(problem -> text.append("\n  problem: ").append(problem));
    output.directory().ifPresent(directory -> text.append("\n  run: ").append(directory));
    return text + "\n  reproduce: " + settings.again();
  }
}

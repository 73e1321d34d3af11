package dev.ordeal.harness.internal.run.configure;

import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.generator.Load;
import dev.ordeal.harness.internal.phases.Rereadable;
import dev.ordeal.harness.internal.phases.WatchesFaults;
import dev.ordeal.history.History;
import dev.ordeal.results.RunFolder;
import dev.ordeal.results.RunStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The settings of one run. The stages read these, and never the trial that they came from.
 *
 * @param cluster an open cluster to run on, instead of starting the backend
 * @param folder the run folder to which that cluster writes its logs
 * @param session present if the run is a session of a list of experiments
 * @param time the duration of the main phase
 * @param recovery the time that the system has to recover after the final heal
 * @param hasDeadline whether the user has set the recovery time
 * @param stepTimeout the limit for the setup, one nemesis operation, or closing the cluster
 * @param checkerTime the time after which the checker gives up
 * @param fragileNodes the nodes that may fail to restart; an empty list stands for all
 * @param standbys the nodes that may reject every request, if the user has declared them
 * @param forbiddenLines the lines that no node may log
 * @param waivers the codes of the findings that the user accepts
 * @param command builds the command that reruns the trial
 * @param onStart receives the directory of the run when it starts
 */
public record TrialSettings(
    String name,
    long seed,
    Workload workload,
    FaultPlan faults,
    Optional<Backend> backend,
    Optional<Cluster> cluster,
    Optional<RunFolder> folder,
    Optional<ListSession> session,
    int concurrency,
    Load load,
    Duration time,
    Duration recovery,
    boolean hasDeadline,
    Duration stepTimeout,
    Duration checkerTime,
    List<Hook> hooks,
    Optional<List<String>> fragileNodes,
    Optional<List<String>> standbys,
    List<ForbiddenLine> forbiddenLines,
    List<String> waivers,
    ExperimentOptions experiments,
    RunStore store,
    boolean isQuiet,
    Supplier<String> command,
    Consumer<Path> onStart) {
  /** Prepares a cluster whose nodes are all ready. */
  public interface Hook {
    /** Prepares these nodes. */
    void run(List<Node> nodes) throws Exception;
  }

  /** Returns the anomalies that the user accepts, and that must therefore hide no other. */
  public Set<Symptom> accepted() {
    return experiments.accepted();
  }

  /** Returns the command that reruns the trial. */
  public String again() {
    return command.get();
  }

  /** Returns the settings of a session of experiments, which announces nothing by itself. */
  public TrialSettings ofSession(RunFolder own, ListSession ofList) {
    return new TrialSettings(
        name,
        seed,
        workload,
        faults,
        backend,
        cluster,
        Optional.of(own),
        Optional.of(ofList),
        concurrency,
        load,
        time,
        recovery,
        hasDeadline,
        stepTimeout,
        checkerTime,
        hooks,
        fragileNodes,
        standbys,
        forbiddenLines,
        waivers,
        experiments,
        store,
        true,
        command,
        any -> {});
  }

  /**
   * Returns the settings of a control, which announces nothing. Its load lasts as long as its plan,
   * up to a limit.
   *
   * @param pacing wraps the generator of the load
   */
  public TrialSettings ofControl(
      FaultPlan plan, UnaryOperator<Generator> pacing, Duration limit, Optional<RunFolder> own) {
    return new TrialSettings(
        name,
        seed,
        withGenerators(pacing.apply(workload.generator()), workload.finalGenerator()),
        plan,
        backend,
        cluster,
        own,
        Optional.empty(),
        concurrency,
        load,
        limit,
        recovery,
        hasDeadline,
        stepTimeout,
        checkerTime,
        hooks,
        fragileNodes,
        standbys,
        List.of(),
        waivers,
        experiments,
        store,
        true,
        command,
        any -> {});
  }

  /** Returns a copy with another plan. */
  public TrialSettings under(FaultPlan plan) {
    return new TrialSettings(
        name,
        seed,
        workload,
        plan,
        backend,
        cluster,
        folder,
        session,
        concurrency,
        load,
        time,
        recovery,
        hasDeadline,
        stepTimeout,
        checkerTime,
        hooks,
        fragileNodes,
        standbys,
        forbiddenLines,
        waivers,
        experiments,
        store,
        isQuiet,
        command,
        onStart);
  }

  /**
   * Returns the settings of a further run on the same cluster, which has been set up already. It
   * has other operations, and its load lasts as long as its plan, up to a limit.
   *
   * @param pace multiplies the rate of the load
   */
  public TrialSettings followUp(FaultPlan plan, Duration limit, double pace) {
    // Final reads would wait for data that only a fresh cluster has, and change nothing.
    boolean onlyReads = workload.finalGenerator() instanceof Rereadable reads && !reads.consumes();
    Generator last = onlyReads ? Generators.nothing() : workload.finalGenerator();
    return new TrialSettings(
        name,
        ~seed,
        withGenerators(workload.generator().repeat(), last),
        plan,
        backend,
        cluster,
        folder,
        session,
        concurrency,
        new Load(Math.max(0.001, pace * load.pace()), load.contention()),
        limit,
        recovery,
        true,
        limit,
        checkerTime,
        List.of(),
        fragileNodes,
        standbys,
        List.of(),
        waivers,
        experiments,
        store,
        isQuiet,
        command,
        onStart);
  }

  private Workload withGenerators(Generator generator, Generator last) {
    return new Workload(
        workload.name(),
        workload.connector(),
        WatchesFaults.like(workload.generator(), generator),
        last,
        workload.checkerName(),
        workload.checker());
  }

  /** Returns whether the trial declares that a node of a cluster may fail to start again. */
  public boolean expectsFailedRestart(String node, Cluster open) {
    return fragileNodes()
        .filter(all ->
            all.isEmpty()
                || all.stream().anyMatch(one -> Services.nodesNamed(open, one).contains(node)))
        .isPresent();
  }

  /** Returns the faults of a history that was recorded with these settings. */
  public FaultTimeline timeline(History history) {
    return FaultTimeline.of(history, faults().kinds());
  }
}

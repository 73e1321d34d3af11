package dev.ordeal.nemesis.explore;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialAccess;
import dev.ordeal.harness.UnstoredRuns;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints;
import dev.ordeal.harness.internal.run.configure.PlanReader;
import dev.ordeal.nemesis.internal.literals.TimeText;
import dev.ordeal.results.internal.environment.Setting;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * A search for a failing run of a trial, within a time budget and without a plan. An exploration is
 * immutable.
 *
 * <pre>{@code
 * Exploration.of(trial.workload(store)).run(ofMinutes(2)).assertValid();
 * }</pre>
 *
 * <p>Each run has its own seed, faults, number of clients, pace, key contention and duration. The
 * trial's own settings are the centre of these ranges, and its fault plan is not used. The search
 * ends at the first failure, which is shrunk and stored. No other run is stored.
 *
 * <h2>What varies</h2>
 *
 * <p>The first run has no faults. It shows the nodes, the links in use and the events; later runs
 * add the events that only faults cause. Each later run chooses the following by its seed:
 *
 * <ul>
 *   <li>One to four streams of faults. Each has its own kind, targets, rate and duration, from
 *       milliseconds to the whole run. In some streams each fault ends as the next begins. Disk
 *       faults are often followed by a crash of the same node.
 *   <li>In a stack, one stream with a kind of fault of {@code Plan.everything()}. The kinds take
 *       turns, the most productive first, and each has its first run to itself. The traits of a
 *       kind decide its class.
 *   <li>Triggers for half of the streams, preferably rare events. A fault can also end at an event.
 *       Log lines that differ only in words with digits, or in the date of their timestamp, count
 *       as one event. On real nodes, a line counts only if a node that has not been restarted logs
 *       it repeatedly, or after a fault.
 *   <li>Interrupted failovers, in about a third of the simulated runs: each new leader is cut off
 *       or stopped, at once or after a delay, until the next one is. Other faults strike at the
 *       same moment. Without {@code SimulatedNode.leads()}, the search follows a random rare event
 *       instead, in about 15% of the runs.
 *   <li>Races, in about 10% of the simulated runs with three or more nodes, if the model has pauses
 *       and crashes. Two nodes are paused while the others are down. All return at once, so that
 *       both request votes or locks at the same moment.
 *   <li>Faults during recovery, instead of streams, in about a third of the simulated runs with
 *       three or more nodes: partitions that change in the middle of a failover, outages that move
 *       from node to node while members change and messages arrive late, or restarts that are
 *       shorter than a request. The model must allow partitions of any node.
 *   <li>Background conditions: latency, jitter, message loss, reordering, duplication, sync time
 *       and a node that has left.
 *   <li>The load: up to four times the trial's clients, and from a fifth to five times its time.
 *       Real nodes get up to twice the clients, and from half to all of the time.
 * </ul>
 *
 * <p>Most runs are short and slow, and many have one client per node and few keys. Such runs are
 * cheap, and have few later writes that could repair or hide the damage. If the checker cannot
 * decide most runs, for example because a failure detector needs long outages, the search shifts to
 * fewer and longer faults. In simulation, a checker gets a sixtieth of the budget, and at least 2
 * s; a run that needs longer is undecided.
 *
 * <h2>Reused clusters</h2>
 *
 * <p>With the {@code Actions} workload, which tolerates old data, real nodes serve the next run
 * too. The cluster is replaced after a run that was not valid, had a node that crashed by itself,
 * or had a fault that can outlast its heal, such as a silent connection, a power loss or a clock
 * jump. Nothing is reused with {@link #vary}, with several threads, or while shrinking. A run that
 * fails on a reused cluster is repeated on up to three fresh ones. If the failure does not recur,
 * the search continues without reuse and is at best inconclusive, and that run stays stored without
 * logs.
 *
 * <h2>Systems that do not recover</h2>
 *
 * <p>An exploration reports {@code no recovery} if all of these conditions hold:
 *
 * <ol>
 *   <li>The run is simulated and inconclusive, and every node has a client.
 *   <li>Clients invoked operations after the final heal, and none succeeded.
 *   <li>When the run is repeated with the main load in place of the final phase, no operation
 *       succeeds after the final heal, even in ten times the recovery time.
 *   <li>The same repetition without faults has a success within the recovery time after the final
 *       heal.
 * </ol>
 *
 * <p>If the system recovers late or in part, for example only for reads, the exploration is
 * inconclusive. In simulation, up to 10 s of the shrinking budget go into removing faults from a
 * run that makes it inconclusive.
 */
public final class Exploration {
  private Variants variants;
  private Set<Class<?>> wanted = Set.of();
  private FaultModel model = FaultModel.standard();
  private OptionalInt threads = OptionalInt.empty();
  private long runs = Long.MAX_VALUE;
  private Optional<Duration> shrinkBudget = Optional.empty();
  private boolean failsOnCrash;
  private Set<Technique> techniques = EnumSet.allOf(Technique.class);
  private LongSupplier clock = System::nanoTime;

  private Exploration(Variants variants) {
    this.variants = variants;
  }

  /**
   * Returns an exploration of a trial, which needs a workload and a backend before it runs.
   *
   * <p>With {@code -Dordeal.shard}, each machine tries different runs, even with the same seed.
   */
  public static Exploration of(Trial trial) {
    return new Exploration(new Variants(trial, List.of()));
  }

  /** Returns a copy that injects the faults of this model. The default is the standard model. */
  public Exploration tolerating(FaultModel faults) {
    return with(copy -> copy.model = faults);
  }

  /**
   * Returns a copy that also varies an option, such as the size of the cluster or the workload.
   *
   * @param name the name of the option in reports
   * @param values the values, of which each run takes one at random
   * @param change returns a copy of a trial with a value. It is called on several threads, and in
   *     the order of the calls of this method.
   * @throws IllegalArgumentException if there are no values
   */
  public <T> Exploration vary(
      String name, List<T> values, BiFunction<Trial, ? super T, Trial> change) {
    if (values.isEmpty()) {
      throw new IllegalArgumentException("the option " + name + " needs at least one value");
    }
    var option = new Variants.Option<>(name, List.copyOf(values), change);
    return with(copy -> copy.variants = variants.with(option));
  }

  /**
   * Returns a copy that executes this number of runs at a time. The default is one per processor in
   * simulation, and one on real nodes. Use 1 if simulated nodes or clients share mutable state.
   */
  public Exploration threads(int count) {
    requirePositive("threads", count);
    return with(copy -> copy.threads = OptionalInt.of(count));
  }

  /**
   * Returns a copy that ends after this number of runs with faults, if the budget lasts that long.
   * With one thread and a fixed seed, such a search of a simulation is deterministic.
   */
  public Exploration atMostRuns(int count) {
    requirePositive("runs", count);
    return with(copy -> copy.runs = count);
  }

  /**
   * Returns a copy that shrinks a failure for at most this time, or not at all if it is zero. The
   * default is 45 s in simulation, and 5 min on real nodes.
   */
  public Exploration shrinkWithin(Duration budget) {
    Duration checked = budget.isZero() ? budget : Budget.requirePositive(budget);
    return with(copy -> copy.shrinkBudget = Optional.of(checked));
  }

  /**
   * Returns a copy in which the I/O points of JVM nodes can trigger faults too. This adds a Java
   * agent to processes and containers. Simulated nodes always have their points.
   */
  public Exploration atJvmPoints() {
    return with(copy -> copy.wanted = Set.of(JvmPoints.class));
  }

  /**
   * Returns a copy for which a run also fails if a node crashes by itself, for example with an
   * uncaught exception. By default, the report only notes such crashes.
   */
  public Exploration failOnCrash() {
    return with(copy -> copy.failsOnCrash = true);
  }

  /** Returns a copy that uses only these techniques, and measures its budgets on this clock. */
  Exploration measured(Set<Technique> used, LongSupplier nanos) {
    return with(copy -> {
      copy.techniques = Set.copyOf(used);
      copy.clock = nanos;
    });
  }

  /**
   * Searches until a run fails or the budget is used. Runs that have started are completed. A
   * failure does not make this method throw; call {@link ExplorationResult#assertValid}.
   *
   * @throws dev.ordeal.harness.cluster.SetupFailure if the cluster cannot start without faults, or
   *     supports no fault of the model
   * @throws dev.ordeal.harness.HarnessFailure if the test itself fails in a run without faults, or
   *     is interrupted
   * @throws IllegalStateException if the trial has no workload or no backend
   */
  public ExplorationResult run(Duration budget) {
    Budget.requirePositive(budget);
    if (PlanReader.fromProperty().isPresent()) {
      throw new IllegalStateException(
          "an exploration makes its own plans: remove -D" + PlanReader.PROPERTY);
    }
    Trial trial = variants.trial();
    var runner = new Runner(variants, Exploration::reproducing, failsOnCrash);
    var report = new Report(runner, TrialAccess.isQuiet(trial));
    ExplorationResult result =
        Setting.SCENARIO
            .find()
            .map(Scenario::parse)
            .map(report::replayed)
            .orElseGet(() -> search(runner, report, budget));
    TrialAccess.observer(trial).explored(result::assertOnce);
    return result;
  }

  private ExplorationResult search(Runner runner, Report report, Duration time) {
    boolean isSimulated = UnstoredRuns.supports(variants.trial(variants.first()));
    int parallel = threads.orElse(isSimulated ? Runtime.getRuntime().availableProcessors() : 1);
    long seed = variants.trial().seed();
    report.print("exploring for " + TimeText.of(time) + " from seed " + seed);
    var budget = new Budget(time, clock);
    var coverage = new Coverage();
    var settings = new Search.Options(model, ofShard(seed), parallel, runs, techniques, wanted);
    var failure = new Search(runner, settings, budget, coverage, report::print).run().orElse(null);
    if (failure == null) {
      var brief = Collections.min(List.of(Shrinker.BRIEF, shrinkBudget.orElse(Shrinker.BRIEF)));
      return report.passed(coverage, budget.used(), new Shrinker(runner, new Budget(brief, clock)));
    }
    Scenario scenario = failure.scenario();
    Run original = runner.keep(scenario, failure.run());
    report.print(
        "found "
            + String.join(", ", runner.failures(scenario, original))
            + " in "
            + original.directory());
    var shrinking = shrinkBudget.orElse(Shrinker.defaultBudget(runner.isSimulated(scenario)));
    var found = new Shrinker(runner, new Budget(shrinking, clock)).shrink(scenario, original);
    return report.failed(found, coverage, failure.after());
  }

  /** Gives each machine of {@code -Dordeal.shard} its own scenarios, even with the same seed. */
  private static long ofShard(long seed) {
    return seed + 10_000_000_000L * TrialAccess.shardIndex();
  }

  private static UnaryOperator<Trial> reproducing(Scenario scenario) {
    return trial -> TrialAccess.againWith(trial, () -> Map.of(Scenario.PROPERTY, scenario.text()));
  }

  private static void requirePositive(String name, int count) {
    if (count < 1) {
      throw new IllegalArgumentException(name + " must be at least 1, but was " + count);
    }
  }

  private Exploration with(Consumer<Exploration> change) {
    var copy = new Exploration(variants);
    copy.model = model;
    copy.wanted = wanted;
    copy.threads = threads;
    copy.runs = runs;
    copy.shrinkBudget = shrinkBudget;
    copy.failsOnCrash = failsOnCrash;
    copy.techniques = techniques;
    copy.clock = clock;
    change.accept(copy);
    return copy;
  }
}

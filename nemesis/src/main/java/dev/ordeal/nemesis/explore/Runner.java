package dev.ordeal.nemesis.explore;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.judge.Judge;
import dev.ordeal.checkers.internal.rules.StallRule;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.harness.HarnessFailure;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialAccess;
import dev.ordeal.harness.UnstoredRuns;
import dev.ordeal.harness.Workload;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.run.Outcome;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Runs scenarios, and keeps only the runs that failed. Thread-safe. */
final class Runner {
  private static final Duration LEAST_CHECK = Duration.ofSeconds(2);
  private static final int CHECKS = 60;
  private static final String NO_RECOVERY =
      "the system does not recover from these faults, even in "
          + Thresholds.STALL_FACTOR
          + " times Trial.recovery. The run below is INCONCLUSIVE by itself, because it does not"
          + " wait that long.";

  private final Variants variants;
  private final Function<Scenario, UnaryOperator<Trial>> again;
  private final boolean failsOnCrash;

  /** One trial of each variant, from which settings are read. Each run has a new one. */
  private final Map<List<Integer>, Trial> samples = new ConcurrentHashMap<>();

  /**
   * Creates a runner.
   *
   * @param again sets the command that reruns a scenario
   * @param failsOnCrash whether a node that crashes by itself is a failure
   */
  Runner(Variants variants, Function<Scenario, UnaryOperator<Trial>> again, boolean failsOnCrash) {
    this.variants = variants;
    this.again = again;
    this.failsOnCrash = failsOnCrash;
  }

  Variants variants() {
    return variants;
  }

  /** Returns whether the scenario runs in simulation. */
  boolean isSimulated(Scenario scenario) {
    return UnstoredRuns.supports(sample(scenario));
  }

  Duration stepTimeout(Scenario scenario) {
    return TrialAccess.stepTimeout(sample(scenario));
  }

  private Trial sample(Scenario scenario) {
    return samples.computeIfAbsent(scenario.options(), variants::trial);
  }

  /**
   * Runs a scenario. A simulated run is not stored. Any other is, until {@link #discard} is called.
   *
   * <p>A history with many indeterminate operations can take minutes to check, in which thousands
   * of other simulated runs fit. The checker of a simulated run therefore gets a share of the
   * budget.
   *
   * @param change is applied to the trial last
   */
  Run attempt(Scenario scenario, Budget budget, UnaryOperator<Trial> change) {
    Trial trial = change.apply(trial(scenario));
    if (!UnstoredRuns.supports(trial)) {
      return trial.run();
    }
    Duration share = Collections.max(List.of(LEAST_CHECK, budget.total().dividedBy(CHECKS)));
    return UnstoredRuns.run(TrialAccess.checkedWithin(trial, share));
  }

  /** Runs a scenario, and stores the run. */
  Run stored(Scenario scenario) {
    return trial(scenario).run();
  }

  /** Returns the command that reruns a scenario. */
  String again(Scenario scenario) {
    return TrialAccess.again(trial(scenario));
  }

  /** Returns whether two runs have the same history. */
  static boolean isSame(Run one, Run other) {
    return one.history().stream().toList().equals(other.history().stream().toList());
  }

  private Trial trial(Scenario scenario) {
    return again.apply(scenario).apply(scenario.applyTo(variants.trial(scenario.options())));
  }

  /**
   * Stores the run of an {@link #attempt}. A simulated run is repeated for its logs. If the nodes
   * are not deterministic and the failure does not recur, or the repetition never ends, the attempt
   * itself is stored.
   */
  Run keep(Scenario scenario, Run attempt) {
    if (!isSimulated(scenario)) {
      return attempt;
    }
    try {
      Run repeated = Workers.alone(this, scenario, () -> stored(scenario));
      if (!Collections.disjoint(failures(scenario, repeated), failures(scenario, attempt))) {
        return repeated;
      }
      TrialAccess.delete(repeated);
    } catch (HarnessFailure failure) {
      if (!Workers.isStuck(failure)) {
        throw failure;
      }
    }
    return UnstoredRuns.store(attempt);
  }

  /** Deletes the run of an {@link #attempt}. */
  void discard(Scenario scenario, Run attempt) {
    if (!isSimulated(scenario)) {
      TrialAccess.delete(attempt);
    }
  }

  /** Returns the names of the anomalies of a run, which is empty if the run has not failed. */
  List<String> failures(Scenario scenario, Run run) {
    return Judge.failures(
        run.verdict(),
        run.history(),
        failsOnCrash && crash(run).isPresent(),
        () -> isStalled(scenario, run));
  }

  /** Returns why a run has failed, unless its verdict says so. */
  Optional<String> reason(Run failed) {
    if (failed.outcome() == Outcome.INVALID) {
      return Optional.empty();
    }
    return crash(failed)
        .filter(any -> failsOnCrash)
        .or(() -> Judge.stall(failed.verdict(), failed.history()).map(any -> NO_RECOVERY));
  }

  /** Returns whether a simulated system works without its faults, but never again after them. */
  private boolean isStalled(Scenario scenario, Run run) {
    return isSimulated(scenario)
        && StallRule.isPermanent(
            run.history(),
            recovery -> resumed(scenario, recovery),
            recovery -> resumed(scenario.withSteps(List.of()), recovery));
  }

  /**
   * Runs a scenario unchecked, with a final phase that resumes the load until an operation
   * succeeds. The workload's own final phase cannot confirm a stall: a correct system may reject
   * all of it, as a drained queue does.
   */
  private History resumed(Scenario scenario, Duration recovery) {
    Trial original = trial(scenario);
    Workload own = TrialAccess.workload(original);
    var load =
        TrialAccess.load(original).applyTo(own.generator()).stopWhen(op -> op.type() == Op.Type.OK);
    var resuming =
        new Workload(
            own.name(), own.connector(), own.generator(), load, "none", any -> Verdict.valid());
    Trial trial = original.workload(resuming).recovery(recovery);
    return Workers.alone(this, scenario, () -> UnstoredRuns.run(trial)).history();
  }

  /** Returns a sentence about the first node that crashed without an injected cause. */
  static Optional<String> crash(Run run) {
    // Few runs have a crash, and the note spares the others a pass over their history.
    return run.verdict().evidence().noteKinds().containsValue(Evidence.NoteKind.CRASH)
        ? TrialAccess.unexplainedCrashes(run).stream().findFirst()
        : Optional.empty();
  }
}

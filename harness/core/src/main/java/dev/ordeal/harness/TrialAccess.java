package dev.ordeal.harness;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.facts.LinkFacts;
import dev.ordeal.checkers.internal.judge.Waivers;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.generator.Load;
import dev.ordeal.harness.internal.run.configure.SearchedLogs;
import dev.ordeal.harness.internal.run.execute.Bounded;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Gives exploration and shrinking access to the settings of a trial.
 *
 * @hidden
 */
public final class TrialAccess {
  private TrialAccess() {}

  /** Returns the number of clients. */
  public static int concurrency(Trial trial) {
    return trial.concurrency();
  }

  /** Returns how long the clients run under faults. */
  public static Duration time(Trial trial) {
    return trial.time();
  }

  /** Returns the timeout of each step of a run. */
  public static Duration stepTimeout(Trial trial) {
    return trial.stepTimeout();
  }

  /** Returns the innermost stack frame of a thread that does not belong to the JDK. */
  public static String place(Thread thread) {
    return Bounded.place(thread);
  }

  /** Returns the pace and the contention. */
  public static Load load(Trial trial) {
    return trial.load();
  }

  /** Returns the workload. */
  public static Workload workload(Trial trial) {
    return trial.workload();
  }

  /** Returns the fault plan. */
  public static FaultPlan faults(Trial trial) {
    return trial.faults();
  }

  /** Returns a site at which a backend prepares for the trial's faults and log lines. */
  public static Site prepared(Trial trial, Site site) {
    return SearchedLogs.announce(
        trial.forbiddenLines(), trial.experimentOptions(), site.wanting(trial.faults().wanted()));
  }

  /** Returns the observer of the trial's runs. */
  public static Trial.Observer observer(Trial trial) {
    return trial.observer();
  }

  /** Returns whether the trial prints nothing. */
  public static boolean isQuiet(Trial trial) {
    return trial.isQuiet();
  }

  /** Returns the command that reruns the trial. */
  public static String again(Trial trial) {
    return trial.again();
  }

  /**
   * Requires a workload, and a backend on which each run starts a fresh cluster.
   *
   * @throws IllegalStateException if one is missing
   */
  public static void requireRepeatable(Trial trial) {
    trial.workload();
    if (trial.cluster().isPresent()) {
      throw new IllegalStateException(
          "each run needs a fresh cluster, but trial "
              + trial.name()
              + " runs on an open one: use .on(backend)");
    }
    trial.requiredBackend();
  }

  /** Returns a quiet copy without observers that uses this plan, despite {@code -Dordeal.plan}. */
  public static Trial detached(Trial trial, FaultPlan plan) {
    return trial.under(plan).derived().observedOnlyBy(Trial.Observer.NONE).quiet();
  }

  /** Returns a copy whose command for rerunning it sets these properties instead of its own. */
  public static Trial againWith(Trial trial, Supplier<Map<String, String>> settings) {
    return trial.againWith(settings);
  }

  /** Returns a sentence for the crashes of each node that no fault explains. */
  public static List<String> unexplainedCrashes(Run run) {
    return run.unexplainedCrashes();
  }

  /** Returns the findings about bypassed links among some nodes, even if they had no faults. */
  public static List<Gap> bypasses(Run run, List<String> nodes) {
    var facts = run.result().execution().facts();
    var waivers = new Waivers(facts.waivers());
    return LinkFacts.in(facts).orElse(LinkFacts.NONE).bypasses(nodes).stream()
        .filter(gap -> !waivers.cover(gap))
        .toList();
  }

  /** Returns the position of this machine in {@code -Dordeal.shard}, counted from 0. */
  public static int shardIndex() {
    return Seeds.shardIndex();
  }

  /** Returns a copy whose checker gives up after this time. */
  public static Trial checkedWithin(Trial trial, Duration limit) {
    return trial.checkedWithin(limit);
  }

  /** Returns a copy without setup hooks, for a cluster on which they have run. */
  public static Trial withoutSetup(Trial trial) {
    return trial.withoutSetup();
  }

  /** Deletes the folder of a run, or logs why it cannot. */
  public static void delete(Run run) {
    SeedSweep.delete(run.directory());
  }
}

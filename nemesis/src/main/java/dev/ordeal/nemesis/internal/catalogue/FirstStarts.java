package dev.ordeal.nemesis.internal.catalogue;

import dev.ordeal.checkers.internal.events.FirstStartReport;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.internal.capabilities.FirstStartCrashes;
import dev.ordeal.nemesis.CrashFirstStart;
import dev.ordeal.nemesis.Everything;
import dev.ordeal.nemesis.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;

/** The crashes of a cluster's first start that plans request. */
public final class FirstStarts {
  /** Stands for these crashes among the faults that a named plan leaves out. */
  public static final Fault FAULT = new Fault(FirstStartReport.FAULT, "restart", Map.of());

  /**
   * The inverse of the share of the trial's time that the default plan adds for this, if it is a
   * part of another plan.
   */
  private static final int SHARE = 20;

  private FirstStarts() {}

  /** Returns the crashes that a plan names. */
  public static FirstStartCrashes of(CrashFirstStart plan) {
    Function<Cluster, List<Node>> nodes =
        cluster -> {
          plan.nodes().requireSupport(cluster);
          return plan.nodes().choose(cluster, new SplittableRandom(0));
        };
    return new FirstStartCrashes(nodes, plan.budget(), plan.changes(), true);
  }

  /** Returns the crashes that the default plan includes on a stack. */
  public static Optional<FirstStartCrashes> of(Everything plan, Backend backend, Duration time) {
    Function<Cluster, List<Node>> nodes = cluster -> StackExperiments.crashable(plan, cluster);
    return plan.without().contains(FAULT) || !backend.name().equals("services")
        ? Optional.empty()
        : Optional.of(new FirstStartCrashes(nodes, time.dividedBy(SHARE), List.of(), false));
  }
}

package dev.ordeal.nemesis.internal.catalogue;

import dev.ordeal.checkers.internal.events.FirstStartReport;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.internal.capabilities.FirstStartCrashes;
import dev.ordeal.nemesis.CrashFirstStart;
import dev.ordeal.nemesis.Fault;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;

/** The crashes of a cluster's first start that plans request. */
public final class FirstStarts {
  /** Stands for these crashes among the faults that a named plan leaves out. */
  public static final Fault FAULT = new Fault(FirstStartReport.FAULT, "restart", Map.of());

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
}

package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Machines;
import dev.ordeal.harness.cluster.SetupFailure;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Finds the nodes that share a machine and therefore fail together. */
final class SharedMachine {
  private SharedMachine() {}

  /** Returns the nodes of a randomly chosen machine. */
  static Set<String> drawn(Cluster cluster, RandomGenerator random) {
    var machines = List.copyOf(require(cluster).nodes().values());
    return machines.get(random.nextInt(machines.size()));
  }

  /**
   * Checks that the cluster has at least two machines.
   *
   * @throws SetupFailure if all nodes share one machine, or the machines are unknown
   */
  static void requireOthers(Cluster cluster) {
    var machines = require(cluster);
    if (machines.nodes().size() < 2) {
      throw new SetupFailure(
          "isolate-machine requires at least two machines, but all nodes run on one (%s)"
              .formatted(machines.words()));
    }
  }

  /**
   * Returns the assignment of nodes to machines.
   *
   * @throws SetupFailure if the backend does not provide it
   */
  static Machines require(Cluster cluster) {
    return cluster
        .capability(Machines.class)
        .orElseThrow(() ->
            new SetupFailure(
                "a fault targets a machine, but the "
                    + cluster.backend()
                    + " backend does not know which nodes share one: add .machine(\"a\","
                    + " \"n1\", \"n2\") to it, or spread containers over a swarm"));
  }
}

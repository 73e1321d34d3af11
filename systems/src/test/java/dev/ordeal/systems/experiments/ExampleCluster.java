package dev.ordeal.systems.experiments;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Systems;
import dev.ordeal.systems.counter.CounterClient;
import dev.ordeal.systems.paxos.DecisionClient;
import dev.ordeal.systems.reference.internal.Backends;
import dev.ordeal.systems.ring.RingClient;
import dev.ordeal.systems.ring.RingTrials;
import dev.ordeal.workloads.Appends;
import dev.ordeal.workloads.Bank;
import dev.ordeal.workloads.Counters;
import dev.ordeal.workloads.Decisions;
import dev.ordeal.workloads.Detectors;
import dev.ordeal.workloads.Elections;
import dev.ordeal.workloads.Locks;
import dev.ordeal.workloads.Routes;
import dev.ordeal.workloads.Stores;
import dev.ordeal.workloads.TransactionClient;
import java.util.List;
import java.util.Map;

/**
 * The example systems that have several nodes, each with only its workload and its declarations.
 *
 * @param buggy the versions in which the list must find an anomaly; the manual names its misses
 */
record ExampleCluster(Workload workload, int nodes, List<String> correct, List<String> buggy) {
  private static final Client.Connector TRANSACTIONS = TransactionClient.connector(ofSeconds(3));
  private static final Stores STORES = Stores.of(RingClient.connector());

  static final ExampleCluster LOCK =
      of(
          Locks.fenced(Clusters.CLIENT, ofMillis(500)),
          3,
          "lock-fenced",
          "lock-local lock-lease lock-wall");
  static final ExampleCluster RING =
      of(
          STORES.onRing().linearizable(),
          5,
          "ring-atomic",
          "ring-sloppy ring-modulo ring-quorum-naive");
  static final ExampleCluster COMMIT =
      of(
          Appends.lists(TRANSACTIONS),
          3,
          "2pc-durable 2pc-replicated",
          "2pc-forgetful 2pc-impatient 2pc-unlocked");

  static final List<ExampleCluster> ALL =
      List.of(
          LOCK,
          RING,
          COMMIT,
          of(Decisions.of(DecisionClient.connector()), 3, "paxos-single", "paxos-votes"),
          of(
              STORES.cas(0.2).linearizable(),
              3,
              "raft paxos-log backup-views",
              "backup-later raft-votes"),
          of(
              Elections.exclusiveTerms(Clusters.CLIENT, ofSeconds(4)),
              3,
              "election-terms",
              "election-greatest"),
          of(
              Detectors.within(Clusters.CLIENT, ofSeconds(4)),
              3,
              "detector-phi detector-timer detector-ask",
              "detector-fixed"),
          new ExampleCluster(
              Counters.of(CounterClient.IN_SESSIONS).named().exact(),
              3,
              List.of("counter-replicated"),
              List.of()),
          new ExampleCluster(
              Counters.of(CounterClient.PLAIN).named().exact(),
              3,
              List.of(),
              List.of("counter-broadcast")),
          of(Bank.of(TRANSACTIONS).strictlySerializable(), 5, "checkpoint-cut", "checkpoint-parts"),
          of(
              Bank.of(TRANSACTIONS).strictlySerializable(),
              3,
              "blocks-together blocks-rolled-back",
              "blocks-apart blocks-retried"),
          of(STORES.linearizable(), 5, "storage-mirrored storage-parity", "storage-striped"),
          of(
              Routes.within(
                  Clusters.CLIENT,
                  ofSeconds(2),
                  "n1|n2",
                  "n2|n3",
                  "n3|n4",
                  "n4|n5",
                  "n5|n1",
                  "n1|n3"),
              5,
              "route-link-state",
              "route-fixed"));

  private static ExampleCluster of(Workload workload, int nodes, String correct, String buggy) {
    return new ExampleCluster(
        workload, nodes, List.of(correct.split(" ")), List.of(buggy.split(" ")));
  }

  /** Returns the whole list of experiments on a simulation of one version. */
  static Trial simulated(String system, Trial trial) {
    ExampleCluster kind = named(system);
    return kind.list(
        system, Clusters.simulated(kind.nodes, Systems.named(system, Map.of())), trial);
  }

  /** Returns the whole list of experiments on one version in containers. */
  static Trial inContainers(String system, Trial trial) {
    ExampleCluster kind = named(system);
    return kind.list(system, Backends.containers(kind.nodes, system), trial);
  }

  private static ExampleCluster named(String system) {
    return ALL.stream()
        .filter(one -> one.correct.contains(system) || one.buggy.contains(system))
        .findFirst()
        .orElseThrow();
  }

  private Trial list(String system, Backend backend, Trial trial) {
    boolean hasFixedLeaders = system.matches("(2pc|checkpoint|blocks)-(?!replicated).*");
    return (hasFixedLeaders ? trial.neverFailsOver() : trial)
        .on(equals(RING) ? RingTrials.changing(backend) : backend)
        .workload(workload)
        .allExperiments();
  }
}

package dev.ordeal.systems;

import static java.time.Duration.ofMillis;

import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.RpcClient;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.containers.ContainerBackend;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.cluster.simulated.LatencyDistribution;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.systems.port.NodeProgram;
import dev.ordeal.systems.reference.internal.Backends;
import dev.ordeal.systems.reference.internal.Clients;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Creates clusters of this module's reference systems on the simulated, process and container
 * backends. A cluster has five nodes by default.
 */
public final class Clusters {
  private static final int NODES = Backends.DEFAULT_NODES;

  private static final Duration COPIES_LATE = ofMillis(10);

  /** A client for any system of this module, on any backend. */
  public static final Client.Connector CLIENT = RpcClient.connector(Clients.TIMEOUT);

  private Clusters() {}

  /** Returns a simulated cluster of the named system. */
  public static SimulatedBackend simulated(String system) {
    return simulated(system, Map.of());
  }

  /** Returns a simulated cluster of the named system with the given options. */
  public static SimulatedBackend simulated(String system, Map<String, String> options) {
    return simulated(Systems.named(system, options));
  }

  /** Returns a simulated cluster whose nodes run the given programs. */
  public static SimulatedBackend simulated(Supplier<NodeProgram> programs) {
    return simulated(NODES, programs);
  }

  /** Returns a simulated cluster with the given number of nodes. */
  public static SimulatedBackend simulated(int nodes, Supplier<NodeProgram> programs) {
    return Backends.simulated(nodes, programs);
  }

  /** Returns a simulated single-node service. */
  public static SimulatedBackend simulatedAlone(String system) {
    return simulatedAlone(Systems.named(system, Map.of()));
  }

  /** Returns a simulated single-node service that runs the given program. */
  public static SimulatedBackend simulatedAlone(Supplier<NodeProgram> program) {
    return simulated(1, program);
  }

  /**
   * Returns a simulated cluster whose network duplicates and reorders some messages. A duplicate
   * may arrive after its request has completed, but never after a restart.
   */
  public static Backend simulatedUnreliable(String system) {
    return unreliable(simulated(system));
  }

  /** Adds message duplication and reordering to a simulated backend. */
  public static Backend unreliable(SimulatedBackend backend) {
    return backend.duplication(0.05, COPIES_LATE).reordering(0.05);
  }

  /**
   * Adds network latency of several heartbeats, so that nodes often act before they learn of each
   * other's decisions.
   */
  public static SimulatedBackend farApart(SimulatedBackend backend) {
    return backend.latency(LatencyDistribution.exponential(ofMillis(5), ofMillis(15)));
  }

  /** Returns a simulated cluster whose nodes never sync their disks. */
  public static Backend simulatedUnsynced(String system) {
    var programs = Systems.named(system, Map.of());
    return simulated(() -> new Unsynced(programs.get()));
  }

  /** Returns a cluster of child JVMs on the loopback interface. */
  public static ProcessBackend processes(String system) {
    return Backends.processes(NODES, Main.class, system);
  }

  /** Returns a cluster with one container per node. */
  public static ContainerBackend containers(String system) {
    return Backends.containers(NODES, system);
  }
}

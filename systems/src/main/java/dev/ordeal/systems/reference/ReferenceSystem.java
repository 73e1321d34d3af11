package dev.ordeal.systems.reference;

import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.containers.ContainerBackend;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.systems.Main;
import dev.ordeal.systems.Systems;
import dev.ordeal.systems.reference.internal.Backends;
import dev.ordeal.systems.reference.internal.Clients;
import java.util.Map;

/**
 * A distributed lock, a hash ring or a two-phase commit system, with its client. Instances are
 * immutable, and each trial starts and stops its own cluster.
 *
 * <pre>{@code
 * var ring = ReferenceSystem.named("ring-atomic").nodes(3);
 * trial.on(ring.containers()).workload(Stores.of(ring.client()).linearizable()).run();
 * }</pre>
 */
public final class ReferenceSystem {
  private final String name;
  private final int nodes;
  private final Client.Connector client;

  private ReferenceSystem(String name, int nodes, Client.Connector client) {
    this.name = name;
    this.nodes = nodes;
    this.client = client;
  }

  /**
   * Returns the named system, with five nodes. The correct systems include {@code lock-fenced},
   * {@code ring-atomic} and {@code 2pc-durable}. The buggy ones include {@code lock-lease}, {@code
   * ring-sloppy} and {@code 2pc-forgetful}.
   *
   * @throws IllegalArgumentException if the name is unknown; the message lists all names
   */
  public static ReferenceSystem named(String name) {
    return new ReferenceSystem(name, Backends.DEFAULT_NODES, Clients.of(name));
  }

  /**
   * Returns a copy with the given number of nodes, which are named {@code n1}, {@code n2} and so
   * on. The default is five.
   *
   * @throws IllegalArgumentException if the count is not positive
   */
  public ReferenceSystem nodes(int count) {
    if (count < 1) {
      throw new IllegalArgumentException("the node count must be positive, but was " + count);
    }
    return new ReferenceSystem(name, count, client);
  }

  /** Returns a backend that runs the nodes in this JVM, in virtual time. */
  public SimulatedBackend simulated() {
    return Backends.simulated(nodes, Systems.named(name, Map.of()));
  }

  /** Returns a backend that runs each node in a child JVM, on the loopback interface. */
  public ProcessBackend processes() {
    return Backends.processes(nodes, Main.class, name);
  }

  /** Returns a backend that runs each node in a container, whose image is built locally. */
  public ContainerBackend containers() {
    return Backends.containers(nodes, name);
  }

  /**
   * Returns the connector of this system's clients, for any backend. A client waits three seconds
   * for each response. It supports the system's built-in workloads, and these operations:
   *
   * <ul>
   *   <li>Lock: {@code acquire} returns {@code {token}}; {@code write {token, value}}; {@code read}
   *       returns {@code {token, value}}; {@code release}, optionally with {@code {token}}. The
   *       calling process is the owner, and a lease lasts 500 ms.
   *   <li>Hash ring: {@code read [key, null]} returns {@code [key, value]}; {@code write [key,
   *       value]}; and, in {@code ring-atomic}, {@code cas [key, [from, to]]}.
   *   <li>Two-phase commit: {@code read} and {@code write} as in the ring; {@code txn [[f, key,
   *       value], ...]}, where f is {@code r}, {@code w}, {@code append} or {@code add}, returns
   *       its steps with the values that were read.
   * </ul>
   *
   * <p>Brackets denote a list and braces a map. A key is an integer or a string. An operation
   * without a result returns its input. An unknown operation or a malformed input is not sent: it
   * aborts the trial with an error that shows the expected form.
   */
  public Client.Connector client() {
    return client;
  }

  /** Returns the name of the system. */
  @Override
  public String toString() {
    return name;
  }
}

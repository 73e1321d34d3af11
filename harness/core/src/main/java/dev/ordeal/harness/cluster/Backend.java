package dev.ordeal.harness.cluster;

import dev.ordeal.harness.cluster.internal.capabilities.CustomFaults;
import java.util.List;
import java.util.function.Function;

/**
 * Describes how to start a cluster. A backend is only configuration; nothing starts until {@link
 * #open} is called.
 *
 * <h2>Starts and restarts of real nodes</h2>
 *
 * <p>Nodes that start together are all launched before Ordeal waits for any, and their readiness
 * checks run concurrently. The start timeout counts only time in which no fault is active, and it
 * restarts whenever another node becomes ready.
 *
 * <ul>
 *   <li>A node that exits during its first start is launched again. Ordeal gives up when every node
 *       that is not yet ready has exited, and no node has become ready since those were last
 *       launched. That, or a timeout, is a setup failure with the node's log and any exception from
 *       its readiness check.
 *   <li>A node that exits during a restart is launched again, with a backoff from 0.1 s to 2 s. At
 *       the timeout, the heal is recorded as failed. If closed connections still block the port of
 *       a process (no {@code SO_REUSEADDR}), it is launched when the port is free, after at most 65
 *       s.
 *   <li>If a restarted node runs but is not ready in time, the heal is recorded as failed, and the
 *       node keeps running. If other faults are still active, the heal completes instead, and the
 *       start continues in the background.
 *   <li>If another fault kills a node while it starts, the start ends without an error. Healing the
 *       last fault that keeps a node down starts it.
 * </ul>
 *
 * <p>The final heal starts every crashed node that is still down. One that died by itself must then
 * stay up for 3 s. A node that keeps exiting is launched again until one more start timeout has
 * passed. If a node runs but is not ready, Ordeal waits for the start timeout plus the recovery
 * time.
 */
public interface Backend {

  /**
   * Returns the kind of this backend, as shown in reports: {@code simulated}, {@code processes},
   * {@code containers} or {@code running}.
   */
  String name();

  /** Returns a one-line description of the cluster, which is stored with each run. */
  String describe();

  /**
   * Starts a cluster, and returns when all its nodes are ready.
   *
   * @throws SetupFailure if the cluster cannot start; anything that was started is stopped again
   */
  Cluster open(Site site);

  /**
   * Returns a copy of this backend whose clusters can add and remove nodes through the given {@link
   * Membership} implementation. Membership faults need this. Call this method after any
   * backend-specific configuration methods, because it returns a plain {@code Backend}.
   *
   * @param membership creates the implementation from the nodes of an open cluster
   */
  default Backend membership(Function<? super List<Node>, ? extends Membership> membership) {
    return new MembershipBackend(this, membership);
  }

  /**
   * Returns a copy of this backend into whose clusters plans can inject the given fault. Call this
   * method after any backend-specific configuration methods, because it returns a plain {@code
   * Backend}.
   */
  default Backend withFault(CustomFault fault) {
    return CustomFaults.added(this, fault);
  }

  /**
   * Returns a copy of this backend whose cluster must survive damage to the files of a minority of
   * its nodes, which {@code Plan.everything()} then tests. For one service of a stack, use {@code
   * Service.toleratesFileDamage}. Call this method after any backend-specific configuration
   * methods, because it returns a plain {@code Backend}.
   */
  default Backend toleratesFileDamage() {
    return new DamageTolerantBackend(this);
  }

  /**
   * Returns a copy of this backend in which the given nodes have a named role that faults can
   * target, as in {@code role("sentinel", "n4", "n5", "n6")}. Call this method after any
   * backend-specific configuration methods, because it returns a plain {@code Backend}.
   */
  default Backend role(String role, String... nodes) {
    return new RolesBackend(this).role(role, nodes);
  }

  /**
   * Returns a copy of this backend whose clients connect only to the given nodes. By default,
   * clients connect to all nodes. Call this method after any backend-specific configuration
   * methods, because it returns a plain {@code Backend}.
   *
   * @param places the names of nodes or of roles
   */
  default Backend clientsAt(String... places) {
    return new RolesBackend(this).clientsAt(places);
  }

  /**
   * Returns a copy of this backend in which the given nodes count as running on one machine, so
   * that a fault of that machine affects them all. On a Docker swarm this is not necessary, because
   * the placement of nodes is detected. Call this method after any backend-specific configuration
   * methods, because it returns a plain {@code Backend}.
   */
  default Backend machine(String machine, String... nodes) {
    return new RolesBackend(this).machine(machine, nodes);
  }
}

package dev.ordeal.harness.cluster;

import java.util.List;
import java.util.function.Function;

/**
 * Describes how to start a cluster. A backend is only configuration; nothing starts until {@link
 * #open} is called.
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
   * Returns a backend whose clusters also have the {@link Membership} capability, which membership
   * faults need. Call this method after the methods of the specific backend, because it returns a
   * plain {@code Backend}.
   *
   * @param membership creates the capability from the nodes of an open cluster
   */
  default Backend membership(Function<? super List<Node>, ? extends Membership> membership) {
    return new MembershipBackend(this, membership);
  }

  /**
   * Returns a backend in which the given nodes have a role that faults can target, as in {@code
   * role("sentinel", "n4", "n5", "n6")}. Call this method after the methods of the specific
   * backend.
   */
  default Backend role(String role, String... nodes) {
    return new RolesBackend(this).role(role, nodes);
  }

  /**
   * Returns a backend whose clients connect only to the given nodes. By default, clients connect to
   * all nodes. Call this method after the methods of the specific backend.
   *
   * @param places the names of nodes or of roles
   */
  default Backend clientsAt(String... places) {
    return new RolesBackend(this).clientsAt(places);
  }

  /**
   * Returns a backend in which machine faults treat the given nodes as sharing one machine. On a
   * swarm this is not necessary, because the placement is detected. Call this method after the
   * methods of the specific backend.
   */
  default Backend machine(String machine, String... nodes) {
    return new RolesBackend(this).machine(machine, nodes);
  }
}

package dev.ordeal.nemesis.internal.injection;

import dev.ordeal.harness.cluster.Clocks;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.Membership;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Processes.Deed;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints;
import java.util.Optional;

/**
 * Looks up the cluster capabilities that a fault needs. If one is missing, throws a {@code
 * SetupFailure} that names it and gives a hint.
 */
public final class Capabilities {

  private Capabilities() {}

  /**
   * Returns a required capability of the cluster.
   *
   * @param what the action that needs it, such as {@code cut links}
   */
  public static <C> C require(Cluster cluster, Class<C> capability, String what) {
    return require(cluster, capability, what, "");
  }

  /** The message uses the cluster's own explanation if there is one, and the hint otherwise. */
  private static <C> C require(Cluster cluster, Class<C> capability, String what, String hint) {
    return cluster
        .capability(capability)
        .orElseThrow(
            () -> lack(cluster, what + cluster.whyNot(capability).map(": "::concat).orElse(hint)));
  }

  /** Checks that a node's process supports the given action. */
  public static void requireAction(Cluster cluster, Deed action, Node node, String what) {
    requireNo(cluster, what, require(cluster, Processes.class, what).objection(action, node));
  }

  /**
   * Returns the disk capability. Backends with real nodes have it only after {@code withDisks()}.
   */
  public static Disks disks(Cluster cluster, String what) {
    return require(
        cluster,
        Disks.class,
        what,
        " without the Disks capability: add .withDisks() to the backend");
  }

  /**
   * Returns the clock capability. Backends with real nodes have it only after {@code withClocks()}.
   */
  public static Clocks clocks(Cluster cluster, String what) {
    return require(
        cluster,
        Clocks.class,
        what,
        " without the Clocks capability: add .withClocks() to the backend");
  }

  /** Returns the membership capability, which the user must configure on the backend. */
  public static Membership membership(Cluster cluster, String what) {
    return require(
        cluster,
        Membership.class,
        what,
        " without the Membership capability: add .membership(...) to the backend");
  }

  /**
   * Throws a {@code SetupFailure} if the backend objects to the action. Its cause has the objection
   * alone.
   */
  public static void requireNo(Cluster cluster, String what, Optional<String> objection) {
    if (objection.isPresent()) {
      throw new SetupFailure(
          message(cluster, what + ": " + objection.get()),
          new UnsupportedOperationException(objection.get()));
    }
  }

  /** Returns the points of JVM nodes, or throws a {@link SetupFailure}. */
  public static JvmPoints points(Cluster cluster, String what) {
    return cluster
        .capability(JvmPoints.class)
        .orElseThrow(() ->
            lack(
                cluster,
                what
                    + ": this needs JVMs that Ordeal starts as processes or containers, for a"
                    + " plan that has a sweep or a trigger 'reaches'"));
  }

  private static SetupFailure lack(Cluster cluster, String what) {
    return new SetupFailure(message(cluster, what));
  }

  private static String message(Cluster cluster, String what) {
    return "the " + cluster.backend() + " backend cannot " + what;
  }
}

package dev.ordeal.nemesis.internal.triggers;

import dev.ordeal.agent.PointName;
import dev.ordeal.agent.Protocol.Ending;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints;
import dev.ordeal.harness.cluster.internal.capabilities.Points;
import dev.ordeal.nemesis.internal.injection.Capabilities;
import dev.ordeal.nemesis.internal.injection.HeldCalls;
import dev.ordeal.nemesis.internal.injection.Selector;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Watches for a point inside one of some nodes, which are simulated or JVMs.
 *
 * @param held keeps a JVM at its point; it is absent if the fault follows after a delay
 */
public record PointCondition(
    String words, String nodes, String point, Selector selector, Optional<HeldCalls> held)
    implements Condition {

  @Override
  public void requireSupport(Cluster cluster) {
    if (cluster.capability(Points.class).isEmpty()) {
      jvms(
          cluster,
          watched(cluster),
          "observe points inside nodes, which the trigger " + words + " needs");
      try {
        PointName.parse(point);
      } catch (IllegalArgumentException malformed) {
        throw new SetupFailure(String.valueOf(malformed.getMessage()), malformed);
      }
    }
  }

  /**
   * Returns those of the nodes that have points.
   *
   * @throws SetupFailure if there is none
   */
  static List<Node> jvms(Cluster cluster, List<Node> nodes, String what) {
    var points = Capabilities.points(cluster, what);
    var jvms = nodes.stream().filter(node -> points.obstacle(node).isEmpty()).toList();
    if (jvms.isEmpty()) {
      Capabilities.requireNo(cluster, what, nodes.stream().findFirst().flatMap(points::obstacle));
    }
    return jvms;
  }

  private List<Node> watched(Cluster cluster) {
    return selector.nodes(nodes, cluster, new SplittableRandom(0));
  }

  @Override
  public void watch(Cluster cluster, Watch watch) {
    var watched = watched(cluster);
    var simulated = cluster.capability(Points.class);
    if (simulated.isEmpty()) {
      var armed =
          cluster
              .capability(JvmPoints.class)
              .orElseThrow()
              .arm(watched, hit -> reached(hit, watch));
      armed.add(point);
      watch.closes(armed::close);
      return;
    }
    var following =
        simulated
            .get()
            .follow((node, reached) -> {
              if (point.equals(reached)
                  && watched.stream().anyMatch(one -> one.name().equals(node.name()))) {
                watch.saw(node, reached);
              }
            });
    watch.closes(following::close);
  }

  private void reached(JvmPoints.Hit hit, Watch watch) {
    held.ifPresent(calls -> calls.add(hit));
    if (!watch.saw(hit.node(), hit.point(), Optional.empty(), false) || held.isEmpty()) {
      hit.end(Ending.CONTINUE);
    }
  }
}

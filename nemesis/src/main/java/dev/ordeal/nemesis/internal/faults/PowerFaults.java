package dev.ordeal.nemesis.internal.faults;

import dev.ordeal.checkers.internal.events.Impact;
import dev.ordeal.checkers.internal.events.Impact.Caveat;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.DiskEvidence;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes.Deed;
import dev.ordeal.harness.cluster.internal.capabilities.DiskWrites;
import dev.ordeal.nemesis.internal.evidence.DiskCounts;
import dev.ordeal.nemesis.internal.evidence.ProbeResult;
import dev.ordeal.nemesis.internal.injection.Capabilities;
import dev.ordeal.nemesis.internal.injection.ClusterNames;
import dev.ordeal.nemesis.internal.injection.Effect;
import dev.ordeal.nemesis.internal.injection.FaultKind;
import dev.ordeal.nemesis.internal.injection.Mechanism;
import dev.ordeal.nemesis.internal.injection.Parameters;
import dev.ordeal.nemesis.internal.injection.Undo;
import java.util.List;

/**
 * Power loss faults. Nodes are killed simultaneously and, if the backend supports disk faults, lose
 * their unsynced writes.
 */
public final class PowerFaults {
  private static final String TEARING = "tear writes";

  /** Discards all unsynced writes. */
  public static final FaultKind POWER_LOSS =
      FaultKind.of(
          "power-loss targets",
          "restore-power",
          () -> new PowerLoss(new NodeEnding(Deed.KILL, PowerFaults::losePower)));

  /** A power loss in the middle of a write, which keeps a part of that write. */
  public static final FaultKind TORN_WRITE =
      FaultKind.of(
          "torn-write targets",
          "restart-after-tear",
          () -> new NodeEnding(Deed.KILL, PowerFaults::requireTearing, PowerFaults::tearWrites));

  static final List<FaultKind> KINDS = List.of(POWER_LOSS, TORN_WRITE);

  private PowerFaults() {}

  private static void requireTearing(Node node, Cluster cluster) {
    Capabilities.requireNo(cluster, TEARING, Capabilities.disks(cluster, TEARING).obstacle(node));
  }

  /** Returns those of the nodes whose disks can lose power. */
  private static List<Node> withDisks(List<Node> nodes, Cluster cluster) {
    var disks = cluster.capability(Disks.class);
    return nodes.stream()
        .filter(node -> disks.filter(all -> all.obstacle(node).isEmpty()).isPresent())
        .toList();
  }

  /** Records that a power loss was only a kill, if it could not discard unsynced writes. */
  private record PowerLoss(Mechanism ending) implements Mechanism {
    @Override
    public void requireSupport(Parameters parameters, Cluster cluster) {
      ending.requireSupport(parameters, cluster);
    }

    @Override
    public void requireSupport(Node node, Cluster cluster) {
      ending.requireSupport(node, cluster);
    }

    @Override
    public Effect inject(Parameters parameters, Cluster cluster, Undo undo) throws Exception {
      var effect = ending.inject(parameters, cluster, undo);
      var hit = effect.done().targets().nodes();
      var equipped =
          withDisks(cluster.nodes(), cluster).stream()
              .filter(node -> hit.isEmpty() || hit.contains(node.name()))
              .toList();
      if (!equipped.isEmpty() && equipped.stream().allMatch(node -> usesDisks(node, cluster))) {
        return effect;
      }
      Impact kill = effect.done().with(Caveat.APPLIED_AS_KILL);
      return new Effect(equipped.isEmpty() ? kill : kill.with(Caveat.DISKS_UNUSED), effect.probe());
    }
  }

  /**
   * Returns whether a node or one of its replicas has written to its disk. A real node may store
   * its data elsewhere; a simulated one has no other place.
   */
  private static boolean usesDisks(Node node, Cluster cluster) {
    DiskWrites writes = cluster.capability(DiskWrites.class).orElse(null);
    if (writes == null) {
      return true;
    }
    List<String> replicas = ClusterNames.asStack(cluster).of(node.name()).orElseThrow().nodes();
    return cluster.nodes().stream()
        .filter(replica -> replicas.contains(replica.name()))
        .anyMatch(writes::hasWritten);
  }

  private static ProbeResult losePower(NodeEnding.Strike strike) {
    var equipped = withDisks(strike.nodes(), strike.cluster());
    if (equipped.isEmpty()) {
      return strike.killTogether();
    }
    var disks = strike.cluster().capability(Disks.class).orElseThrow();
    var counts = DiskCounts.from(disks, equipped);
    if (equipped.size() < strike.nodes().size()) {
      strike.processes().killTogether(strike.nodes());
    }
    disks.losePowerTogether(equipped);
    return ProbeResult.all(List.of(strike.areGone(), counts.lostPower()));
  }

  private static ProbeResult tearWrites(NodeEnding.Strike strike) {
    var disks = Capabilities.disks(strike.cluster(), TEARING);
    var counts = DiskCounts.from(disks, strike.nodes());
    disks.tearTogether(strike.nodes(), strike.chosen().parameters().random().nextLong());
    return ProbeResult.all(
        List.of(
            strike.areGone(),
            counts.lostPower(),
            counts.met(DiskEvidence::writesTorn, "tore writes")));
  }
}

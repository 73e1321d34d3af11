package dev.ordeal.nemesis.internal.faults;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.DiskEvidence;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.Processes.Deed;
import dev.ordeal.harness.cluster.Storage;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.nemesis.internal.evidence.DiskCounts;
import dev.ordeal.nemesis.internal.evidence.ProbeResult;
import dev.ordeal.nemesis.internal.injection.Capabilities;
import dev.ordeal.nemesis.internal.injection.Effect;
import dev.ordeal.nemesis.internal.injection.FaultKind;
import dev.ordeal.nemesis.internal.injection.Mechanism;
import dev.ordeal.nemesis.internal.injection.Parameters;
import dev.ordeal.nemesis.internal.injection.Undo;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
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
          () ->
              new NodeEnding(
                  Deed.KILL,
                  cluster -> Capabilities.disks(cluster, TEARING),
                  PowerFaults::tearWrites));

  private PowerFaults() {}

  /** Records that a power loss was only a kill, if it could not discard unsynced writes. */
  private record PowerLoss(Mechanism ending) implements Mechanism {
    @Override
    public void requireSupport(Parameters parameters, Cluster cluster) {
      ending.requireSupport(parameters, cluster);
    }

    @Override
    public Effect inject(Parameters parameters, Cluster cluster, Undo undo) throws Exception {
      boolean hasDisks = cluster.capability(Disks.class).isPresent();
      boolean isOnlyKill = !hasDisks || bypassesDisks(cluster);
      var effect = ending.inject(parameters, cluster, undo);
      if (!isOnlyKill) {
        return effect;
      }
      var done = new LinkedHashMap<>(effect.done());
      done.put("applied-as", ProcessFaults.KILL.name());
      if (hasDisks) {
        done.put("disks", "unused");
      }
      return new Effect(done, effect.probe());
    }
  }

  /** A real node may store its data outside its data folder; a simulated one has no other place. */
  private static boolean bypassesDisks(Cluster cluster) {
    var storage = cluster.capability(Storage.class);
    if (storage.isEmpty() || cluster.capability(VirtualTime.class).isPresent()) {
      return false;
    }
    try {
      return cluster.nodes().stream().noneMatch(node -> storage.get().hasData(node).orElse(true));
    } catch (UncheckedIOException hitByAnotherFault) {
      return false;
    }
  }

  private static ProbeResult losePower(NodeEnding.Strike strike) {
    var disks = strike.cluster().capability(Disks.class);
    if (disks.isEmpty()) {
      return strike.killTogether();
    }
    var counts = DiskCounts.from(disks.get(), strike.nodes());
    disks.get().losePowerTogether(strike.nodes());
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

package dev.ordeal.nemesis.internal.faults;

import dev.ordeal.checkers.internal.events.ProbeReason;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.DiskEvidence;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.nemesis.internal.evidence.DiskCounts;
import dev.ordeal.nemesis.internal.evidence.ProbeResult;
import dev.ordeal.nemesis.internal.injection.Capabilities;
import dev.ordeal.nemesis.internal.injection.ChosenNodes;
import dev.ordeal.nemesis.internal.injection.Effect;
import dev.ordeal.nemesis.internal.injection.FaultKind;
import dev.ordeal.nemesis.internal.injection.Mechanism;
import dev.ordeal.nemesis.internal.injection.Outage;
import dev.ordeal.nemesis.internal.injection.Parameters;
import dev.ordeal.nemesis.internal.injection.Undo;
import dev.ordeal.nemesis.internal.injection.ValueType;
import dev.ordeal.nemesis.internal.literals.TimeText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.ToLongFunction;

/**
 * Disk faults. They take effect only when a node uses its disk, so they are confirmed at the heal.
 * The heal also restarts nodes that exited because of the fault.
 */
public final class DiskFaults {
  /** Makes disks reject writes that need more space. */
  public static final FaultKind FULL_DISK =
      FaultKind.of(
          "full-disk targets",
          "free-disk",
          () ->
              new DiskMechanism(
                  "fill the disks of nodes",
                  (disks, node, active) -> disks.full(node, active.isPresent()),
                  "rejected writes",
                  DiskEvidence::writesRefused));

  /** Slows down fsync. */
  public static final FaultKind SLOW_SYNC =
      FaultKind.of(
              "slow-sync targets",
              "hasten-sync",
              () ->
                  new DiskMechanism(
                      "slow down fsync",
                      (disks, node, active) -> disks.slowSync(node, syncTime(active)),
                      "slowed syncs",
                      DiskEvidence::syncsSlowed))
          .with("sync", ValueType.POSITIVE_DELAY);

  /** Makes fsync fail. */
  public static final FaultKind FAIL_SYNC =
      FaultKind.of(
          "fail-sync targets",
          "mend-sync",
          () ->
              new DiskMechanism(
                  "make fsync fail",
                  (disks, node, active) -> disks.failSync(node, active.isPresent()),
                  "failed syncs",
                  DiskEvidence::syncsFailed));

  /** Corrupts bytes on disks. */
  public static final FaultKind FLIP_BYTES =
      FaultKind.of(
          "flip-bytes targets bytes",
          "mend-bytes",
          () ->
              new DiskMechanism(
                  "flip bytes on the disks of nodes",
                  DiskFaults::flip,
                  DiskFaults::repair,
                  "returned flipped bytes",
                  DiskEvidence::flippedBytesRead));

  static final List<FaultKind> KINDS = List.of(FLIP_BYTES, FULL_DISK, SLOW_SYNC, FAIL_SYNC);

  private DiskFaults() {}

  private static Duration syncTime(Optional<Parameters> slow) {
    return slow.map(one -> TimeText.parse(one.text("sync"))).orElse(Duration.ZERO);
  }

  private static void flip(Disks disks, Node node, Optional<Parameters> begun) {
    begun.ifPresent(one ->
        disks.flip(node, "**", Integer.parseInt(one.text("bytes")), one.random().nextLong()));
  }

  private static void repair(Disks disks, Node node, Optional<Parameters> others) {
    if (others.isEmpty()) {
      disks.mend(node);
    }
  }

  /** Configures a disk for the given injection, or restores it if there is none. */
  private interface Change {
    void make(Disks disks, Node node, Optional<Parameters> active);
  }

  /**
   * Injects one kind of disk fault. If several injections are active on a disk, the latest one
   * applies. The disk is restored when the last of them is healed.
   */
  private static final class DiskMechanism implements Mechanism {
    private final String what;
    private final Change begin;
    private final Change end;
    private final String counted;
    private final ToLongFunction<DiskEvidence> count;
    private final Map<String, List<Parameters>> active = new HashMap<>();

    /** All nodes that were affected. A node may exit because of the fault even after the heal. */
    private final Map<String, Node> hit = new ConcurrentSkipListMap<>(Comparator.reverseOrder());

    private volatile Optional<Outage> lastOutage = Optional.empty();

    DiskMechanism(String what, Change change, String counted, ToLongFunction<DiskEvidence> count) {
      this(what, change, change, counted, count);
    }

    DiskMechanism(
        String what, Change begin, Change end, String counted, ToLongFunction<DiskEvidence> count) {
      this.what = what;
      this.begin = begin;
      this.end = end;
      this.counted = counted;
      this.count = count;
    }

    @Override
    public void requireSupport(Parameters parameters, Cluster cluster) {
      Capabilities.disks(cluster, what);
      Capabilities.require(cluster, Processes.class, what);
    }

    @Override
    public void requireSupport(Node node, Cluster cluster) {
      Capabilities.requireNo(cluster, what, Capabilities.disks(cluster, what).obstacle(node));
    }

    @Override
    public Effect inject(Parameters parameters, Cluster cluster, Undo undo) {
      var disks = Capabilities.disks(cluster, what);
      var chosen = ChosenNodes.of(parameters, cluster, what);
      if (chosen.isEmpty()) {
        return chosen.noTarget();
      }
      var counts = DiskCounts.from(disks, chosen.nodes());
      undo.probeAtHeal(() -> counts.met(count, counted));
      var outage = undo.outage(chosen.processes());
      lastOutage = Optional.of(outage);
      undo.add(() -> outage.startDead(chosen.nodes()));
      for (Node node : chosen.nodes()) {
        hit.put(node.name(), node);
        undo.add(() -> end(disks, node, parameters));
        begin(disks, node, parameters);
      }
      return new Effect(chosen.done(), new ProbeResult(false, ProbeReason.AT_HEAL.text()));
    }

    private synchronized void begin(Disks disks, Node node, Parameters parameters) {
      active.computeIfAbsent(node.name(), any -> new ArrayList<>()).add(parameters);
      begin.make(disks, node, Optional.of(parameters));
    }

    private synchronized void end(Disks disks, Node node, Parameters parameters) {
      var others = active.getOrDefault(node.name(), List.of());
      others.remove(parameters);
      end.make(
          disks,
          node,
          others.isEmpty() ? Optional.empty() : Optional.of(others.get(others.size() - 1)));
    }

    @Override
    public void settle(Cluster cluster) {
      lastOutage.ifPresent(outage -> outage.startDead(List.copyOf(hit.values())));
    }
  }
}

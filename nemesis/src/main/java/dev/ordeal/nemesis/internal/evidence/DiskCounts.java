package dev.ordeal.nemesis.internal.evidence;

import dev.ordeal.harness.cluster.DiskEvidence;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.Node;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Confirms that a disk fault took effect, by reading the I/O counters of the nodes' disks. The
 * counters record the I/O that the fault actually affected, so merely requesting the fault does not
 * change them.
 */
public record DiskCounts(Disks disks, Map<Node, DiskEvidence> before) {

  /** Starts counting now. */
  public static DiskCounts from(Disks disks, List<Node> nodes) {
    var before = new LinkedHashMap<Node, DiskEvidence>();
    nodes.forEach(node -> before.put(node, disks.evidence(node)));
    return new DiskCounts(disks, before);
  }

  private DiskEvidence since(Node node) {
    return disks.evidence(node).since(before.getOrDefault(node, DiskEvidence.NONE));
  }

  /** Confirms a power loss if every disk recorded one, even if it had no unsynced data. */
  public ProbeResult lostPower() {
    return ProbeResult.all(
        before.keySet().stream().map(node -> lostPower(node, since(node))).toList());
  }

  private static ProbeResult lostPower(Node node, DiskEvidence met) {
    var disk = "the disk of " + node.name();
    if (met.powerLosses() == 0) {
      return new ProbeResult(false, disk + " recorded no power loss");
    }
    if (met.writesLost() == 0 && met.bytesLost() == 0 && met.namesLost() == 0) {
      return new ProbeResult(true, disk + " had no unsynced data to lose");
    }
    return new ProbeResult(
        true,
        "%s lost %s (%s) and %s"
            .formatted(
                disk,
                number(met.writesLost(), "write"),
                number(met.bytesLost(), "byte"),
                number(met.namesLost(), "name")));
  }

  /**
   * Confirms a fault if the counter increased on at least one disk. This requires a node to use its
   * disk.
   */
  public ProbeResult met(ToLongFunction<DiskEvidence> count, String counted) {
    return ProbeResult.any(
        before.keySet().stream()
            .map(node -> {
              long times = count.applyAsLong(since(node));
              return new ProbeResult(
                  times > 0, "the disk of " + node.name() + " " + counted + ": " + times);
            })
            .toList());
  }

  private static String number(long count, String what) {
    return count + " " + what + (count == 1 ? "" : "s");
  }
}

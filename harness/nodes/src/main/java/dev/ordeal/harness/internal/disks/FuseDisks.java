package dev.ordeal.harness.internal.disks;

import dev.ordeal.harness.cluster.DiskEvidence;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.internal.capabilities.DiskSteps;
import dev.ordeal.harness.cluster.internal.capabilities.DiskWrites;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The fault-injecting disks of real nodes. Each node has one volume in a FUSE file system that is
 * mounted for the cluster.
 */
public final class FuseDisks implements Disks, DiskSteps, DiskWrites, AutoCloseable {
  /** The capacity of each disk: 256 MiB. Data is held in memory, which is allocated as needed. */
  public static final long CAPACITY_BYTES = 256L << 20;

  /** The lowest read speed, because a process cannot be killed while it waits for a read. */
  private static final long LEAST_READ_SPEED = 1_000_000;

  /** Matches ENODEV but not ENXIO ("No such device or address"). */
  private static final Pattern NO_DEVICE = Pattern.compile("No such device(?! or)|ENODEV");

  private static final String CANNOT_MAP =
      ", because it memory-maps files, which the fault-injecting disks support only on Linux 6.6"
          + " and later, and this kernel is "
          + System.getProperty("os.version")
          + " (remove withDisks(), or use a newer kernel)";

  private final FuseMount mount;
  private final Consumer<? super Collection<Node>> end;

  /** The bytes that had been written when each node became ready; absent while it starts. */
  private final Map<String, Long> writtenAtReady = new ConcurrentHashMap<>();

  private final Set<String> writers = ConcurrentHashMap.newKeySet();

  private FuseDisks(FuseMount mount, Consumer<? super Collection<Node>> end) {
    this.mount = mount;
    this.end = end;
  }

  /**
   * Mounts the fault-injecting file system. Each node's data folder is a subfolder of the mount
   * point, named after the node.
   *
   * @param mountPoint an existing, empty folder
   * @param end kills the nodes that lose power, all at the same time
   * @throws SetupFailure if mounting is not possible; the message gives the cause and a fix
   */
  public static FuseDisks open(
      Path mountPoint, List<String> nodes, Consumer<? super Collection<Node>> end) {
    return new FuseDisks(FuseMount.open(mountPoint, nodes, CAPACITY_BYTES), end);
  }

  /** Returns the process that serves the file system, or null if it was not started. */
  public @Nullable ProcessHandle process() {
    return mount.process();
  }

  /**
   * Returns a hint if a node's output suggests that it failed to memory-map a file. On kernels
   * before Linux 6.6, mapping a file on these disks fails with only "No such device".
   *
   * @return a clause to append to the error message, or an empty string
   */
  public String hint(String output) {
    return hint(output, mount.mapsFiles());
  }

  static String hint(String output, boolean mapsFiles) {
    return mapsFiles || !NO_DEVICE.matcher(output).find() ? "" : CANNOT_MAP;
  }

  /** Returns the error output of the file system's process, which is normally empty. */
  public String printed() {
    return mount.printed();
  }

  @Override
  public void losePower(Node node) {
    end.accept(List.of(node));
    mount.request("lose " + node.name());
  }

  @Override
  public void tear(Node node, long seed) {
    end.accept(List.of(node));
    mount.request("tear " + node.name() + " " + seed);
  }

  /**
   * Simulates a simultaneous power loss on the given nodes. It first kills all of them, and then
   * discards the data that was unsynced when they died.
   */
  @Override
  public void losePowerTogether(Collection<Node> nodes) {
    end.accept(nodes);
    Disks.super.losePowerTogether(nodes);
  }

  @Override
  public void tearTogether(Collection<Node> nodes, long seed) {
    end.accept(nodes);
    Disks.super.tearTogether(nodes, seed);
  }

  @Override
  public int flip(Node node, String files, int bytes, long seed) {
    if (bytes < 1 || files.isBlank() || files.contains("\n")) {
      throw new IllegalArgumentException(
          "the number of bytes to corrupt must be at least 1 and the file glob must be one"
              + " non-blank line, but they were "
              + bytes
              + " and '"
              + files
              + "'");
    }
    var flipped = mount.request("flip " + node.name() + " " + bytes + " " + seed + " " + files);
    return Integer.parseInt(flipped);
  }

  @Override
  public int mend(Node node) {
    return Integer.parseInt(mount.request("mend " + node.name()));
  }

  @Override
  public void full(Node node, boolean full) {
    mount.request("full " + node.name() + (full ? " on" : " off"));
  }

  @Override
  public void slowSync(Node node, Duration time) {
    if (time.isNegative()) {
      throw new IllegalArgumentException("the sync time must not be negative, but was " + time);
    }
    mount.request("slow " + node.name() + " " + time.toNanos());
  }

  /** The files that this JVM gives to a starting node do not wait. */
  @Override
  public void hold(Node node, boolean holdsNames) {
    mount.request("hold " + node.name() + " " + holdsNames + " " + ProcessHandle.current().pid());
  }

  @Override
  public List<String> waiting(Node node) {
    return mount.request("waiting " + node.name()).lines().toList();
  }

  @Override
  public void pass(Node node) {
    mount.request("pass " + node.name());
  }

  /**
   * Limits the read bandwidth of a node's disk until it is healed.
   *
   * @param bytesEachSecond the limit in bytes per second
   * @throws IllegalArgumentException if the limit is less than 1,000,000
   */
  public void readSpeed(Node node, long bytesEachSecond) {
    if (bytesEachSecond < LEAST_READ_SPEED) {
      throw new IllegalArgumentException(
          "bytesEachSecond must be at least 1000000, but was " + bytesEachSecond);
    }
    mount.request("read " + node.name() + " " + bytesEachSecond);
  }

  @Override
  public void failSync(Node node, boolean fail) {
    mount.request("fail " + node.name() + (fail ? " on" : " off"));
  }

  @Override
  public void heal(Node node) {
    mount.request("heal " + node.name());
  }

  @Override
  public DiskEvidence evidence(Node node) {
    long[] counts =
        Arrays.stream(mount.request("evidence " + node.name()).split(" "))
            .mapToLong(Long::parseLong)
            .toArray();
    return new DiskEvidence(
        counts[0], counts[1], counts[2], counts[3], counts[4], counts[5], counts[6], counts[7],
        counts[8], counts[9]);
  }

  /** Notes that a node is ready, so that its writes count for {@link #hasWritten}. */
  public void ready(Node node) {
    writtenAtReady.putIfAbsent(node.name(), bytesWritten(node));
  }

  /** Notes that a node is about to start again, so that its writes no longer count. */
  public void starting(Node node) {
    if (hasWritten(node)) {
      writers.add(node.name());
    }
    writtenAtReady.remove(node.name());
  }

  @Override
  public boolean hasWritten(Node node) {
    Long atReady = writtenAtReady.get(node.name());
    return writers.contains(node.name()) || (atReady != null && bytesWritten(node) > atReady);
  }

  private long bytesWritten(Node node) {
    return Long.parseLong(mount.request("written " + node.name()));
  }

  /** Unmounts the disks. The nodes must have exited already. Idempotent. */
  @Override
  public void close() {
    mount.close();
  }
}

package dev.ordeal.harness.cluster;

import java.time.Duration;
import java.util.Collection;
import java.util.Optional;

/**
 * The capability to inject disk faults into each node. Each method returns when its change has
 * taken effect, and throws {@link IllegalStateException} if the change cannot be made.
 *
 * <p>{@link Processes#kill} alone loses nothing that a process has written, because the page cache
 * outlives the process. Only a power loss discards data that was not fsynced.
 *
 * <p>The fault-injecting file system of real nodes, which a separate JVM serves, behaves as
 * follows:
 *
 * <ul>
 *   <li>Syncing a file makes its directory entry durable too. If that entry was not yet durable, so
 *       are all earlier changes to directory entries.
 *   <li>A rename is atomic, and durable once the directory or the file is synced. If a file is
 *       renamed before it is synced, and only the directory is synced, a power loss leaves an empty
 *       file. There is no {@code auto_da_alloc}.
 *   <li>After a failed fsync, the data that it should have written stays readable but never becomes
 *       durable, even after a later fsync.
 *   <li>On a full disk, overwriting existing bytes succeeds.
 *   <li>A slow fsync ends immediately if the node is killed. A pause takes effect only after the
 *       fsync completes. The kernel blocks writes to a file while that file is being synced.
 *   <li>Above 64 MiB, unsynced data is written back automatically.
 *   <li>{@code sync(1)} and {@code syncfs} have no effect, because the kernel does not forward
 *       them.
 * </ul>
 *
 * <p>In simulation, the seed decides whether each unsynced write survives a kill.
 */
public interface Disks {
  /** Returns why the given node does not support disk faults, or empty if it does. */
  default Optional<String> obstacle(Node node) {
    return Optional.empty();
  }

  /**
   * Simulates a power loss: the node stops immediately, and data that it has not fsynced is lost.
   * The node stays down until {@link Processes#start}. A node that is already down only loses that
   * data.
   */
  void losePower(Node node);

  /**
   * Simulates a power loss with torn writes. Of the writes to each file that were not yet fsynced,
   * the first few survive completely, the next one survives in part, and the rest are lost. The
   * seed determines how much survives.
   */
  void tear(Node node, long seed);

  /** Simulates a power loss on several nodes, as simultaneously as the backend allows. */
  default void losePowerTogether(Collection<Node> nodes) {
    nodes.forEach(this::losePower);
  }

  /** Simulates a power loss with torn writes on several nodes at once; see {@link #tear}. */
  default void tearTogether(Collection<Node> nodes, long seed) {
    nodes.forEach(node -> tear(node, seed));
  }

  /**
   * Flips bits in a node's durable data. Reads return the corrupt bytes until they are overwritten.
   *
   * @param files a glob over paths relative to the node's data folder, or {@code **} for all files;
   *     a backend without files matches it against its keys
   * @param bytes the number of bytes to corrupt; fewer are corrupted if the files are too small
   * @param seed selects the bytes and the bits
   * @return the number of bytes that were corrupted
   */
  int flip(Node node, String files, int bytes, long seed);

  /**
   * Restores the bytes that {@link #flip} corrupted and that have not been overwritten since.
   *
   * @return the number of bytes that were restored
   */
  int mend(Node node);

  /** Makes a node's disk full if {@code full} is true, or gives it free space again. */
  void full(Node node, boolean full);

  /**
   * Makes each fsync call of a node take the given time. A time of zero removes the delay, even for
   * calls that are already waiting. On real nodes, a longer time also prolongs those calls.
   */
  void slowSync(Node node, Duration time);

  /**
   * If {@code fail} is true, makes each fsync call of a node fail and discard the data that it
   * should have written. If {@code fail} is false, makes fsync work normally again.
   */
  void failSync(Node node, boolean fail);

  /**
   * Heals the disk faults that {@link #full}, {@link #slowSync} and {@link #failSync} injected into
   * a node. Lost or corrupt data is not restored.
   */
  void heal(Node node);

  /** Returns the effects that disk faults have had on a node so far. */
  DiskEvidence evidence(Node node);
}

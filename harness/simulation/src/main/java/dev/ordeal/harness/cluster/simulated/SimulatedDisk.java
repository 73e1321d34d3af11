package dev.ordeal.harness.cluster.simulated;

import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The disk of a simulated node: a key-value store whose records survive a crash once they are
 * synced.
 *
 * <p>As with a page cache, each write that was not synced when the node crashed may or may not
 * survive. The seed decides this for each write independently.
 */
public interface SimulatedDisk {

  /** Returns the latest record written under a key, whether or not it has been synced. */
  Optional<Map<String, @Nullable Object>> read(String key);

  /**
   * Writes a record to the simulated disk. The record is not durable until it has been synced.
   *
   * @param record JSON-like data, with the same value types as a message body; it is copied
   * @throws java.io.UncheckedIOException if the disk is full; the node crashes unless it catches
   *     this
   */
  void write(String key, Map<String, @Nullable Object> record);

  /**
   * Makes all earlier writes durable, like an asynchronous fsync, and then runs {@code synced}. If
   * the sync fails, the node crashes instead.
   *
   * <p>A simulated node cannot block. If a library expects a blocking {@code flush()}, let that
   * call start a sync and return at once. Queue the messages that the library sends from then on,
   * and send them from {@code synced}. No other node or client then learns of a write that a crash
   * can still lose.
   */
  void sync(Runnable synced);
}

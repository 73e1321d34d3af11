package dev.ordeal.systems.port;

import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A node's persistent records, by key. A write survives a crash once it has been synced. Before
 * that it may be lost.
 */
public interface Storage {

  /**
   * Returns the last record written under a key, whether or not it is synced, or empty if there is
   * none.
   */
  Optional<Map<String, @Nullable Object>> read(String key);

  /**
   * Replaces the record under a key. The write is durable only when a later {@link #sync} has run
   * its callback.
   *
   * @param record immutable plain data, as described in {@link Message}
   */
  void write(String key, Map<String, @Nullable Object> record);

  /**
   * Makes all earlier writes durable, like fsync, and then runs the callback as a separate event.
   */
  void sync(Runnable synced);
}

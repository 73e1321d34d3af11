package dev.ordeal.systems.port;

import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Storage} wrapper for programs that must not reveal state that a crash could undo. It
 * delays a response until all earlier writes are durable, and skips the sync if they already are.
 */
public final class WriteAhead {
  private final Storage storage;
  private long written;
  private long durable;

  /** Wraps a node's storage. All writes must then go through this wrapper. */
  public WriteAhead(Storage storage) {
    this.storage = storage;
  }

  /**
   * Returns the last record written under a key, whether or not it is durable, or empty if there is
   * none.
   */
  public Optional<Map<String, @Nullable Object>> read(String key) {
    return storage.read(key);
  }

  /** Replaces the record under a key, without waiting for it to become durable. */
  public void write(String key, Map<String, @Nullable Object> record) {
    written++;
    storage.write(key, record);
  }

  /**
   * Increments the counter stored under a key and returns the new value, starting at 1. Once the
   * write is durable, that value is never returned again. Nodes use this method to number their
   * incarnations.
   */
  public long next(String key) {
    long next = read(key).map(saved -> Bodies.number(saved, "number")).orElse(0L) + 1;
    write(key, Bodies.of("number", next));
    return next;
  }

  /** Runs a callback once all earlier writes are durable, or immediately if they already are. */
  public void whenDurable(Runnable respond) {
    if (durable == written) {
      respond.run();
      return;
    }
    long upTo = written;
    storage.sync(() -> {
      durable = Math.max(durable, upTo);
      respond.run();
    });
  }
}

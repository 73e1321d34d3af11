package dev.ordeal.systems.commit;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.WriteAhead;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The data of one shard in the two-phase commit examples, stored as one page per key. Each page
 * holds the log sequence number of the transaction that last wrote it, so that redo after a crash
 * skips newer pages (the page LSN of Mohan et al., ARIES, 1992). Only committed data is written to
 * the pages, so no undo is needed.
 */
final class Shard {
  private final WriteAhead storage;

  Shard(WriteAhead storage) {
    this.storage = storage;
  }

  private static String page(Object key) {
    return (key instanceof Long ? "data/#" : "data/$") + key;
  }

  /** Returns the committed value of a key, or null if it was never written. */
  @Nullable Object read(Object key) {
    return storage.read(page(key)).map(page -> page.get("value")).orElse(null);
  }

  /** Writes the pages. They become durable with the next fsync. */
  void apply(Map<Object, @Nullable Object> writes, long lsn) {
    writes.forEach((key, value) -> storage.write(page(key), Bodies.of("lsn", lsn, "value", value)));
  }

  /** Writes only the pages that are missing or older than the given log sequence number. */
  void redo(Map<Object, @Nullable Object> writes, long lsn) {
    var lost = new LinkedHashMap<Object, @Nullable Object>();
    writes.forEach((key, value) -> {
      long last = storage.read(page(key)).map(page -> Bodies.number(page, "lsn")).orElse(0L);
      if (last < lsn) {
        lost.put(key, value);
      }
    });
    apply(lost, lsn);
  }
}

package dev.ordeal.checkers.services;

import dev.ordeal.checkers.services.internal.ClientOperation;
import dev.ordeal.checkers.services.internal.Sources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The writes and reads of one key of a cache, and the time at which each of the key's values was
 * overwritten.
 */
final class Versions {
  private final List<ClientOperation> writes = new ArrayList<>();
  private final List<ClientOperation> reads = new ArrayList<>();

  /** For each value, when its first read completed. */
  private final Map<Object, Long> firstRead = new HashMap<>();

  private @Nullable Sources sources;

  /**
   * For each suffix of the acknowledged writes in invocation order, the write that completed first.
   */
  private final List<ClientOperation> earliest = new ArrayList<>();

  void add(ClientOperation operation) {
    if (operation.f().equals("write")) {
      writes.add(operation);
    } else if (operation.isOk()) {
      reads.add(operation);
      Object value = operation.output();
      if (value != null) {
        firstRead.merge(value, operation.end(), Math::min);
      }
    }
  }

  List<ClientOperation> reads() {
    return reads;
  }

  Sources sources() {
    if (sources == null) {
      sources = new Sources(writes);
      writes.removeIf(write -> !write.isOk());
      for (int at = writes.size() - 1; at >= 0; at--) {
        ClientOperation write = writes.get(at);
        ClientOperation next = earliest.isEmpty() ? write : earliest.get(earliest.size() - 1);
        earliest.add(write.end() <= next.end() ? write : next);
      }
    }
    return sources;
  }

  /** Returns whether some write was acknowledged before a time. */
  boolean isWrittenBefore(long time) {
    sources();
    return !earliest.isEmpty() && earliest.get(earliest.size() - 1).end() < time;
  }

  /** Returns the first write that definitely overwrote a value. Null is the initial value. */
  Optional<ClientOperation> replacement(@Nullable Object value) {
    long since = value == null ? -1 : since(value, sources().of(value));
    sources();
    int low = 0;
    int high = writes.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (writes.get(middle).begin() <= since) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low == writes.size()
        ? Optional.empty()
        : Optional.of(earliest.get(writes.size() - 1 - low));
  }

  /** Returns the time by which the last write of a value had definitely taken effect. */
  private long since(Object value, List<ClientOperation> sameWrites) {
    long acknowledged = sameWrites.stream().mapToLong(Versions::end).max().orElse(Long.MAX_VALUE);
    return sameWrites.size() == 1
        ? Math.min(acknowledged, firstRead.getOrDefault(value, Long.MAX_VALUE))
        : acknowledged;
  }

  private static long end(ClientOperation write) {
    return write.isFailed() ? -1 : write.end();
  }
}

package dev.ordeal.checkers.store.internal;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The writes, compare-and-sets and successful reads of one key of a key-value store. The durability
 * checker and the final phase of a run both use this class to decide whether a read misses an
 * acknowledged write. The final phase therefore cannot stop polling early on a value that the
 * checker would report.
 */
public final class KeyUpdates {
  /** A write or compare-and-set, and the value that it stores. */
  public record Update(@Nullable Object value, Operation operation) {
    boolean isAcknowledged() {
      return operation.outcome() == Op.Type.OK;
    }

    long begin() {
      return operation.invoke().time();
    }

    /** Returns when it was acknowledged; an indeterminate update may take effect at any time. */
    public long end() {
      return isAcknowledged() ? operation.completion().orElseThrow().time() : Long.MAX_VALUE;
    }
  }

  /** A successful read, and the value that it returned. */
  public record Read(@Nullable Object value, Op invoke, Op response) {}

  private final List<Update> acknowledged = new ArrayList<>();
  private final Map<@Nullable Object, List<Update>> byValue = new HashMap<>();
  private final List<Read> reads = new ArrayList<>();
  private long lastAcknowledgedBegin = Long.MIN_VALUE;

  /** Returns the operations of a history by key. */
  public static Map<Object, KeyUpdates> of(History history) {
    var keys = new LinkedHashMap<Object, KeyUpdates>();
    history
        .operations()
        .forEach(operation -> {
          if (operation.invoke().value() instanceof List<?> pair
              && pair.size() == 2
              && pair.get(0) != null) {
            keys.computeIfAbsent(pair.get(0), any -> new KeyUpdates()).add(operation, pair.get(1));
          }
        });
    return keys;
  }

  private void add(Operation operation, @Nullable Object input) {
    if (operation.f().equals("write") || operation.f().equals("cas")) {
      var update = new Update(operation.f().equals("cas") ? second(input) : input, operation);
      byValue.computeIfAbsent(update.value, any -> new ArrayList<>()).add(update);
      if (update.isAcknowledged()) {
        acknowledged.add(update);
        lastAcknowledgedBegin = Math.max(lastAcknowledgedBegin, update.begin());
      }
    } else if (operation.f().equals("read") && operation.outcome() == Op.Type.OK) {
      Op response = operation.completion().orElseThrow();
      reads.add(new Read(second(response.value()), operation.invoke(), response));
    }
  }

  private static @Nullable Object second(@Nullable Object value) {
    return value instanceof List<?> pair && pair.size() == 2 ? pair.get(1) : null;
  }

  /** Returns the acknowledged updates, in the order of their invocations. */
  public List<Update> acknowledged() {
    return acknowledged;
  }

  /** Returns the successful reads. */
  public List<Read> reads() {
    return reads;
  }

  /** Returns all updates to the value that a read returned, including those that failed. */
  public List<Update> writers(Read read) {
    return byValue.getOrDefault(read.value, List.of());
  }

  /** Returns the updates that may have stored the value that a read returned. */
  public List<Update> sources(Read read) {
    return sourcesOf(read.value);
  }

  private List<Update> sourcesOf(@Nullable Object value) {
    return byValue.getOrDefault(value, List.of()).stream()
        .filter(one -> one.operation.outcome() != Op.Type.FAIL)
        .toList();
  }

  /** Returns whether a read that begins after all these updates may return a value. */
  public boolean isLatest(@Nullable Object value) {
    long stored = storedBy(value);
    return (value == null || stored != Long.MIN_VALUE) && stored >= lastAcknowledgedBegin;
  }

  /**
   * Returns the last update that was acknowledged before a read began and that the read misses:
   * every source of the value read ended before that update began.
   */
  public Optional<Update> missedBy(Read read) {
    return missed(read.value, read.invoke.time());
  }

  private Optional<Update> missed(@Nullable Object value, long readAt) {
    long stored = storedBy(value);
    // The updates are in the order of their invocations.
    for (int at = acknowledged.size() - 1; at >= 0 && stored < acknowledged.get(at).begin(); at--) {
      if (acknowledged.get(at).end() < readAt) {
        return Optional.of(acknowledged.get(at));
      }
    }
    return Optional.empty();
  }

  /** Returns the latest end of an update that may have stored the value, or else the least long. */
  private long storedBy(@Nullable Object value) {
    long stored = Long.MIN_VALUE;
    for (Update one : byValue.getOrDefault(value, List.of())) {
      if (one.operation.outcome() != Op.Type.FAIL) {
        stored = Math.max(stored, one.end());
      }
    }
    return stored;
  }
}

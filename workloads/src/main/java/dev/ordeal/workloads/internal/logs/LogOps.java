package dev.ordeal.workloads.internal.logs;

import dev.ordeal.checkers.logs.internal.LogSteps;
import dev.ordeal.history.Op;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Builds operations on logs with offsets, and reads their results. */
public final class LogOps {
  static final Op POLL = Op.invoke("poll", List.of(List.of("poll")));

  private LogOps() {}

  /** Returns the invocation that sends one record. */
  public static Op send(String key, long value) {
    return Op.invoke("send", List.of(List.of("send", key, value)));
  }

  /** Returns the invocation that sends one record in a transaction. */
  public static Op transaction(String key, long value) {
    return Op.invoke("txn", send(key, value).value());
  }

  /** Returns the offset 0 for each key. */
  static Map<String, Long> beginnings(List<String> keys) {
    return new TreeMap<>(LogSteps.offsets(keys));
  }

  /** Returns for each key of a successful poll the offset after its last record. */
  static Map<String, Long> nextOffsets(Op poll) {
    var next = new TreeMap<String, Long>();
    for (LogSteps.Batch batch : LogSteps.of(poll.value()).batches()) {
      next.merge(batch.key(), batch.highest() + 1, Math::max);
    }
    return next;
  }

  /** Returns the higher of two offsets for each key of {@code offsets}. */
  static Map<String, Long> advanced(Map<String, Long> offsets, Map<String, Long> others) {
    var all = new TreeMap<>(offsets);
    all.replaceAll((key, offset) -> Math.max(offset, others.getOrDefault(key, offset)));
    return all;
  }
}

package dev.ordeal.workloads;

import dev.ordeal.harness.internal.interpreter.ClientContractException;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * A producer and a consumer of logs with offsets, which {@link Clients#offsetLog} adapts to the
 * workload {@link OffsetLogs}. Each key names one log, such as a partition or a watched key.
 *
 * <p>Only {@link #send}, {@link #seek} and {@link #poll} are needed unless the workload has groups
 * or transactions. After a method has thrown, the workload seeks or subscribes before it polls.
 */
public interface LogClient extends AutoCloseable {
  /** A record to send. */
  record Message(String key, long value) {}

  /** A record that a poll returns. */
  record Entry(String key, long offset, long value) {}

  /** Appends a record, and returns its offset once the system has acknowledged it. */
  long send(String key, long value) throws Exception;

  /**
   * Makes later polls return the records of these keys, each from the first one whose offset is at
   * least the given one. The offset 0 stands for the beginning. The consumer leaves its group, and
   * discards the records that it has buffered.
   */
  void seek(Map<String, Long> offsets) throws Exception;

  /**
   * Returns the next records in the order in which they arrived, or none. It may wait briefly for
   * them, and must not commit offsets.
   */
  List<Entry> poll() throws Exception;

  /**
   * Joins the consumer group that all clients share, unless the consumer is a member. The group
   * reads each key from its committed offset, or else from the beginning.
   */
  default void subscribe(List<String> keys) throws Exception {
    throw missing("subscribe", "groups");
  }

  /**
   * Commits the next offsets that the group is to read.
   *
   * @return false if the system rejected the commit, as during a rebalance
   */
  default boolean commit(Map<String, Long> offsets) throws Exception {
    throw missing("commit", "groups");
  }

  /**
   * Returns the group's committed offsets of those keys that have one. The consumer need not be a
   * member, and its positions must not change.
   */
  default Map<String, Long> committed(List<String> keys) throws Exception {
    throw missing("committed", "groups");
  }

  /**
   * Sends records in one transaction, and returns their offsets once it has ended.
   *
   * @param commits false to abort the transaction after the sends
   */
  default List<Long> transact(List<Message> messages, boolean commits) throws Exception {
    throw missing("transact", "transactions");
  }

  @Override
  default void close() throws IOException {}

  private static ClientContractException missing(String method, String option) {
    return new ClientContractException(
        "the workload has %s(), so its LogClient must implement %s".formatted(option, method));
  }
}

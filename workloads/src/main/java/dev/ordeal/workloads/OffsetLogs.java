package dev.ordeal.workloads;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Phase;
import dev.ordeal.checkers.logs.LogAnomaly;
import dev.ordeal.checkers.logs.LogCheckers;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.internal.WriteProbe;
import dev.ordeal.workloads.internal.logs.LogLoad;
import dev.ordeal.workloads.internal.logs.LogOps;
import dev.ordeal.workloads.internal.logs.LogScan;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A workload for logs with offsets, as producers and consumers use them: the partitions of a
 * broker, or the watched keys of a store, whose revisions are the offsets. Implement {@link
 * LogClient}, or the operations that {@link LogCheckers} lists. The logs must be empty at the
 * start.
 *
 * <p>Half of the clients send unique integers, 100 times per second in total. The others poll as
 * often. A consumer seeks to its last position after a failure, and occasionally goes back to read
 * a backlog. With two clients per node, each node has a producer and a consumer.
 *
 * <p>The final phase sends one more record to each key. One client of each node then polls from the
 * beginning up to those records, and the consumers and the group continue up to them. A check
 * between two experiments does the same, but begins at the records that were sent after the last
 * check but one.
 *
 * <p>By default, each {@link LogAnomaly} is a violation. This class is immutable.
 */
public final class OffsetLogs implements Workload.Builder {
  private static final int DEFAULT_KEYS = 3;

  private final Client.Connector connector;
  private final int keys;
  private final boolean hasGroups;
  private final boolean hasTransactions;
  private final List<LogAnomaly> allowed;

  private OffsetLogs(
      Client.Connector connector,
      int keys,
      boolean hasGroups,
      boolean hasTransactions,
      List<LogAnomaly> allowed) {
    this.connector = connector;
    this.keys = keys;
    this.hasGroups = hasGroups;
    this.hasTransactions = hasTransactions;
    this.allowed = allowed;
  }

  /** Returns a workload of sends, seeks and polls on three keys, which allows no anomaly. */
  public static OffsetLogs of(Client.Connector connector) {
    return new OffsetLogs(connector, DEFAULT_KEYS, false, false, List.of());
  }

  /**
   * Returns a copy that uses this many keys, which are named {@code k0}, {@code k1} and so on.
   *
   * @throws IllegalArgumentException if {@code count} is not positive
   */
  public OffsetLogs keys(int count) {
    if (count < 1) {
      throw new IllegalArgumentException("count must be positive, but was " + count);
    }
    return new OffsetLogs(connector, count, hasGroups, hasTransactions, allowed);
  }

  /**
   * Returns a copy in which half of the consumers form a group. A member reads the committed
   * offsets, commits what it has polled, and occasionally leaves and joins again. A run without a
   * commit is inconclusive.
   *
   * <p>If nodes crash after a commit, a read must show that the latest commit survived one of their
   * crashes, or the run is inconclusive. With a single key, the next commit may overwrite it before
   * that read.
   */
  public OffsetLogs groups() {
    return new OffsetLogs(connector, keys, true, hasTransactions, allowed);
  }

  /**
   * Returns a copy in which a quarter of the sends are transactions of two to four records. The
   * client aborts a quarter of those.
   */
  public OffsetLogs transactions() {
    return new OffsetLogs(connector, keys, hasGroups, true, allowed);
  }

  /** Returns a copy that also allows these anomalies, because the system does not rule them out. */
  public OffsetLogs allowing(LogAnomaly... anomalies) {
    var all = Stream.concat(allowed.stream(), Stream.of(anomalies)).toList();
    return new OffsetLogs(connector, keys, hasGroups, hasTransactions, all);
  }

  @Override
  public Workload workload() {
    var names = IntStream.range(0, keys).mapToObj(i -> "k" + i).toList();
    Checker checker = LogCheckers.offsetLog(allowed.toArray(new LogAnomaly[0]));
    List<LongFunction<Op>> writes =
        List.of(
            number -> LogOps.send(names.get(0), number),
            number -> LogOps.transaction(names.get(0), number));
    Generator end = WriteProbe.following(LogScan.of(names, hasGroups, allowed), writes);
    var workload =
        new Workload(
            "offset-log",
            connector,
            LogLoad.of(names, hasGroups, hasTransactions, allowed),
            end,
            checker.vocabulary().speaker(),
            checker);
    return hasGroups ? workload.expects("commit", Phase.ANYTIME) : workload;
  }
}

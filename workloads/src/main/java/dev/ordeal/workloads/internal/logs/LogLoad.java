package dev.ordeal.workloads.internal.logs;

import dev.ordeal.checkers.logs.LogAnomaly;
import dev.ordeal.checkers.logs.internal.LogSteps;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The main generator of logs with offsets. Producers and consumers are different clients, because
 * an indeterminate send ends its process, and a consumer must live through a fault to resume after
 * it.
 */
public final class LogLoad {
  private static final Duration PACE = Duration.ofMillis(10);
  private static final int TRANSACTIONS_ONE_IN = 4;
  private static final int ABORTS_ONE_IN = 4;
  private static final int MOST_SENDS = 4;

  private LogLoad() {}

  /** Returns the sends and the operations of the consumers. */
  public static Generator of(
      List<String> keys, boolean hasGroups, boolean hasTransactions, List<LogAnomaly> allowed) {
    var consumers = Consuming.of(keys, hasGroups);
    boolean guardsCommits = hasGroups && !allowed.contains(LogAnomaly.LOST_COMMIT);
    return Generators.any(
        new Producing(keys, hasTransactions, 0).stagger(PACE),
        (guardsCommits ? consumers.with(CommitGate.of(keys)) : consumers).stagger(PACE));
  }

  /** Returns the number of the first client that does not send. */
  static int producers(int clients) {
    return Math.max(1, clients / 2);
  }

  /**
   * The sends.
   *
   * @param number the next value
   */
  private record Producing(List<String> keys, boolean hasTransactions, long number)
      implements Generator {
    @Override
    public Next next(Context context) {
      var free = context.free().clients().slots(0, producers(context.processes().concurrency()));
      if (free.isEmpty()) {
        return new Pending(Long.MAX_VALUE, this);
      }
      RandomGenerator random = context.random(number);
      boolean isTransaction = hasTransactions && random.nextInt(TRANSACTIONS_ONE_IN) == 0;
      int sends = isTransaction ? random.nextInt(2, MOST_SENDS + 1) : 1;
      var steps = new ArrayList<List<?>>();
      for (int i = 0; i < sends; i++) {
        steps.add(List.of("send", keys.get(random.nextInt(keys.size())), number + i));
      }
      if (isTransaction && random.nextInt(ABORTS_ONE_IN) == 0) {
        steps.add(LogSteps.ABORT);
      }
      Op op = Op.invoke(isTransaction ? "txn" : "send", steps);
      return new Emit(
          op.withProcess(free.pick(random.nextLong())).withTime(context.time()),
          new Producing(keys, hasTransactions, number + sends));
    }
  }
}

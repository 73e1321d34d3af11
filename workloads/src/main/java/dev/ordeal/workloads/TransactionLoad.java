package dev.ordeal.workloads;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.transactions.Isolation;
import dev.ordeal.checkers.transactions.IsolationCheckers;
import dev.ordeal.checkers.transactions.internal.state.CommittedState;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.internal.FinalRead;
import dev.ordeal.workloads.internal.Goal;
import dev.ordeal.workloads.internal.Polling;
import dev.ordeal.workloads.internal.WriteProbe;
import dev.ordeal.workloads.internal.Written;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings that the transactional workloads share.
 *
 * @param pace the mean interval between operations
 * @param keys the number of keys in use at a time
 * @param keysPerSecond the number of keys that are replaced per second
 * @param doubts whether the final phase queries the nodes for in-doubt transactions
 * @param isDurable whether the final reads must show every committed transaction
 */
record TransactionLoad(
    Client.Connector connector,
    Duration pace,
    int keys,
    double keysPerSecond,
    boolean doubts,
    boolean isDurable) {

  TransactionLoad {
    if (keys < 1 || !(keysPerSecond >= 0) || Double.isInfinite(keysPerSecond)) {
      throw new IllegalArgumentException(
          ("atOnce must be at least 1 and newPerSecond must be finite and not negative, but they"
                  + " were %d and %s")
              .formatted(keys, keysPerSecond));
    }
    if (pace.isNegative() || pace.isZero()) {
      throw new IllegalArgumentException("pace must be positive, but was " + pace);
    }
  }

  TransactionLoad(
      Client.Connector connector, Duration pace, int keys, double keysPerSecond, boolean doubts) {
    this(connector, pace, keys, keysPerSecond, doubts, true);
  }

  TransactionLoad withoutDurability() {
    return new TransactionLoad(connector, pace, keys, keysPerSecond, doubts, false);
  }

  /** Returns the checker name that is recorded in a stored run. */
  String checkerName(String checker, Isolation level) {
    return isDurable
        ? IsolationCheckers.name(checker, level)
        : IsolationCheckers.nameWithoutDurability(checker, level);
  }

  /** Returns {@code durable}, or the same checker without durability if the user opted out. */
  Checker checker(String checker, Isolation level, Checker durable) {
    return isDurable ? durable : IsolationCheckers.named(checkerName(checker, level)).orElseThrow();
  }

  TransactionLoad withPace(double opsPerSecond) {
    if (!(opsPerSecond > 0)) {
      throw new IllegalArgumentException("opsPerSecond must be positive, but was " + opsPerSecond);
    }
    var newPace = Duration.ofNanos(Math.max(1, Math.round(1e9 / opsPerSecond)));
    return new TransactionLoad(connector, newPace, keys, keysPerSecond, doubts, isDurable);
  }

  TransactionLoad withKeys(int newKeys, double newKeysPerSecond) {
    return new TransactionLoad(connector, pace, newKeys, newKeysPerSecond, doubts, isDurable);
  }

  TransactionLoad withDoubts() {
    return new TransactionLoad(connector, pace, keys, keysPerSecond, true, isDurable);
  }

  /** Returns the key space, with the given number of keys in use at a time. */
  MovingKeys moving(int hot) {
    return MovingKeys.allHot(keysPerSecond, hot);
  }

  /** Returns a workload whose final phase polls these reads, and may probe with this write. */
  Workload workload(
      String name,
      Generator work,
      Function<Written, Stream<FinalRead>> reads,
      LongFunction<Op> write,
      String checkerName,
      Checker checker) {
    var decided = FinalRead.until(Op.invoke("doubts"), TransactionLoad::hasNoDoubts);
    Goal.Factory end =
        Polling.repeatable(written ->
            Stream.concat(reads.apply(written), Stream.ofNullable(doubts ? decided : null))
                .toList());
    return new Workload(
        name, connector, work, WriteProbe.following(end, write), checkerName, checker);
  }

  private static boolean hasNoDoubts(@Nullable Object result) {
    return result instanceof Map<?, ?> map && List.of().equals(map.get("txns"));
  }

  /** Returns read-only transactions, to be repeated until they show every committed write. */
  static Stream<FinalRead> finalReads(Stream<Op> txns, Written written, Isolation level) {
    var isComplete = CommittedState.ofKeys(written.history(), level);
    List<Op> all = txns.toList();
    // The first one has the key of the write probe.
    return Stream.concat(
            all.stream().limit(1), all.stream().skip(1).filter(txn -> readsUsedKey(txn, written)))
        .map(txn -> finalRead(txn, isComplete));
  }

  private static boolean readsUsedKey(Op txn, Written written) {
    return txn.value() instanceof List<?> steps
        && steps.stream()
            .anyMatch(step -> Written.part(step, 1) instanceof String key && written.wasUsed(key));
  }

  private static FinalRead finalRead(Op txn, BiPredicate<Object, @Nullable Object> isComplete) {
    return FinalRead.until(
        txn,
        result ->
            result instanceof List<?> steps
                && steps.stream()
                    .allMatch(step ->
                        Written.part(step, 1) instanceof String key
                            && isComplete.test(key, Written.part(step, 2))));
  }
}

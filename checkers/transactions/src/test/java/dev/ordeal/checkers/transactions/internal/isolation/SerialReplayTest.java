package dev.ordeal.checkers.transactions.internal.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests that {@link SerialReplay} accepts some order of a few transactions if and only if they are
 * strictly serializable.
 */
class SerialReplayTest {
  private static final int SEEDS = 1_000;
  private static final int TRANSACTIONS = 4;

  @Test
  void registers_replay_in_some_order_if_one_explains_them() {
    assertThat(replayed(false)).isBetween(SEEDS / 20, SEEDS / 2);
  }

  @Test
  void lists_replay_in_some_order_if_one_explains_them() {
    assertThat(replayed(true)).isBetween(SEEDS / 20, SEEDS / 2);
  }

  @Test
  void a_missing_or_repeated_transaction_is_detected() {
    Transactions txns = SmallHistories.of(1, 2, false);
    assertThat(SerialReplay.isRight(txns, new int[] {0})).isFalse();
    assertThat(SerialReplay.isRight(txns, new int[] {0, 0})).isFalse();
  }

  private static int replayed(boolean isOfLists) {
    int count = 0;
    for (long seed = 0; seed < SEEDS; seed++) {
      Transactions txns = SmallHistories.of(seed, TRANSACTIONS, isOfLists);
      boolean isReplayed = some(txns, new int[0]);
      assertThat(isReplayed)
          .as("seed %d", seed)
          .isEqualTo(CommitOrders.allow(txns, Rule.SERIAL, Order.TIME));
      count += isReplayed ? 1 : 0;
    }
    return count;
  }

  /** Returns whether some order with the given prefix can be replayed. */
  private static boolean some(Transactions txns, int[] begin) {
    if (begin.length == txns.count()) {
      return SerialReplay.isRight(txns, begin);
    }
    return IntStream.range(0, txns.count())
        .filter(txn -> IntStream.of(begin).noneMatch(before -> before == txn))
        .anyMatch(
            txn -> some(txns, IntStream.concat(IntStream.of(begin), IntStream.of(txn)).toArray()));
  }
}

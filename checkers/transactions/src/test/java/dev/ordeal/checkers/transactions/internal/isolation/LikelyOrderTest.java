package dev.ordeal.checkers.transactions.internal.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the guess that lets most valid histories be decided without a search. */
class LikelyOrderTest {
  private static final int CLIENTS = 30;
  private static final int KEYS = 4;

  @Test
  void guesses_a_serial_order_for_valid_lists_with_unread_appends() {
    for (long seed = 0; seed < 200; seed++) {
      History history = concurrentTransactions(new Random(seed));
      Transactions txns = Assembly.of(history, new Steps(history, false));
      int[] guess = new LikelyOrder(txns).commits(Rule.SERIAL);
      assertThat(SerialReplay.isRight(txns, guess)).as("seed %d", seed).isTrue();
    }
  }

  /** Returns transactions that all overlap, and take effect in a random order. */
  private static History concurrentTransactions(Random random) {
    var order = new ArrayList<>(IntStream.range(0, CLIENTS).boxed().toList());
    Collections.shuffle(order, random);
    Map<Long, List<Long>> lists = new HashMap<>();
    var history = History.builder();
    var completions = new Op[CLIENTS];
    var invocations = new Op[CLIENTS];
    for (int client : order) {
      long read = random.nextInt(KEYS / 2);
      long written = random.nextInt(KEYS);
      var append = List.of("append", written, (long) client);
      var seen = List.of("r", read, List.copyOf(lists.getOrDefault(read, List.of())));
      lists.computeIfAbsent(written, any -> new ArrayList<>()).add((long) client);
      invocations[client] =
          op(0, client, Op.Type.INVOKE, List.of(Arrays.asList("r", read, null), append));
      completions[client] = op(1, client, Op.Type.OK, List.of(seen, append));
    }
    Arrays.stream(invocations).forEach(history::add);
    Arrays.stream(completions).forEach(history::add);
    return history.build();
  }

  private static Op op(long time, int client, Op.Type type, List<?> steps) {
    return new Op(Op.UNPLACED, time, client, type, "txn", steps, null);
  }
}

package dev.ordeal.checkers.transactions;

import dev.ordeal.history.History;
import dev.ordeal.history.HistoryBuilder;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Generates random histories of a store whose transactions each take effect atomically. The buggy
 * variant sometimes applies only part of a transaction, applies a failed one, or runs one on a
 * stale state.
 */
final class RandomTransactions {
  private static final int KEYS = 2;
  private static final double RARELY = 0.15;

  private final SplittableRandom random;
  private final boolean buggy;
  private final boolean lists;
  private final List<Map<Object, Object>> states = new ArrayList<>(List.of(Map.of()));
  private long lastValue;

  private RandomTransactions(long seed, boolean lists, boolean buggy) {
    this.random = new SplittableRandom(seed);
    this.lists = lists;
    this.buggy = buggy;
  }

  static History of(long seed, int transactions, boolean lists, boolean buggy) {
    return new RandomTransactions(seed, lists, buggy).history(transactions);
  }

  private History history(int transactions) {
    var builder = History.builder();
    var open = new HashMap<Integer, List<Object>>();
    int begun = 0;
    int process = 0;
    long time = 0;
    while (begun < transactions || !open.isEmpty()) {
      time += random.nextInt(3);
      if (begun < transactions && (open.isEmpty() || open.size() < 3 && random.nextBoolean())) {
        var steps = steps();
        builder.add(op(time, process, Op.Type.INVOKE, steps));
        open.put(process++, steps);
        begun++;
        continue;
      }
      int one = List.copyOf(open.keySet()).get(random.nextInt(open.size()));
      complete(builder, time, one, open.remove(one));
    }
    return builder.build();
  }

  /**
   * Completes a transaction, which takes effect at that instant. An indeterminate one may have no
   * effect.
   */
  private void complete(HistoryBuilder builder, long time, int process, List<Object> steps) {
    double how = random.nextDouble();
    if (how < RARELY) {
      if (buggy && random.nextDouble() < 2 * RARELY) {
        happen(steps);
      }
      builder.add(op(time, process, Op.Type.FAIL, steps));
    } else if (how < 3 * RARELY) {
      if (random.nextBoolean()) {
        happen(steps);
      }
      builder.add(op(time, process, Op.Type.INFO, steps));
    } else {
      builder.add(op(time, process, Op.Type.OK, happen(steps)));
    }
  }

  private static Op op(long time, int process, Op.Type type, List<Object> steps) {
    return new Op(Op.UNPLACED, time, process, type, "txn", steps, null);
  }

  private List<Object> steps() {
    var steps = new ArrayList<Object>();
    int count = 1 + random.nextInt(3);
    for (int i = 0; i < count; i++) {
      long key = random.nextInt(KEYS);
      boolean isRead = random.nextBoolean();
      String write = lists ? "append" : "w";
      steps.add(isRead ? Arrays.asList("r", key, null) : List.of(write, key, ++lastValue));
    }
    return steps;
  }

  private List<Object> happen(List<Object> steps) {
    boolean wrong = buggy && random.nextDouble() < 2 * RARELY;
    var now = states.get(states.size() - 1);
    var seen = new HashMap<>(wrong ? states.get(random.nextInt(states.size())) : now);
    var kept = new HashMap<>(now);
    var result = new ArrayList<Object>();
    boolean half = buggy && random.nextDouble() < 2 * RARELY;
    for (Object one : steps) {
      var step = (List<?>) one;
      Object key = step.get(1);
      if (step.get(0).equals("r")) {
        result.add(Arrays.asList("r", key, seen.get(key)));
        continue;
      }
      result.add(step);
      seen.put(key, after(seen.get(key), step.get(2)));
      if (!half || random.nextBoolean()) {
        kept.put(key, wrong ? seen.get(key) : after(kept.get(key), step.get(2)));
      }
    }
    states.add(kept);
    return result;
  }

  private Object after(@Nullable Object held, Object value) {
    if (!lists) {
      return value;
    }
    var longer = new ArrayList<Object>(held instanceof List<?> list ? list : List.of());
    longer.add(value);
    return List.copyOf(longer);
  }
}

package dev.ordeal.systems.blocks;

import dev.ordeal.systems.transaction.Execution;
import dev.ordeal.systems.transaction.TxnOp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The primary routine of a recovery block: the fast but faulty implementation that executes a
 * transaction first. It collects the effect of consecutive operations on one key in a temporary
 * variable, like a CPU register, and then writes that variable directly to the store's memory.
 *
 * <p>The routine has a deliberate bug. If it is interrupted before it moves to the next key, it
 * skips that write but continues as if the write had happened. The interruption is simulated at
 * random, and can only affect a transaction with at least two keys.
 */
final class HurriedRoutine implements Routine {
  private static final int SELDOM = 50;

  private final RandomGenerator random;

  HurriedRoutine(RandomGenerator random) {
    this.random = random;
  }

  @Override
  public Execution run(List<TxnOp> ops, Memory memory) {
    var values = new ArrayList<@Nullable Object>();
    Map<Object, @Nullable Object> writes = new HashMap<>();
    for (int next = 0; next < ops.size(); ) {
      int end = endOfKey(ops, next);
      Execution register = Execution.of(ops.subList(next, end), memory::get);
      if (!(register instanceof Execution.Done done)) {
        return register;
      }
      boolean isInterrupted = end < ops.size() && random.nextInt(SELDOM) == 0;
      if (!isInterrupted) {
        done.writes().forEach(memory::put);
      }
      writes.putAll(done.writes());
      values.addAll(done.values());
      next = end;
    }
    return new Execution.Done(values, writes);
  }

  private static int endOfKey(List<TxnOp> ops, int begin) {
    int end = begin + 1;
    while (end < ops.size() && ops.get(end).key().equals(ops.get(begin).key())) {
      end++;
    }
    return end;
  }
}

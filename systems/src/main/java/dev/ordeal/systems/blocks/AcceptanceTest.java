package dev.ordeal.systems.blocks;

import dev.ordeal.systems.transaction.Execution;
import dev.ordeal.systems.transaction.TxnOp;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The acceptance test of a recovery block: a plausibility check of a transaction's result that is
 * cheaper than executing the transaction again. If a key holds a number, the test checks that the
 * transaction's additions produced the right sum. If a key holds a list, the test checks only the
 * list's length.
 */
final class AcceptanceTest {
  private final List<TxnOp> ops;
  private final Map<Object, Long> expected = new HashMap<>();

  /** Records the initial values, and must therefore be called before the transaction executes. */
  AcceptanceTest(List<TxnOp> ops, Memory memory) {
    this.ops = ops;
    ops.forEach(op -> expected.put(op.key(), measure(memory.get(op.key()))));
  }

  private static long measure(@Nullable Object value) {
    if (value == null) {
      return 0;
    } else if (value instanceof Long number) {
      return number;
    }
    return value instanceof List<?> list ? list.size() : value.hashCode();
  }

  /**
   * Returns whether each read is consistent with the preceding writes, and the memory with all
   * writes.
   */
  boolean accepts(Execution.Done done, Memory memory) {
    for (int i = 0; i < ops.size(); i++) {
      TxnOp op = ops.get(i);
      if (op.isRead() && measure(done.values().get(i)) != expected.getOrDefault(op.key(), 0L)) {
        return false;
      }
      expect(op);
    }
    return expected.entrySet().stream()
        .allMatch(key -> measure(memory.get(key.getKey())) == key.getValue());
  }

  private void expect(TxnOp op) {
    switch (op.f()) {
      case "r" -> {}
      case "append" -> expected.merge(op.key(), 1L, Long::sum);
      case "add" -> expected.merge(op.key(), measure(op.value()), Long::sum);
      default -> expected.put(op.key(), measure(op.value()));
    }
  }
}

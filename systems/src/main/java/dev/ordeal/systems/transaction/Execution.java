package dev.ordeal.systems.transaction;

import dev.ordeal.systems.port.ErrorCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The result of executing a transaction's operations on one node. */
public sealed interface Execution {

  /**
   * The result of a transaction whose operations all succeeded.
   *
   * @param values the value that each operation read, or null for a write
   * @param writes the new values by key
   */
  record Done(List<@Nullable Object> values, Map<Object, @Nullable Object> writes)
      implements Execution {}

  /**
   * The result of a transaction whose operations were rejected, for example because the current
   * values do not allow them.
   */
  record Refused(ErrorCode code, String why) implements Execution {}

  /** The state from which a transaction reads. */
  interface View {
    /** Returns the value of a key, or null if it has none. */
    @Nullable Object read(Object key);
  }

  /**
   * Executes operations in order, each seeing the writes of the earlier ones. The writes are
   * returned, not applied.
   */
  static Execution of(List<TxnOp> ops, View view) {
    var values = new ArrayList<@Nullable Object>();
    var writes = new LinkedHashMap<Object, @Nullable Object>();
    for (TxnOp op : ops) {
      Object old = writes.containsKey(op.key()) ? writes.get(op.key()) : view.read(op.key());
      values.add(op.isRead() ? old : null);
      switch (op.f()) {
        case "r" -> {}
        case "append" -> {
          if (old != null && !(old instanceof List)) {
            return refused("append to " + op.key() + ": it holds " + old + ", which is not a list");
          }
          writes.put(op.key(), appended((List<?>) old, op.value()));
        }
        case "add" -> {
          if (old != null && !(old instanceof Long)) {
            return refused(
                "add to " + op.key() + ": it holds " + old + ", which is not an integer");
          }
          long sum = (old == null ? 0 : (Long) old) + (op.value() instanceof Long more ? more : 0);
          if (sum < 0) {
            return refused("add " + op.value() + " to " + op.key() + ": it would be " + sum);
          }
          writes.put(op.key(), sum);
        }
        default -> writes.put(op.key(), op.value());
      }
    }
    return new Done(Collections.unmodifiableList(values), Collections.unmodifiableMap(writes));
  }

  private static Execution refused(String why) {
    return new Refused(ErrorCode.PRECONDITION_FAILED, why);
  }

  private static List<@Nullable Object> appended(@Nullable List<?> old, @Nullable Object value) {
    var list = new ArrayList<@Nullable Object>();
    if (old != null) {
      list.addAll(old);
    }
    list.add(value);
    return Collections.unmodifiableList(list);
  }
}

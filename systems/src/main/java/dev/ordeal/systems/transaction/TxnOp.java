package dev.ordeal.systems.transaction;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.MalformedBodyException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One operation of a transaction.
 *
 * @param f the function: {@code r} reads, {@code w} writes, {@code append} adds an element to a
 *     list, and {@code add} adds to a number, which must not become negative
 * @param key a string or a long
 * @param value the value to write, append or add, or null for a read
 */
public record TxnOp(String f, Object key, @Nullable Object value) {

  /**
   * Parses the {@code ops} field of a message body, which is a list of {@code [f, key, value]}.
   *
   * @throws MalformedBodyException if the field is missing or has another form
   */
  public static List<TxnOp> in(Map<String, @Nullable Object> body) {
    if (body.get("ops") instanceof List<?> items) {
      var ops = new ArrayList<TxnOp>(items.size());
      for (Object item : items) {
        ops.add(of(item));
      }
      return ops;
    }
    throw new MalformedBodyException("the field 'ops' is missing, or not a list");
  }

  private static TxnOp of(@Nullable Object item) {
    if (item instanceof List<?> parts
        && parts.size() == 3
        && parts.get(0) instanceof String f
        && (parts.get(1) instanceof String || parts.get(1) instanceof Long)) {
      Object key = parts.get(1);
      Object value = parts.get(2);
      switch (f) {
        case "r" -> {
          return new TxnOp(f, key, null);
        }
        case "w", "append" -> {
          return new TxnOp(f, key, value);
        }
        case "add" -> {
          if (value instanceof Long) {
            return new TxnOp(f, key, value);
          }
        }
        default -> {}
      }
    }
    throw new MalformedBodyException(
        item
            + " is not a valid operation; expected [f, key, value], where f is r, w, append or add"
            + " (with a long value), and key is a string or a long");
  }

  /** Returns whether this operation is a read. */
  public boolean isRead() {
    return f.equals("r");
  }

  /**
   * Returns this operation in the form that messages use: the list {@code [f, key, shown]}, in
   * which the argument {@code shown} takes the place of the operation's value.
   */
  public List<@Nullable Object> plain(@Nullable Object shown) {
    return Collections.unmodifiableList(Arrays.asList(f, key, shown));
  }

  /** Returns the operations as a list of {@code [f, key, value]} lists. */
  public static List<@Nullable Object> plain(List<TxnOp> ops) {
    var items = new ArrayList<@Nullable Object>(ops.size());
    for (TxnOp op : ops) {
      items.add(op.plain(op.value()));
    }
    return Collections.unmodifiableList(items);
  }

  /**
   * Returns the {@code txn_ok} response for the given operations.
   *
   * @param read the value that each operation read; entries for writes are ignored
   */
  public static Map<String, @Nullable Object> answer(
      List<TxnOp> ops, List<? extends @Nullable Object> read) {
    var shown = new ArrayList<@Nullable Object>(ops.size());
    for (int i = 0; i < ops.size(); i++) {
      TxnOp op = ops.get(i);
      shown.add(op.plain(op.isRead() ? read.get(i) : op.value()));
    }
    return Bodies.of("type", "txn_ok", "ops", Collections.unmodifiableList(shown));
  }
}

package dev.ordeal.checkers.linearizable;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adds a note to a counter's valid verdict if some results of updates went unchecked.
 *
 * <p>The linearizability checker checks only what reads of a counter return. It ignores the number
 * that an update returns, because that may be the new count, the old count or a status. The note is
 * added if updates returned numbers and no successful read followed them.
 */
final class CounterResults {
  private CounterResults() {}

  /** Returns a note if updates returned numbers and no read succeeded after the last of them. */
  static Evidence note(History history) {
    int unchecked = 0;
    int lastRead = -1;
    for (int at = history.size() - 1; at > lastRead; at--) {
      if (history.type(at) != Op.Type.OK || history.process(at) == Op.NEMESIS) {
        continue;
      }
      if (history.f(at).equals("read")) {
        lastRead = Math.max(lastRead, history.partner(at));
        continue;
      }
      Object number = unkeyed(history.value(at));
      if (number instanceof Long && !number.equals(unkeyed(history.value(history.partner(at))))) {
        unchecked++;
      }
    }
    return unchecked == 0
        ? Evidence.none()
        : Evidence.noting(
            "The counter values that updates returned are not checked, and no read follows the last"
                + " "
                + unchecked
                + " of these updates: end the history with a read.");
  }

  private static @Nullable Object unkeyed(@Nullable Object value) {
    return value instanceof List<?> pair && pair.size() == 2 ? pair.get(1) : value;
  }
}

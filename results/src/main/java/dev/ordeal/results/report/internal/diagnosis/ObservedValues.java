package dev.ordeal.results.report.internal.diagnosis;

import dev.ordeal.history.History;
import dev.ordeal.history.Op.Type;
import dev.ordeal.results.report.internal.diagnosis.HeldValues.Held;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reconstructs, for the HTML report, the value of each key after each transaction. A transaction is
 * a list of steps {@code [[f key value] ...]}. The values come from the transactions' own reads and
 * writes, taken in the order in which the transactions completed.
 */
final class ObservedValues {
  private static final int STEP = 3;

  private final Map<Object, @Nullable Object> now = new HashMap<>();

  private ObservedValues() {}

  /** Returns the values by invocation position. */
  static Map<Integer, Held> of(History history, OpValues read, List<Integer> invocations) {
    var values = new ObservedValues();
    var held = new HashMap<Integer, Held>();
    invocations.stream()
        .filter(at -> history.outcome(at) == Type.OK)
        .sorted(Comparator.comparingInt(history::partner))
        .forEach(at -> {
          int end = history.partner(at);
          List<String> texts = values.after(read.at(end));
          if (!texts.isEmpty()) {
            held.put(at, new Held(history.time(end), end, texts, true));
          }
        });
    return held;
  }

  private List<String> after(@Nullable Object result) {
    var touched = new LinkedHashMap<Object, @Nullable Object>();
    if (result instanceof List<?> steps) {
      for (Object one : steps) {
        if (one instanceof List<?> step && step.size() == STEP && step.get(1) != null) {
          touched.put(step.get(1), after(String.valueOf(step.get(0)), step.get(1), step.get(2)));
        }
      }
    }
    return touched.values().stream().map(HeldText::of).toList();
  }

  /**
   * Applies one step. A read that completed late may lack elements that were appended meanwhile.
   */
  private @Nullable Object after(String f, Object key, @Nullable Object value) {
    Object before = now.get(key);
    if (f.equals("append")) {
      List<@Nullable Object> longer = before instanceof Appended list ? list : new Appended();
      longer.add(value);
      now.put(key, longer);
      return longer;
    }
    if (f.equals("add") && value instanceof Long amount) {
      long sum = amount + (before instanceof Long number ? number : 0);
      now.put(key, sum);
      return sum;
    }
    boolean isOld =
        value instanceof List<?> read && before instanceof Appended all && read.size() < all.size();
    if (!isOld) {
      now.put(key, value instanceof List<?> read ? new Appended(read) : value);
    }
    return value;
  }

  /** A mutable list owned by this class. */
  private static final class Appended extends ArrayList<@Nullable Object> {
    private static final long serialVersionUID = 1;

    Appended() {}

    Appended(List<?> read) {
      super(read);
    }
  }
}

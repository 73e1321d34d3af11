package dev.ordeal.results.cli;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lists the texts by which {@code history --key} selects an operation. The forms of custom
 * workloads are unknown, so it rather selects too much than hides an operation.
 */
final class OperationKeys {
  private static final Set<String> KEY_FIELDS = Set.of("key", "keys", "from", "to");

  private final Set<String> keys = new LinkedHashSet<>();

  private OperationKeys() {}

  static Set<String> of(History history, int invocation) {
    if (history.process(invocation) == Op.NEMESIS) {
      return Set.of();
    }
    var found = new OperationKeys();
    Object input = history.value(invocation);
    int completion = history.partner(invocation);
    if (input == null && completion >= 0) {
      found.addOf(history.value(completion), true);
    } else {
      // A read has no value to write, so its whole input consists of keys.
      found.addOf(input, history.f(invocation).matches(".*(read|get).*"));
    }
    return found.keys;
  }

  private void addOf(@Nullable Object value, boolean areAllKeys) {
    if (value instanceof Map<?, ?> fields) {
      addFields(fields);
    } else if (!(value instanceof List<?> items) || items.isEmpty()) {
      add("", value);
    } else if (items.stream().allMatch(OperationKeys::isNested)) {
      items.forEach(this::addStep);
    } else {
      add("", areAllKeys ? items : items.get(0));
    }
  }

  /** A step of a transaction is {@code [f key value]}, a read without the value, or an input. */
  private void addStep(@Nullable Object step) {
    if (step instanceof List<?> parts
        && (parts.size() > 2
            || (parts.size() == 2 && String.valueOf(parts.get(0)).matches("r|read|get")))) {
      add("", parts.get(1));
    } else {
      addOf(step, false);
    }
  }

  private void addFields(Map<?, ?> fields) {
    boolean hasKey = fields.containsKey("key");
    fields.forEach((name, value) -> {
      if (hasKey ? name.equals("key") : KEY_FIELDS.contains(String.valueOf(name))) {
        add("", value);
      } else if (!hasKey) {
        add("", name);
      }
      add(name + "=", value);
    });
  }

  private void add(String prefix, @Nullable Object key) {
    if (key instanceof List<?> several) {
      several.forEach(one -> add(prefix, one));
    } else if (key != null && !isNested(key)) {
      keys.add(prefix + key);
    }
  }

  private static boolean isNested(@Nullable Object value) {
    return value instanceof List || value instanceof Map;
  }
}

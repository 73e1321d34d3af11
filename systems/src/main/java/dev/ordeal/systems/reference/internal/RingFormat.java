package dev.ordeal.systems.reference.internal;

import dev.ordeal.harness.client.Wording;
import dev.ordeal.history.Op;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Translates key-value operations to the messages of a ring. */
final class RingFormat implements Wording {
  @Override
  public Map<String, @Nullable Object> request(Op op) {
    var body = new LinkedHashMap<String, @Nullable Object>();
    body.put("type", op.f());
    if (op.value() instanceof Map<?, ?> fields) {
      fields.forEach((name, value) -> body.put(String.valueOf(name), value));
    } else if (op.value() != null) {
      body.put("key", item(op.value(), 0));
      if (op.f().equals("cas")) {
        Object change = Objects.requireNonNull(item(op.value(), 1));
        body.put("from", item(change, 0));
        body.put("to", item(change, 1));
      } else if (op.f().equals("write")) {
        body.put("value", item(op.value(), 1));
      }
    }
    return body;
  }

  @Override
  public @Nullable Object output(Op op, Map<String, @Nullable Object> response) {
    return switch (op.f()) {
      case "read" -> Arrays.asList(item(op.value(), 0), response.get("value"));
      case "write", "cas" -> op.value();
      default -> payload(response);
    };
  }

  /**
   * Returns the response without the protocol fields and the long, unneeded {@code points} field.
   */
  private static Map<String, @Nullable Object> payload(Map<String, @Nullable Object> response) {
    var payload = new LinkedHashMap<>(response);
    payload.keySet().removeAll(List.of("type", "in_reply_to", "points"));
    return payload;
  }

  private static @Nullable Object item(@Nullable Object list, int at) {
    return ((List<?>) Objects.requireNonNull(list)).get(at);
  }
}

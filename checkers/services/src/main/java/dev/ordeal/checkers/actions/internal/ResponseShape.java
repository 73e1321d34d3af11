package dev.ordeal.checkers.actions.internal;

import dev.ordeal.history.Op;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the successful HTTP responses of an action normally have in common. It decides no verdict.
 *
 * <p>The history has a shape only if it differs from that of the action's first acknowledgement.
 * The result is then a map with both shapes, and with the generated id if there is one. A generated
 * id is also in a map if it follows an indeterminate attempt within the same operation.
 *
 * @param fields the sorted names of the body's fields that are not null
 */
public record ResponseShape(long status, boolean hasBody, List<String> fields) {
  private static final String ID = "id";
  private static final String FIRST = "first";
  private static final String RETRIED = "retried";

  /** Returns the result of an acknowledgement with this shape, which is not that of the first. */
  public Map<String, Object> result(ResponseShape first, Optional<Object> generatedId) {
    var result = new LinkedHashMap<String, Object>();
    generatedId.ifPresent(id -> result.put(ID, id));
    result.putAll(plain());
    result.put(FIRST, first.plain());
    return result;
  }

  /** Returns the result of an acknowledgement that follows an indeterminate attempt. */
  public static Map<String, Object> ofRetry(Object generatedId) {
    return new TreeMap<>(Map.of(ID, generatedId, RETRIED, true));
  }

  /** Returns whether an acknowledgement is known to follow an indeterminate attempt. */
  public static boolean isOfRetry(Op acknowledgement) {
    return acknowledgement.value() instanceof Map<?, ?> result && result.containsKey(RETRIED);
  }

  private Map<String, Object> plain() {
    var plain = new LinkedHashMap<String, Object>();
    plain.put("status", status);
    plain.put("body", hasBody);
    plain.put("fields", fields);
    return plain;
  }

  /** Returns the shape of an acknowledgement, if it differs from that of the first. */
  public static Optional<ResponseShape> of(Op acknowledgement) {
    return firstIn(acknowledgement).flatMap(any -> read(acknowledgement.value()));
  }

  /** Returns the shape of the first acknowledgement, if that of the given one differs from it. */
  public static Optional<ResponseShape> firstIn(Op acknowledgement) {
    return acknowledgement.value() instanceof Map<?, ?> result
        ? read(result.get(FIRST))
        : Optional.empty();
  }

  /** Returns the result of an acknowledgement, without the shapes that it may be wrapped in. */
  static @Nullable Object unwrapped(Op acknowledgement) {
    return acknowledgement.value() instanceof Map<?, ?> result
            && (isOfRetry(acknowledgement) || of(acknowledgement).isPresent())
        ? result.get(ID)
        : acknowledgement.value();
  }

  private static Optional<ResponseShape> read(@Nullable Object plain) {
    return plain instanceof Map<?, ?> map
            && map.get("status") instanceof Long status
            && map.get("body") instanceof Boolean hasBody
            && map.get("fields") instanceof List<?> fields
        ? Optional.of(
            new ResponseShape(status, hasBody, fields.stream().map(String::valueOf).toList()))
        : Optional.empty();
  }
}

package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.RunEvent.Hit;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.internal.injection.Parameters;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Replaces the word {@code it} in a fault with the node that fired a trigger. */
public final class TriggeringNode {
  private TriggeringNode() {}

  /** Returns the node that a {@code hit} operation names, if any. */
  static @Nullable String of(Op hit) {
    return EventCodec.decode(hit, Hit.class).flatMap(Hit::node).orElse(null);
  }

  /** Returns an injection with the node in place of {@code it} in its targets or shape. */
  static Op in(Op op, @Nullable String node) {
    if (node == null || !(op.value() instanceof Map<?, ?> value)) {
      return op;
    }
    var aimed = new LinkedHashMap<String, @Nullable Object>();
    value.forEach((key, one) -> aimed.put(String.valueOf(key), one));
    aimed.replace(Parameters.TARGETS, "it", node);
    if (value.get(Parameters.SHAPE) instanceof String shape) {
      aimed.put(Parameters.SHAPE, inShape(shape, node));
    }
    return op.withValue(aimed);
  }

  /** Returns a shape with the node in place of {@code it}. */
  public static String inShape(String shape, String node) {
    return NodeNames.replaced(shape, Map.of("it", node));
  }
}

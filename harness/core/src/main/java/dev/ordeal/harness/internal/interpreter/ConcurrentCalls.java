package dev.ordeal.harness.internal.interpreter;

import dev.ordeal.history.Op;
import dev.ordeal.history.internal.ids.NemesisIds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the nemesis operations in flight that are marked as concurrent, which means that other
 * nemesis operations may start before they complete. An operation that is not concurrent, such as
 * the final heal, may also start while they are in flight. Its completion is held back until all of
 * them have completed, so that no part of a fault comes after the final heal.
 */
final class ConcurrentCalls {

  private final List<Call> open = new ArrayList<>();
  private Call.@Nullable Completion exclusive;

  void add(Call call) {
    open.add(call);
  }

  /** Returns whether the call was open. */
  boolean remove(Call call) {
    return open.remove(call);
  }

  boolean isEmpty() {
    return open.isEmpty();
  }

  List<Call> all() {
    return List.copyOf(open);
  }

  /** Keeps the result of an exclusive call until {@link #release} returns it. */
  void holdBack(Call.Completion completed) {
    exclusive = completed;
  }

  /** Returns the result that was held back, once, when no concurrent call is open any more. */
  Call.@Nullable Completion release() {
    var released = open.isEmpty() ? exclusive : null;
    if (released != null) {
      exclusive = null;
    }
    return released;
  }

  /** Returns the completion with the {@code id} of its invocation, which pairs the two. */
  static Op identified(Op completion, Op invocation) {
    Object id = NemesisIds.in(invocation.value());
    if (id == null) {
      return completion;
    }
    var value = new LinkedHashMap<Object, @Nullable Object>();
    if (completion.value() instanceof Map<?, ?> result) {
      value.putAll(result);
    } else if (completion.value() != null) {
      value.put("result", completion.value());
    }
    value.put(NemesisIds.KEY, id);
    return completion.withValue(value);
  }
}

package dev.ordeal.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The open invocations of the nemesis, which may have several at once. A completion belongs to the
 * one with its function and its {@code id}, or else to the oldest one with its function.
 */
final class OpenNemesisOps {
  private record Open(int position, String f, @Nullable Object id) {}

  private final List<Open> open = new ArrayList<>();

  void add(int position, Op invocation) {
    open.add(new Open(position, invocation.f(), id(invocation)));
  }

  /** Returns the position of a completion's invocation, else of the oldest open one, else -1. */
  int invocationOf(Op completion) {
    Object id = id(completion);
    var sameF = open.stream().filter(one -> one.f.equals(completion.f())).toList();
    return sameF.stream()
        .filter(one -> id != null && id.equals(one.id))
        .findFirst()
        .or(() -> sameF.stream().findFirst())
        .or(() -> open.stream().findFirst())
        .map(Open::position)
        .orElse(-1);
  }

  void remove(int position) {
    open.removeIf(one -> one.position == position);
  }

  private static @Nullable Object id(Op op) {
    return op.value() instanceof Map<?, ?> value ? value.get("id") : null;
  }
}

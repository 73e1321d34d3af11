package dev.ordeal.harness.failures;

import dev.ordeal.harness.client.Client;
import dev.ordeal.history.Op;
import org.jspecify.annotations.Nullable;

/** A client backed by a correct in-memory register, which needs no cluster. */
final class Local implements Client {
  private @Nullable Object value;
  private int count;

  /** Returns the number of calls so far. */
  synchronized int count() {
    return count;
  }

  /** Counts a call that failed before it reached the register. */
  synchronized void skip() {
    count++;
  }

  @Override
  public synchronized Op invoke(Op op) {
    count++;
    if (op.f().equals("write")) {
      value = op.value();
      return op.ok();
    }
    return op.ok(value);
  }
}

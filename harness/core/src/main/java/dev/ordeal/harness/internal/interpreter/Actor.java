package dev.ordeal.harness.internal.interpreter;

import dev.ordeal.history.Op;
import java.util.function.Consumer;

/** Executes the operations of one process, one at a time. */
interface Actor extends AutoCloseable {

  /** Executes an op, blocks until it finishes, and returns its completion. */
  Op perform(Op op);

  /** Starts a call on a thread that must not block, and passes the result to {@code done}. */
  default void begin(Call call, Consumer<Call.Completion> done) {
    done.accept(call.perform());
  }

  /** Releases all resources. Idempotent; may be called while another thread executes an op. */
  @Override
  void close();
}

package dev.ordeal.harness.internal.interpreter;

import dev.ordeal.history.Op;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An operation that the interpreter has started and that is still in flight, together with the
 * client or nemesis that executes it.
 */
final class Call {
  final Actor actor;
  final Op op;
  private @Nullable Thread thread;

  Call(Actor actor, Op op) {
    this.actor = actor;
    this.op = op;
  }

  /** Executes the operation on the current thread. The result holds any error of the client. */
  Completion perform() {
    mark(Thread.currentThread());
    try {
      return completionOf(() -> actor.perform(op));
    } finally {
      mark(null);
    }
  }

  /** Returns a result that holds the supplied completion, or the exception thrown instead. */
  Completion completionOf(Supplier<Op> completion) {
    try {
      return new Completion(this, completion.get(), null);
    } catch (Throwable failure) {
      return new Completion(this, null, failure);
    }
  }

  private synchronized void mark(@Nullable Thread performer) {
    thread = performer;
  }

  /** Interrupts the thread that is executing the operation, if there is one. */
  synchronized void interrupt() {
    if (thread != null) {
      thread.interrupt();
    }
  }

  /**
   * The result of a call.
   *
   * @param completion the completion, if there is no failure
   * @param failure an error that aborts the trial, such as a client that violates its contract
   */
  record Completion(Call call, @Nullable Op completion, @Nullable Throwable failure) {}
}

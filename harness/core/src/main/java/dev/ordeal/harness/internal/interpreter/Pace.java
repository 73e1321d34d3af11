package dev.ordeal.harness.internal.interpreter;

import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The clock and the execution strategy of an interpreter: real time or virtual time. Used by one
 * thread at a time.
 */
interface Pace {

  /** Returns the nanoseconds since the trial began. */
  long now();

  /** Starts a call. Its result is later available from {@link #poll}. */
  void begin(Call call);

  /** Returns the result of the next finished call, or null if there is none. */
  Call.@Nullable Completion poll();

  /** Queues a signal for {@link #pollSignal}. Safe to call from any thread. */
  void signal(Op signal);

  /** Returns the next queued signal, or null if there is none. */
  @Nullable Op pollSignal();

  /**
   * Waits until a result or a signal is available, or at most until {@code wake}.
   *
   * @param wake nanoseconds since the trial began
   */
  void await(long wake) throws InterruptedException;

  /** Abandons a call that did not finish in time. */
  void abandon(Call call);

  /** Closes the actor of a retired process, without waiting for it. */
  void retire(Actor actor);

  /**
   * Closes the actors and stops all threads, waiting no longer than {@code bound}. Returns a
   * description of a client that is still blocked, if there is one.
   */
  Optional<String> close(Collection<Actor> actors, Collection<Call> open, Duration bound);
}

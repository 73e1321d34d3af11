package dev.ordeal.harness.internal.interpreter;

import dev.ordeal.harness.internal.time.RunClock;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Runs an interpreter in real time, with worker threads that may block in clients. */
final class RealPace implements Pace {
  private final long origin = RunClock.nanoTime();
  private final Workers workers = new Workers();
  private final Queue<Call.Completion> completions = new ConcurrentLinkedQueue<>();
  private final Queue<Op> signals = new ConcurrentLinkedQueue<>();
  private final AtomicReference<@Nullable Thread> waiting = new AtomicReference<>();

  @Override
  public long now() {
    return RunClock.nanoTime() - origin;
  }

  @Override
  public void begin(Call call) {
    workers.submit(() -> {
      RunClock.awaitRunning();
      complete(call.perform());
      // A late interrupt was meant for this call, not for the next task of this thread.
      Thread.interrupted();
    });
  }

  private void complete(Call.Completion completion) {
    completions.add(completion);
    wake();
  }

  @Override
  public void signal(Op signal) {
    signals.add(signal);
    wake();
  }

  @Override
  public @Nullable Op pollSignal() {
    return signals.poll();
  }

  private void wake() {
    if (waiting.get() != null) {
      Thread waiter = waiting.getAndSet(null);
      if (waiter != null) {
        LockSupport.unpark(waiter);
      }
    }
  }

  @Override
  public Call.@Nullable Completion poll() {
    return completions.poll();
  }

  @Override
  public void await(long wake) throws InterruptedException {
    while (isQuiet()) {
      long left = wake == Long.MAX_VALUE ? Long.MAX_VALUE : wake - now();
      if (left <= 0) {
        break;
      }
      waiting.set(Thread.currentThread());
      if (isQuiet()) {
        LockSupport.parkNanos(this, left);
      }
      waiting.set(null);
      RunClock.awaitRunning();
      if (Thread.interrupted()) {
        throw new InterruptedException("interrupted while operations were in flight");
      }
    }
  }

  private boolean isQuiet() {
    return completions.isEmpty() && signals.isEmpty();
  }

  @Override
  public void abandon(Call call) {
    call.interrupt();
    retire(call.actor);
  }

  @Override
  public void retire(Actor actor) {
    workers.submit(actor::close);
  }

  @Override
  public Optional<String> close(Collection<Actor> actors, Collection<Call> open, Duration bound) {
    long end = System.nanoTime() + bound.toNanos();
    open.forEach(Call::interrupt);
    var closing = new CountDownLatch(actors.size());
    for (Actor actor : actors) {
      workers.submit(() -> {
        try {
          actor.close();
        } finally {
          closing.countDown();
        }
      });
    }
    uninterruptibly(end, left -> closing.await(left, TimeUnit.NANOSECONDS));
    uninterruptibly(end, workers::close);
    return workers.busyPlace().map(place -> held(bound, place));
  }

  /** Returns the message for a client that is still blocked after the run. */
  static String held(Duration bound, String place) {
    return "a client did not finish within "
        + bound.toMillis() / 1e3
        + " s after the run, and is blocked in "
        + place
        + ": add a timeout to that call";
  }

  interface Wait {
    void within(long nanos) throws InterruptedException;
  }

  /** Waits despite interrupts, because cleanup must finish, and restores the interrupt status. */
  static void uninterruptibly(long end, Wait wait) {
    boolean interrupted = false;
    while (true) {
      try {
        wait.within(Math.max(1, end - System.nanoTime()));
        break;
      } catch (InterruptedException again) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}

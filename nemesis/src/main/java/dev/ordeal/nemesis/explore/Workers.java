package dev.ordeal.nemesis.explore;

import dev.ordeal.harness.HarnessFailure;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.TrialAccess;
import dev.ordeal.results.internal.environment.Daemons;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The threads of a search, or of one run during shrinking. The caller's thread only watches them,
 * so that a simulated node in an endless loop cannot hang the build.
 */
final class Workers {
  private static final Duration LOOK = Duration.ofMillis(200);
  private static final Duration PROGRESS = Duration.ofSeconds(10);

  private final Runner runner;
  private final Runnable progress;
  private final Map<Thread, Running> running = new ConcurrentHashMap<>();
  private final AtomicReference<@Nullable Throwable> broken = new AtomicReference<>();
  private long reported = System.nanoTime();

  private record Running(Scenario scenario, long since, Duration limit) {}

  /** The cause of the failure for a run that never ends. It has the stack of that run. */
  private static final class Stuck extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    Stuck(Thread thread) {
      super("the stack of the run");
      setStackTrace(thread.getStackTrace());
    }
  }

  /** Creates the workers. They call {@code progress} every ten seconds. */
  Workers(Runner runner, Runnable progress) {
    this.runner = runner;
    this.progress = progress;
  }

  /**
   * Runs one scenario, on a watched thread if it is simulated.
   *
   * @throws HarnessFailure if the run {@linkplain #isStuck is stuck}, or the caller is interrupted
   */
  static Run alone(Runner runner, Scenario scenario, Supplier<Run> run) {
    if (!runner.isSimulated(scenario)) {
      return run.get();
    }
    var workers = new Workers(runner, () -> {});
    var result = new AtomicReference<@Nullable Run>();
    workers.run(1, () -> result.set(workers.watched(scenario, run)));
    return Objects.requireNonNull(result.get());
  }

  /** Returns whether a failure reports a run that never ended. */
  static boolean isStuck(RuntimeException failure) {
    return failure.getCause() instanceof Stuck;
  }

  /** Returns whether the workers must end, because one has thrown or the caller is interrupted. */
  boolean isStopped() {
    return broken.get() != null;
  }

  /** Runs a scenario on a worker, and lets the caller's thread see how long it takes. */
  Run watched(Scenario scenario, Supplier<Run> run) {
    // A run on real nodes has a timeout for each of its steps, and any total duration.
    if (runner.isSimulated(scenario)) {
      var limit = runner.stepTimeout(scenario);
      running.put(
          Thread.currentThread(), new Running(scenario, System.nanoTime(), limit.multipliedBy(2)));
    }
    try {
      return run.get();
    } finally {
      running.remove(Thread.currentThread());
    }
  }

  /**
   * Runs the work on each of several threads, and waits until all have ended and closed their
   * clusters. If one throws or the caller is interrupted, the others are interrupted.
   *
   * @throws HarnessFailure if a thread is stuck, or the caller is interrupted
   */
  void run(int count, Runnable work) {
    var done = new CountDownLatch(count);
    List<Thread> threads = Stream.generate(() -> thread(work, done)).limit(count).toList();
    threads.forEach(Thread::start);
    boolean isInterrupted = false;
    boolean areInterrupted = false;
    while (done.getCount() > 0) {
      try {
        if (!done.await(LOOK.toMillis(), TimeUnit.MILLISECONDS)) {
          look(done);
        }
      } catch (InterruptedException interrupt) {
        isInterrupted = true;
        broken.compareAndSet(
            null, new HarnessFailure("the exploration was interrupted", interrupt));
      }
      if (isStopped() && !areInterrupted) {
        areInterrupted = true;
        threads.forEach(Thread::interrupt);
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
    if (broken.get() instanceof Error error) {
      throw error;
    } else if (broken.get() instanceof RuntimeException failure) {
      throw failure;
    }
  }

  private Thread thread(Runnable work, CountDownLatch done) {
    Runnable guarded =
        () -> {
          try {
            work.run();
          } catch (RuntimeException | Error failure) {
            broken.compareAndSet(null, failure);
          } finally {
            done.countDown();
          }
        };
    return Daemons.thread("ordeal-exploration", guarded);
  }

  private void look(CountDownLatch done) {
    long now = System.nanoTime();
    if (now - reported >= PROGRESS.toNanos()) {
      reported = now;
      progress.run();
    }
    running.forEach((thread, run) -> {
      if (now - run.since() > run.limit().toNanos() && running.remove(thread, run)) {
        broken.compareAndSet(null, stuck(thread, run));
        done.countDown();
      }
    });
  }

  private HarnessFailure stuck(Thread thread, Running run) {
    return new HarnessFailure(
        "a simulated run has not ended after twice its stepTimeout, and is stuck in "
            + TrialAccess.place(thread)
            + ": a node or a client must not block or loop forever\n  reproduce: "
            + runner.again(run.scenario()),
        new Stuck(thread));
  }
}

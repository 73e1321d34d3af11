package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.results.internal.environment.Daemons;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Limits the CPU time of a node as cpulimit(1) does: in every 100 ms period, the node runs for a
 * given share and is stopped for the rest. This needs neither privileges nor cgroups. A node that
 * another fault has paused stays paused, and a restarted node is limited from its start.
 */
final class DutyCycle implements AutoCloseable {
  private static final Duration PERIOD = Duration.ofMillis(100);

  private final NodeProcess process;
  private final SignalShell shell = new SignalShell();
  private final CountDownLatch ended = new CountDownLatch(1);
  private final long runNanos;
  private final Thread thread;

  /**
   * Starts the duty cycle.
   *
   * @param share the fraction of time in which the node may run, between 0 and 1 exclusive
   */
  DutyCycle(NodeProcess process, String name, double share) {
    this.process = process;
    this.runNanos = (long) (share * PERIOD.toNanos());
    thread = Daemons.thread("ordeal-starve-" + name, this::cycle);
    thread.start();
  }

  private void cycle() {
    try {
      do {
        process.beat(shell, false);
        if (ended.await(PERIOD.toNanos() - runNanos, TimeUnit.NANOSECONDS)) {
          return;
        }
        process.beat(shell, true);
      } while (!ended.await(runNanos, TimeUnit.NANOSECONDS));
    } catch (InterruptedException | RuntimeException end) {
      // The owner resumes the node after closing this cycle, and reports any failure then.
      return;
    }
  }

  /**
   * Stops throttling the node's CPU time. The node's process may be left suspended, so the caller
   * must resume it. Idempotent.
   */
  @Override
  public void close() {
    ended.countDown();
    Waiting.uninterruptibly(
        TimeUnit.SECONDS.toNanos(10),
        (time, unit) -> {
          unit.timedJoin(thread, Math.max(1, time));
          return !thread.isAlive();
        });
    shell.close();
  }
}

package dev.ordeal.nemesis.internal.time;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.internal.time.RunClock;
import dev.ordeal.results.internal.environment.Daemons;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;

/** Runs a task for the nemesis, and waits only a limited time for the task to finish. */
public final class BoundedWait {
  private BoundedWait() {}

  /**
   * Runs a task, and returns when it ends or the limit has passed. A late task continues in the
   * background. In simulation the task takes no time, and runs on the calling thread.
   *
   * @param name the name of its thread
   */
  public static void run(Cluster cluster, String name, Duration limit, Runnable task)
      throws InterruptedException {
    if (cluster.capability(VirtualTime.class).isPresent()) {
      task.run();
      return;
    }
    var running = new FutureTask<>(task, true);
    Daemons.start("ordeal-" + name, running);
    try {
      RunClock.get(running, limit.toNanos());
    } catch (TimeoutException late) {
      // The task continues in the background.
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof RuntimeException unchecked
          ? unchecked
          : new IllegalStateException(name + " failed: " + failed.getCause(), failed);
    }
  }
}

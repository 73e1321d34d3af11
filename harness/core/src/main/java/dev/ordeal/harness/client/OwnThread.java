package dev.ordeal.harness.client;

import dev.ordeal.harness.internal.time.RunClock;
import dev.ordeal.results.internal.environment.Daemons;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;

/** A dedicated thread that executes the calls of one client. */
final class OwnThread {
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Daemons.named("ordeal-client"));

  /**
   * Executes a call and returns its result. An interrupt of the caller is forwarded to the call.
   */
  <T> T call(Callable<T> call) throws Exception {
    return call(call, Duration.ofNanos(Long.MAX_VALUE));
  }

  /**
   * Executes a call with a timeout.
   *
   * @throws TimeoutException if it takes longer; the call is interrupted, but may keep running
   */
  <T> T call(Callable<T> call, Duration limit) throws Exception {
    var result = thread.submit(call);
    try {
      return RunClock.get(result, limit.toNanos());
    } catch (InterruptedException givenUp) {
      result.cancel(true);
      throw givenUp;
    } catch (TimeoutException late) {
      result.cancel(true);
      throw new TimeoutException("no response within " + limit.toMillis() / 1e3 + " s");
    } catch (ExecutionException failure) {
      if (failure.getCause() instanceof Error error) {
        throw error;
      }
      throw failure.getCause() instanceof Exception thrown ? thrown : failure;
    }
  }

  /** Stops the thread and interrupts its current call. */
  void end() {
    thread.shutdownNow();
  }
}

package dev.ordeal.toxiproxy.internal.http;

import dev.ordeal.toxiproxy.internal.loop.EventLoop;
import dev.ordeal.toxiproxy.model.Refusal;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Runs each API call as one task on the event loop, and waits for its result. */
public final class Calls {
  private static final Duration TIMEOUT = Duration.ofSeconds(25);

  private final EventLoop loop;

  /** Creates an executor of calls on the given event loop. */
  public Calls(EventLoop loop) {
    this.loop = loop;
  }

  /**
   * Runs a task on the event loop and returns its result. An exception of the task is rethrown.
   *
   * @throws Refusal with status 503 if the task does not finish within 25 seconds, or the caller is
   *     interrupted
   */
  public <T> T call(Supplier<T> task) {
    try {
      return loop.call(task, TIMEOUT);
    } catch (TimeoutException e) {
      throw new Refusal(503, "the server is too busy");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Refusal(503, "the server is closing");
    }
  }

  /** Runs a task without a result on the event loop, and waits until it has finished. */
  public void run(Runnable task) {
    call(() -> {
      task.run();
      return true;
    });
  }
}

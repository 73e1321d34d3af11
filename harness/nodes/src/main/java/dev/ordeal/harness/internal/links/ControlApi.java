package dev.ordeal.harness.internal.links;

import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.harness.internal.time.RunClock;
import dev.ordeal.results.internal.environment.Daemons;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;

/**
 * Makes calls to a Toxiproxy server, a few at a time and with a timeout. The client library has no
 * timeouts of its own, and a hung server must not hang the trial.
 */
final class ControlApi implements AutoCloseable {
  /**
   * The JDK keeps five idle HTTP connections per server, so more threads would have to reconnect.
   */
  private static final int CALLERS = 4;

  private final ControlAddress address;
  private final Duration bound;
  private final ExecutorService callers;

  ControlApi(ControlAddress address, Duration bound) {
    this.address = address;
    this.bound = bound;
    this.callers =
        Executors.newFixedThreadPool(
            CALLERS, Daemons.named("ordeal-toxiproxy-" + address.server().port()));
  }

  /**
   * Returns a new client. Clients are cheap but not thread-safe. A client joins its host, a colon
   * and its port to a URL, so a host that ends with a path makes it send a secret.
   */
  ToxiproxyClient client() {
    var server = address.server();
    var host = address.prefix().isEmpty() ? server.host() : server + address.prefix();
    return new ToxiproxyClient(host, server.port());
  }

  /** Makes a single call; see {@link #all}. */
  <T> T one(String what, Callable<T> call) {
    return all(what, List.of(call)).get(0);
  }

  /**
   * Makes all calls and returns their results in order. Interrupts are ignored, because faults must
   * still be healed after an interrupt.
   *
   * @param what a description of the calls, as in "while <i>cutting links</i>"
   * @throws IllegalStateException if a call fails or the timeout expires
   */
  <T> List<T> all(String what, List<? extends Callable<T>> calls) {
    long deadline = RunClock.nanoTime() + bound.toNanos();
    var running = new ArrayList<Future<T>>();
    calls.forEach(call -> running.add(callers.submit(call)));
    try {
      var results = new ArrayList<T>();
      for (Future<T> call : running) {
        results.add(Waiting.getByRunClock(call, deadline - RunClock.nanoTime()));
      }
      return results;
    } catch (TimeoutException hangs) {
      throw new IllegalStateException(hangs(what), hangs);
    } catch (ExecutionException failure) {
      throw new IllegalStateException(failed(what, failure), failure);
    } finally {
      running.forEach(call -> call.cancel(true));
    }
  }

  private String hangs(String what) {
    return "the Toxiproxy server at "
        + address
        + " did not respond within "
        + bound.toMillis()
        + " ms while "
        + what
        + ": it is hung or overloaded, so no link can be changed; end this run and check the"
        + " server's log";
  }

  private String failed(String what, ExecutionException failure) {
    return "the Toxiproxy server at "
        + address
        + " failed while "
        + what
        + ": "
        + Objects.requireNonNullElse(failure.getCause(), failure);
  }

  @Override
  public void close() {
    callers.shutdownNow();
  }
}

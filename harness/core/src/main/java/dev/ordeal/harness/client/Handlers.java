package dev.ordeal.harness.client;

import dev.ordeal.harness.internal.BackgroundThread;
import dev.ordeal.harness.internal.interpreter.ClientContractException;
import dev.ordeal.history.Op;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable client that dispatches each operation to the handler for its function name, such as
 * {@code read} or {@code write}. Create one with {@link Client#on} or {@link Client#does}.
 */
public final class Handlers implements Client {
  private final Map<String, Client> byF;
  private final AutoCloseable closing;
  private final List<ScheduledExecutorService> timers;

  private Handlers(
      Map<String, Client> byF, AutoCloseable closing, List<ScheduledExecutorService> timers) {
    this.byF = byF;
    this.closing = closing;
    this.timers = timers;
  }

  static Handlers none() {
    return new Handlers(Map.of(), () -> {}, List.of());
  }

  /**
   * Returns a copy of this client that also executes the function {@code f} with the given handler.
   */
  public Handlers on(String f, Client handler) {
    var more = new LinkedHashMap<>(byF);
    more.put(f, handler);
    return new Handlers(more, closing, timers);
  }

  /**
   * Returns a copy of this client that also executes the function {@code f} with a handler that has
   * no result. The operation is {@code ok} if the handler returns normally.
   */
  public Handlers does(String f, Deed action) {
    return on(
        f,
        op -> {
          action.carryOut(op);
          return op.ok();
        });
  }

  /** A handler that has no result; see {@link Handlers#does}. */
  @FunctionalInterface
  public interface Deed {
    /** Executes the operation, and returns only after it has taken effect. */
    void carryOut(Op op) throws Exception;
  }

  /**
   * Returns a copy of this client that also closes the given resource when it is closed. Resources
   * are closed in the reverse of the order in which they were added.
   */
  public Handlers closing(AutoCloseable resource) {
    return new Handlers(
        byF,
        () -> {
          try (closing) {
            resource.close();
          }
        },
        timers);
  }

  /**
   * Starts a periodic background task, such as a lease renewal or a heartbeat, and returns a copy
   * of this client that stops the task when it is closed. Exceptions from the task are ignored.
   *
   * @param interval the delay before the first execution, and between the end of one execution and
   *     the start of the next
   */
  public Handlers every(Duration interval, Callable<?> task) {
    var timer = Executors.newSingleThreadScheduledExecutor(BackgroundThread::new);
    long nanos = interval.toNanos();
    var _ = timer.scheduleWithFixedDelay(() -> tried(task), nanos, nanos, TimeUnit.NANOSECONDS);
    return new Handlers(byF, closing, Stream.concat(timers.stream(), Stream.of(timer)).toList());
  }

  /**
   * Returns a copy whose present handlers name the node that served each successful operation; see
   * {@link Op#servedBy}.
   *
   * @param node is called after each successful operation, and returns null if the client's own
   *     node served it. If it throws, the trial ends with an error.
   */
  public Handlers servedBy(Supplier<@Nullable String> node) {
    var naming = new LinkedHashMap<String, Client>();
    byF.forEach((f, handler) -> naming.put(f, op -> served(handler.invoke(op), node)));
    return new Handlers(naming, closing, timers);
  }

  private static Op served(Op completion, Supplier<@Nullable String> node) {
    if (completion == null || completion.type() != Op.Type.OK) {
      return completion;
    }
    try {
      String name = node.get();
      return name == null ? completion : completion.servedBy(name);
    } catch (VirtualMachineError fatal) {
      throw fatal;
    } catch (Throwable thrown) {
      // Any other exception would be taken for the outcome of an operation that has succeeded.
      var defect =
          new ClientContractException(
              "the supplier of servedBy threw %s after a successful %s; it must not throw"
                  .formatted(thrown, completion.f()));
      defect.initCause(thrown);
      throw defect;
    }
  }

  private static void tried(Callable<?> task) {
    try {
      task.call();
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    } catch (Exception notNow) {
      System.getLogger(Handlers.class.getName())
          .log(System.Logger.Level.DEBUG, "a periodic task failed", notNow);
    }
  }

  @Override
  public Op invoke(Op op) throws Exception {
    Client handler = byF.get(op.f());
    if (handler == null) {
      throw new ClientContractException(
          "this client has no handler for "
              + op.f()
              + ", only for "
              + byF.keySet()
              + "; add .on(\""
              + op.f()
              + "\", ...)");
    }
    return handler.invoke(op);
  }

  @Override
  public void close() throws IOException {
    timers.forEach(ScheduledExecutorService::shutdownNow);
    try {
      closing.close();
    } catch (IOException | RuntimeException failure) {
      throw failure;
    } catch (Exception failure) {
      throw new IOException("the client could not be closed: " + failure.getMessage(), failure);
    }
  }
}

package dev.ordeal.workloads.jdbc;

import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.internal.interpreter.ClientContractException;
import dev.ordeal.harness.internal.time.RunClock;
import dev.ordeal.history.Op;
import dev.ordeal.results.internal.environment.Daemons;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The JDBC client of one process. It runs each operation as an {@link Attempt} in a separate
 * transaction.
 *
 * <p>Every JDBC call runs on another thread, because any call can block for as long as a network
 * partition lasts. Even {@code close} can block, and so can {@code setTransactionIsolation} on a
 * pooled connection. So can {@code abort}, because MariaDB's driver opens a second connection for
 * it.
 */
final class Session implements Client {
  private static final ExecutorService THREADS =
      Executors.newCachedThreadPool(Daemons.named("ordeal-jdbc"));

  /** The implementation of an operation, and whether it is a single autocommit statement. */
  record Work(Transaction transaction, boolean isAutocommit) {}

  private final Node node;
  private final JdbcSettings settings;
  private final Map<String, Work> works;
  private final AtomicReference<@Nullable Connection> idle = new AtomicReference<>();
  private volatile @Nullable Attempt running;

  Session(Node node, JdbcSettings settings, Map<String, Work> works) {
    this.node = node;
    this.settings = settings;
    this.works = works;
  }

  @Override
  public Op invoke(Op op) {
    var attempt = new Attempt(settings, work(op), op, idle.getAndSet(null));
    running = attempt;
    try {
      if (finishesInTime(() -> attempt.run(node))) {
        idle.set(attempt.connection().orElse(null));
      } else if (Thread.currentThread().isInterrupted()) {
        abandon(attempt, "before the client was interrupted");
      } else {
        abandon(attempt, "within " + settings.timeout().toMillis() + " ms");
      }
      return attempt.result();
    } finally {
      running = null;
    }
  }

  private boolean finishesInTime(Runnable task) {
    try {
      RunClock.get(THREADS.submit(task), settings.timeout().toNanos());
      return true;
    } catch (TimeoutException late) {
      return false;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException thrown) {
      if (thrown.getCause() instanceof Error error) {
        throw error;
      }
      throw thrown.getCause() instanceof RuntimeException unchecked
          ? unchecked
          : new IllegalStateException(thrown);
    }
  }

  private static void abandon(Attempt attempt, String when) {
    attempt.abandon(when).ifPresent(connection -> THREADS.execute(() -> abort(connection)));
  }

  private static void abort(Connection connection) {
    try {
      connection.abort(Runnable::run);
    } catch (SQLException | RuntimeException | LinkageError unsupported) {
      // The attempt rolls back and closes the connection when its call returns.
    }
  }

  private Work work(Op op) {
    Work known = works.get(op.f());
    if (known == null) {
      throw new ClientContractException(
          ("the JDBC client defines no transaction for the function %1$s, only for %2$s; add"
                  + " .on(\"%1$s\", ...)")
              .formatted(op.f(), new TreeSet<>(works.keySet())));
    }
    return known;
  }

  @Override
  public void close() {
    Attempt attempt = running;
    if (attempt != null) {
      abandon(attempt, "before the client was closed");
    }
    Connection connection = idle.getAndSet(null);
    if (connection != null && !finishesInTime(() -> Attempt.close(connection))) {
      THREADS.execute(() -> abort(connection));
    }
  }
}

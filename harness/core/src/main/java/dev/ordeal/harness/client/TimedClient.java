package dev.ordeal.harness.client;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.history.Op;
import dev.ordeal.results.internal.environment.Daemons;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Wraps a blocking client with a timeout for connecting, for each operation, and for closing. */
final class TimedClient implements Client {
  private final Duration limit;
  private final OwnThread thread = new OwnThread();
  private @Nullable Client client;
  private boolean closed;
  private volatile boolean hangs;

  /** Whether an operation has timed out in the queue, behind one that ignored its interrupt. */
  private volatile boolean isStuck;

  private TimedClient(Duration limit) {
    this.limit = limit;
  }

  /**
   * Opens a client within the timeout. An {@link AsyncClient} has its own timeouts, and is returned
   * unwrapped.
   *
   * @throws TimeoutException if connecting takes longer; a client that opens later is closed
   */
  static Client open(Connector connector, Node node, Duration limit) throws Exception {
    var timed = new TimedClient(limit);
    try {
      var opened = timed.thread.call(() -> timed.keep(Outcomes.connect(connector, node)), limit);
      if (opened instanceof AsyncClient) {
        timed.thread.end();
        return opened;
      }
      return timed;
    } catch (Exception | Error failure) {
      timed.close();
      throw failure;
    }
  }

  private Client keep(Client opened) throws IOException {
    synchronized (this) {
      if (!closed) {
        client = opened;
        return opened;
      }
    }
    opened.close();
    return opened;
  }

  @Override
  public Op invoke(Op op) throws Exception {
    Client open;
    synchronized (this) {
      open = client;
    }
    if (open == null) {
      throw new IllegalStateException("the client was closed");
    }
    if (isStuck) {
      throw new TimeoutException("an earlier operation of the client has not returned");
    }
    var hasBegun = new AtomicBoolean();
    try {
      return thread.call(
          () -> {
            hasBegun.set(true);
            return open.invoke(op);
          },
          limit);
    } catch (TimeoutException late) {
      isStuck = hangs && !hasBegun.get();
      hangs = true;
      throw late;
    }
  }

  /**
   * Closes the wrapped client. If an operation of that client has timed out, the client is closed
   * on a background thread, so that the caller does not wait for a second timeout. The background
   * close has no time limit, because the server may keep the client's session and locks until the
   * close finishes.
   */
  @Override
  public void close() throws IOException {
    Client open;
    synchronized (this) {
      closed = true;
      open = client;
      client = null;
    }
    try {
      if (open != null && hangs) {
        Daemons.start("ordeal-close", () -> closeHanging(open));
      } else if (open != null) {
        closeInTime(open);
      }
    } finally {
      thread.end();
    }
  }

  private static void closeHanging(Client open) {
    try {
      open.close();
    } catch (IOException | RuntimeException broken) {
      System.getLogger(TimedClient.class.getName())
          .log(System.Logger.Level.DEBUG, "a client that timed out could not be closed", broken);
    }
  }

  /** Closes the client on another thread, because an operation may be blocking its own. */
  private void closeInTime(Client open) throws IOException {
    var closing = new OwnThread();
    try {
      closing.call(
          () -> {
            open.close();
            return true;
          },
          limit);
    } catch (IOException | RuntimeException failure) {
      throw failure;
    } catch (InterruptedException givenUp) {
      Thread.currentThread().interrupt();
    } catch (Exception late) {
      throw new IOException("the client could not be closed: " + late.getMessage(), late);
    } finally {
      closing.end();
    }
  }
}

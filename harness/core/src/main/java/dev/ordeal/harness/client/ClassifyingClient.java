package dev.ordeal.harness.client;

import dev.ordeal.harness.client.internal.ThrownText;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a blocking client, and uses an {@link Outcomes} table to record each of its exceptions as
 * {@code fail} or {@code info}. If this wrapper was given a way to reconnect, it replaces the
 * wrapped client after an exception.
 */
final class ClassifyingClient implements Client {
  private static final int RELEASE_RETRIES = 3;

  private final Outcomes outcomes;
  private final @Nullable Callable<Client> opening;
  private @Nullable Client client;
  private boolean closed;

  /** Whether the open client has acquired a lock and not released it. */
  private volatile boolean holdsLock;

  /** Whether the open client has thrown, and is kept only to release a lock that it may hold. */
  private volatile boolean mayHoldLock;

  /**
   * Wraps a client.
   *
   * @param opening opens a new client after an exception; null to keep using the first
   */
  ClassifyingClient(Outcomes outcomes, Client client, @Nullable Callable<Client> opening) {
    this.outcomes = outcomes;
    this.client = client;
    this.opening = opening;
  }

  @Override
  public Op invoke(Op op) {
    if (mayHoldLock && !op.f().equals("release")) {
      discard();
    }
    Client open;
    try {
      open = client();
    } catch (Exception refused) {
      return op.fail(FailureCause.NOT_SENT, "cannot reconnect: " + ThrownText.of(refused));
    }
    try {
      return tracked(outcomes.validated(op, open.invoke(op)));
    } catch (Throwable thrown) {
      var completion = outcomes.completion(op, thrown);
      if (opening == null) {
        return completion;
      }
      boolean isLocking = op.f().equals("acquire") || op.f().equals("release");
      if (mayHoldLock || (isLocking && completion.type() == Op.Type.INFO)) {
        mayHoldLock = true;
        return completion;
      }
      if (holdsLock && op.f().equals("release") && completion.type() == Op.Type.FAIL) {
        return completion.cause() == FailureCause.NOT_SENT
            ? completion
            : retryRelease(open, op, completion);
      }
      discard();
      return completion;
    }
  }

  private Op tracked(Op completion) {
    if (completion.type() == Op.Type.OK) {
      holdsLock =
          completion.f().equals("acquire") || (holdsLock && !completion.f().equals("release"));
    }
    return completion;
  }

  /**
   * Retries a failed release. Closing the client may end its session and free the lock, so the
   * release can no longer be recorded as {@code fail} after that.
   */
  private Op retryRelease(Client open, Op op, Op rejection) {
    Op last = rejection;
    for (int retry = 0; retry < RELEASE_RETRIES && last.type() == Op.Type.FAIL; retry++) {
      try {
        last = outcomes.validated(op, open.invoke(op));
      } catch (Throwable thrown) {
        last = outcomes.completion(op, thrown);
      }
    }
    if (last.type() == Op.Type.OK) {
      return tracked(last);
    }
    discard();
    return op.info(
        FailureCause.ERROR, rejection.error() + "; the client was closed, which may free the lock");
  }

  private synchronized Client client() throws Exception {
    Client open = client;
    if (open == null) {
      if (closed || opening == null) {
        throw new IllegalStateException("the client was closed");
      }
      open = opening.call();
      client = open;
    }
    return open;
  }

  /** Closes a client that has already failed, and ignores errors from closing it. */
  private void discard() {
    holdsLock = false;
    mayHoldLock = false;
    try {
      closeOpen();
    } catch (IOException | RuntimeException broken) {
      // The completion already records the original error.
    }
  }

  private void closeOpen() throws IOException {
    Client open;
    synchronized (this) {
      open = client;
      client = null;
    }
    if (open != null) {
      open.close();
    }
  }

  @Override
  public void close() throws IOException {
    synchronized (this) {
      closed = true;
    }
    closeOpen();
  }
}

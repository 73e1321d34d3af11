package dev.ordeal.harness.client;

import dev.ordeal.harness.internal.ThrownText;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** A client whose exceptions end operations as a table says; opened anew after each, if it can. */
final class JudgedClient implements Client {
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
   * A client in the hands of a table.
   *
   * @param opening opens another one after an exception; null if the first is to stay
   */
  JudgedClient(Outcomes outcomes, Client client, @Nullable Callable<Client> opening) {
    this.outcomes = outcomes;
    this.client = client;
    this.opening = opening;
  }

  @Override
  public Op invoke(Op op) {
    if (mayHoldLock && !op.f().equals("release")) {
      letGo();
    }
    Client open;
    try {
      open = client();
    } catch (Exception refused) {
      return op.fail(FailureCause.NOT_SENT, "cannot connect again: " + ThrownText.of(refused));
    }
    try {
      return tracked(outcomes.answered(op, open.invoke(op)));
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
      letGo();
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

  /** Closing the client may end its session and free the lock, which a fail would deny. */
  private Op retryRelease(Client open, Op op, Op rejection) {
    Op last = rejection;
    for (int retry = 0; retry < RELEASE_RETRIES && last.type() == Op.Type.FAIL; retry++) {
      try {
        last = outcomes.answered(op, open.invoke(op));
      } catch (Throwable thrown) {
        last = outcomes.completion(op, thrown);
      }
    }
    if (last.type() == Op.Type.OK) {
      return tracked(last);
    }
    letGo();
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

  /** It is broken already: that it does not close well says nothing new. */
  private void letGo() {
    holdsLock = false;
    mayHoldLock = false;
    try {
      closeOpen();
    } catch (IOException | RuntimeException broken) {
      // What broke it is in the completion.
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

package dev.ordeal.workloads.jdbc;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.jdbc.Session.Work;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to execute an operation as a transaction on a JDBC connection. One thread runs the
 * attempt, and another thread may abandon it at any time. An attempt that is abandoned before its
 * commit never commits, so its operation has certainly failed.
 */
final class Attempt {
  private enum Stage {
    CONNECTING,
    WORKING,
    COMMITTING
  }

  private final JdbcSettings settings;
  private final Work work;
  private final Op op;

  private Stage stage = Stage.CONNECTING;
  private boolean isAbandoned;
  private @Nullable Connection connection;
  private @Nullable Op result;

  /** Prepares an operation on the idle connection of a session, or on a new one if that is null. */
  Attempt(JdbcSettings settings, Work work, Op op, @Nullable Connection idle) {
    this.settings = settings;
    this.work = work;
    this.op = op;
    connection = idle;
  }

  /** Runs the operation, and closes the connection unless the next operation can use it. */
  void run(Node node) {
    boolean isReusable = false;
    try {
      isReusable = transact(connect(node)) && !settings.source().isPool();
    } catch (SQLException failure) {
      complete(op.fail(FailureCause.NOT_SENT, SqlRefusal.text(failure)));
    } finally {
      release(isReusable).ifPresent(Attempt::close);
    }
  }

  private Connection connect(Node node) throws SQLException {
    Connection open = connection().orElse(null);
    if (open == null) {
      open = settings.source().open(node);
      synchronized (this) {
        connection = open;
      }
      open.setTransactionIsolation(settings.isolation());
    }
    open.setAutoCommit(work.isAutocommit());
    return open;
  }

  /** Returns whether the connection is still usable. */
  private boolean transact(Connection open) {
    if (!enter(work.isAutocommit() ? Stage.COMMITTING : Stage.WORKING)) {
      return false;
    }
    try {
      Op outcome = work.transaction().run(open, op);
      if (outcome.type() == Op.Type.OK && !work.isAutocommit() && enter(Stage.COMMITTING)) {
        open.commit();
        complete(outcome);
        return true;
      }
      complete(outcome);
    } catch (SQLException failure) {
      complete(
          failed(
              SqlRefusal.cause(failure), SqlRefusal.text(failure), SqlRefusal.isCertain(failure)));
    } catch (RuntimeException failure) {
      // Some drivers commit an open transaction when its connection is closed.
      rollBack(open);
      throw failure;
    }
    return rollBack(open);
  }

  private synchronized boolean enter(Stage next) {
    if (!isAbandoned) {
      stage = next;
    }
    return !isAbandoned;
  }

  private synchronized void complete(Op outcome) {
    result = result == null ? outcome : result;
  }

  private synchronized Op failed(FailureCause cause, String why, boolean isRejected) {
    boolean mayHaveCommitted =
        stage == Stage.COMMITTING && !isRejected && !work.transaction().changesNothing(op);
    return mayHaveCommitted ? op.info(cause, why) : op.fail(cause, why);
  }

  /** Returns the connection if it has to be closed. */
  private synchronized Optional<Connection> release(boolean isReusable) {
    if (isReusable && !isAbandoned) {
      return Optional.empty();
    }
    Optional<Connection> done = connection();
    connection = null;
    return done;
  }

  /**
   * Stops the attempt from committing, and settles its result if it has none yet.
   *
   * @param when ends the error message, such as {@code within 2000 ms}
   * @return the connection, which the caller must abort
   */
  synchronized Optional<Connection> abandon(String when) {
    isAbandoned = true;
    complete(
        stage == Stage.CONNECTING
            ? op.fail(FailureCause.NOT_SENT, "no connection " + when)
            : failed(FailureCause.NO_RESPONSE, "timeout: no response " + when, false));
    return connection();
  }

  /** Returns the connection; after {@link #run}, only one that can be used again. */
  synchronized Optional<Connection> connection() {
    return Optional.ofNullable(connection);
  }

  /** Returns the completion of an attempt that has run or was abandoned. */
  synchronized Op result() {
    return Objects.requireNonNull(result);
  }

  private static boolean rollBack(Connection open) {
    try {
      if (!open.getAutoCommit()) {
        open.rollback();
      }
      return true;
    } catch (SQLException broken) {
      return false;
    }
  }

  static void close(Connection open) {
    try {
      open.close();
    } catch (SQLException broken) {
      // The database rolls back whatever was open on a broken connection.
    }
  }
}

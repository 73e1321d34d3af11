package dev.ordeal.workloads.jdbc;

import dev.ordeal.history.Op;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * The body of the transaction that performs one operation. The client begins the transaction before
 * it calls the body, and commits it afterwards.
 */
@FunctionalInterface
public interface Transaction {

  /**
   * Performs the operation on the given connection. Return {@code op.ok(..)} to commit the
   * transaction. If the commit succeeds, the returned op is recorded as the operation's completion.
   * If this method returns {@code op.fail(..)} or throws, the transaction is rolled back.
   */
  Op run(Connection connection, Op op) throws SQLException;

  /**
   * Returns whether the operation is read-only. An error in a read-only operation is recorded as
   * {@code fail}, never as indeterminate. The default is false.
   */
  default boolean changesNothing(Op op) {
    return false;
  }
}

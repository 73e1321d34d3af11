package dev.ordeal.workloads.jdbc;

import dev.ordeal.harness.cluster.Node;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * A source of JDBC connections.
 *
 * @param isPool whether a connection is returned to the pool after each operation
 */
record ConnectionSource(Opener opener, boolean isPool) {

  /** Opens or lends a connection to a node's database. */
  @FunctionalInterface
  interface Opener {
    Connection open(Node node) throws SQLException;
  }

  /** Returns a connection; every failure to get one is an {@code SQLException}. */
  Connection open(Node node) throws SQLException {
    try {
      return opener.open(node);
    } catch (RuntimeException | LinkageError failure) {
      throw new SQLException("cannot connect: " + failure, failure);
    }
  }
}

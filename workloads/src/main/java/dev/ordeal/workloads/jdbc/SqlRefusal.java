package dev.ordeal.workloads.jdbc;

import dev.ordeal.history.FailureCause;
import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientConnectionException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides, from the SQLState of an exception that a JDBC commit threw, whether the transaction
 * definitely did not commit.
 *
 * <p>The SQLState classes are those of the SQL standard, as listed in appendix A, "PostgreSQL Error
 * Codes", of the PostgreSQL documentation. Class 40 means that the server rolled the transaction
 * back, except for 40003, which is {@code statement_completion_unknown}. The other classes that
 * count as definite failures mean that a constraint was violated, or that a value or the statement
 * was invalid. Anything else, such as a lost connection (08), a server shutdown (57P01) or a
 * timeout, can occur before or after the commit takes effect.
 */
final class SqlRefusal {
  private static final Set<String> CLASSES = Set.of("0A", "21", "22", "23", "40", "42", "44");
  private static final Set<String> CONFLICTS = Set.of("23", "40");

  private static final Set<String> MISSING_TABLE = Set.of("42P01", "42S02", "42S04");
  private static final String COMPLETION_UNKNOWN = "40003";
  private static final String CONNECTION_EXCEPTION = "08";

  private SqlRefusal() {}

  /** Returns whether the server definitely rejected the transaction. */
  static boolean isCertain(SQLException failure) {
    String state = failure.getSQLState();
    return state != null
        && state.length() == COMPLETION_UNKNOWN.length()
        && CLASSES.contains(state.substring(0, 2))
        && !state.equals(COMPLETION_UNKNOWN);
  }

  /** Returns whether a table does not exist, in the states of PostgreSQL, MySQL and H2. */
  static boolean isMissingTable(SQLException failure) {
    return MISSING_TABLE.contains(String.valueOf(failure.getSQLState()));
  }

  /** Returns what the client observed, by the state and the type of the exception. */
  static FailureCause cause(SQLException failure) {
    String state = String.valueOf(failure.getSQLState());
    if (state.startsWith(CONNECTION_EXCEPTION)
        || failure.getCause() instanceof IOException
        || failure instanceof SQLTimeoutException
        || failure instanceof SQLRecoverableException
        || failure instanceof SQLTransientConnectionException
        || failure instanceof SQLNonTransientConnectionException) {
      return FailureCause.NO_RESPONSE;
    }
    boolean isConflict = isCertain(failure) && CONFLICTS.contains(state.substring(0, 2));
    return isConflict ? FailureCause.REJECTED : FailureCause.ERROR;
  }

  /** Returns the state and the whole message on one line, with the causes that it omits. */
  static String text(SQLException failure) {
    String state = failure.getSQLState();
    var text = new StringBuilder(state == null ? "" : state + " ").append(message(failure));
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Throwable cause = failure.getCause();
        cause != null && seen.add(cause);
        cause = cause.getCause()) {
      if (text.indexOf(message(cause)) < 0) {
        text.append("; caused by: ").append(message(cause));
      }
    }
    return text.toString();
  }

  private static String message(Throwable failure) {
    String message = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    return message.lines().map(String::strip).collect(Collectors.joining(" "));
  }
}

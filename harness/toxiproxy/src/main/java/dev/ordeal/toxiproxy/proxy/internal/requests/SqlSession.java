package dev.ordeal.toxiproxy.proxy.internal.requests;

import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Role;
import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Wait;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Names the statements of one SQL session, and follows its transactions to do so. */
final class SqlSession {
  private static final int MOST_PREPARED = 4096;
  private static final List<SqlStatement> FORGOTTEN =
      List.of(SqlStatement.plain("EXECUTE", Role.WRITE));

  private final Map<Object, List<SqlStatement>> prepared = new LinkedHashMap<>(16, 0.75f, true);
  private boolean isOpen;
  private boolean commitsManually;
  private @Nullable SqlStatement lastWrite;

  /** The writes of the transaction that may have changed a row. */
  private int changes;

  void prepare(Object id, List<SqlStatement> statements) {
    prepared.put(id, statements);
    if (prepared.size() > MOST_PREPARED) {
      prepared.remove(prepared.keySet().iterator().next());
    }
  }

  List<SqlStatement> prepared(Object id) {
    return prepared.getOrDefault(id, FORGOTTEN);
  }

  /** Returns the request that executes some statements. The most consequential one names it. */
  Call execute(List<SqlStatement> statements) {
    Call named = execute(statements.get(0));
    for (SqlStatement statement : statements.subList(1, statements.size())) {
      Call next = execute(statement);
      named =
          named.verb().equals("BEGIN") || next.role().compareTo(named.role()) > 0 ? next : named;
    }
    return named.writing(statements.stream().flatMap(one -> one.written().stream()).toList());
  }

  private Call execute(SqlStatement statement) {
    SqlStatement write = lastWrite;
    boolean isEmpty = changes == 0;
    Role role = statement.role();
    boolean isAutocommit = statement.table().equals(SqlStatement.AUTOCOMMIT);
    boolean commits = statement.verb().equals("COMMIT") || (isAutocommit && commitsManually);
    commitsManually =
        statement.table().equals(SqlStatement.MANUAL_COMMIT) || (commitsManually && !isAutocommit);
    isOpen |= statement.verb().equals("BEGIN");
    if (commits || statement.verb().equals("ROLLBACK")) {
      endTransaction();
    } else if (role == Role.WRITE && (isOpen || commitsManually)) {
      lastWrite = statement;
      // A response that reports no affected row withdraws only one.
      changes += statement.hasOtherWrites() ? 2 : 1;
    } else if (role == Role.WRITE) {
      role = Role.COMMIT;
    }
    if (commits && write != null && isEmpty) {
      // Only an idle worker sends this, so no experiment may wait for it.
      return new Call("COMMIT without changes", Role.UPKEEP, Wait.EXCLUSIVE);
    }
    String table = statement.verb().equals("SET") ? "" : statement.table();
    return commits && write != null
        ? new Call("COMMIT after " + write.verb(), write.table(), Role.COMMIT, Wait.EXCLUSIVE)
        : new Call(
            statement.verb(), table, role, statement.blocks() ? Wait.BLOCKING : Wait.EXCLUSIVE);
  }

  /** Records a response that reports no affected row. */
  void affectedNoRow(String verb) {
    if (changes > 0 && List.of("INSERT", "UPDATE", "DELETE").contains(verb)) {
      changes--;
    }
  }

  void endTransaction() {
    changes = 0;
    isOpen = false;
    lastWrite = null;
  }
}

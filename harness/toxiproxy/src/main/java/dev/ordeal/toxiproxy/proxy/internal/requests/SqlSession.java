package dev.ordeal.toxiproxy.proxy.internal.requests;

import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Role;
import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Wait;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Names the statements of one SQL session, and follows its transactions to do so. */
final class SqlSession {
  private static final int MOST_PREPARED = 4096;
  private static final int MOST_WRITES = 512;
  private static final int NAMED_WRITES = 3;
  private static final List<SqlStatement> FORGOTTEN =
      List.of(SqlStatement.plain("EXECUTE", Role.WRITE));

  private final Map<Object, List<SqlStatement>> prepared = new LinkedHashMap<>(16, 0.75f, true);
  private boolean isOpen;
  private boolean commitsManually;
  private String lastWrite = "";

  /** The names of the transaction's writes. Their order may differ between two processes. */
  private final SortedSet<String> writes = new TreeSet<>();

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
    boolean isAutocommit = statement.table().equals(SqlStatement.AUTOCOMMIT);
    boolean commits = statement.verb().equals("COMMIT") || (isAutocommit && commitsManually);
    commitsManually =
        statement.table().equals(SqlStatement.MANUAL_COMMIT) || (commitsManually && !isAutocommit);
    isOpen |= statement.verb().equals("BEGIN");
    Call call = (commits && !writes.isEmpty() ? commit() : plain(statement)).after(lastWrite);
    if (commits || statement.verb().equals("ROLLBACK")) {
      endTransaction();
    } else if (call.role() == Role.WRITE) {
      lastWrite = call.name();
      if (writes.size() < MOST_WRITES) {
        writes.add(lastWrite);
      }
      // A response that reports no affected row withdraws only one.
      changes += statement.hasOtherWrites() ? 2 : 1;
    }
    return call;
  }

  private Call plain(SqlStatement statement) {
    return new Call(
        statement.verb(),
        statement.verb().equals("SET") ? "" : statement.table(),
        statement.role() == Role.WRITE && !isOpen && !commitsManually
            ? Role.COMMIT
            : statement.role(),
        statement.blocks() ? Wait.BLOCKING : Wait.EXCLUSIVE);
  }

  private Call commit() {
    if (changes == 0) {
      // Only an idle worker sends this, so no experiment may wait for it.
      return new Call("COMMIT without changes", Role.UPKEEP, Wait.EXCLUSIVE);
    }
    String named = writes.stream().limit(NAMED_WRITES).collect(Collectors.joining(" and "));
    int others = writes.size() - NAMED_WRITES;
    String[] parts = (others > 0 ? named + " and " + others + " more" : named).split(" ", 2);
    return new Call(
        Call.COMMIT + parts[0], parts.length > 1 ? parts[1] : "", Role.COMMIT, Wait.EXCLUSIVE);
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
    lastWrite = "";
    writes.clear();
  }
}

package dev.ordeal.toxiproxy.proxy.internal.requests;

import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Role;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * What names an SQL statement.
 *
 * @param table its first table, or the function that it calls, in lower case
 * @param role {@code WRITE} for a write, whether or not a transaction is open. A statement is a
 *     write unless it is known to be none.
 * @param written the tables whose rows it changes, as far as it names them
 * @param hasOtherWrites whether it may write although its response reports no affected row
 */
record SqlStatement(
    String verb,
    String table,
    Role role,
    boolean blocks,
    List<String> written,
    boolean hasOtherWrites) {
  static final String MANUAL_COMMIT = "autocommit off";
  static final String AUTOCOMMIT = "autocommit on";

  private static final Set<String> QUERIES =
      Set.of("insert", "update", "delete", "merge", "select");
  private static final Set<String> MODIFIERS =
      Set.of(
          "into",
          "from",
          "only",
          "ignore",
          "low_priority",
          "high_priority",
          "delayed",
          "quick",
          "table",
          "lateral");
  private static final Set<String> ROW_WRITES =
      Set.of("insert", "update", "delete", "merge", "replace", "truncate");

  SqlStatement(String verb, String table, Role role, boolean blocks) {
    this(verb, table, role, blocks, List.of(), false);
  }

  /** Returns the statements of a text, which may be cut off. An empty text is one statement. */
  static List<SqlStatement> parse(String sql, boolean isMysql) {
    var statements = SqlWords.of(sql, isMysql).stream().map(SqlStatement::of).toList();
    return statements.isEmpty() ? List.of(plain("empty query", Role.UPKEEP)) : statements;
  }

  static SqlStatement plain(String verb, Role role) {
    return new SqlStatement(verb, "", role, false);
  }

  private static SqlStatement of(SqlWords.Words statement) {
    List<String> all = statement.all();
    List<String> applied = statement.applied();
    List<String> words = all.subList(main(all), all.size());
    String verb = Subjects.ofIdentifier(words.get(0)).toUpperCase(Locale.ROOT);
    return switch (verb) {
      case "SELECT" -> isCutOff(all) ? plain("WITH", Role.WRITE) : select(words, applied);
      case "INSERT", "UPDATE", "DELETE", "MERGE", "REPLACE", "TRUNCATE", "CALL", "COPY", "NOTIFY" ->
          write(verb, words, applied);
      case "BEGIN", "START" -> plain("BEGIN", Role.READ);
      case "COMMIT", "END" ->
          words.contains("prepared")
              ? plain("COMMIT PREPARED", Role.COMMIT)
              : plain("COMMIT", Role.READ);
      case "ROLLBACK", "ABORT" ->
          plain(words.contains("to") ? "ROLLBACK TO" : "ROLLBACK", Role.READ);
      case "SET" ->
          mayWrite(applied)
              ? plain(verb, Role.WRITE)
              : new SqlStatement(verb, commitMode(words), Role.HANDSHAKE, false);
      case "USE", "LISTEN" -> plain(verb, Role.HANDSHAKE);
      case "START_REPLICATION" -> new SqlStatement(verb, "", Role.HANDSHAKE, true);
      case "SHOW", "DISCARD", "RESET", "DEALLOCATE", "UNLISTEN" -> plain(verb, Role.UPKEEP);
      case "PREPARE" ->
          words.indexOf("transaction") == 1
              ? plain("PREPARE TRANSACTION", Role.COMMIT)
              : plain(verb, Role.READ);
      case "EXPLAIN" -> plain(verb, words.contains("analyze") ? Role.WRITE : Role.READ);
      case "DECLARE", "VALUES" -> plain(verb, mayWrite(applied) ? Role.WRITE : Role.READ);
      case "SAVEPOINT",
          "RELEASE",
          "FETCH",
          "MOVE",
          "CLOSE",
          "TABLE",
          "LOCK",
          "UNLOCK",
          "DESCRIBE",
          "DESC",
          "IDENTIFY_SYSTEM" ->
          plain(verb, Role.READ);
      default -> plain(verb, Role.WRITE);
    };
  }

  private static boolean mayWrite(List<String> applied) {
    return applied.stream().anyMatch(SqlFunctions::mayWrite);
  }

  /**
   * Returns the index of the verb: after WITH, that of the first write, or else the first query.
   * MariaDB's driver sets a query timeout with {@code SET STATEMENT ... FOR}.
   */
  private static int main(List<String> words) {
    if (words.get(0).equals("set") && words.indexOf("statement") == 1) {
      int at = Math.min(words.indexOf("for") + 1, words.size() - 1);
      return at == 0 ? 0 : at + main(words.subList(at, words.size()));
    } else if (!words.get(0).equals("with") && !words.get(0).equals("(")) {
      return 0;
    }
    for (int at = 1; at < words.size(); at++) {
      if (isNestedWrite(words, at)) {
        return at;
      }
    }
    return Math.max(0, words.indexOf("select"));
  }

  private static String commitMode(List<String> words) {
    int at = words.indexOf("autocommit") + 1;
    if (at == 0 || at == words.size()) {
      return "";
    }
    return Set.of("0", "off", "false").contains(words.get(at)) ? MANUAL_COMMIT : AUTOCOMMIT;
  }

  /** A query is a read only if all its functions are known to be. */
  private static SqlStatement select(List<String> words, List<String> applied) {
    String table = source(words);
    var writing = applied.stream().filter(SqlFunctions::mayWrite).findFirst();
    if (table.startsWith("pg_") && !applied.contains(table)) {
      return new SqlStatement("SELECT", table, Role.UPKEEP, false);
    } else if (writing.isPresent()) {
      return new SqlStatement("SELECT", Subjects.ofIdentifier(writing.get()), Role.WRITE, false);
    } else if (words.contains("into")) {
      return plain("SELECT INTO", Role.WRITE);
    } else if (!table.isEmpty() && !table.equals("dual")) {
      return new SqlStatement("SELECT", table, Role.READ, SqlFunctions.blocks(table));
    }
    String function = words.indexOf("(") == 2 ? table(words, 1) : "";
    return function.isEmpty() || SqlFunctions.isStatus(function)
        ? plain("SELECT", Role.UPKEEP)
        : new SqlStatement("SELECT", function, Role.READ, SqlFunctions.blocks(function));
  }

  /** Returns a statement that changes rows, with the writes of its WITH clause. */
  private static SqlStatement write(String verb, List<String> words, List<String> applied) {
    var tables =
        IntStream.range(0, words.size())
            .filter(at -> at == 0 ? ROW_WRITES.contains(words.get(0)) : isNestedWrite(words, at))
            .mapToObj(at -> identifier(words, at + 1))
            .filter(table -> !table.isEmpty())
            .toList();
    boolean hasOthers =
        tables.size() > 1
            || applied.stream()
                .filter(word -> !tables.contains(word) && !word.equals("conflict"))
                .anyMatch(SqlFunctions::mayWrite);
    return new SqlStatement(verb, table(words, 1), Role.WRITE, false, tables, hasOthers);
  }

  private static boolean isNestedWrite(List<String> words, int at) {
    return QUERIES.contains(words.get(at))
        && !words.get(at).equals("select")
        && "()".contains(words.get(at - 1));
  }

  /** The rest of a long WITH clause, and the statement that follows it, may write. */
  private static boolean isCutOff(List<String> words) {
    return words.get(0).equals("with")
        && Collections.frequency(words, "(") > Collections.frequency(words, ")");
  }

  /** Returns the first table of the outermost query that has one. */
  private static String source(List<String> words) {
    String table = "";
    int least = Integer.MAX_VALUE;
    for (int at = 1, depth = 0; at < words.size() && depth >= 0; at++) {
      depth += words.get(at).equals("(") ? 1 : words.get(at).equals(")") ? -1 : 0;
      if (depth < least
          && words.get(at).equals("from")
          && !words.get(at - 1).equals("distinct")
          && !table(words, at).isEmpty()) {
        table = table(words, at);
        least = depth;
      }
    }
    return table;
  }

  private static String table(List<String> words, int from) {
    String table = identifier(words, from);
    return table.isEmpty() ? "" : Subjects.ofIdentifier(table);
  }

  private static String identifier(List<String> words, int from) {
    return words.stream()
        .skip(from)
        .dropWhile(MODIFIERS::contains)
        .findFirst()
        .filter(word -> !"()".contains(word) && !Character.isDigit(word.charAt(0)))
        .orElse("");
  }
}

package dev.ordeal.toxiproxy.proxy.internal.requests;

import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Role;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What names an SQL statement.
 *
 * @param table its first table, or the function that it calls, in lower case
 * @param role {@code WRITE} for a write, whether or not a transaction is open
 */
record SqlStatement(String verb, String table, Role role, boolean blocks) {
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
  private static final Set<String> BLOCKING =
      Set.of("pg_advisory_lock", "pg_advisory_lock_shared", "get_lock", "pg_sleep", "sleep");
  private static final Pattern STATUS_FUNCTION =
      Pattern.compile(
          "version|now|database|user|current_\\w+|pg_is_in_recovery"
              + "|pg_backend_pid|connection_id|set_config|cast");
  private static final Pattern READING_FUNCTION =
      Pattern.compile(
          "(?:next|curr|last)val|last_insert_id|\\w*(?:lock|sleep|timestamp)(?:_\\w+)?");

  /** Returns the statements of a text, which may be cut off. An empty text is one statement. */
  static List<SqlStatement> parse(String sql, boolean isMysql) {
    var statements = SqlWords.of(sql, isMysql).stream().map(SqlStatement::of).toList();
    return statements.isEmpty() ? List.of(plain("empty query", Role.UPKEEP)) : statements;
  }

  static SqlStatement plain(String verb, Role role) {
    return new SqlStatement(verb, "", role, false);
  }

  private static SqlStatement of(List<String> all) {
    List<String> words = all.subList(main(all), all.size());
    String verb = Subjects.ofIdentifier(words.get(0)).toUpperCase(Locale.ROOT);
    return switch (verb) {
      case "SELECT" -> select(words);
      case "INSERT", "UPDATE", "DELETE", "MERGE", "REPLACE", "TRUNCATE", "CALL", "COPY", "NOTIFY" ->
          new SqlStatement(verb, table(words, 1), Role.WRITE, false);
      case "CREATE", "ALTER", "DROP", "DO", "LOAD", "EXECUTE", "REFRESH", "XA" ->
          plain(verb, Role.WRITE);
      case "BEGIN", "START" -> plain("BEGIN", Role.READ);
      case "COMMIT", "END" ->
          words.contains("prepared")
              ? plain("COMMIT PREPARED", Role.COMMIT)
              : plain("COMMIT", Role.READ);
      case "ROLLBACK", "ABORT" ->
          plain(words.contains("to") ? "ROLLBACK TO" : "ROLLBACK", Role.READ);
      case "SET" -> new SqlStatement(verb, commitMode(words), Role.HANDSHAKE, false);
      case "USE", "LISTEN" -> plain(verb, Role.HANDSHAKE);
      case "START_REPLICATION" -> new SqlStatement(verb, "", Role.HANDSHAKE, true);
      case "SHOW", "DISCARD", "RESET", "DEALLOCATE", "UNLISTEN" -> plain(verb, Role.UPKEEP);
      default -> plain(verb, Role.READ);
    };
  }

  /**
   * Returns the index of the verb: after WITH, that of the first write, or else the first query.
   */
  private static int main(List<String> words) {
    if (!words.get(0).equals("with") && !words.get(0).equals("(")) {
      return 0;
    }
    for (int at = 1; at < words.size(); at++) {
      if (QUERIES.contains(words.get(at))
          && !words.get(at).equals("select")
          && "()".contains(words.get(at - 1))) {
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

  private static SqlStatement select(List<String> words) {
    String table = source(words);
    if (!table.isEmpty() && !table.equals("dual")) {
      return new SqlStatement(
          "SELECT", table, table.startsWith("pg_") ? Role.HANDSHAKE : Role.READ, false);
    }
    String function = words.indexOf("(") == 2 ? table(words, 1) : "";
    if (function.isEmpty() || STATUS_FUNCTION.matcher(function).matches()) {
      return plain("SELECT", Role.UPKEEP);
    }
    Role role = READING_FUNCTION.matcher(function).matches() ? Role.READ : Role.WRITE;
    return new SqlStatement("SELECT", function, role, BLOCKING.contains(function));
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
    return words.stream()
        .skip(from)
        .dropWhile(MODIFIERS::contains)
        .findFirst()
        .filter(word -> !"()".contains(word) && !Character.isDigit(word.charAt(0)))
        .map(Subjects::ofIdentifier)
        .orElse("");
  }
}

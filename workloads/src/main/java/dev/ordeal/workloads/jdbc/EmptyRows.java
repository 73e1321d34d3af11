package dev.ordeal.workloads.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Inserts empty rows into the JDBC client's table before a workload transaction needs them. The
 * inserts run in transactions of their own. For keys that end in a number, rows are inserted in
 * blocks of 100, and always one block ahead of the keys in use.
 */
final class EmptyRows {
  private static final int HUNDRED = 100;
  private static final Pattern NUMBERED = Pattern.compile("(\\D*)(\\d{1,9})");

  /** The SQLState class of constraint violations, which include duplicate keys. */
  private static final String DUPLICATE = "23";

  /** A block of 100 numbered keys with a common prefix, or a single key without a number. */
  private record Block(String name, int hundred) {
    private static final int NONE = -1;

    static Stream<Block> of(String key) {
      Matcher number = NUMBERED.matcher(key);
      if (!number.matches()) {
        return Stream.of(new Block(key, NONE));
      }
      int hundred = Integer.parseInt(number.group(2)) / HUNDRED;
      return Stream.of(hundred, hundred + 1).map(each -> new Block(number.group(1), each));
    }

    List<String> keys() {
      return hundred == NONE
          ? List.of(name)
          : IntStream.range(0, HUNDRED).mapToObj(i -> name + (hundred * HUNDRED + i)).toList();
    }
  }

  private final Set<Block> done = new HashSet<>();

  /** Ensures that the rows of the given keys exist. */
  synchronized void fill(Connection connection, Table rows, Stream<String> keys)
      throws SQLException {
    for (Block block : keys.flatMap(Block::of).distinct().toList()) {
      if (!done.contains(block)) {
        insert(connection, rows, block.keys());
        done.add(block);
      }
    }
  }

  private static void insert(Connection connection, Table rows, List<String> keys)
      throws SQLException {
    try {
      for (String key : keys) {
        rows.insert(connection, key, "");
      }
      connection.commit();
    } catch (SQLException failure) {
      connection.rollback();
      // The rows already exist if an earlier indeterminate commit succeeded.
      if (!String.valueOf(failure.getSQLState()).startsWith(DUPLICATE)) {
        throw failure;
      }
    }
  }
}

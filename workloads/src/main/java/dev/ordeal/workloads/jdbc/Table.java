package dev.ordeal.workloads.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The database table that the JDBC clients use during one run, with the SQL statements that access
 * it. The statements run in the caller's transaction.
 *
 * @param lock the locking clause that is appended to each select; may be empty
 */
record Table(String name, Dialect dialect, String lock) {
  private static final int KEY_LENGTH = 100;
  private static final Pattern GAP = Pattern.compile("\\{(key|value)}");

  void create(Connection connection) throws SQLException {
    try (var statement = connection.createStatement()) {
      statement.execute(
          "create table %s (k varchar(%d) not null primary key, v %s)"
              .formatted(name, KEY_LENGTH, dialect.text()));
    }
  }

  /** Returns the text of a row, or empty if the row is missing or its text is empty. */
  Optional<String> read(Connection connection, String key) throws SQLException {
    try (PreparedStatement select =
        connection.prepareStatement("select v from " + name + " where k = ?" + lock)) {
      select.setString(1, key);
      try (ResultSet rows = select.executeQuery()) {
        return rows.next()
            ? Optional.ofNullable(rows.getString(1)).filter(text -> !text.isEmpty())
            : Optional.empty();
      }
    }
  }

  void write(Connection connection, String key, String value) throws SQLException {
    if (run(connection, dialect.write(), key, value) == 0) {
      insert(connection, key, value);
    }
  }

  void append(Connection connection, String key, String value) throws SQLException {
    if (run(connection, dialect.append(), key, value) == 0) {
      insert(connection, key, value);
    }
  }

  void insert(Connection connection, String key, String value) throws SQLException {
    run(connection, "insert into {table} (k, v) values ({key}, {value})", key, value);
  }

  private int run(Connection connection, String template, String key, String value)
      throws SQLException {
    Matcher gaps = GAP.matcher(template.replace("{table}", name));
    List<String> values =
        gaps.results().map(gap -> gap.group().equals("{key}") ? key : value).toList();
    try (PreparedStatement statement = connection.prepareStatement(gaps.replaceAll("?"))) {
      for (int i = 0; i < values.size(); i++) {
        statement.setString(i + 1, values.get(i));
      }
      return statement.executeUpdate();
    }
  }
}

package dev.ordeal.libraries.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.ordeal.harness.cluster.Cluster;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/** Tests a read-only failover with each way to write, under each setting of a JDBC driver. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class SqlFailoverMatrix {
  static final String FAILOVER = "failover db read-only";
  static final String INSERT = "insert into t values ('x')";

  /** By then, each driver uses a statement that is prepared on the server, if it ever does. */
  private static final int WARM_UP = 7;

  interface Work {
    void on(Connection connection) throws Exception;
  }

  Cluster cluster;

  abstract String url(String settings);

  abstract List<String> settings();

  /** Returns the settings that hide the traffic, each with a part of the expected advice. */
  abstract Map<String, String> unreadableSettings();

  /** Returns the ways to write that only this server has. */
  abstract Map<String, Work> ownWrites();

  /** Returns queries whose last column is true on a replica. */
  abstract List<String> roleQueries();

  abstract boolean isRejection(SQLException error);

  @AfterAll
  void close() throws Exception {
    if (cluster != null) {
      cluster.close();
    }
  }

  Connection connect(String settings) throws SQLException {
    return DriverManager.getConnection(url(settings));
  }

  static Work text(String... statements) {
    return connection -> {
      for (String sql : statements) {
        try (var statement = connection.createStatement()) {
          boolean hasRows = statement.execute(sql);
          while (hasRows) {
            hasRows = statement.getMoreResults();
          }
        }
      }
    };
  }

  static Work prepared(int length) {
    return connection -> {
      try (var insert = connection.prepareStatement("insert into t values (left(?, 9))")) {
        insert.setString(1, "x".repeat(length));
        insert.executeUpdate();
      }
    };
  }

  private static void batch(Connection connection) throws SQLException {
    try (var insert = connection.prepareStatement("insert into t values (?)")) {
      for (int row = 0; row < 5; row++) {
        insert.setString(1, "row " + row);
        insert.addBatch();
      }
      insert.executeBatch();
    }
  }

  private static void transaction(Connection connection) throws Exception {
    connection.setReadOnly(true);
    assertThat(connection.isReadOnly()).isTrue();
    connection.setReadOnly(false);
    connection.setAutoCommit(false);
    try {
      prepared(1).on(connection);
      connection.commit();
    } finally {
      connection.rollback();
      connection.setAutoCommit(true);
    }
  }

  private static void explicitTransaction(Connection connection) throws Exception {
    try {
      text("start transaction read write", INSERT).on(connection);
    } finally {
      text("commit").on(connection);
    }
  }

  static String query(Connection connection, String sql) throws SQLException {
    try (var statement = connection.prepareStatement(sql);
        var rows = statement.executeQuery()) {
      assertThat(rows.next()).isTrue();
      return rows.getString(rows.getMetaData().getColumnCount());
    }
  }

  private Stream<DynamicTest> withEachSetting(String name, Work test) {
    return settings().stream()
        .map(settings ->
            DynamicTest.dynamicTest(
                name + " with " + settings,
                () -> {
                  try (var connection = connect(settings)) {
                    test.on(connection);
                  }
                }));
  }

  @TestFactory
  Stream<DynamicTest> a_write_is_rejected_and_confirms_the_fault() {
    var writes = new TreeMap<>(ownWrites());
    writes.put("text", text("-- a comment\n" + INSERT));
    writes.put("prepared statement", prepared(1));
    writes.put("large statement", prepared(100_000));
    writes.put("batch", SqlFailoverMatrix::batch);
    writes.put("multi-statement", text("select 1; " + INSERT));
    writes.put("procedure", text("call put()"));
    writes.put("transaction", SqlFailoverMatrix::transaction);
    writes.put("READ WRITE", SqlFailoverMatrix::explicitTransaction);
    return writes.entrySet().stream()
        .flatMap(write ->
            withEachSetting(
                write.getKey(),
                connection -> {
                  for (int turn = 0; turn < WARM_UP; turn++) {
                    write.getValue().on(connection);
                  }
                  assertRejected(write.getValue(), connection);
                }));
  }

  @TestFactory
  Stream<DynamicTest> a_statement_that_is_prepared_later_is_rejected() {
    return withEachSetting("late statement", connection -> assertRejected(prepared(1), connection));
  }

  void assertRejected(Work write, Connection connection) throws Exception {
    String rows = query(connection, "select count(*) from t");
    var heal = Clusters.inject(cluster, FAILOVER);
    Throwable during = catchThrowable(() -> write.on(connection));
    String report = heal.call();
    Throwable after = catchThrowable(() -> write.on(connection));

    assertThat(new Throwable[] {during, after})
        .as(report)
        .allMatch(error -> error instanceof SQLException sql && isRejection(sql));
    assertThat(report).contains("bit=true");
    assertThat(query(connection, "select count(*) from t")).isEqualTo(rows);
  }

  @TestFactory
  Stream<DynamicTest> a_read_passes_and_confirms_nothing() {
    return withEachSetting(
        "read",
        connection -> {
          var heal = Clusters.inject(cluster, FAILOVER);
          String value = query(connection, "select repeat('x', 100000)");

          assertThat(heal.call()).contains("bit=false", "only reads");
          assertThat(value).isEqualTo("x".repeat(100_000));
        });
  }

  @TestFactory
  Stream<DynamicTest> a_write_that_passes_is_not_taken_for_a_read() {
    return withEachSetting(
        "open transaction",
        connection -> {
          text("start transaction", INSERT).on(connection);
          var heal = Clusters.inject(cluster, FAILOVER);
          text(INSERT, "commit", "select 1").on(connection);

          assertThat(heal.call()).contains("bit=false").doesNotContain("only reads");
        });
  }

  @TestFactory
  Stream<DynamicTest> a_check_of_the_role_sees_a_replica_and_confirms_the_fault() {
    return roleQueries().stream()
        .flatMap(sql ->
            withEachSetting(
                sql,
                connection -> {
                  for (int turn = 0; turn < WARM_UP; turn++) {
                    assertThat(query(connection, sql)).matches("(?i)0|f|false|off");
                  }
                  var heal = Clusters.inject(cluster, FAILOVER);
                  String role = query(connection, sql);

                  assertThat(heal.call()).contains("bit=true");
                  assertThat(List.of(role, query(connection, sql)))
                      .allMatch(one -> one.matches("(?i)1|t|true|on"));
                }));
  }

  @TestFactory
  Stream<DynamicTest> unreadable_traffic_prevents_the_confirmation() {
    return unreadableSettings().entrySet().stream()
        .map(one ->
            DynamicTest.dynamicTest(
                one.getKey(),
                () -> {
                  try (var hidden = connect(one.getKey());
                      var plain = connect(settings().get(0))) {
                    var heal = Clusters.inject(cluster, FAILOVER);
                    text(INSERT).on(hidden);
                    assertThatThrownBy(() -> text(INSERT).on(plain))
                        .isInstanceOf(SQLException.class);

                    assertThat(heal.call()).contains("bit=false", "clients->db", one.getValue());
                  }
                }));
  }
}

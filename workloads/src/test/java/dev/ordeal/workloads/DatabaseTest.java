package dev.ordeal.workloads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.client.Client;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.jdbc.Database;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the JDBC client {@link Database} against H2, in particular how the failing call and the SQL
 * state determine whether an operation is {@code fail} or {@code info}.
 */
@Tag("ci")
class DatabaseTest {
  private static final Op APPEND = Op.invoke("txn", List.of(List.of("append", "k", 1L)));
  private static final Op READ = Op.invoke("txn", List.of(Arrays.asList("r", "k", null)));

  private final JdbcDataSource h2 = new JdbcDataSource();

  DatabaseTest() {
    h2.setURL("jdbc:h2:mem:" + System.identityHashCode(this) + ";DB_CLOSE_DELAY=-1");
  }

  @ParameterizedTest
  @CsvSource({
    "40001, FAIL", // serialization failure
    "23505, FAIL", // a constraint that is checked at the end
    "40003, INFO", // statement completion unknown
    "08006, INFO", // the connection is lost
    "57P01, INFO", // the server shuts down
    "     , INFO"
  })
  void the_sql_state_determines_the_outcome_of_a_failed_commit(String state, Op.Type end)
      throws Exception {
    Client client = client(Database.of(failing("commit", state)));
    assertThat(client.invoke(APPEND).type()).isEqualTo(end);
    assertThat(client.invoke(READ).type()).as("of a read").isEqualTo(Op.Type.FAIL);
  }

  @Test
  void an_error_before_the_commit_is_a_definite_failure() throws Exception {
    Client client = client(Database.of(failing("prepareStatement", "08006")));
    assertThat(client.invoke(APPEND).type()).isEqualTo(Op.Type.FAIL);
  }

  @ParameterizedTest
  @CsvSource({"23505, FAIL", "08006, INFO"})
  void a_statement_that_commits_itself_is_a_commit(String state, Op.Type end) throws Exception {
    Database database =
        Database.of(failing("prepareStatement", state))
            .onStatement("log", (connection, op) -> op.ok(connection.prepareStatement("insert")));
    assertThat(client(database).invoke(Op.invoke("log")).type()).isEqualTo(end);
  }

  @Test
  void a_transaction_of_ones_own_is_committed_if_it_is_ok_and_rolled_back_if_it_failed()
      throws Exception {
    Client client =
        client(
            Database.of(h2)
                .on("create", (connection, op) -> change(connection, op, "create table t (v int)"))
                .on("add", (connection, op) -> change(connection, op, "insert into t values (1)"))
                .on("try", (db, op) -> change(db, op, "insert into t values (2)").fail("no"))
                .on("sum", DatabaseTest::sum));
    assertThat(List.of("create", "add", "try", "add"))
        .extracting(f -> client.invoke(Op.invoke(f)).type())
        .containsExactly(Op.Type.OK, Op.Type.OK, Op.Type.FAIL, Op.Type.OK);
    assertThat(client.invoke(Op.invoke("sum")).value()).isEqualTo(2L);
  }

  @Test
  void the_clients_of_a_run_share_a_table_that_the_next_run_does_not_see() throws Exception {
    Database database = Database.of(h2);
    var run = database.forRun();
    run.connect(new DirectNode("n1")).invoke(APPEND);
    Object there = List.of(List.of("r", "k", List.of(1L)));
    assertThat(run.connect(new DirectNode("n1")).invoke(READ).value()).isEqualTo(there);
    assertThat(client(database).invoke(READ).value())
        .isEqualTo(List.of(Arrays.asList("r", "k", null)));
  }

  @Test
  void rows_that_are_there_first_are_empty() throws Exception {
    Client client = client(Database.of(h2).rowsFirst());
    var steps = List.of(Arrays.asList("r", "k99", null), List.of("append", "k250", 1L));
    assertThat(client.invoke(Op.invoke("txn", steps)).value()).isEqualTo(steps);
    try (var connection = h2.getConnection();
        var tables = connection.getMetaData().getTables(null, "PUBLIC", "%", null)) {
      tables.next();
      String count = "select count(*) from " + tables.getString("TABLE_NAME");
      var rows = connection.createStatement().executeQuery(count);
      rows.next();
      assertThat(rows.getInt(1)).as("two hundreds for each of two keys").isEqualTo(400);
    }
  }

  @Test
  void it_supports_bank_operations_and_rejects_overdrafts() throws Exception {
    Client client = client(Database.of(h2).lockingReads().timeout(Duration.ofMinutes(1)));
    client.invoke(Op.invoke("open", Map.of("a", 10L, "b", 0L)));
    var transfer = Op.invoke("transfer", Map.of("from", "a", "to", "b", "amount", 7L));
    assertThat(client.invoke(transfer).type()).isEqualTo(Op.Type.OK);
    assertThat(client.invoke(transfer).type()).isEqualTo(Op.Type.FAIL);
    assertThat(client.invoke(Op.invoke("read", List.of("a", "b"))).value())
        .isEqualTo(Map.of("a", 3L, "b", 7L));
  }

  @Test
  void an_unresponsive_database_does_not_block_the_client() throws Exception {
    var never = new CountDownLatch(1);
    DataSource silent =
        proxy(
            DataSource.class,
            (proxy, method, args) -> {
              never.await();
              return null;
            });
    Op end = client(Database.of(silent).timeout(Duration.ofMillis(50))).invoke(APPEND);
    assertThat(end.type()).isEqualTo(Op.Type.FAIL);
    assertThat(end.error()).asString().contains("no connection within 50 ms");
  }

  @ParameterizedTest
  @CsvSource({
    "setTransactionIsolation, FAIL, NOT_SENT",
    "setAutoCommit, FAIL, NOT_SENT",
    "prepareStatement, FAIL, NO_RESPONSE",
    "commit, INFO, NO_RESPONSE",
    "close, OK,"
  })
  @Timeout(value = 60, threadMode = ThreadMode.SEPARATE_THREAD)
  void the_timeout_holds_whichever_call_blocks_even_if_abort_blocks_too(
      String blocking, Op.Type end, FailureCause cause) throws Exception {
    var heal = new CountDownLatch(1);
    var closed = new CountDownLatch(1);
    var isPartitioned = new AtomicBoolean();
    DataSource pool =
        intercepted(method -> {
          if (isPartitioned.get() && List.of(blocking, "abort").contains(method)) {
            heal.await();
          }
          if (isPartitioned.get() && method.equals("close")) {
            closed.countDown();
          }
        });
    Client client = client(Database.of(pool).timeout(Duration.ofSeconds(1)));
    while (client.invoke(READ).type() != Op.Type.OK) {
      Thread.onSpinWait();
    }

    isPartitioned.set(true);
    Op completion = client.invoke(APPEND);
    heal.countDown();
    closed.await();

    assertThat(completion.type()).isEqualTo(end);
    assertThat(completion.cause()).isEqualTo(cause);
    assertThat(client.invoke(READ).value())
        .as("a failed operation does not commit late")
        .isEqualTo(List.of(Arrays.asList("r", "k", end == Op.Type.FAIL ? null : List.of(1L))));
  }

  @ParameterizedTest
  @CsvSource({
    "40001, REJECTED",
    "23505, REJECTED",
    "42P01, ERROR",
    "57P01, ERROR",
    "08006, NO_RESPONSE"
  })
  void the_state_determines_the_cause(String state, FailureCause cause) throws Exception {
    Client client = client(Database.of(failing("prepareStatement", state)));

    assertThat(client.invoke(APPEND).cause()).isEqualTo(cause);
  }

  @Test
  void an_error_keeps_all_its_lines_and_its_cause() throws Exception {
    var failure =
        new SQLException(
            "pool is empty\n  Hint: wait", "08001", new SQLException("password is wrong"));
    DataSource broken =
        proxy(
            DataSource.class,
            (proxy, method, args) -> {
              throw failure;
            });

    Op end = client(Database.of(broken)).invoke(APPEND);

    assertThat(end.error())
        .isEqualTo("08001 pool is empty Hint: wait; caused by: password is wrong");
    assertThat(end.cause()).isEqualTo(FailureCause.NOT_SENT);
  }

  /** H2 only imitates these products, so this does not show that the real ones accept the SQL. */
  @ParameterizedTest
  @CsvSource({"Oracle, Oracle", "Microsoft SQL Server, MSSQLServer"})
  void oracle_and_sql_server_get_a_type_without_their_limit_on_varchar(String product, String mode)
      throws Exception {
    h2.setURL(h2.getURL() + ";MODE=" + mode);
    var metadata = proxy(DatabaseMetaData.class, (self, call, input) -> product);
    DataSource named =
        proxy(
            DataSource.class,
            (proxy, method, args) -> {
              Connection real = h2.getConnection();
              return proxy(
                  Connection.class,
                  (self, call, input) ->
                      call.getName().equals("getMetaData") ? metadata : on(real, call, input));
            });
    Client client = client(Database.of(named).timeout(Duration.ofMinutes(1)));
    var elements = LongStream.range(0, 900).map(i -> Long.MAX_VALUE - i).boxed().toList();

    client.invoke(
        Op.invoke("txn", elements.stream().map(one -> List.of("append", "k", one)).toList()));

    assertThat(client.invoke(READ).value()).isEqualTo(List.of(List.of("r", "k", elements)));
  }

  @Test
  void a_table_that_vanishes_reads_as_empty_and_rejects_writes() throws Exception {
    Client client = client(Database.of(h2).timeout(Duration.ofMinutes(1)));
    client.invoke(APPEND);
    try (var connection = h2.getConnection()) {
      change(connection, READ, "drop all objects");
    }

    assertThat(client.invoke(READ).type()).isEqualTo(Op.Type.OK);
    assertThat(client.invoke(Op.invoke("read", List.of("a"))).value())
        .isEqualTo(Collections.singletonMap("a", null));
    assertThat(client.invoke(APPEND).error()).asString().contains("not found");
  }

  @Test
  void a_missing_prerequisite_is_reported() throws Exception {
    assertThatThrownBy(() -> Database.at("jdbc:mydb://{node}/test?password=hunter2"))
        .hasMessageContaining("no JDBC driver accepts the URL jdbc:mydb:...")
        .hasMessageNotContaining("hunter2");
    // H2 quotes a URL that has an implicitly relative path.
    assertThat(client(Database.at("jdbc:h2:shop;PASSWORD=hunter2")).invoke(READ).error())
        .asString()
        .contains("jdbc:h2:...")
        .doesNotContain("hunter2");
    assertThatThrownBy(() -> client(Database.of(h2)).invoke(Op.invoke("withdraw")))
        .hasMessageContaining("add .on(\"withdraw\", ...)");
  }

  private static Op change(Connection connection, Op op, String sql) throws SQLException {
    try (var statement = connection.createStatement()) {
      statement.execute(sql);
      return op.ok();
    }
  }

  private static Op sum(Connection connection, Op op) throws SQLException {
    try (var rows = connection.createStatement().executeQuery("select sum(v) from t")) {
      rows.next();
      return op.ok(rows.getLong(1));
    }
  }

  private static Client client(Database database) throws Exception {
    return database.forRun().connect(new DirectNode("n1"));
  }

  /**
   * Returns H2 connections on which the named method fails, except for the commit that creates the
   * table.
   */
  private DataSource failing(String failing, String state) {
    var isTableMade = new AtomicBoolean(!failing.equals("commit"));
    return intercepted(method -> {
      if (method.equals(failing) && isTableMade.getAndSet(true)) {
        throw new SQLException("failed", state);
      }
    });
  }

  private interface Interceptor {
    void before(String method) throws Exception;
  }

  private DataSource intercepted(Interceptor interceptor) {
    return proxy(
        DataSource.class,
        (proxy, method, args) -> {
          Connection real = h2.getConnection();
          return proxy(
              Connection.class,
              (self, call, input) -> {
                interceptor.before(call.getName());
                return on(real, call, input);
              });
        });
  }

  private static Object on(Object real, Method method, Object[] args) throws Throwable {
    try {
      return method.invoke(real, args);
    } catch (InvocationTargetException thrown) {
      throw thrown.getCause();
    }
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}

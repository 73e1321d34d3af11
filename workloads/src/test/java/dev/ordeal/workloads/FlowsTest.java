package dev.ordeal.workloads;

import static dev.ordeal.workloads.Effect.exactlyOnce;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Rpc;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.workloads.MemoryLock.Defect;
import dev.ordeal.workloads.jdbc.Sql;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the flows of {@link Actions} against an HTTP server with a database. The simulated clock
 * makes the number of requests independent of the machine. The conformance suite covers the bugs.
 */
@Tag("ci")
class FlowsTest {
  private static final Http HTTP = Http.within(ofSeconds(60));

  private final String url = "jdbc:h2:mem:" + UUID.randomUUID();
  private final Sql sql = Sql.at(url);
  private final Observer bookings = sql.rows("select id, status from booking");
  @TempDir private Path store;
  private Connection database;
  private HttpServer server;
  private volatile boolean ignoresKeys;
  private int requests;

  @BeforeEach
  void start() throws SQLException, IOException {
    database = DriverManager.getConnection(url);
    execute("create table booking(id uuid primary key, customer text, status text)");
    execute("create table event(n identity, booking uuid, status text)");
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/bookings", this::serve);
    server.start();
  }

  @AfterEach
  void stop() throws SQLException {
    server.stop(0);
    database.close();
  }

  private int execute(String text, Object... values) throws SQLException {
    try (var statement = database.prepareStatement(text)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      return statement.executeUpdate();
    }
  }

  /** Every fifth request ends in an error after it has taken effect. */
  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String[] path = exchange.getRequestURI().getPath().split("/");
      int status = path.length == 2 ? book(exchange) : step(path[2], path[3]);
      exchange.sendResponseHeaders(++requests % 5 == 0 ? 500 : status, -1);
    } catch (SQLException failure) {
      throw new IOException(failure);
    }
  }

  private int book(HttpExchange exchange) throws IOException, SQLException {
    String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
    UUID id = ignoresKeys ? UUID.randomUUID() : UUID.fromString(key);
    String customer = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    if (execute("update booking set id = id where id = ?", id) == 0) {
      execute("insert into booking values (?, ?, 'NEW')", id, customer);
      execute("insert into event(booking, status) values (?, 'NEW')", id);
    }
    exchange.getResponseHeaders().add("Location", "http://localhost/bookings/" + id);
    return 201;
  }

  private int step(String id, String status) throws SQLException {
    if (execute(
            "update booking set status = ?1 where id = ?2 and status in ('NEW', ?1)", status, id)
        == 0) {
      return 409;
    }
    execute("insert into event(booking, status) values (?, ?)", id, status);
    return 204;
  }

  private static Actions book() {
    return Actions.of(
        "book",
        HTTP,
        (http, n) -> http.post("/bookings").json(Map.of("customer", "c" + n)).idempotencyKey());
  }

  private static Actions step(String status) {
    return Actions.step(status, HTTP, (http, id) -> http.post("/bookings/" + id + "/" + status));
  }

  private Actions flow(String idField) {
    return book()
        .generatesId(idField)
        .matchedBy(sql.rows("select id, customer from booking"))
        .thenOneOf(step("PAID"), step("CANCELLED"))
        .idempotent()
        .states(bookings, "NEW", "PAID", "CANCELLED")
        .agree(
            bookings,
            sql.rows(
                "select booking, status from event where n in (select max(n) from event group by"
                    + " booking)"))
        .inOrder(
            sql.rows("select booking, status from event order by n"), "NEW", "PAID", "CANCELLED");
  }

  /** Sends the requests of all simulated nodes to the server. */
  private Trial trial(Actions actions) {
    record Proxy(Node node, InetSocketAddress address) implements Node {
      @Override
      public String name() {
        return node.name();
      }

      @Override
      public Rpc rpc() {
        return node.rpc();
      }
    }
    Workload plain = actions.quietPeriod(ofMillis(200)).workload();
    Client.Connector connector =
        node -> plain.connector().connect(new Proxy(node, server.getAddress()));
    return Trial.named("bookings")
        .faults(NoFaults.PLAN)
        .on(SimulatedBackend.of(2, name -> new LockNode(MemoryLock.withoutLease(Defect.NONE))))
        .workload(
            new Workload(
                plain.name(),
                connector,
                plain.generator(),
                plain.finalGenerator(),
                plain.checkerName(),
                plain.checker()))
        .time(ofSeconds(1))
        .recovery(ofSeconds(4))
        .seed(1)
        .store(RunStore.at(store).withoutReports())
        .quiet();
  }

  private static void assertRechecks(Run run) {
    Verdict again =
        Checkers.named("actions").orElseThrow().check(StoredRun.open(run.directory()).history());
    assertThat(again.validity()).isEqualTo(run.verdict().validity());
    assertThat(again.anomalies()).isEqualTo(run.verdict().anomalies());
  }

  @Test
  void a_correct_flow_is_valid_and_its_repeats_have_one_key() {
    Run run = trial(flow("Location")).run().assertValid();

    assertRechecks(run);
    var indeterminate =
        run.history().stream()
            .filter(op ->
                op.type() == Op.Type.INFO
                    && op.f().equals("book")
                    && op.time() < ofMillis(500).toNanos());
    assertThat(indeterminate)
        .isNotEmpty()
        .allMatch(lost ->
            run.history()
                .oks("book")
                .anyMatch(ok -> run.history().invocation(ok).value().equals(lost.value())));
  }

  @Test
  void a_repeat_that_creates_a_second_entity_is_reported() {
    ignoresKeys = true;

    Run run = trial(flow("Location")).run().assertAnomaly("repeated-effect");

    assertRechecks(run);
    assertThat(run.text().lines()).hasSizeLessThanOrEqualTo(25);
  }

  @Test
  void a_response_without_the_id_ends_the_run_at_once() {
    Run run = trial(flow("id")).time(ofSeconds(60)).run();

    assertThat(run.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(run.verdict().reason())
        .contains("book was acknowledged without a generated id", "201");
    assertThat(run.history().oks("book")).hasSizeLessThan(5);
  }

  @Test
  void a_step_that_needs_a_number_names_the_fix_for_a_text() {
    Actions pay = Actions.of("pay", HTTP, (http, id) -> http.post("/bookings/" + id + "/PAID"));
    Trial trial = trial(book().generatesId("Location").then(pay).states(bookings, "NEW", "PAID"));

    assertThatThrownBy(trial::run).hasMessageContaining("Actions.step");
  }

  @Test
  void rows_of_the_wrong_width_end_the_run_although_the_tables_are_empty() {
    Observer ids = sql.ids("select id from booking");

    assertEndsAtOnce(trial(book().generatesId().matchedBy(ids)), "must have two columns");
    assertEndsAtOnce(trial(book().eventually(exactlyOnce(bookings))), "must have one column");
    assertEndsAtOnce(trial(book().agree(ids, bookings)), "but have 1 and 2");
    assertEndsAtOnce(trial(book().inOrder(ids)), "the key and the position");
    assertEndsAtOnce(trial(book().inOrder(node -> List.of(List.of(1, "NEW")))), "must be a number");
    assertEndsAtOnce(trial(book().recurring(node -> List.of("noon"), ofSeconds(1))), "ISO 8601");
  }

  @Test
  void a_query_that_reaches_its_limit_proves_no_loss() {
    var firstFive = sql.rows("select id, customer from booking limit 5");

    var limited = trial(book().generatesId("Location").matchedBy(firstFive)).run().verdict();

    assertThat(limited.anomalies()).isEmpty();
    assertThat(limited.reason()).contains("reached its limit of 5 rows");
  }

  @Test
  void a_query_that_sorts_the_events_itself_cannot_show_their_order() {
    var sorted = sql.rows("select booking, n from event e order by booking, e.n");

    assertEndsAtOnce(trial(book().inOrder(sorted)), "the query sorts by N");
  }

  @Test
  void a_wrong_query_ends_the_run_although_the_plan_has_logged_its_agenda() {
    class Agenda implements FaultPlan, Nemesis {
      @Override
      public String text() {
        return "agenda";
      }

      @Override
      public Nemesis nemesis() {
        return this;
      }

      @Override
      public Generator schedule() {
        return Generators.invoke("agenda", Map.of("faults", List.of()));
      }

      @Override
      public Map<String, String> kinds() {
        return Map.of();
      }

      @Override
      public Set<String> fs() {
        return Set.of("agenda");
      }

      @Override
      public Object invoke(Op op, Cluster cluster) {
        return op.value();
      }

      @Override
      public void heal(Cluster cluster) {}
    }
    Trial trial = trial(book().inOrder(sql.rows("select a, b from evnt"))).faults(new Agenda());

    assertEndsAtOnce(trial, "evnt never succeeded");
  }

  private static void assertEndsAtOnce(Trial trial, String reason) {
    Run run = trial.time(ofSeconds(60)).run();

    assertThat(run.verdict().reason()).contains(reason);
    assertThat(run.history().stream()).noneMatch(op -> op.f().equals("book"));
  }

  @Test
  void the_rows_of_a_query_have_times_and_booleans_in_one_format() throws Exception {
    Observer row =
        sql.rows("select timestamp with time zone '2024-05-01 12:00:00+02', null, true, 1.50");

    assertThat(row.observe(null))
        .singleElement()
        .isEqualTo(Arrays.asList("2024-05-01T10:00:00Z", null, true, "1.50"));
  }

  @Test
  void bad_input_is_rejected_with_a_fix() {
    Actions both = book().thenOneOf(step("a"), step("b"));

    assertThatThrownBy(() -> both.then(step("c"))).hasMessageContaining("any of [a, b]");
    assertThatThrownBy(() -> both.generatesId("id")).hasMessageContaining("before and(...)");
    assertThatThrownBy(() -> both.states(bookings, "NEW")).hasMessageContaining("[book, a, b]");
    assertThatThrownBy(() -> both.states(bookings, "A", "B", "B")).hasMessageContaining("differ");
    assertThatThrownBy(() -> book().states(bookings, "NEW").then(step("a")))
        .hasMessageContaining("after the last step");
    assertThatThrownBy(() -> book().thenOneOf()).hasMessageContaining("must not be empty");
    assertThatThrownBy(() -> book().then(book())).hasMessageContaining("must differ");
    assertThatThrownBy(() -> book().then(step("a").and(step("b"))))
        .hasMessageContaining("one flow");
    assertThatThrownBy(() -> book().then(step("a").generatesId()))
        .hasMessageContaining("only the first");
    assertThatThrownBy(() -> book().matchedBy(bookings)).hasMessageContaining("call generatesId");
    assertThatThrownBy(() -> book().inOrder(bookings, "NEW")).hasMessageContaining("at least two");
    assertThatThrownBy(() -> book().recurring(bookings, Duration.ZERO))
        .hasMessageContaining("period");
    assertThatThrownBy(() -> Actions.of("a", node -> Op::ok).generatesId("id"))
        .hasMessageContaining("op.ok(id)");
  }
}

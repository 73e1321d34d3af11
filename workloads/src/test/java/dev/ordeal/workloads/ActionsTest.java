package dev.ordeal.workloads;

import static dev.ordeal.workloads.Effect.atLeastOnce;
import static dev.ordeal.workloads.Effect.exactlyOnce;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.RunConnector;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.AsyncClient;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.running.RunningBackend;
import dev.ordeal.harness.cluster.simulated.LatencyDistribution;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.workloads.MemoryLock.Defect;
import dev.ordeal.workloads.jdbc.Sql;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@link Actions} in whole trials. The conformance suite covers the anomalies. */
@Tag("ci")
class ActionsTest {
  private final String url = "jdbc:h2:mem:" + UUID.randomUUID();
  private final Sql sql = Sql.at(url);
  private final List<Long> charges = new CopyOnWriteArrayList<>();
  @TempDir private Path store;
  private Connection database;

  @BeforeEach
  void createTables() throws SQLException {
    database = DriverManager.getConnection(url);
    execute("create table shipments(id varchar(20)); create table stock(sku int, units int)");
  }

  @AfterEach
  void dropDatabase() throws SQLException {
    database.close();
  }

  private void execute(String text) throws SQLException {
    try (var statement = database.createStatement()) {
      statement.execute(text);
    }
  }

  private List<Long> charges() {
    return charges;
  }

  private void order(long id) throws SQLException {
    charges.add(id);
    execute("insert into shipments values ('" + id + "')");
  }

  private Actions orders() {
    return Actions.of("order", node -> Client.does("order", op -> order((Long) op.value())));
  }

  private Trial trial(Actions actions) {
    return Trial.named("shop")
        .faults(NoFaults.PLAN)
        .on(SimulatedBackend.of(2, name -> new LockNode(MemoryLock.withoutLease(Defect.NONE))))
        .workload(actions)
        .time(ofSeconds(1))
        .seed(1)
        .store(RunStore.at(store).withoutReports())
        .quiet();
  }

  @Test
  void effects_are_sampled_while_a_slow_system_keeps_every_client_busy() {
    Client.Connector slow =
        node -> {
          var rpc = node.rpc();
          return (AsyncClient)
              op -> {
                charges.add((Long) op.value());
                return rpc.call(Map.of("type", "read"), ofSeconds(1))
                    .handle((any, error) -> op.ok());
              };
        };
    var backend =
        SimulatedBackend.of(2, name -> new LockNode(MemoryLock.withoutLease(Defect.NONE)))
            .clientLatency(LatencyDistribution.constant(Duration.ofMillis(300)));
    var actions = Actions.of("order", slow).eventually(exactlyOnce(this::charges));

    var history = trial(actions).on(backend).time(ofSeconds(20)).run().assertValid().history();

    assertThat(history.oks("observe:charges").map(op -> Duration.ofNanos(op.time()).toSeconds()))
        .anyMatch(second -> second >= 10 && second < 20);
  }

  @Test
  void an_http_application_is_valid_and_its_statuses_are_mapped_safely() throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    var statuses = new ConcurrentHashMap<Object, Integer>();
    server.createContext(
        "/orders/",
        exchange -> {
          long id = Long.parseLong(exchange.getRequestURI().getPath().replace("/orders/", ""));
          int status = List.of(201, 409, 500, 503).get(statuses.size() % 4);
          statuses.put(id, status);
          try (exchange) {
            if (status == 201 || status == 500) {
              order(id);
            }
            exchange.sendResponseHeaders(status, -1);
          } catch (SQLException failure) {
            throw new IOException(failure);
          }
        });
    server.start();
    try {
      Run run =
          trial(
                  Actions.of(
                          "order",
                          Http.within(ofSeconds(30)),
                          (http, id) -> http.get("/orders/" + id))
                      .always(sql.noRows("select sku from stock where units < 0"))
                      .eventually(
                          exactlyOnce(this::charges),
                          exactlyOnce(sql.ids("select id from shipments")))
                      .quietPeriod(ofMillis(100)))
              .on(RunningBackend.at("127.0.0.1:" + server.getAddress().getPort()))
              .run()
              .assertValid();

      var outcomes =
          Map.of(201, Op.Type.OK, 409, Op.Type.FAIL, 500, Op.Type.INFO, 503, Op.Type.INFO);
      assertThat(
              run.history().stream().filter(op -> op.f().equals("order") && op.type().completes()))
          .filteredOn(op -> op.cause() != FailureCause.NO_RESPONSE)
          .isNotEmpty()
          .allMatch(op -> op.type() == outcomes.get(statuses.get(op.value())));
      assertThat(run.history().clientOps().map(Op::f).distinct())
          .containsExactly("observe:charges", "observe:shipments", "observe:stock", "order");
    } finally {
      server.stop(0);
    }
  }

  @Test
  void a_stored_run_gets_the_same_verdict_and_its_failure_fits_one_screen() {
    Run run =
        trial(
                orders()
                    .eventually(
                        exactlyOnce(this::charges),
                        exactlyOnce(() ->
                            charges.stream().filter(id -> charges.indexOf(id) != 3).toList())))
            .run()
            .assertAnomaly("lost-effect");

    var stored = StoredRun.open(run.directory());
    Verdict again = Checkers.named("actions").orElseThrow().check(stored.history());
    assertThat(again.anomalies()).isEqualTo(run.verdict().anomalies());
    assertThat(run.text().lines()).hasSizeLessThanOrEqualTo(25);
  }

  @Test
  void a_second_run_with_the_same_seed_avoids_the_ids_of_the_first() {
    Trial trial = trial(orders().eventually(exactlyOnce(this::charges)));
    History first = trial.run().assertValid().history();
    trial.run().assertValid();
    assertThat(charges).doesNotHaveDuplicates().allMatch(id -> id < Integer.MAX_VALUE);

    charges.clear();
    assertThat(trial.run().history()).as("a simulation is reproducible").isEqualTo(first);
  }

  @Test
  void a_broken_observer_ends_the_run_before_the_first_action() {
    assertEndsAtOnce(sql.ids("select id from shipmnts"), "shipmnts never succeeded", "not found");
    assertEndsAtOnce(sql.ids("select * from stock"), "must return one column");
    assertEndsAtOnce(sql.ids("select distinct 1"), "cannot show duplicates", "DISTINCT");
    assertEndsAtOnce(node -> null, "effect never succeeded", "returned null");
  }

  @Test
  void the_words_of_a_query_are_known_without_its_strings() throws Exception {
    var query = sql.ids("select id from public.Shipments where id <> 'stock'");
    var actions = orders().eventually(exactlyOnce("rows", query)).workload();
    var run = (RunConnector) ((RunConnector) actions.connector()).forRun();

    try (var client = run.connect(new DirectNode("n1"))) {
      client.invoke(new Declaration("rows", Rule.EXACTLY_ONCE, "order").invocation());
    }

    assertThat(run.queriedWords().orElseThrow()).contains("shipments").doesNotContain("stock");
  }

  @Test
  void an_error_names_a_missing_driver_but_no_password() {
    String secret = "jdbc:absent://shop:hunter2@db/shop?password=hunter2";
    assertEndsAtOnce(Sql.at(secret).ids("select 1"), "add the driver", "jdbc:absent:...");
    assertEndsAtOnce(node -> List.of(DriverManager.getConnection(secret)), "password=***");
  }

  @Test
  void a_set_is_rejected_where_duplicates_matter() {
    Observer distinct = node -> Set.copyOf(charges);

    trial(orders().eventually(atLeastOnce(distinct))).run().assertValid();
    assertThat(trial(orders().eventually(exactlyOnce(distinct))).run().verdict().reason())
        .contains("a Set, which cannot show duplicates");
  }

  @Test
  void a_quiet_period_that_was_cut_short_is_inconclusive() {
    Actions prompt = orders().eventually(exactlyOnce(this::charges)).quietPeriod(ofSeconds(8));
    Run tooLong = trial(prompt).recovery(ofSeconds(5)).run();
    assertThat(tooLong.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(tooLong.verdict().reason()).contains("quietPeriod of 8.0 s", "Raise .recovery");

    charges.clear();
    History settled = trial(prompt).recovery(ofSeconds(10)).run().assertValid().history();
    long late = settled.time(settled.size() - 1) - ofSeconds(4).toNanos();
    var delayed =
        settled.stream()
            .map(op ->
                op.time() < late && op.f().equals("observe:charges") && op.type() == Op.Type.OK
                    ? op.withValue(List.of())
                    : op);
    Verdict verdict = Checkers.named("actions").orElseThrow().check(History.of(delayed.toList()));
    assertThat(verdict.reason()).contains("quietPeriod of 8.0 s");
  }

  private void assertEndsAtOnce(Observer observer, String... reason) {
    Run run = trial(orders().eventually(exactlyOnce(observer))).time(ofSeconds(60)).run();

    assertThat(run.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(run.verdict().reason()).contains(reason);
    assertThat(run.text()).doesNotContain("No client used", "hunter2");
    assertThat(run.history().stream().map(Op::toString)).noneMatch(op -> op.contains("hunter2"));
    assertThat(charges).isEmpty();
  }

  @Test
  void an_observer_that_hangs_is_abandoned() {
    Observer hanging =
        node -> {
          new CountDownLatch(1).await();
          return List.of();
        };

    Run run = trial(orders().always(hanging).observerTimeout(ofMillis(5))).time(ofSeconds(9)).run();

    assertThat(run.verdict().reason()).contains("never succeeded", "observerTimeout of 0.005 s");
  }

  @Test
  void an_initial_violation_is_inconclusive() throws SQLException {
    execute("insert into stock values (3, -1)");

    Run run = trial(orders().always(sql.noRows("select * from stock where units < 0"))).run();

    assertThat(run.verdict().reason()).contains("stock was already violated", "{SKU 3 UNITS -1}");
  }

  @Test
  void a_run_without_a_successful_action_is_inconclusive() {
    Client.Connector refused =
        node -> {
          throw new ConnectException("Connection refused");
        };

    Run run = trial(Actions.of("order", refused).eventually(exactlyOnce(this::charges))).run();

    assertThat(run.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(run.verdict().reason()).contains("no order succeeded", "Connection refused");
  }

  /** Otherwise a plan would begin, or a trigger fire, although the application never worked. */
  @Test
  void a_fault_schedule_sees_actions_but_no_observations() {
    var seen = new HashSet<String>();
    class Listening implements FaultPlan, Nemesis {
      @Override
      public String text() {
        return "listen";
      }

      @Override
      public Nemesis nemesis() {
        return this;
      }

      @Override
      public Generator schedule() {
        return Generators.sleep(ofSeconds(1)).stopWhen(op -> seen.add(op.f()) && seen.size() > 1);
      }

      @Override
      public Map<String, String> kinds() {
        return Map.of();
      }

      @Override
      public Set<String> fs() {
        return Set.of();
      }

      @Override
      public Object invoke(Op op, Cluster cluster) {
        throw new UnsupportedOperationException("the schedule has no operations");
      }

      @Override
      public void heal(Cluster cluster) {}
    }

    trial(orders().always(() -> List.of())).faults(new Listening()).run();

    assertThat(seen).containsExactly("order");
  }

  @Test
  void one_client_suffices_and_the_rate_can_be_changed() {
    trial(orders().rate(200).always(() -> List.of()).eventually(exactlyOnce(this::charges)))
        .concurrency(1)
        .run()
        .assertValid();

    assertThat(charges).hasSizeBetween(150, 250);
  }

  @Test
  void placeholders_become_direct_addresses() throws Exception {
    Observer name =
        Sql.at("jdbc:h2:mem:${db.host}_${db.port}_${db.admin.host}").ids("select database()");

    assertThat(name.observe(new DirectNode("n1"))).singleElement().isEqualTo("DB_5432_DBADMIN");
  }

  @Test
  void bad_input_is_rejected_with_a_fix() {
    Actions views = Actions.of("view", (http, id) -> http.get("/"));

    assertThatThrownBy(() -> orders().workload()).hasMessageContaining("add eventually(...)");
    assertThatThrownBy(() -> orders().and(orders())).hasMessageContaining("must differ");
    assertThatThrownBy(() -> orders().and(views).eventually(exactlyOnce(this::charges)))
        .hasMessageContaining("before and(...)");
    assertThatThrownBy(() -> views.rate(Double.NaN)).hasMessageContaining("but was NaN");
    assertThatThrownBy(() -> views.quietPeriod(ofMillis(0))).hasMessageContaining("positive");
    assertThatThrownBy(() -> Actions.of("observe:x", node -> Op::ok)).hasMessageContaining("name");
    assertThatThrownBy(() -> Sql.at("jdbc:h2:${address}")).hasMessageContaining("${db.address}");
  }
}

package dev.ordeal.systems.sample;

import static dev.ordeal.workloads.Effect.exactlyOnce;
import static java.time.Duration.ofSeconds;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.services.Compose;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.FinalPolls;
import dev.ordeal.workloads.HttpJson;
import dev.ordeal.workloads.jdbc.Sql;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Holds the variations that the guides show after their whole files, so that they compile. The
 * parameters and the nested types stand in for the names that those files define.
 */
final class GuideFragments {

  record WarehouseStub() {
    String address() {
      return "127.0.0.1:8080";
    }
  }

  record KvClient(InetSocketAddress node, int timeoutMillis) implements AutoCloseable {
    Long get(long key) {
      return key;
    }

    void put(long key, long value) {}

    @Override
    public void close() {}
  }

  record BoundedStaleness(Duration bound) implements Checker {
    @Override
    public Verdict check(History history) {
      return Verdict.valid();
    }
  }

  interface OrderApi {}

  interface OrderWorker {}

  static List<?> compose(Trial trial, Stack stack, Sql DB) {
    Stack buggy =
        Compose.file(Path.of("compose.yaml")).environment("DUAL_WRITE", "true").stack("app");
    Stack changed =
        stack.with("app", app -> app.replicas(2).readyAt("/health").startTimeout(ofSeconds(120)));
    Trial prepared = trial.on(stack).setup(DB.script(Path.of("schema.sql")));
    Service warehouse =
        Service.stub("warehouse", WarehouseStub::new, WarehouseStub::address).http();
    Stack stubbed =
        stack.with(
            "app",
            app ->
                app.dependsOn(warehouse)
                    .environment("WAREHOUSE_URL", "http://${warehouse.address}"));
    return List.of(buggy, changed, prepared, stubbed);
  }

  static Client connect(Node node) throws IOException {
    var kv = new KvClient(node.address(), 1000);
    return Clients.store(kv::get, kv::put).closing(kv);
  }

  static long input(Op op, int index) {
    return (Long) ((List<?>) op.value()).get(index);
  }

  static Client.Connector overHttp() {
    Client.Connector connector =
        Http.within(ofSeconds(1))
            .connector(http ->
                Client.on(
                        "read",
                        op -> {
                          var response = http.get("/kv/" + input(op, 0)).send();
                          return op.ok(Arrays.asList(input(op, 0), response.value()));
                        })
                    .does(
                        "write", op -> http.put("/kv/" + input(op, 0)).json(input(op, 1)).send()));
    return connector;
  }

  static Map<String, ?> note(long n) {
    return Map.of("title", "Note " + n);
  }

  static List<?> api(Trial trial, Http API, HttpJson LIST) {
    Actions notes =
        Actions.of("create", API, (http, id) -> http.put("/notes/" + id).json(note(id)))
            .eventually(exactlyOnce(LIST.fields("id")));
    Trial prepared =
        trial.setup(API.setup("app", http -> http.post("/notebooks").json(Map.of("name", "test"))));
    HttpJson lookup = HttpJson.at("http://${app.address}/notes/${id}").through(API);
    return List.of(notes, prepared, lookup);
  }

  static Trial schema(Trial trial) {
    Sql db = Sql.at("jdbc:postgresql://${db.address}/postgres?user=postgres");
    Trial prepared = trial.setup(db.script(Path.of("schema.sql")));
    return prepared;
  }

  static Stack worker() {
    Service db = Service.postgres("db");
    Service api =
        Service.java("api", OrderApi.class).dependsOn(db).arguments("${port}", "${db.address}");
    Service worker =
        Service.java("worker", OrderWorker.class)
            .withoutPort()
            .dependsOn(db)
            .arguments("${db.address}");
    Stack stack = Stack.of(api, worker);
    return stack;
  }

  static Actions uniqueKey(Sql DB) {
    Actions signUps =
        Actions.of(
                "sign-up",
                (http, id) -> http.post("/users/" + id).json(Map.of("name", "user" + id / 3)))
            .eventually(exactlyOnce(DB.ids("select id from users")))
            .always(DB.noRows("select name from users group by name having count(*) > 1"));
    return signUps;
  }

  static Workload withBound(Workload base) {
    Checker both =
        Checker.compose("base", base.checker(), "staleness", new BoundedStaleness(ofSeconds(2)));
    return new Workload(
        base.name(),
        base.connector(),
        base.generator(),
        base.finalGenerator(),
        "bounded",
        both,
        base.expected());
  }

  static Generator readsThenWrite() {
    Generator end =
        FinalPolls.of(Op.invoke("read"))
            .then(Generators.eachProcess(Generators.once(Op.invoke("bid", 0)).untilOk().rate(5)));
    return end;
  }

  static Generator readsOfNewKeys() {
    Generator end =
        FinalPolls.from(history ->
            history
                .operations()
                .map(operation -> (List<?>) operation.invoke().value())
                .map(input -> Op.invoke("read", input.getFirst(), null)));
    return end;
  }

  static void attempts(Trial trial) {
    Seeds.configured(1).attempts(3).assertAnomaly(trial, "lost-update");
  }
}

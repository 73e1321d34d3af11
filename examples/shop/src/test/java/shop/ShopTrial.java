package shop;

import static dev.ordeal.workloads.Effect.exactlyOnce;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.jdbc.Sql;
import java.util.Collection;
import redis.clients.jedis.Jedis;

/** The topology, the invariants and the trial. They are the same for the correct shop and bugs. */
final class ShopTrial {
  private ShopTrial() {}

  static Stack stack(Service db, Service redis, PaymentStub stub, Bug bug) {
    var pay = Service.running("pay", stub::address).http();
    return Stack.of(
        Service.java("app", JavaCommand.of(Shop.class))
            .replicas(2)
            .dependsOn(db, redis, pay)
            .arguments("--server.address=${host}", "--server.port=${port}", "--shop.bug=" + bug)
            .environment("SPRING_DATASOURCE_URL", "jdbc:postgresql://${db.address}/postgres")
            .environment("SHOP_REDIS", "redis://${redis.address}")
            .environment("SHOP_PAYMENTS", "http://${pay.address}")
            .readyAt("/health")
            .startTimeout(ofSeconds(90)));
  }

  static Actions orders(PaymentStub stub) {
    var sql = Sql.at("jdbc:postgresql://${db.address}/postgres", "postgres", "postgres");
    return Actions.of("order", (http, id) -> http.post("/orders/" + id))
        .always(sql.noRows("select * from stock where units < 0"))
        .eventually(
            exactlyOnce(stub::charges).compensatedBy(stub::refunds),
            exactlyOnce(sql.ids("select order_id from sales")),
            exactlyOnce(sql.ids("select order_id from shipments")),
            exactlyOnce(sql.ids("select order_id from invoices")))
        .eventually(ShopTrial::cachedAsUnshipped);
  }

  static Trial of(Trial trial, Stack stack, PaymentStub stub) {
    return trial.on(stack).workload(orders(stub)).allExperiments();
  }

  /** Returns the orders whose cached status is not the final one. */
  static Collection<String> cachedAsUnshipped(Node node) {
    var at = node.direct("redis");
    try (var redis = new Jedis(at.host(), at.port())) {
      var statuses = redis.hgetAll("status");
      statuses.values().removeIf("shipped"::equals);
      return statuses.keySet();
    }
  }
}

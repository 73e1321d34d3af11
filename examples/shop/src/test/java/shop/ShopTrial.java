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
import java.util.function.Function;
import redis.clients.jedis.Jedis;

/** The topology, the invariants and the trial. They are the same for the correct shop and bugs. */
final class ShopTrial {
  /** Each stack gets its own payment provider. */
  static final Service PAY = Service.stub("pay", PaymentStub::new, PaymentStub::address).http();

  private ShopTrial() {}

  static Stack stack(Service db, Service redis, Bug bug) {
    return Stack.of(
        Service.java("app", JavaCommand.of(Shop.class))
            .replicas(2)
            .dependsOn(db, redis, PAY)
            .arguments("--server.address=${host}", "--server.port=${port}", "--shop.bug=" + bug)
            .environment("SPRING_DATASOURCE_URL", "jdbc:postgresql://${db.address}/postgres")
            .environment("SHOP_REDIS", "redis://${redis.address}")
            .environment("SHOP_PAYMENTS", "http://${pay.address}")
            .readyAt("/health")
            .startTimeout(ofSeconds(90)));
  }

  static Actions orders() {
    return orders(node -> node.stub("pay", PaymentStub.class));
  }

  static Actions orders(Function<Node, PaymentStub> pay) {
    var sql = Sql.at("jdbc:postgresql://${db.address}/postgres", "postgres", "postgres");
    return Actions.of("order", (http, id) -> http.post("/orders/" + id))
        .always(sql.noRows("select * from stock where units < 0"))
        .eventually(
            exactlyOnce("charges", node -> pay.apply(node).charges())
                .compensatedBy("refunds", node -> pay.apply(node).refunds()),
            exactlyOnce(sql.ids("select order_id from sales")),
            exactlyOnce(sql.ids("select order_id from shipments")),
            exactlyOnce(sql.ids("select order_id from invoices")))
        .eventually(ShopTrial::cachedAsUnshipped);
  }

  static Trial of(Trial trial, Stack stack) {
    return trial.on(stack).workload(orders()).allExperiments();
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

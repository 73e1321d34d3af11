package shop;

import static dev.ordeal.workloads.Effect.exactlyOnce;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.jdbc.Sql;
import java.util.Collection;
import java.util.function.Function;
import redis.clients.jedis.Jedis;

/** What an order must do, whichever faults it meets. */
final class ShopInvariants {
  static final Sql DB = Sql.at("jdbc:postgresql://${db.address}/postgres", "postgres", "postgres");

  static final Actions ORDERS = orders(node -> node.stub("pay", PaymentStub.class));

  /** {@code pay} finds the payment provider of the stack that is being checked. */
  static Actions orders(Function<Node, PaymentStub> pay) {
    return Actions.of("order", (http, id) -> http.post("/orders/" + id))
        .always(DB.noRows("select * from stock where units < 0"))
        .eventually(
            exactlyOnce("charges", node -> pay.apply(node).charges())
                .compensatedBy("refunds", node -> pay.apply(node).refunds()),
            exactlyOnce(DB.ids("select order_id from sales")),
            exactlyOnce(DB.ids("select order_id from shipments")),
            exactlyOnce(DB.ids("select order_id from invoices")))
        .eventually(ShopInvariants::cachedAsUnshipped);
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

  private ShopInvariants() {}
}

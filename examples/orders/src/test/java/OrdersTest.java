import static dev.ordeal.workloads.Effect.exactlyOnce;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.Experiments;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.jdbc.Sql;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OrdealExtension.class)
class OrdersTest {
  static final String DB_URL = "jdbc:postgresql://${db.address}/postgres?user=postgres";

  static final Service APP =
      Service.java("app", OrderServer.class)
          .dependsOn(Service.postgres("db"))
          .arguments("${host}", "${port}")
          .environment("DB_URL", DB_URL);

  static final Actions ORDERS =
      Actions.of("order", (http, id) -> http.post("/orders/" + id))
          .eventually(
              exactlyOnce(Sql.at(DB_URL).ids("select id from orders")),
              exactlyOnce(Sql.at(DB_URL).ids("select order_id from shipments")));

  @TestFactory
  Stream<DynamicTest> every_order_is_shipped(Trial trial) {
    return Experiments.of(
        trial.on(Stack.of(APP)).workload(ORDERS).recovery(ofSeconds(10)).copies(4));
  }
}

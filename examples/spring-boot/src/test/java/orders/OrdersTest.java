package orders;

import static dev.ordeal.workloads.Effect.exactlyOnce;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.Experiments;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.jdbc.Sql;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OrdealExtension.class)
class OrdersTest {
  static final String DB_URL = "jdbc:postgresql://${db.address}/postgres?user=postgres";

  static final Service WAREHOUSE =
      Service.stub("warehouse", WarehouseStub::new, WarehouseStub::address).http();

  static final Service APP =
      Service.java("app", OrdersApplication.class)
          .dependsOn(Service.postgres("db"), WAREHOUSE)
          .arguments("--server.address=${host}", "--server.port=${port}")
          .environment("SPRING_DATASOURCE_URL", DB_URL)
          .environment("WAREHOUSE_URL", "http://${warehouse.address}")
          .startTimeout(ofSeconds(120));

  static final Actions ORDERS =
      Actions.of("order", (http, id) -> http.post("/orders").json(Map.of("customer", "c-" + id)))
          .generatesId("id")
          .matchedBy(Sql.at(DB_URL).rows("select id, customer from orders"))
          .eventually(
              exactlyOnce(
                  "shipments", node -> node.stub("warehouse", WarehouseStub.class).shipments()));

  @TestFactory
  Stream<DynamicTest> every_order_is_shipped_once(Trial trial) {
    return Experiments.of(
        trial.on(Stack.of(APP)).workload(ORDERS).recovery(ofSeconds(20)).copies(2));
  }
}

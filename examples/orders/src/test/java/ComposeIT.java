import static dev.ordeal.workloads.Effect.exactlyOnce;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Compose;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.Experiments;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.harness.junit.RequiresContainers;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.jdbc.Sql;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;

@RequiresContainers
@ExtendWith(OrdealExtension.class)
class ComposeIT {
  static final Sql DB = Sql.at("jdbc:postgresql://${db.address}/postgres", "postgres", "secret");

  static final Actions ORDERS =
      Actions.of("order", (http, id) -> http.post("/orders/" + id))
          .eventually(
              exactlyOnce(DB.ids("select id from orders")),
              exactlyOnce(DB.ids("select order_id from shipments")));

  @TestFactory
  Stream<DynamicTest> every_order_is_shipped(Trial trial) {
    Stack stack = Compose.file(Path.of("compose.yaml")).stack("app");
    return Experiments.of(trial.on(stack).workload(ORDERS).recovery(ofSeconds(10)).quick());
  }
}

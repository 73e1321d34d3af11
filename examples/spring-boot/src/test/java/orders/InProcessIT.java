package orders;

import static dev.ordeal.workloads.Effect.exactlyOnce;
import static java.time.Duration.ofSeconds;
import static org.springframework.boot.test.context.SpringBootTest.WebEnvironment.RANDOM_PORT;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.FaultLink;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.Experiments;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.harness.junit.RequiresContainers;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.jdbc.Sql;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.testcontainers.postgresql.PostgreSQLContainer;

@RequiresContainers
@ExtendWith(OrdealExtension.class)
@SpringBootTest(webEnvironment = RANDOM_PORT, properties = "server.address=127.0.0.1")
@DirtiesContext
class InProcessIT {
  static final String DB_URL = "jdbc:postgresql://%s/postgres?user=postgres&password=test";

  static final PostgreSQLContainer POSTGRES =
      new PostgreSQLContainer("postgres:17").withDatabaseName("postgres").withUsername("postgres");
  static WarehouseStub warehouse;

  static final FaultLink TO_DB = FaultLink.between("app", Service.container("db", POSTGRES));
  static final FaultLink TO_WAREHOUSE =
      FaultLink.between("app", Service.running("warehouse", () -> warehouse.address()).http());

  @DynamicPropertySource
  static void connect(DynamicPropertyRegistry properties) throws IOException {
    warehouse = new WarehouseStub();
    POSTGRES.start();
    properties.add("spring.datasource.url", () -> DB_URL.formatted(TO_DB.address()));
    properties.add("warehouse.url", () -> "http://" + TO_WAREHOUSE.address());
  }

  @TestFactory
  Stream<DynamicTest> every_order_is_shipped_once(Trial trial, @LocalServerPort int port) {
    Service app =
        Service.running("app", () -> "127.0.0.1:" + port).dependsOn(TO_DB).dependsOn(TO_WAREHOUSE);
    Sql db = Sql.at(DB_URL.formatted("${db.address}"));
    Actions orders =
        Actions.of("order", (http, id) -> http.post("/orders").json(Map.of("customer", "c-" + id)))
            .generatesId("id")
            .matchedBy(db.rows("select id, customer from orders"))
            .eventually(exactlyOnce("shipments", () -> warehouse.shipments()));
    return Experiments.of(trial.on(Stack.of(app)).workload(orders).recovery(ofSeconds(20)).quick());
  }

  @AfterAll
  static void stop() {
    TO_DB.close();
    TO_WAREHOUSE.close();
    POSTGRES.stop();
    warehouse.close();
  }
}

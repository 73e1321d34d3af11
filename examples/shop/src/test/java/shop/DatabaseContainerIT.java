package shop;

import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.harness.junit.RequiresContainers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testcontainers.postgresql.PostgreSQLContainer;

/** Runs the same trial with a Testcontainers database. The shop and Redis are still processes. */
@RequiresContainers
@ExtendWith(OrdealExtension.class)
class DatabaseContainerIT {
  @Test
  void the_shop_works_with_a_database_container(Trial trial) {
    PostgreSQLContainer postgres = Containers.postgres();
    var db = Service.container("db", postgres);
    var stack = ShopServices.stack(Bug.NONE).with(db);
    trial
        .on(stack)
        .workload(ShopInvariants.ORDERS)
        .allExperiments()
        .time(ofSeconds(60))
        .run()
        .assertValid();
  }
}

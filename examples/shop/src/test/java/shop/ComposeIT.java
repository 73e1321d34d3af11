package shop;

import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Compose;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.harness.junit.RequiresContainers;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the same trial on the containers of {@code compose.yaml}. */
@RequiresContainers
@ExtendWith(OrdealExtension.class)
class ComposeIT {
  @Test
  void the_correct_shop_keeps_its_invariants(Trial trial) {
    trial
        .on(stack(Bug.NONE))
        .workload(ShopInvariants.ORDERS)
        .allExperiments()
        .time(ofSeconds(60))
        .run()
        .assertValid();
  }

  @Test
  void a_dual_write_loses_shipments(Trial trial) {
    trial
        .on(stack(Bug.DUAL_WRITE))
        .workload(ShopInvariants.ORDERS)
        .allExperiments()
        .failFast()
        .run()
        .assertAnomaly(Set.of("lost-effect", "partial-effect"));
  }

  static Stack stack(Bug bug) {
    return Compose.file(Path.of("compose.yaml"))
        .environment("SHOP_BUG", bug.name())
        .stack("app")
        .with("app", app -> app.dependsOn(ShopServices.PAY).readyAt("/health"))
        .with("app", app -> app.environment("SHOP_PAYMENTS", "http://${pay.address}"));
  }
}

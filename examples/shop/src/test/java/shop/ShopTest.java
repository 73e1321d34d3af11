package shop;

import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.junit.OrdealExtension;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;

/** Runs the shop, PostgreSQL and Redis as processes. {@link DetectionTable} runs every bug. */
@ExtendWith(OrdealExtension.class)
@Execution(CONCURRENT)
class ShopTest {
  @Test
  void the_correct_shop_keeps_its_invariants(Trial trial) {
    run(trial, Bug.NONE).assertValid();
  }

  @Test
  void a_dual_write_loses_shipments(Trial trial) {
    // The anomaly depends on whether the order was acknowledged before the crash.
    run(trial, Bug.DUAL_WRITE).assertAnomaly(Set.of("lost-effect", "partial-effect"));
  }

  static Run run(Trial trial, Bug bug) {
    var stack = ShopTrial.stack(Service.postgres("db"), Service.redis("redis"), bug);
    return ShopTrial.of(trial, stack).failFast().run();
  }
}

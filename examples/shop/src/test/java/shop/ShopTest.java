package shop;

import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.Experiments;
import dev.ordeal.harness.junit.OrdealExtension;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;

@ExtendWith(OrdealExtension.class)
@Execution(CONCURRENT)
class ShopTest {
  static Trial shop(Trial trial, Bug bug) {
    return trial.on(ShopServices.stack(bug)).workload(ShopInvariants.ORDERS).failFast();
  }

  @TestFactory
  Stream<DynamicTest> the_correct_shop_keeps_its_invariants(Trial trial) {
    return Experiments.of(shop(trial, Bug.NONE));
  }

  @Test
  void a_dual_write_loses_shipments(Trial trial) {
    // The anomaly depends on whether the order was acknowledged before the crash.
    var anomalies = Set.of("lost-effect", "partial-effect");
    shop(trial, Bug.DUAL_WRITE).allExperiments().run().assertAnomaly(anomalies);
  }
}

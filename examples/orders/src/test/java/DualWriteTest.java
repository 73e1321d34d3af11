import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Shows that the trial of {@link OrdersTest} can fail, by switching the bug on. */
@ExtendWith(OrdealExtension.class)
class DualWriteTest {
  @Test
  void loses_shipments(Trial trial) {
    trial
        .on(Stack.of(OrdersTest.APP.environment("DUAL_WRITE", "true")))
        .workload(OrdersTest.ORDERS)
        .allExperiments()
        .failFast()
        .recovery(ofSeconds(10))
        .run()
        .assertAnomaly("partial-effect");
  }
}

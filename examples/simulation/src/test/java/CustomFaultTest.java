import static dev.ordeal.nemesis.Fault.pause;
import static dev.ordeal.nemesis.Targets.one;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.RpcClient;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.workloads.Locks;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the custom fault that the manual shows. */
class CustomFaultTest {
  @RegisterExtension
  static final OrdealExtension ORDEAL =
      OrdealExtension.on(SimulatedBackend.of(1, name -> new SimulatedLockTest.LockNode()));

  private static final Workload LOCK = Locks.exclusive(RpcClient.connector(ofMillis(200)));

  @Test
  void runs_together_with_a_built_in_fault(Trial trial) {
    var block = new Fault("block-inbound", "unblock-inbound", Map.of("node", "n1"));
    var plan =
        Plan.together(
            block.every(ofSeconds(5)).lasting(ofSeconds(1)),
            pause(one()).every(ofSeconds(5)).lasting(ofMillis(500)).after(ofSeconds(1)));
    var run = trial.workload(LOCK).faults(new CustomPlan(plan, InboundBlock::new)).run();
    run.assertValid();

    var faults = run.verdict().evidence().faults();
    assertEquals(Set.of("block-inbound", "pause"), faults.keySet());
    for (var fault : faults.values()) {
      assertEquals(4, fault.applied());
      assertEquals(4, fault.bit(), "confirmed");
      assertEquals(4, fault.healed());
    }
  }
}

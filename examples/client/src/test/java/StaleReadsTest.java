import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Shows that the trial of {@link KvTest} can fail, by switching the bug on. */
@ExtendWith(OrdealExtension.class)
class StaleReadsTest {
  @Test
  void are_found(Trial trial) {
    trial
        .on(Stack.of(KvTest.KV.environment("STALE_READS", "true")))
        .workload(KvTest.REGISTERS)
        .allExperiments()
        .failFast()
        .run()
        .assertAnomaly("stale-read");
  }
}

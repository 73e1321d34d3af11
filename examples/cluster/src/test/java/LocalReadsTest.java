import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Shows that the trial of {@link EtcdTest} can fail, by reading from the local replica. */
@ExtendWith(OrdealExtension.class)
class LocalReadsTest {
  @Test
  void are_stale(Trial trial) {
    trial
        .on(Stack.of(Etcd.CLUSTER))
        .workload(Etcd.registers(true))
        .allExperiments()
        .failFast()
        .run()
        .assertAnomaly("stale-read");
  }
}

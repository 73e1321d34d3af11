import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OrdealExtension.class)
class DamagedFilesTest {
  @Test
  void one_damaged_node_can_lose_writes(Trial trial) {
    trial
        .on(Stack.of(Etcd.CLUSTER.toleratesFileDamage()))
        .workload(Etcd.registers(false))
        .forbidLogLine("^panic: ")
        .allExperiments()
        .run()
        .assertAnomaly(Set.of("lost-write", "stale-read"));
  }
}

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.Experiments;
import dev.ordeal.harness.junit.OrdealExtension;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OrdealExtension.class)
class EtcdTest {
  @TestFactory
  Stream<DynamicTest> keys_are_linearizable(Trial trial) {
    return Experiments.of(trial.on(Stack.of(Etcd.CLUSTER)).workload(Etcd.registers(false)));
  }
}

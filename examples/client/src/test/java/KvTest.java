import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.Experiments;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.Stores;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OrdealExtension.class)
class KvTest {
  static final Service KV =
      Service.java("kv", KvServer.class)
          .replicas(3)
          .arguments("${number}", "${host}", "${port}", "${kv-1.host}", "${kv-1.port}")
          .probe(Question.saying("PING\n").answered("PONG"));

  static final Outcomes OUTCOMES =
      Outcomes.standard()
          .within(ofSeconds(2))
          .fail(KvClient.UnavailableException.class)
          .reads("read");

  static final Workload REGISTERS =
      Stores.of(OUTCOMES.connector(KvTest::connect)).pace(50, 10).linearizable();

  static Client connect(Node node) throws IOException {
    var kv = new KvClient(node.address(), 1000);
    return Client.on("read", op -> op.ok(Arrays.asList(input(op, 0), kv.get(input(op, 0)))))
        .does("write", op -> kv.put(input(op, 0), input(op, 1)))
        .closing(kv);
  }

  /** The input of a read is [key nil], and that of a write is [key value]. */
  static long input(Op op, int index) {
    return (Long) ((List<?>) op.value()).get(index);
  }

  @TestFactory
  Stream<DynamicTest> keys_are_linearizable(Trial trial) {
    return Experiments.of(trial.on(Stack.of(KV)).workload(REGISTERS).quick());
  }
}

import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.client.http.HttpSession;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.Experiments;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Counters;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OrdealExtension.class)
class CounterTest {
  static final Stack STACK =
      Stack.of(
          Service.java("counter", CounterServer.class)
              .arguments("${host}", "${port}")
              .readyAt("/count"));

  static final Workload COUNTER =
      Counters.of(Http.within(ofSeconds(1)).connector(CounterTest::client)).growing().exact();

  static Client client(HttpSession http) {
    return Client.on("increment", op -> http.post("/add").idempotencyKey().complete(op))
        .on("read", op -> http.get("/count").complete(op));
  }

  @TestFactory
  Stream<DynamicTest> keeps_its_count(Trial trial) {
    return Experiments.of(trial.on(STACK).workload(COUNTER).quick());
  }
}

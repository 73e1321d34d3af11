import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Targets.one;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.client.http.HttpSession;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Counters;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class CounterTest {
  @RegisterExtension
  static final OrdealExtension ORDEAL =
      OrdealExtension.on(
          ProcessBackend.of(
              1,
              JavaCommand.of(CounterServer.class)
                  .arguments(place -> List.of(place.listen().host(), "" + place.listen().port()))));

  static final Workload COUNTER =
      Counters.of(Http.within(ofSeconds(1)).connector(CounterTest::client)).growing().exact();

  static Client client(HttpSession http) {
    return Client.on("increment", op -> http.post("/add").idempotencyKey().complete(op))
        .on("read", op -> http.get("/count").complete(op));
  }

  @Test
  void keeps_its_count_when_it_is_killed(Trial trial) {
    var crashes = kill(one()).every(ofSeconds(5)).lasting(ofMillis(200));
    trial.workload(COUNTER).faults(crashes).time(ofSeconds(12)).run().assertValid();
  }
}

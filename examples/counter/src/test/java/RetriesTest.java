import static dev.ordeal.nemesis.Fault.slow;
import static dev.ordeal.nemesis.Shape.CLIENTS;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.client.http.Retries;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Counters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OrdealExtension.class)
class RetriesTest {
  static final Http SHORT_TIMEOUT = Http.within(ofMillis(300)).retrying(Retries.upTo(3));

  @Test
  void counts_once_when_clients_try_again(Trial trial) {
    var counter = Counters.of(SHORT_TIMEOUT.connector(CounterTest::client)).growing().exact();
    var lags = slow(CLIENTS, ofMillis(400)).every(ofSeconds(3)).lasting(ofSeconds(1));
    trial
        .on(CounterTest.STACK)
        .workload(counter)
        .faults(lags)
        .time(ofSeconds(6))
        .run()
        .assertValid();
  }
}

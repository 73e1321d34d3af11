import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OrdealExtension.class)
class RecoveryTest {
  @Test
  void the_counter_is_back_within_30_seconds(Trial trial) {
    Run run =
        trial.on(CounterTest.STACK).workload(CounterTest.COUNTER).allExperiments().quick().run();
    run.assertValid().recoversWithin(ofSeconds(30)).assertNoCrashes();
  }
}

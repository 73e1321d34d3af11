import static java.time.Duration.ofMinutes;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OrdealExtension.class)
class SweepTest {
  @Test
  void the_counter_survives_a_fault_at_each_point(Trial trial) {
    trial
        .on(CounterTest.STACK)
        .workload(CounterTest.COUNTER)
        .faults(Plan.sweep())
        .time(ofMinutes(5))
        .run()
        .assertValid();
  }
}

import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Fault.pause;
import static dev.ordeal.nemesis.Targets.one;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.RpcClient;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Locks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OrdealExtension.class)
class SeedsTest {
  static Trial lock(Trial trial) {
    return trial
        .on(SimulatedBackend.of(1, name -> new SimulatedLockTest.LockNode()))
        .workload(Locks.exclusive(RpcClient.connector(ofSeconds(3))))
        .concurrency(3)
        .time(ofSeconds(6));
  }

  @Test
  void pauses_never_break_the_lock(Trial trial) {
    Trial paused = lock(trial).faults(pause(one()).every(ofSeconds(2)));
    Seeds.configured().assertValid(paused);
  }

  @Test
  void kills_nearly_always_break_it(Trial trial) {
    Trial killed = lock(trial).faults(kill(one()).every(ofSeconds(2)));
    Seeds.of("1-10").assertAnomaly(killed, "mutual-exclusion", 0.9);
  }
}

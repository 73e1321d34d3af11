package dev.ordeal.systems.lock;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Simulations;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the lock trials in simulation with several seeds. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class LockSeedsTrial {
  private static final double NEARLY_ALWAYS = 0.95;

  @Test
  void simulated_buggy_locks_are_invalid(Trial trial) {
    assertInvalid(trial, Clusters::simulated);
  }

  @Test
  void simulated_correct_locks_are_valid(Trial trial) {
    Simulations.assertValid(LockTrials.fenced(trial.on(Clusters.simulated("lock-fenced"))));
  }

  @Test
  void simulated_correct_locks_are_valid_under_everything(Trial trial) {
    var lock = Clusters.simulatedUnreliable("lock-fenced");
    Simulations.assertValid(LockTrials.everything(trial.on(lock)));
  }

  @Test
  void simulated_correct_locks_are_valid_under_power_loss(Trial trial) {
    Simulations.assertValid(LockTrials.onDisks(trial.on(Clusters.simulated("lock-fenced"))));
  }

  @Test
  void simulated_correct_locks_are_valid_under_disk_faults(Trial trial) {
    Simulations.assertValid(LockTrials.onBadDisks(trial.on(Clusters.simulated("lock-fenced"))));
  }

  private static void assertInvalid(Trial trial, Function<String, Backend> backends) {
    var local = LockTrials.local(trial.on(backends.apply("lock-local")));
    Simulations.seeds().assertAnomaly(local, "mutual-exclusion", NEARLY_ALWAYS);
    var lease = LockTrials.lease(trial.on(backends.apply("lock-lease")));
    Simulations.seeds().assertAnomaly(lease, "stale-token-write", NEARLY_ALWAYS);
  }
}

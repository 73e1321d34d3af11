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
@Tag("long")
@ExtendWith(OrdealExtension.class)
class LockSeedsTrial {
  private static final double NEARLY_ALWAYS = 0.95;

  @Test
  void simulated_flawed_locks_are_convicted(Trial trial) {
    convict(trial, Clusters::simulated);
  }

  @Test
  void simulated_sound_locks_are_acquitted(Trial trial) {
    Simulations.assertValid(LockTrials.fenced(trial.on(Clusters.simulated("lock-fenced"))));
  }

  @Test
  void simulated_sound_locks_are_acquitted_under_everything(Trial trial) {
    var lock = Clusters.simulatedUnreliable("lock-fenced");
    Simulations.assertValid(LockTrials.everything(trial.on(lock)));
  }

  @Test
  void simulated_sound_locks_on_disks_that_lose_power_are_acquitted(Trial trial) {
    Simulations.assertValid(LockTrials.onDisks(trial.on(Clusters.simulated("lock-fenced"))));
  }

  @Test
  void simulated_sound_locks_on_disks_that_fail_are_acquitted(Trial trial) {
    Simulations.assertValid(LockTrials.onBadDisks(trial.on(Clusters.simulated("lock-fenced"))));
  }

  private static void convict(Trial trial, Function<String, Backend> world) {
    var local = LockTrials.local(trial.on(world.apply("lock-local")));
    Simulations.seeds().assertAnomaly(local, "mutual-exclusion", NEARLY_ALWAYS);
    var lease = LockTrials.lease(trial.on(world.apply("lock-lease")));
    Simulations.seeds().assertAnomaly(lease, "stale-token-write", NEARLY_ALWAYS);
  }
}

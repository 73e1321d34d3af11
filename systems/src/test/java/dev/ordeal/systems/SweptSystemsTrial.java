package dev.ordeal.systems;

import static java.time.Duration.ofMinutes;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.systems.commit.CommitTrials;
import dev.ordeal.systems.lock.LockTrials;
import dev.ordeal.systems.ring.RingTrials;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The correct systems, as processes, pass a sweep of their I/O points. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class SweptSystemsTrial {

  @Test
  void lock(Trial trial) {
    sweep(LockTrials.everything(trial.on(Clusters.processes("lock-fenced"))));
  }

  @Test
  void ring(Trial trial) {
    sweep(RingTrials.everything(trial.on(Clusters.processes("ring-atomic"))));
  }

  @Test
  void two_phase_commit(Trial trial) {
    sweep(CommitTrials.everything(trial.on(Clusters.processes("2pc-durable"))).get(0));
  }

  private static void sweep(Trial trial) {
    // The final phase reads every key of a long run on every node.
    var swept = trial.faults(Plan.sweep()).pace(0.2).time(ofMinutes(12)).recovery(ofMinutes(3));
    Seeds.configured(1).assertValid(swept);
  }
}

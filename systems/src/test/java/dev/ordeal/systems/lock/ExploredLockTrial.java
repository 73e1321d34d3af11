package dev.ordeal.systems.lock;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.harness.junit.RequiresContainers;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.explore.Exploration;
import dev.ordeal.systems.Clusters;
import dev.ordeal.workloads.Elections;
import dev.ordeal.workloads.Locks;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Exploration and timelines on real nodes. */
@ExtendWith(OrdealExtension.class)
@Tag("benchmark")
class ExploredLockTrial {

  private static Trial locks(Trial trial) {
    return trial.workload(Locks.fenced(Clusters.CLIENT, ofMillis(500))).time(ofSeconds(6));
  }

  @Test
  void a_timeline_isolates_the_process_that_fired_its_trigger(Trial trial) {
    var plan =
        Plan.parse("timeline [ at 0 s, when there is a leader: partition it|rest, for 1 s ]");
    var run =
        trial
            .time(ofSeconds(6))
            .on(Clusters.processes("raft"))
            .workload(Elections.terms(Clusters.CLIENT, ofSeconds(10)))
            .faults(plan)
            .run();
    assertThat(run.assertNoViolation().verdict().evidence().faults().get("partition").applied())
        .isEqualTo(1);
  }

  @Test
  void a_failure_of_processes_is_found_and_shrunk(Trial trial) {
    var found =
        Exploration.of(locks(trial).on(Clusters.processes("lock-lease")))
            .atMostRuns(40)
            .shrinkWithin(ofMinutes(2))
            .run(ofHours(1))
            .assertFailure();
    assertThat(found.text()).containsPattern("failed again in \\d of \\d runs|not shrunk");
  }

  @Test
  @RequiresContainers
  void the_correct_lock_is_valid_in_containers(Trial trial) {
    Exploration.of(locks(trial).on(Clusters.containers("lock-fenced")))
        .atMostRuns(4)
        .run(ofHours(1))
        .assertValid();
  }
}

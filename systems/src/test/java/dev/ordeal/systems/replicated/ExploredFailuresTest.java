package dev.ordeal.systems.replicated;

import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Systems;
import dev.ordeal.systems.ring.RingTrials;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Regression tests of the replicated store, as exploration printed them. */
@Tag("ci")
@ExtendWith(OrdealExtension.class)
class ExploredFailuresTest {

  @Test
  void a_crash_that_keeps_a_snapshot_but_not_its_entries_loses_no_write(Trial trial) {
    var nodes = Clusters.unreliable(Clusters.simulated("raft", Map.of("snapshot-entries", "20")));
    var plan =
        Plan.parse(
            """
            timeline [
              at 0 s: drop-messages everybody * 0.035, for 100 s
              at 165 ms: kill n1,n3,n4,n5, for 200 ms
              at 1184 ms: kill n1,n3,n4, for 20 ms
              at 2477 ms: kill n1,n2,n3,n4, for 20 ms
              at 4266 ms: slow-sync n2,n3,n5 584 ms, for 5530 ms
              at 9737 ms: slow-sync n5 388 ms, for 92 ms
              at 9800 ms: slow-sync n1,n2,n3,n4 584 ms, for 5 s
              at 9829 ms: kill n5, for 24 ms
              at 9858 ms: kill n1,n3,n4, for 17 ms
            ]\
            """);
    StoreTrials.everything(trial.on(RingTrials.changingMeanwhile(nodes)))
        .seed(3039912000L)
        .concurrency(19)
        .pace(0.022)
        .time(ofSeconds(14))
        .faults(plan)
        .run()
        .assertNoViolation();
  }

  @Test
  void a_duplicated_request_is_not_both_rejected_and_executed(Trial trial) {
    assertNoViolationInAnySeed(
        trial,
        """
        at 1 s: repeat-messages everybody ask 1, for 3 s
        at 1 s: drop-messages everybody vote 1, for 1400 ms
        at 1 s: kill leader, for 1 ms
        """);
  }

  @Test
  void a_restarted_leader_does_not_disown_a_request_that_it_took_before(Trial trial) {
    assertNoViolationInAnySeed(
        trial,
        """
        at 1 s: repeat-messages everybody ask 1, for 2 s
        at 1 s: drop-messages everybody told 1, for 2 s
        at 1 s: drop-messages everybody vote 1, for 2 s
        at 1 s, when all reaches "send told": kill it, for 1 ms
        """);
  }

  @Test
  void a_late_command_of_an_earlier_incarnation_does_not_lock_a_node_out(Trial trial) {
    assertNoViolationInAnySeed(
        trial,
        """
        at 0 s: hold-messages n1->rest ask 1, for 2 s
        at 0 s, when n1 reaches "send ask": kill it, for 1 ms
        """);
  }

  @Test
  void a_leader_whose_removal_is_uncommitted_stands_for_election(Trial trial) {
    assertNoViolationInAnySeed(
        trial,
        """
        at 0 s, when all reaches "lead": leave it, for 5 s
        at 1 ms, when all reaches "lead", after 50 ms: drop-messages it->rest append 1, for 5 s
        at 1 ms, when all reaches "lead", after 60 ms: leave it, for 5 s
        """);
  }

  /** Runs Raft with several seeds, of which some reach the state that the steps aim at. */
  private static void assertNoViolationInAnySeed(Trial trial, String steps) {
    var nodes = Clusters.simulated(3, Systems.named("raft", Map.of()));
    for (long seed = 1; seed <= 20; seed++) {
      StoreTrials.everything(trial.on(RingTrials.changingMeanwhile(nodes)))
          .seed(seed)
          .concurrency(6)
          .contention(100)
          .pace(0.04)
          .time(ofSeconds(4))
          .faults(Plan.parse("timeline [" + steps + "]"))
          .run()
          .assertNoViolation();
    }
  }
}

package dev.ordeal.systems.experiments;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.timeline.PassedCheck;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.history.History;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.ring.RingClient;
import dev.ordeal.workloads.Stores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the quick list on processes, because each experiment of a simulation runs alone. */
@Tag("ci")
@ExtendWith(OrdealExtension.class)
class ChainedHandoversTest {
  @Test
  void two_handovers_share_one_read_back_and_keep_their_goals(Trial trial) {
    Run run =
        trial
            .on(Clusters.processes("raft"))
            .workload(Stores.of(RingClient.connector()).pace(50, 10).linearizable())
            .quick()
            .exclude("cluster: kill *", "two handovers suffice")
            .exclude("cluster: replace *", "two handovers suffice")
            .exclude("cluster: split *", "two handovers suffice")
            .run()
            .assertValid();

    History history = run.history();
    var steps = Events.all(history, RunEvent.Step.class).map(one -> one.op().index()).toList();
    assertThat(run.experiments())
        .filteredOn(one -> one.status() == Status.PASSED)
        .extracting(ExperimentResult::name)
        .containsExactly("baseline", "cluster: isolate the leader", "cluster: pause the leader");
    assertThat(run.details()).containsPattern("pause the leader \\(n\\d led after");
    assertThat(PassedCheck.in(history))
        .filteredOn(check -> check.began() > steps.get(0))
        .singleElement()
        .matches(check -> check.began() > steps.get(1));
  }
}

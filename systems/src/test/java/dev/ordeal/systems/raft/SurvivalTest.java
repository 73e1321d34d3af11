package dev.ordeal.systems.raft;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Systems;
import dev.ordeal.systems.port.NodeProgram;
import dev.ordeal.systems.ring.RingClient;
import dev.ordeal.testing.ExperimentSelection;
import dev.ordeal.workloads.Stores;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@link Trial#survivesLossOf} on a simulated Raft, and on defects of its availability. */
@Tag("ci")
class SurvivalTest {
  private static final String KILL = "cluster: kill the leader";
  private static final String BRIDGE = "cluster: partition with a bridge";
  private static final String ONE_WAY = "cluster: drop the data to a follower";
  private static final RaftOptions OPTIONS =
      new RaftOptions(Integer.MAX_VALUE, ofMillis(50), ofMillis(300), ofSeconds(1), 1_000);
  private static final Supplier<NodeProgram> CORRECT = Systems.named("raft", Map.of());

  @TempDir private Path folder;

  /** A node that receives nothing then deposes each leader. */
  private static final class WithoutPreVote extends Rules {
    @Override
    boolean preVote() {
      return false;
    }
  }

  private Trial trial(int nodes, Supplier<NodeProgram> programs) {
    return Trial.named("survival")
        .seed(1)
        .store(RunStore.at(folder).withoutReports())
        .quiet()
        .on(Clusters.simulated(nodes, programs))
        .workload(Stores.of(RingClient.connector()).pace(50, 10).linearizable());
  }

  private Trial list(int nodes, Supplier<NodeProgram> programs) {
    return trial(nodes, programs).allExperiments();
  }

  private static Run named(String experiment, Trial list) {
    return ExperimentSelection.only(experiment, list::run);
  }

  private static List<String> with(Status status, Run run) {
    var own = run.experiments().stream().skip(1).filter(one -> one.status() == status);
    return own.map(ExperimentResult::name).toList();
  }

  @Test
  void a_correct_cluster_survives_and_the_stored_verdict_has_its_worst_outage() {
    Run run = list(3, CORRECT).survivesLossOf(1, ofSeconds(3)).run().assertValid();

    assertThat(run.details().lines().filter(line -> line.contains("survived with an outage")))
        .anyMatch(line -> line.contains(KILL + " ("))
        .anyMatch(line -> line.contains(BRIDGE))
        .noneMatch(line -> line.contains("a majority"));
    assertThat(StoredRun.open(run.directory()).text())
        .containsPattern("worst: +longest outage [0-9.]+ s, in cluster: ")
        .containsPattern("[4-9] changes of leader, in cluster: ");
  }

  @Test
  void without_a_successor_the_cluster_is_unavailable_only_if_it_must_survive() {
    Trial list = list(2, CORRECT);
    Run undeclared = named(KILL, list);
    Run declared = named(KILL, list.survivesLossOf(1)).assertAnomaly("unavailable");

    assertThat(undeclared.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(undeclared.text()).contains(".survivesLossOf(1)", ".neverFailsOver()");
    assertThat(with(Status.FAILED, declared)).containsExactly(KILL);
    assertThat(declared.text())
        .containsIgnoringWhitespaces("must survive the loss of n", "succeeded at the other nodes")
        .doesNotContain("goal-missed");
  }

  @Test
  void a_leadership_that_never_settles_is_an_anomaly_that_can_be_accepted() {
    Trial list = list(3, () -> new RaftNode(OPTIONS, new WithoutPreVote()));
    Run run = named(ONE_WAY, list.survivesLossOf(1)).assertAnomaly("unavailable");
    Run accepted = named(ONE_WAY, list.survivesLossOf(1).accept(ONE_WAY, "unavailable", "known"));

    named(ONE_WAY, list).assertValid();
    assertThat(with(Status.FAILED, run)).containsExactly(ONE_WAY);
    assertThat(with(Status.ACCEPTED, accepted.assertValid())).containsExactly(ONE_WAY);
  }

  @Test
  void a_follower_whose_links_flap_must_not_keep_deposing_the_leader() {
    String flap = "cluster: flap the links of a follower";
    Trial buggy = list(3, () -> new RaftNode(OPTIONS, new WithoutPreVote())).survivesLossOf(1);

    assertThat(named(flap, buggy).assertAnomaly("unavailable").text())
        .containsIgnoringWhitespaces("during the fault, and kept changing");
    assertThat(named(flap, list(3, CORRECT).survivesLossOf(1)).assertValid().details())
        .containsPattern(flap + " \\(outlasted the reaction time of [0-9.]+ s, survived");
  }

  @Test
  void the_quorum_needs_the_follower_after_its_catch_up() {
    String crash = "cluster: kill the leader while a follower catches up";

    assertThat(named(crash, list(3, CORRECT).survivesLossOf(1)).assertValid().details())
        .containsPattern(crash + ".*survived");
    assertThat(named(crash, list(3, CORRECT)).assertValid().details()).doesNotContain("survived");
  }

  @Test
  void an_outage_may_not_exceed_its_declared_limit() {
    Run run = named(KILL, list(3, CORRECT).survivesLossOf(1, ofMillis(100)));

    assertThat(run.assertAnomaly("unavailable").text())
        .containsIgnoringWhitespaces("limit is 0.1 s");
  }

  @Test
  void the_keys_of_the_lost_node_must_be_served_too() {
    Trial list = list(5, Systems.named("ring-modulo", Map.of())).neverFailsOver();

    Run run = named("cluster: isolate n1 for 12 s", list.survivesLossOf(1));
    assertThat(run.verdict().anomalies()).anyMatch(one -> one.name().equals("unavailable"));
  }

  @Test
  void exactly_the_declared_loss_is_tested() {
    String split = "cluster: split into halves";
    String pair = "cluster: kill 2 nodes";

    assertThat(named(split, list(5, CORRECT).survivesLossOf(1)).details())
        .doesNotContainPattern(split + ".*survived");
    assertThat(named(pair, list(5, CORRECT).survivesLossOf(2)).assertValid().details())
        .containsPattern(pair + ".*survived");
    named(pair, list(3, CORRECT).survivesLossOf(2)).assertAnomaly("unavailable");
  }

  @Test
  void a_loss_whose_other_nodes_have_no_clients_is_not_survived() {
    Trial list = list(3, Systems.named("ring-atomic", Map.of())).concurrency(1).neverFailsOver();

    Run run = named("cluster: isolate n1 for 12 s", list.survivesLossOf(1));
    assertThat(run.text()).contains("goal-missed:cluster/survival");
  }

  @Test
  void a_run_that_leaves_out_the_declared_loss_is_inconclusive() {
    Trial single = list(5, CORRECT).quick().exclude("cluster: kill 2 nodes", "slow");
    Trial pairs = single.exclude("cluster: split into halves", "slow").survivesLossOf(2);
    Run run = pairs.run();

    assertThat(run.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(StoredRun.open(run.directory()).text())
        .containsIgnoringWhitespaces("survives the loss of 2 nodes, because no such experiment");
    single.survivesLossOf(1).run().assertValid();
    pairs.waive("goal-missed:cluster/survival").run().assertValid();
  }

  @Test
  void a_declaration_that_nothing_would_test_is_rejected() {
    assertThatIllegalStateException()
        .isThrownBy(trial(3, CORRECT).faults(Plan.calm()).survivesLossOf(1)::run)
        .withMessageContaining("survivesLossOf");
    assertThatThrownBy(list(1, CORRECT).survivesLossOf(1)::run)
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("add replicas");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> trial(3, CORRECT).survivesLossOf(0))
        .withMessageContaining("must be positive");
  }
}

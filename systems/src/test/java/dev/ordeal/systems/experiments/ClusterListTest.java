package dev.ordeal.systems.experiments;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.PassedCheck;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.history.History;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Systems;
import dev.ordeal.systems.port.Host;
import dev.ordeal.systems.port.Message;
import dev.ordeal.systems.port.NodeProgram;
import dev.ordeal.systems.ring.RingClient;
import dev.ordeal.workloads.Locks;
import dev.ordeal.workloads.Stores;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the list of experiments on simulated clusters. */
@Tag("ci")
class ClusterListTest {
  private static final String ISOLATION = "cluster: isolate the leader";

  @TempDir private Path folder;
  private Trial trial;

  @BeforeEach
  void store() {
    trial =
        Trial.named("list")
            .seed(1)
            .store(RunStore.at(folder.resolve("runs")).withoutReports())
            .quiet();
  }

  private static List<String> names(String system, Trial trial) {
    Run baseline = ExampleCluster.simulated(system, trial).exclude("*", "only listed").run();
    assertThat(baseline.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    return baseline.experiments().stream().skip(1).map(ExperimentResult::name).toList();
  }

  private static Trial only(Trial list, String... wanted) {
    return only("raft", list, wanted);
  }

  private static Trial only(String system, Trial list, String... wanted) {
    Trial narrowed = list;
    for (String name : names(system, list)) {
      narrowed = List.of(wanted).contains(name) ? narrowed : narrowed.exclude(name, "not needed");
    }
    return narrowed;
  }

  private static List<String> with(Status status, Run run) {
    return run.experiments().stream()
        .filter(one -> one.status() == status)
        .map(ExperimentResult::name)
        .toList();
  }

  private Cluster open(String system) {
    return Clusters.simulated(3, Systems.named(system, Map.of()))
        .open(new Site(1, folder, folder.resolve("data")));
  }

  private static Trial on(Cluster open, Trial trial) {
    return trial
        .on(open)
        .workload(Stores.of(RingClient.connector()).pace(100, 50).durable())
        .allExperiments();
  }

  @ParameterizedTest
  @ValueSource(strings = {"lock-lease", "ring-sloppy", "2pc-forgetful"})
  void the_list_finds_the_bugs_of_the_core_systems(String system) {
    Run run = ExampleCluster.simulated(system, trial).failFast().run();

    KnownBugs.assertFound(system, run);
    assertThat(with(Status.FAILED, run)).hasSize(1).doesNotContain("baseline");
  }

  @Test
  void experiments_name_roles_if_there_is_a_leader_and_otherwise_nodes() {
    assertThat(names("raft", trial))
        .contains(ISOLATION, "cluster: kill a follower")
        .noneMatch(name -> name.matches(".*\\bn\\d.*"))
        .endsWith("cluster: random mix 3");
    assertThat(names("ring-atomic", trial))
        .contains("cluster: isolate n4 for 12 s", "cluster: split into halves")
        .noneMatch(name -> name.contains("leader"));
  }

  @Test
  void without_a_leader_several_sets_of_links_are_slowed() {
    Trial list = ExampleCluster.simulated("ring-atomic", trial.pace(0.05));

    Run run = only("ring-atomic", list, "cluster: slow down some links").run();

    assertThat(FaultTimeline.inferred(run.history()).faults())
        .extracting(fault -> fault.request().parameters().get("shape"))
        .hasSizeGreaterThan(1)
        .doesNotHaveDuplicates();
  }

  @Test
  void an_isolation_hits_the_leader_and_ends_soon_after_another_leads() {
    Trial isolation = only(ExampleCluster.simulated("raft", trial), ISOLATION);
    var isolated = new HashSet<String>();
    for (int seed = 1; seed <= 4; seed++) {
      History history = isolation.seed(seed).run().assertValid().history();

      var leaders = Events.all(history, RunEvent.Hit.class).toList();
      AppliedFault cut = FaultTimeline.inferred(history).faults().get(0);
      String deposed = leaders.get(0).event().node().orElseThrow();
      assertThat(cut.request().parameters().get("shape")).startsWith(deposed + "|");
      assertThat(leaders.get(1).event().node()).isPresent().get().isNotEqualTo(deposed);
      assertThat(cut.healing().time() - leaders.get(1).op().time())
          .isBetween(0L, ofSeconds(6).toNanos());
      isolated.add(deposed);
    }
    assertThat(isolated).hasSizeGreaterThan(1);
  }

  @Test
  void under_a_light_load_no_check_awaits_a_function_that_only_checks_invoke() {
    assertThat(names("2pc-replicated", trial.pace(0.02))).isNotEmpty();
  }

  @Test
  void the_handovers_precede_the_other_experiments() {
    assertThat(names("lock-fenced", trial))
        .startsWith(
            "cluster: isolate the holder of the lock",
            "cluster: pause the holder of the lock",
            ISOLATION)
        .containsSubsequence("cluster: kill the leader while the others lag", "cluster: deploy");
    assertThat(names("ring-atomic", trial))
        .startsWith("cluster: pause each node in turn", "cluster: split into halves");
  }

  @Test
  void one_session_tests_the_expiry_of_a_lease_for_the_whole_list() {
    Trial list = ExampleCluster.simulated("lock-fenced", trial).reactionTime(ofSeconds(1));
    String bridge = "cluster: partition with a bridge";

    Run without = only("lock-fenced", list, bridge).run();
    Run with = only("lock-fenced", list, bridge, "cluster: pause the holder of the lock").run();

    assertThat(without.assertValid().text()).contains("not tested:  expiry of the lease of 0.5 s");
    assertThat(with.assertValid().text()).doesNotContain("expiry");
  }

  @Test
  void a_pause_hits_the_node_of_the_holder_and_outlasts_its_lease() {
    var paused = new HashSet<String>();
    Trial list =
        ExampleCluster.simulated("lock-fenced", trial.concurrency(3))
            .workload(Locks.fenced(Clusters.CLIENT, ofSeconds(3)));
    Trial pause = only("lock-fenced", list, "cluster: pause the holder of the lock");
    for (int seed = 1; seed <= 4; seed++) {
      History history = pause.seed(seed).run().assertValid().history();

      AppliedFault fault = FaultTimeline.inferred(history).faults().get(0);
      int holder =
          history
              .oks("acquire")
              .filter(grant -> grant.index() < fault.began().position())
              .reduce((earlier, later) -> later)
              .orElseThrow()
              .process();
      assertThat(fault.targets().nodes()).containsExactly("n" + (holder % 3 + 1));
      assertThat(fault.healing().time() - fault.applied().time())
          .isGreaterThan(ofSeconds(3).toNanos());
      paused.addAll(fault.targets().nodes());
    }
    assertThat(paused).hasSizeGreaterThan(1);
  }

  @Test
  void a_mix_ends_with_the_round_in_which_a_node_does_not_start_again() {
    var programs = Systems.named("raft", Map.of());
    Trial mix = only(ExampleCluster.simulated("raft", trial), "cluster: random mix 1");

    Run run = mix.on(Clusters.simulated(3, () -> new StartingOnce(programs.get()))).run();

    run.assertAnomaly("failed-restart");
    assertThat(FaultTimeline.inferred(run.history()).faults())
        .filteredOn(AppliedFault::isCrash)
        .hasSize(1);
  }

  @Test
  void a_run_in_which_only_a_mix_fails_is_shrunk() {
    var programs = Systems.named("raft", Map.of());
    Trial loud = Trial.named("list").seed(1).store(RunStore.at(folder).withoutReports());
    Trial mix = only(ExampleCluster.simulated("raft", loud), "cluster: random mix 1");

    Run run = mix.on(Clusters.simulated(3, () -> new StartingOnce(programs.get()))).run();

    run.assertAnomaly("failed-restart");
    assertThat(run.directory().resolve("shrunk.txt")).content().contains("regression test");
  }

  @Test
  void a_list_does_not_keep_the_nodes_of_its_ended_sessions() {
    var programs = Systems.named("raft", Map.of());
    var nodes = new ArrayList<WeakReference<NodeProgram>>();
    var reachable = new ArrayList<Long>();
    var backend =
        Clusters.simulated(
            3,
            () -> {
              NodeProgram node = programs.get();
              nodes.add(new WeakReference<>(node));
              return node;
            });
    Trial list =
        only(
            ExampleCluster.simulated("raft", trial.pace(0.1)),
            ISOLATION,
            "cluster: pause the leader",
            "cluster: pause a follower");

    list.on(backend)
        .setup(any -> {
          System.gc();
          reachable.add(nodes.stream().filter(one -> one.get() != null).count());
        })
        .run()
        .assertValid();

    assertThat(reachable).hasSize(4).allMatch(count -> count <= 6);
  }

  private record StartingOnce(NodeProgram program) implements NodeProgram {
    @Override
    public void start(Host host) {
      if (host.storage().read("started").isPresent()) {
        throw new IllegalStateException("its data is corrupt");
      }
      host.storage().write("started", Map.of());
      host.storage().sync(() -> {});
      program.start(host);
    }

    @Override
    public void receive(Message message) {
      program.receive(message);
    }

    @Override
    public boolean leads() {
      return program.leads();
    }
  }

  @Test
  void a_witness_within_the_baseline_counts_against_the_experiment_that_it_needs() {
    Workload store = Stores.of(RingClient.connector()).pace(50, 5).durable();
    Checker losesFirst =
        history ->
            FaultTimeline.inferred(history).faults().isEmpty()
                ? Verdict.valid()
                : Verdict.of(
                    List.of(
                        Anomaly.of(
                            "gone",
                            "a write is gone",
                            history.oks("write").findFirst().orElseThrow())));
    var custom =
        new Workload(
            "custom",
            store.connector(),
            store.generator(),
            store.finalGenerator(),
            "gone",
            losesFirst);

    Run run = only(ExampleCluster.simulated("raft", trial), ISOLATION).workload(custom).run();

    assertThat(with(Status.FAILED, run)).containsExactly(ISOLATION);
  }

  @Test
  void an_experiment_has_the_same_history_alone_as_in_the_list() {
    Trial list = ExampleCluster.simulated("backup-later", trial).failFast();

    Run alone = only(list, ISOLATION).run();
    Run whole = list.run();

    assertThat(with(Status.FAILED, whole)).containsExactly(ISOLATION);
    assertThat(whole.history().stream().toList()).isEqualTo(alone.history().stream().toList());
  }

  @Test
  void on_a_shared_cluster_a_loss_fails_the_check_of_its_own_experiment() {
    try (Cluster open = open("backup-later")) {
      Run run = on(open, trial).run();

      assertThat(run.outcome()).as(run.text()).isEqualTo(Outcome.INVALID);
      assertThat(with(Status.FAILED, run)).hasSize(1);
      assertThat(with(Status.PASSED, run)).doesNotContain("cluster: random mix 1");
      assertThat(
              FinalHeal.isTentative(run.history(), FinalHeal.position(run.history()).orElseThrow()))
          .isTrue();
    }
  }

  @Test
  void the_reads_of_a_check_do_not_grow_with_the_list() {
    try (Cluster open = open("raft")) {
      History history = on(open, trial).time(ofSeconds(60)).run().assertValid().history();

      var reads = new ArrayList<Long>();
      for (PassedCheck check : PassedCheck.in(history)) {
        reads.add(
            history.invocations().filter(at -> at > check.began() && at < check.ended()).count());
      }
      int heal = FinalHeal.position(history).orElseThrow();
      long ofFinalPhase = history.invocations().filter(at -> at > heal).count();
      assertThat(reads).hasSizeGreaterThan(10).allMatch(count -> count > 0);
      assertThat(reads.get(reads.size() - 1)).isLessThan(ofFinalPhase / 4);
    }
  }
}

package dev.ordeal.systems.experiments;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.RunEvent.Hit;
import dev.ordeal.checkers.internal.events.RunEvent.Reaction;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.history.History;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.internal.store.StoredExperiments;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Systems;
import dev.ordeal.systems.port.Host;
import dev.ordeal.systems.port.Message;
import dev.ordeal.systems.port.NodeProgram;
import dev.ordeal.testing.ExperimentSelection;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the faults of the list outlast the reaction of a simulated cluster. */
@Tag("ci")
class ReactionTest {
  private static final String ISOLATION = "cluster: isolate the leader";
  private static final String FOLLOWER = "cluster: isolate a follower";
  private static final String PAUSES = "cluster: pause each node in turn";

  @TempDir private Path folder;

  private Trial list(String system) {
    var store = RunStore.at(folder).withoutReports();
    return ExampleCluster.simulated(system, Trial.named("list").seed(1).store(store).quiet())
        .pace(0.02);
  }

  private Trial raft(int electionMillis, boolean namesLeader) {
    var programs = Systems.named("raft", Map.of("election-ms", "" + electionMillis));
    return list("raft")
        .recovery(ofSeconds(20).plusMillis(6L * electionMillis))
        .on(
            Clusters.simulated(
                3, () -> namesLeader ? programs.get() : new Anonymous(programs.get())));
  }

  /** A node that never claims to lead. */
  private record Anonymous(NodeProgram program) implements NodeProgram {
    @Override
    public void start(Host host) {
      program.start(host);
    }

    @Override
    public void receive(Message message) {
      program.receive(message);
    }
  }

  private static Run named(String experiment, Trial list) {
    return ExperimentSelection.only(experiment, list::run);
  }

  private static History history(Run run, String experiment) {
    var stored = StoredExperiments.in(run.directory()).orElseThrow();
    var row = stored.judge().rows().stream().filter(one -> one.name().equals(experiment));
    return stored.session(row.findFirst().orElseThrow().session()).orElseThrow().history();
  }

  private static List<Reaction> reactions(Run run, String experiment) {
    return Events.all(history(run, experiment), Reaction.class)
        .map(Events.Recorded::event)
        .toList();
  }

  private static Duration length(Run run, String experiment) {
    AppliedFault fault = FaultTimeline.inferred(history(run, experiment)).faults().get(0);
    return Duration.ofNanos(fault.healing().time() - fault.applied().time());
  }

  private static List<String> with(Status status, Run run) {
    var own = run.experiments().stream().skip(1).filter(one -> one.status() == status);
    return own.map(ExperimentResult::name).toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {300, 3_000, 30_000})
  void a_fault_that_the_leader_survives_outlasts_the_failover_of_another_session(int millis) {
    Run run = named(FOLLOWER, raft(millis, true)).assertValid();

    Reaction failover = reactions(run, ISOLATION).get(0);
    assertThat(with(Status.PASSED, run)).containsExactly(ISOLATION, FOLLOWER);
    assertThat(failover.kind()).isEqualTo(Reaction.Kind.SUCCESSOR);
    assertThat(failover.time().toMillis()).isBetween(millis * 3L / 4, millis * 3L);
    Duration least = failover.time().multipliedBy(2);
    assertThat(length(run, FOLLOWER)).isBetween(least, least.plusSeconds(5));
    assertThat(run.details()).contains(failover.node() + " led after", "outlasted the reaction");
  }

  @Test
  void the_reaction_time_includes_the_probes_of_the_fault() {
    Run run = named(ISOLATION, raft(300, true));

    History history = history(run, ISOLATION);
    AppliedFault cut = FaultTimeline.inferred(history).faults().get(0);
    long elected =
        Events.all(history, Hit.class)
            .mapToLong(hit -> hit.op().time())
            .filter(time -> time >= cut.applied().time())
            .findFirst()
            .orElseThrow();
    assertThat(cut.applied().time()).isGreaterThan(cut.began().time());
    assertThat(reactions(run, ISOLATION).get(0).time())
        .isEqualTo(Duration.ofNanos(elected - cut.began().time()).truncatedTo(ChronoUnit.MILLIS));
  }

  @Test
  void without_a_leader_query_the_clients_show_the_reaction_time() {
    String isolation = "cluster: isolate n1 for 12 s";

    Run run = named(isolation, raft(15_000, false)).assertValid();

    Reaction takeover = reactions(run, PAUSES).get(0);
    assertThat(takeover.kind()).isEqualTo(Reaction.Kind.TAKEOVER);
    assertThat(takeover.time()).isBetween(ofSeconds(14), ofSeconds(35));
    assertThat(length(run, isolation)).isGreaterThanOrEqualTo(takeover.time().multipliedBy(2));
  }

  @Test
  void a_declared_time_replaces_the_measurement() {
    String isolation = "cluster: drop the data to n1";

    Run run = named(isolation, raft(300, false).reactionTime(ofSeconds(20))).assertValid();

    assertThat(with(Status.PASSED, run)).containsExactly(isolation);
    assertThat(length(run, isolation)).isBetween(ofSeconds(40), ofSeconds(45));
  }

  @Test
  void the_verdict_says_if_the_clients_did_not_show_the_reaction_time() {
    assertThat(named(PAUSES, list("storage-striped")).details())
        .contains("no other node did the work of");
  }

  @Test
  void an_outage_without_a_successor_passes_only_if_that_is_declared() {
    Run run =
        named(ISOLATION, list("raft").on(Clusters.simulated(2, Systems.named("raft", Map.of()))));
    Run declared = named(ISOLATION, list("2pc-durable"));

    assertThat(run.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(with(Status.INCONCLUSIVE, run)).containsExactly(ISOLATION);
    assertThat(run.text()).contains("goal-missed:cluster/successor", ".neverFailsOver()");
    assertThat(with(Status.PASSED, declared.assertValid())).containsExactly(ISOLATION);
    assertThat(length(declared, ISOLATION)).isLessThan(ofSeconds(20));
  }

  /** A node that always or never claims to lead, as the fixed owner of a shard would. */
  private record Claiming(NodeProgram program, AtomicReference<String> name, List<String> leaders)
      implements NodeProgram {
    @Override
    public void start(Host host) {
      name.set(host.name());
      program.start(host);
    }

    @Override
    public void receive(Message message) {
      program.receive(message);
    }

    @Override
    public boolean leads() {
      return leaders.contains(name.get());
    }
  }

  private Trial sharded(String system, int nodes, String... leaders) {
    var programs = Systems.named(system, Map.of());
    return list(system)
        .on(
            Clusters.simulated(
                nodes,
                () -> new Claiming(programs.get(), new AtomicReference<>(), List.of(leaders))));
  }

  private static List<String> names(Trial list) {
    var all = list.exclude("*", "only listed").run().experiments();
    return all.stream().map(ExperimentResult::name).toList();
  }

  @Test
  void with_several_leaders_only_the_isolations_visit_each_node() {
    var ofThree = names(sharded("raft", 3, "n1", "n2"));
    var ofSix = names(sharded("raft", 6, "n1", "n2", "n3"));

    assertThat(ofThree).contains(PAUSES, ISOLATION, FOLLOWER);
    assertThat(ofSix)
        .filteredOn(name -> !ofThree.contains(name))
        .containsExactly(
            "cluster: split into halves",
            "cluster: isolate n4 for 12 s",
            "cluster: isolate n5 for 12 s",
            "cluster: isolate n6 for 12 s");
    assertThat(names(sharded("raft", 3, "n1", "n2", "n3")))
        .contains(ISOLATION)
        .doesNotContain(FOLLOWER);
  }

  @Test
  void the_first_half_of_a_split_has_one_of_the_leaders() {
    String split = "cluster: split into halves";
    Trial list = sharded("raft", 6, "n1", "n2", "n3").reactionTime(ofSeconds(1));

    AppliedFault cut = FaultTimeline.inferred(history(named(split, list), split)).faults().get(0);

    String half = String.valueOf(cut.request().parameters().get("shape")).split("\\|", -1)[0];
    assertThat(half).contains("n1").doesNotContain("n2", "n3");
  }

  /** After a silent partition, TCP would deliver the writes that the node was meant to lack. */
  @ParameterizedTest
  @ValueSource(
      strings = {"replace the leader by lagging and crashed nodes", "damage * by truncation"})
  void a_node_lags_behind_closed_connections(String name) {
    var rafts = Clusters.simulated(3, Systems.named("raft", Map.of())).toleratesFileDamage();
    Run run = named("cluster: " + name, list("raft").on(rafts).reactionTime(ofSeconds(1)));
    String experiment =
        run.experiments().stream()
            .map(ExperimentResult::name)
            .filter(one -> one.matches("cluster: " + name.replace("*", ".*")))
            .findFirst()
            .orElseThrow();

    assertThat(FaultTimeline.inferred(history(run, experiment)).faults())
        .filteredOn(one -> one.kind().equals("partition"))
        .extracting(one -> one.request().parameters().get("cut"))
        .contains("refuse");
  }

  /** A node that knows only its own shard: n1 to n3, or n4 to n6. */
  private record Independent(NodeProgram program) implements NodeProgram {
    @Override
    public void start(Host host) {
      int first = host.nodes().indexOf(host.name()) / 3 * 3;
      List<String> shard = host.nodes().subList(first, first + 3);
      InvocationHandler calls =
          (_, method, arguments) ->
              method.getName().equals("nodes") ? shard : method.invoke(host, arguments);
      Class<?>[] types = {Host.class};
      program.start((Host) Proxy.newProxyInstance(Host.class.getClassLoader(), types, calls));
    }

    @Override
    public void receive(Message message) {
      program.receive(message);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1 n4", ""})
  void a_split_between_independent_shards_is_not_run(String leaders) {
    var rafts = Systems.named("raft", Map.of());
    var claims = List.of(leaders.split(" "));
    Supplier<NodeProgram> nodes =
        () -> new Claiming(new Independent(rafts.get()), new AtomicReference<>(), claims);

    assertCutsNoUsedLink(
        "split into halves", Clusters.simulated(6, nodes).clientsAt("n1", "n2", "n3"));
  }

  @Test
  void a_partition_between_followers_that_exchange_no_traffic_is_not_run() {
    assertCutsNoUsedLink(
        "partition with the leader as the bridge",
        Clusters.simulated(3, Systems.named("raft", Map.of())));
  }

  private void assertCutsNoUsedLink(String name, Backend cluster) {
    String experiment = "cluster: " + name;

    Run run = named(experiment, list("raft").on(cluster).reactionTime(ofSeconds(1)));

    assertThat(with(Status.NOT_RUN, run)).contains(experiment);
    assertThat(run.text()).contains("is INCONCLUSIVE", "it cut no link that was in use");
  }

  @Test
  void shards_whose_followers_never_take_over_miss_the_goal() {
    Run run = named(PAUSES, sharded("storage-striped", 5, "n1", "n2"));

    assertThat(run.text()).contains("goal-missed:cluster/takeover");
  }

  /**
   * A node that never gives up its claim, as if it also led a shard that is slower to fail over.
   */
  private record Lingering(NodeProgram program, AtomicBoolean hasLed) implements NodeProgram {
    @Override
    public void start(Host host) {
      program.start(host);
    }

    @Override
    public void receive(Message message) {
      program.receive(message);
    }

    @Override
    public boolean leads() {
      hasLed.compareAndSet(false, program.leads());
      return hasLed.get();
    }
  }

  @Test
  void shards_that_all_began_on_one_node_need_a_declared_time() {
    var programs = Systems.named("raft", Map.of());
    Trial list =
        list("raft")
            .on(Clusters.simulated(3, () -> new Lingering(programs.get(), new AtomicBoolean())));

    Run run = named(ISOLATION, list);
    Run declared = named(ISOLATION, list.reactionTime(ofSeconds(5)));

    assertThat(with(Status.INCONCLUSIVE, run)).containsExactly(ISOLATION);
    assertThat(run.text()).contains("goal-missed:cluster/sole-leader", ".reactionTime(...)");
    assertThat(with(Status.PASSED, declared.assertValid())).containsExactly(ISOLATION);
    assertThat(declared.details()).doesNotContain("several nodes led");
  }

  /**
   * A node of a cluster whose first leader always claims to lead. Its successor does so only until
   * the first leader receives from a peer again.
   */
  private record FailingBack(
      NodeProgram program, AtomicReference<NodeProgram> first, AtomicBoolean isCutOff)
      implements NodeProgram {
    @Override
    public void start(Host host) {
      program.start(host);
    }

    @Override
    public void receive(Message message) {
      if (program.equals(first.get()) && message.src().matches("n\\d")) {
        isCutOff.set(false);
      } else if (first.get() != null && "vote".equals(message.body().get("type"))) {
        isCutOff.set(true);
      }
      program.receive(message);
    }

    @Override
    public boolean leads() {
      first.compareAndSet(null, program.leads() ? program : null);
      return program.equals(first.get()) || (isCutOff.get() && program.leads());
    }
  }

  @Test
  void shards_that_return_to_their_first_node_need_a_declared_time() {
    var programs = Systems.named("raft", Map.of());
    var first = new AtomicReference<NodeProgram>();
    var isCutOff = new AtomicBoolean();
    Supplier<NodeProgram> nodes =
        () -> {
          first.set(null);
          return new FailingBack(programs.get(), first, isCutOff);
        };
    Run run = named(ISOLATION, list("raft").on(Clusters.simulated(3, nodes)));

    assertThat(with(Status.INCONCLUSIVE, run)).containsExactly(ISOLATION);
    assertThat(run.details()).contains("goal-missed:cluster/sole-leader", ".reactionTime(...)");
    assertThat(reactions(run, ISOLATION)).anyMatch(one -> one.kind() == Reaction.Kind.RETURNED);
  }

  @Test
  void a_declared_time_prolongs_the_isolation_of_the_leader() {
    Run run = named(ISOLATION, raft(300, true).reactionTime(ofSeconds(20))).assertValid();

    assertThat(length(run, ISOLATION)).isGreaterThan(ofSeconds(40));
  }

  @Test
  void a_deposed_leader_that_still_claims_to_lead_is_no_successor() {
    String turnover = "cluster: isolate each new leader";

    assertThat(reactions(named(turnover, raft(3_000, true)), turnover))
        .hasSize(4)
        .allMatch(one -> one.time().toMillis() > 1_000);
  }

  @Test
  void without_a_measurement_a_fault_that_needs_a_reaction_has_not_passed() {
    String isolation = "cluster: isolate n1 for 12 s";
    Trial list = raft(300, false).exclude(PAUSES, "unwanted");

    Run run = named(isolation, list);
    Run waived = named(isolation, list.waive("goal-missed:cluster/reaction"));

    assertThat(with(Status.INCONCLUSIVE, run)).containsExactly(isolation);
    assertThat(run.text()).contains("goal-missed:cluster/reaction", ".reactionTime(...)");
    assertThat(with(Status.PASSED, waived)).isEmpty();
    assertThat(with(Status.INCONCLUSIVE, waived)).isEmpty();
  }

  @Test
  void a_list_with_a_time_limit_measures_too() {
    Run run = raft(15_000, false).time(ofSeconds(5)).run().assertValid();

    assertThat(with(Status.PASSED, run)).startsWith(PAUSES).hasSizeGreaterThan(1);
  }

  @Test
  void an_isolation_needs_clients_on_both_sides() {
    var outcomes = new HashSet<String>();
    for (int seed = 1; seed <= 6; seed++) {
      Run run = named(ISOLATION, list("raft").concurrency(1).seed(seed));
      run.verdict().evidence().causes().stream().map(Gap::code).forEach(outcomes::add);
      assertThat(with(Status.INCONCLUSIVE, run)).as("seed %d", seed).containsExactly(ISOLATION);
    }

    // The only client is either at the old leader, or at another node.
    assertThat(outcomes)
        .contains("goal-missed:cluster/service", "goal-missed:cluster/deposed-clients");
  }

  @Test
  void a_failover_that_a_safe_system_may_refuse_is_neither_a_pass_nor_a_finding() {
    String overlap = "cluster: kill the leader while the others lag";
    Trial pair = list("raft").on(Clusters.simulated(2, Systems.named("raft", Map.of())));

    Run run = named(overlap, pair);

    assertThat(with(Status.PASSED, run)).isEmpty();
    assertThat(run.text()).contains("it missed its goal").doesNotContain("goal-missed");
  }

  @Test
  void a_reaction_time_must_be_positive() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Trial.named("list").reactionTime(Duration.ZERO))
        .withMessageContaining("must be positive");
  }
}

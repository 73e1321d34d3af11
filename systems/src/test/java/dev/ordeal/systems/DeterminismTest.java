package dev.ordeal.systems;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.Determinism;
import dev.ordeal.harness.Determinism.TrialFactory;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.results.RunStore;
import dev.ordeal.systems.counter.CounterClient;
import dev.ordeal.systems.endpoint.EndpointClient;
import dev.ordeal.systems.paxos.DecisionClient;
import dev.ordeal.systems.ring.RingClient;
import dev.ordeal.workloads.Bank;
import dev.ordeal.workloads.Counters;
import dev.ordeal.workloads.Decisions;
import dev.ordeal.workloads.Detectors;
import dev.ordeal.workloads.Elections;
import dev.ordeal.workloads.Ids;
import dev.ordeal.workloads.Locks;
import dev.ordeal.workloads.Requests;
import dev.ordeal.workloads.Routes;
import dev.ordeal.workloads.Stores;
import dev.ordeal.workloads.TransactionClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the same seed produces the same simulated run in different JVMs. */
@Tag("ci")
class DeterminismTest {
  @TempDir private Path store;

  @Test
  void a_paxos_leader_retransmits_in_the_same_order_in_every_jvm() {
    assertDeterministic(store, List.of("paxos-log"), 5);
  }

  @Test
  void a_node_that_iterates_an_immutable_set_is_reported_with_the_first_differing_event() {
    String root = store.toString();
    TrialFactory unordered =
        () ->
            trial("unordered", root, 1)
                .on(SimulatedBackend.of(1, name -> new Unordered()))
                .workload(Ids.unique(Clusters.CLIENT));

    assertThatThrownBy(() -> Determinism.assertAcrossJvms(unordered))
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith("unordered is not deterministic: with seed ")
        .hasMessageContainingAll("this JVM: ", "second JVM: ", "left-right", "right-left");
  }

  @Test
  void the_sessions_of_the_default_plan_are_compared() {
    String root = store.toString();
    TrialFactory unordered =
        () ->
            trial("unordered", root, 1)
                .faults(Plan.everything())
                .allExperiments()
                .on(SimulatedBackend.of(1, name -> new Unordered()))
                .workload(Ids.unique(Clusters.CLIENT));

    assertThatThrownBy(() -> Determinism.assertAcrossJvms(unordered))
        .hasMessageStartingWith("unordered is not deterministic: with seed ")
        .hasMessageContaining("sessions");
  }

  @Test
  void a_factory_that_captures_the_test_and_a_real_backend_are_rejected() {
    TrialFactory capturing = () -> simulated("raft", store.toString(), 1);
    TrialFactory real = () -> Trial.named("real").on(Clusters.processes("raft"));

    assertThatThrownBy(() -> Determinism.assertAcrossJvms(capturing))
        .hasMessageContaining("captures an instance of " + getClass().getName());
    assertThatThrownBy(() -> Determinism.assertAcrossJvms(real))
        .hasMessageContaining("real uses the processes backend");
  }

  /** Asserts that each system is deterministic. A failure names the seed. */
  static void assertDeterministic(Path store, List<String> systems, int seconds) {
    String root = store.toString();
    Determinism.assertAcrossJvms(
        systems.stream()
            .<TrialFactory>map(system -> () -> simulated(system, root, seconds))
            .toArray(TrialFactory[]::new));
  }

  private static Trial trial(String name, String root, int seconds) {
    return Trial.named(name)
        .faults(Plan.calm())
        .store(RunStore.at(Path.of(root)).withoutReports())
        .time(ofSeconds(seconds))
        .recovery(ofSeconds(2));
  }

  private static Trial simulated(String system, String root, int seconds) {
    var backend =
        system.startsWith("endpoint")
            ? Clusters.simulatedAlone(system)
            : Clusters.simulatedUnreliable(system);
    return trial(system, root, seconds)
        .on(backend)
        .workload(workload(system))
        .faults(Plan.everything());
  }

  private static Workload workload(String system) {
    if (system.equals("paxos-votes") || system.equals("paxos-single")) {
      return Decisions.of(DecisionClient.connector());
    }
    return switch (system.split("-", -1)[0]) {
      case "backup", "paxos", "raft", "ring", "storage" ->
          Stores.of(RingClient.connector()).pace(200, 20).linearizable();
      case "blocks", "checkpoint", "2pc" ->
          Bank.of(TransactionClient.connector(ofSeconds(3))).strictlySerializable();
      case "counter" -> Counters.of(CounterClient.PLAIN).named().exact();
      case "detector" -> Detectors.within(Clusters.CLIENT, ofSeconds(2));
      case "election" -> Elections.exclusive(Clusters.CLIENT, ofSeconds(1));
      case "endpoint" -> Requests.idempotent(EndpointClient.MESSAGES);
      case "lock" ->
          system.equals("lock-local")
              ? Locks.exclusive(Clusters.CLIENT)
              : Locks.fenced(Clusters.CLIENT);
      case "route" ->
          Routes.within(Clusters.CLIENT, ofSeconds(2), "n1|n2", "n2|n3", "n3|n4", "n4|n5");
      default -> throw new IllegalArgumentException("add a workload for " + system);
    };
  }

  /** Builds its IDs from the iteration order of a set. */
  private static final class Unordered implements SimulatedNode {
    private @Nullable SimulatedHost host;

    @Override
    public void start(SimulatedHost newHost) {
      host = newHost;
    }

    @Override
    public void receive(String src, Map<String, @Nullable Object> body) {
      if (host != null) {
        String id = String.join("-", Set.of("left", "right")) + host.now();
        Object request = body.getOrDefault("msg_id", 0L);
        host.send(src, Map.of("type", "generate_ok", "in_reply_to", request, "id", id));
      }
    }
  }
}

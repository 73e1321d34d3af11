package dev.ordeal.harness.cluster.containers;

import static dev.ordeal.harness.generator.Generators.invoke;
import static dev.ordeal.harness.generator.Generators.nothing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.RpcClient;
import dev.ordeal.harness.cluster.Machines;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.internal.containers.engine.Labels;
import dev.ordeal.harness.internal.containers.swarm.ContainerCleanup;
import dev.ordeal.harness.internal.containers.swarm.Machine;
import dev.ordeal.harness.internal.containers.swarm.SwarmEngines;
import dev.ordeal.harness.internal.reaper.Ownership;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.harness.trials.RunningTrial;
import dev.ordeal.results.RunStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests behaviour specific to a swarm: node placement, the loss of a machine, cleanup on every
 * engine, and connection errors.
 */
@RequiresSwarm
class SwarmIT {
  private static final String CONTEXT = System.getProperty(RequiresSwarm.CONTEXT, "");

  /** The sockets of the swarm's engines. Each reaches only one machine. */
  private static final List<String> SOCKETS =
      List.of("unix:///var/lib/ordeal-swarm/e1/sock", "unix:///var/lib/ordeal-swarm/e2/sock");

  @TempDir private Path folder;

  /** Returns this owner's containers and networks on all engines. */
  private static List<String> left(String owner) {
    var left = new ArrayList<String>();
    try (var engines = SwarmEngines.connect(List.of(CONTEXT))) {
      for (Machine machine : engines.machines()) {
        var docker = machine.engine().client();
        var label = Map.of(Labels.OWNER, owner);
        docker
            .listContainersCmd()
            .withShowAll(true)
            .withLabelFilter(label)
            .exec()
            .forEach(container -> left.add(machine.name() + " container " + container.getId()));
        docker
            .listNetworksCmd()
            .withFilter("label", List.of(Labels.OWNER + "=" + owner))
            .exec()
            .forEach(network -> left.add(machine.name() + " network " + network.getId()));
      }
    }
    return left;
  }

  private Site site() throws IOException {
    var logs = Files.createDirectory(folder.resolve("logs"));
    return new Site(42, logs, Files.createDirectory(folder.resolve("data")));
  }

  @Test
  void nodes_run_where_constraints_let_them() throws IOException {
    var swarm = TestNodes.swarm().where("node.role == manager", "n1").apart();
    try (var cluster = TestNodes.backend(2).on(swarm).open(site())) {
      assertThat(cluster.capability(Machines.class).orElseThrow().nodes())
          .containsExactly(Map.entry("e1", Set.of("n1")), Map.entry("e2", Set.of("n2")));
    }
  }

  @Test
  void an_engine_that_goes_away_ends_the_trial_with_what_is_proven_until_then() throws Exception {
    try (var proxy = new EngineProxy(folder, SOCKETS.get(1))) {
      var counted = new AtomicInteger();
      Client.Connector connector =
          node -> {
            var client = RpcClient.connector(Duration.ofSeconds(1)).connect(node);
            return op -> {
              if (counted.incrementAndGet() == 200) {
                proxy.shut();
              }
              return client.invoke(op);
            };
          };
      var pings =
          new Workload(
              "pings",
              connector,
              invoke("ping").repeat().stagger(Duration.ofMillis(10)),
              nothing(),
              "none",
              history -> Verdict.valid());
      var run =
          Trial.named("lost")
              .faults(NoFaults.PLAN)
              .on(TestNodes.backend(2).on(Swarm.of(SOCKETS.get(0), proxy.address())))
              .workload(pings)
              .time(Duration.ofMinutes(1))
              .store(RunStore.at(folder.resolve("runs")))
              .run();
      assertThat(run.text())
          .contains("INCONCLUSIVE", "machine e2 was lost", "with n2", "before that were checked");
      proxy.open();
      assertThat(left(Ownership.ofThisJvm().toString())).isNotEmpty();
    }
    try (var engines = SwarmEngines.connect(List.of(CONTEXT))) {
      ContainerCleanup.sweep(engines.machines().stream().map(Machine::engine).toList());
    }
    assertThat(left(Ownership.ofThisJvm().toString())).isEmpty();
  }

  @Test
  void a_killed_test_leaves_nothing_on_any_engine() throws Exception {
    try (var trial = new RunningTrial("swarm=" + CONTEXT, folder)) {
      trial.awaitFaults();
      assertThat(left(trial.label()))
          .anyMatch(trace -> trace.startsWith("e1 container"))
          .anyMatch(trace -> trace.startsWith("e2 container"));
      trial.end("KILL");
      await()
          .atMost(RunningTrial.TIMEOUT)
          .untilAsserted(() -> assertThat(left(trial.label())).isEmpty());
    }
  }

  @Test
  void an_address_without_a_swarm_manager_is_rejected_with_a_hint() {
    assertThatThrownBy(() -> SwarmEngines.connect(List.of(SOCKETS.get(1))))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("is a swarm worker")
        .hasMessageContaining("pass a manager as the first argument");
    assertThatThrownBy(() -> SwarmEngines.connect(List.of(SOCKETS.get(0))))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("reaches only one of the swarm's 2 machines")
        .hasMessageContaining("Swarm.of(");
    assertThatThrownBy(() -> SwarmEngines.connect(List.of("unix:///no/such/socket")))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("the engine of unix:///no/such/socket names a socket that does not");
  }
}

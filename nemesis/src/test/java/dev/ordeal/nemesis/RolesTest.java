package dev.ordeal.nemesis;

import static dev.ordeal.harness.generator.Generators.eachProcess;
import static dev.ordeal.harness.generator.Generators.invoke;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.running.RunningBackend;
import dev.ordeal.results.StoredRun;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests node roles and machines: which nodes clients connect to, and which nodes faults target. */
@Tag("ci")
class RolesTest {
  @TempDir private Path store;
  private final Set<String> contacted = new ConcurrentSkipListSet<>();
  private final Set<String> killed = new ConcurrentSkipListSet<>();

  private Backend watched() {
    Set<String> down = new ConcurrentSkipListSet<>();
    return RunningBackend.inThisJvm(5)
        .kills(
            node -> {
              killed.add(node.name());
              down.add(node.name());
            },
            node -> down.remove(node.name()))
        .readyWhen(node -> !down.contains(node.name()))
        .role("sentinel", "n3", "n4", "n5")
        .role("data", "n1", "n2")
        .clientsAt("data");
  }

  private Run run(Backend backend, Fault fault) {
    var workload =
        new Workload(
            "asking",
            node -> {
              contacted.add(node.name());
              return op -> op.ok();
            },
            invoke("ask").repeat().stagger(ofMillis(10)),
            eachProcess(invoke("ask")),
            "none",
            history -> Verdict.valid());
    return Rehearsal.in(store)
        .trial(fault.every(ofMillis(500)).lasting(ofMillis(100)))
        .workload(workload)
        .time(ofSeconds(1))
        .on(backend)
        .run();
  }

  @Test
  void clients_use_the_serving_role_and_faults_hit_the_targeted_role() {
    run(watched(), Fault.kill(Targets.majorityOf("sentinel"))).assertValid();
    assertThat(contacted).containsExactly("n1", "n2");
    assertThat(killed).hasSizeBetween(2, 3).isSubsetOf("n3", "n4", "n5");
  }

  @Test
  void a_fault_of_a_machine_hits_all_of_its_nodes_and_no_others() {
    var backend = watched().machine("a", "n1", "n4").machine("b", "n2", "n3", "n5");
    try (var cluster = backend.open(new Site(1, store, store.resolve("data")))) {
      var hit = new HashSet<List<String>>();
      for (int seed = 0; seed < 20; seed++) {
        var nodes = Targets.machine().choose(cluster, new SplittableRandom(seed));
        hit.add(nodes.stream().map(Node::name).toList());
      }
      assertThat(hit).containsExactlyInAnyOrder(List.of("n1", "n4"), List.of("n2", "n3", "n5"));
    }
  }

  @Test
  void one_machine_cannot_be_cut_off_from_others() {
    var together = watched().machine("a", "n1", "n2", "n3", "n4", "n5");
    try (var cluster = together.open(new Site(1, store, store.resolve("data")))) {
      assertThatThrownBy(() -> Shape.ISOLATE_MACHINE.requireSupport(cluster))
          .isInstanceOf(SetupFailure.class)
          .hasMessageContaining("all nodes run on one (a: n1 n2 n3 n4 n5)");
    }
  }

  @Test
  void a_machine_fault_is_rejected_if_the_placement_is_unknown() {
    assertThatThrownBy(() -> run(watched(), Fault.kill(Targets.machine())))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining(".machine(\"a\", \"n1\", \"n2\")");
    assertThatThrownBy(() -> run(watched(), Fault.partition(Shape.ISOLATE_MACHINE)))
        .isInstanceOf(SetupFailure.class);
  }

  @Test
  void a_run_records_the_nodes_to_which_its_clients_connected() {
    var run = run(watched().clientsAt("sentinel", "n1"), Fault.kill(Targets.oneOf("data")));
    var cluster = StoredRun.open(run.directory()).info().cluster();
    assertThat(cluster.nodes()).containsExactly("n1", "n2", "n3", "n4", "n5");
    assertThat(cluster.clientsAt()).containsExactly("n1", "n3", "n4", "n5");
  }

  @ParameterizedTest
  @ValueSource(strings = {"one@data", "minority@data", "majority@data", "all@data", "machine"})
  void a_group_target_is_parsed_from_its_text(String word) {
    assertThat(Targets.of(word).word()).isEqualTo(word);
    assertThat(Targets.of(word)).isNotInstanceOf(Targets.Named.class);
    var plan = Plan.parse("kill " + word + ", every 3 s");
    assertThat(Plan.parse(plan.text())).isEqualTo(plan);
  }

  @Test
  void an_unknown_role_is_rejected_by_name() {
    assertThatThrownBy(() -> run(watched(), Fault.kill(Targets.oneOf("proxy"))))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("nodes with the role proxy, but the roles are [sentinel, data]")
        .hasMessageContaining(".role(\"proxy\", \"n1\", ...)");
    assertThatThrownBy(() -> run(watched().role("data", "n9"), Fault.kill(Targets.one())))
        .hasMessageContaining("n9 has the role data, but the nodes are [n1, n2, n3, n4, n5]");
    assertThatThrownBy(() -> run(watched().clientsAt("date"), Fault.kill(Targets.one())))
        .hasMessageContaining("clientsAt names date, which is neither one of the nodes");
  }
}

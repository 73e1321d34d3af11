package dev.ordeal.nemesis;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Probes.Answer;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that each node fault is confirmed on real nodes, and that the nodes respond again after the
 * heal. Subclasses supply the backend.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class RealFaults {
  static final Fault REVERSION = Fault.revertFile(Targets.named("n2"), "here");

  @TempDir private static Path folder;
  private Cluster cluster;

  abstract Backend backend();

  /** Returns the faults that this backend supports in addition to the common ones. */
  abstract List<Fault> more();

  /** Skips the test if this user cannot inject the fault. By default, every fault is required. */
  void assumePermitted(Fault fault) {}

  @BeforeAll
  void opens() throws IOException {
    var logs = Files.createDirectories(folder.resolve("logs"));
    cluster = backend().open(new Site(7, logs, folder.resolve("data")));
  }

  @AfterAll
  void closes() {
    if (cluster != null) {
      cluster.close();
    }
  }

  Cluster cluster() {
    return cluster;
  }

  Stream<Fault> faults() {
    var one = Targets.named("n2");
    return Stream.concat(
        Stream.of(
            Fault.kill(one),
            Fault.pause(one),
            Fault.stop(one),
            Fault.bounce(one),
            Fault.crashLoop(one),
            Fault.rollingRestart(Targets.named("n1", "n2")),
            Fault.deploy(one),
            Fault.powerLoss(),
            Fault.loseDisk(one),
            Fault.starveCpu(one, 0.05),
            Fault.stall(one, ofSeconds(2)),
            Fault.exhaustHeap(one)),
        more().stream());
  }

  @Test
  void every_kind_that_this_backend_can_do_to_nodes_is_tried() {
    assertThat(ExampleFaults.all())
        .filteredOn(fault -> fault.aim().containsKey("targets"))
        .filteredOn(fault -> ExampleFaults.isSupported(fault, cluster))
        .extracting(Fault::inject)
        .filteredOn(kind -> !kind.equals(REVERSION.inject()))
        .isSubsetOf(Stream.concat(faults(), generousLimits()).map(Fault::inject).toList());
  }

  Stream<Fault> generousLimits() {
    var one = Targets.named("n3");
    return Stream.of(Fault.starveFiles(one, 50), Fault.starveMemory(one, 256));
  }

  @ParameterizedTest
  @MethodSource("generousLimits")
  void a_limit_that_an_idle_node_never_reaches_is_not_confirmed(Fault fault) throws Exception {
    assumePermitted(fault);
    var nemesis = nemesis(fault);
    try {
      assertThat(Testbed.inject(nemesis, fault, 0, cluster)).asString().contains("bit=false");
      assertThat(Testbed.takeBack(nemesis, fault, cluster))
          .asString()
          .contains("bit=false", "of at most", "did not reach the limit");
    } finally {
      nemesis.heal(cluster);
    }
  }

  @ParameterizedTest
  @MethodSource("faults")
  void each_fault_is_confirmed_and_ends_at_its_heal(Fault fault) throws Exception {
    assumePermitted(fault);
    var nemesis = nemesis(fault);
    nemesis.requireSupport(cluster);
    try {
      assertThat(Testbed.inject(nemesis, fault, 0, cluster))
          .as(fault.words())
          .asInstanceOf(InstanceOfAssertFactories.MAP)
          .doesNotContainKey("failed")
          .containsEntry("bit", true);
    } finally {
      nemesis.heal(cluster);
    }
    var processes = cluster.capability(Processes.class).orElseThrow();
    assertThat(cluster.nodes()).allMatch(processes::alive);
    Awaitility.await(fault.words()).atMost(ofSeconds(60)).until(this::allRespond);
  }

  private boolean allRespond() {
    var probes = cluster.capability(Probes.class).orElseThrow();
    return cluster.nodes().stream().allMatch(node -> probes.node(node).answer() == Answer.ANSWERED);
  }

  static Nemesis nemesis(Fault fault) {
    return fault.every(ofSeconds(5)).nemesis();
  }

  Node node(int number) {
    return cluster.nodes().get(number - 1);
  }
}

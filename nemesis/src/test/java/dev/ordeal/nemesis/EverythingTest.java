package dev.ordeal.nemesis;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.Clocks;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Phases.Phase;
import dev.ordeal.results.RunStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@link Plan#everything}, the plan of all faults that a correct system should tolerate. */
@Tag("ci")
class EverythingTest {
  private static final Fault SLOW_SYNC = Fault.slowSync(Targets.all(), Duration.ofMillis(10));

  private static final long SECOND = ofSeconds(1).toNanos();

  @TempDir private Path folder;

  @Test
  void its_text_is_a_single_name() {
    assertThat(Plan.everything().text()).isEqualTo("everything");
    assertThat(Plan.parse("everything")).isEqualTo(Plan.everything());
  }

  @Test
  void a_round_waits_until_the_main_functions_succeed_again() throws IOException {
    // These nodes neither send messages nor sync, so these three faults would be retried.
    var plan =
        Plan.everything()
            .without(SLOW_SYNC)
            .without(Fault.partition(Shape.RANDOM_HALVES))
            .without(Fault.slow(Shape.MAJORITIES_RING, Duration.ofMillis(30)));
    var healthy = kills(run(plan, op -> op.ok()));
    long recovered = ofSeconds(16).toNanos();
    var slow =
        kills(
            run(
                plan,
                op ->
                    op.f().equals("write") && op.time() > SECOND * 9 && op.time() < recovered
                        ? op.fail("no leader")
                        : op.ok()));

    assertThat(healthy).anyMatch(time -> time > SECOND * 10 && time < SECOND * 11);
    // Recovery takes six seconds, and three fault-free seconds follow.
    assertThat(slow)
        .noneMatch(time -> time > SECOND * 10 && time < SECOND * 19)
        .anyMatch(time -> time > SECOND * 19 && time < SECOND * 20);
  }

  @Test
  void exempt_nodes_and_their_links_are_never_targeted() throws IOException {
    var plan = Plan.everything().exempting("n2", "n4");

    var targets = targets(run(plan, op -> op.ok()));

    assertThat(plan.text()).isEqualTo("everything exempting n2,n4");
    assertThat(targets).contains("n1", "n3", "n5").doesNotContain("n2", "n4", "clients");
  }

  @Test
  void a_single_target_is_paused_and_cut_off_from_its_clients() throws IOException {
    var run = run(Plan.everything().exempting("n1", "n2", "n4", "n5"), op -> op.ok());

    assertThat(targets(run)).contains("n3", "clients").doesNotContain("n1", "n2", "n4", "n5");
    assertThat(Rehearsal.hits(run)).contains("9.000 pause n3");
  }

  @Test
  void an_unknown_exempt_node_is_rejected() {
    assertThatThrownBy(() -> run(Plan.everything().exempting("db"), op -> op.ok()))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("but was [db]");
  }

  private Run run(Plan plan, Client client) throws IOException {
    var ops =
        Generators.mix(Generators.invoke("read").repeat(), Generators.invoke("write").repeat());
    var workload =
        new Workload(
            "idle",
            node -> client,
            ops.stagger(Duration.ofMillis(20)),
            Generators.nothing(),
            "none",
            history -> Verdict.valid());
    try (var testbed = new Testbed(folder.resolve("world"))) {
      var stored =
          RunStore.at(folder.resolve("runs")).withoutReports().create("plan", Instant.now());
      return Rehearsal.in(folder)
          .trial(plan)
          .workload(workload)
          .time(ofSeconds(21))
          .on(testbed.cluster(), stored)
          .run();
    }
  }

  private static List<Long> kills(Run run) {
    return Rehearsal.ops(run).stream().filter(op -> op.f().equals("kill")).map(Op::time).toList();
  }

  /** Returns the text of the nodes and links that the faults reported. */
  private static String targets(Run run) {
    return run.history().stream()
        .filter(op -> op.isNemesis() && op.type() == Op.Type.INFO)
        .flatMap(op ->
            op.value() instanceof Map<?, ?> result ? result.values().stream() : Stream.empty())
        .filter(value -> value instanceof List || value instanceof Map)
        .map(String::valueOf)
        .collect(Collectors.joining(" "));
  }

  @Test
  void its_text_lists_the_exclusions() {
    var plan = Plan.everything().without(SLOW_SYNC).without(Fault.kill(Targets.one()));
    assertThat(plan.text()).isEqualTo("everything but slow-sync all 10 ms, kill one");
    assertThat(Plan.parse(plan.text())).isEqualTo(plan);
    assertThat(plan.kinds()).containsKeys("kill", "power-loss").doesNotContainKey("slow-sync");
  }

  @Test
  void unsupported_faults_are_omitted_with_a_reason() throws IOException {
    try (var testbed = new Testbed(folder)) {
      var leftOut = new ArrayList<String>();
      var plan =
          Plan.everything().fittedTo(Lacking.of(testbed.cluster(), Disks.class), leftOut::add);
      assertThat(plan.text()).isEqualTo("everything but leave one, slow-sync all 10 ms");
      assertThat(leftOut)
          .containsExactly(
              "The fault 'leave one' was left out: the simulated backend cannot remove nodes"
                  + " without the Membership capability: add .membership(...) to the backend.",
              "The fault 'slow-sync all 10 ms' was left out: the simulated backend cannot slow down"
                  + " fsync without the Disks capability: add .withDisks() to the backend.");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      value = {
        "everything but kill n9 ! cannot exclude 'kill n9': a fault targets unknown node n9",
        "everything but partition n1|n9 ! the links of unknown node n9",
        "everything but kill n1 ! own faults, [kill one, kill majority]. To spare a node",
        "everything but slow-sync all 20 ms ! own faults, [slow-sync all 10 ms]",
        "turnover within 600 ms but power-loss one ! own faults, [power-loss all]",
        "shifts within 600 ms but power-loss n9 ! unknown node n9"
      })
  void an_exclusion_that_would_not_prevent_its_fault_is_rejected(String text, String message)
      throws IOException {
    try (var testbed = new Testbed(folder)) {
      assertThatThrownBy(() -> Plan.parse(text).fittedTo(testbed.cluster(), any -> {}))
          .isInstanceOf(SetupFailure.class)
          .hasMessageContaining(message);
    }
  }

  @Test
  void an_exclusion_of_a_kind_that_is_never_injected_is_reported() throws IOException {
    try (var testbed = new Testbed(folder)) {
      var leftOut = new ArrayList<String>();
      Plan.parse("everything but stop all, kill it, crash-first-start, kill one")
          .fittedTo(testbed.cluster(), leftOut::add);
      assertThat(leftOut)
          .filteredOn(line -> line.contains("exclusion"))
          .containsExactly(
              "The exclusion of 'stop all' had no effect: the plan injects no such fault.");
    }
  }

  @Test
  void as_a_part_of_other_plans_it_does_the_same() throws IOException {
    try (var testbed = new Testbed(folder)) {
      var kill = Fault.kill(Targets.one()).once(Duration.ofSeconds(1));
      var faultPhase =
          Phase.storm(Duration.ofSeconds(9), Plan.when(Trigger.ok("read"), Plan.everything()));
      var plan = Plan.together(Plan.phases(faultPhase), kill.then(Plan.everything()));
      String everything = "everything but leave one, slow-sync all 10 ms";
      assertThat(plan.fittedTo(Lacking.of(testbed.cluster(), Disks.class), words -> {}).text())
          .isEqualTo(plan.text().replace("everything", everything));
    }
  }

  @Test
  void it_is_rejected_if_no_fault_is_supported() throws IOException {
    try (var testbed = new Testbed(folder)) {
      Map<Class<?>, Optional<?>> nothing =
          Map.of(
              Network.class, Optional.empty(),
              Processes.class, Optional.empty(),
              Clocks.class, Optional.empty());
      var leftOut = new ArrayList<String>();
      var plan = Plan.everything().fittedTo(new Lacking(testbed.cluster(), nothing), leftOut::add);
      assertThat(plan).isEqualTo(Plan.everything());
      assertThat(leftOut).isEmpty();
    }
  }
}

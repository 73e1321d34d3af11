package dev.ordeal.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@link Plan#turnover} and {@link Plan#shifts}, the plans for systems that elect a leader.
 */
@Tag("ci")
class TurnoverTest {
  private static final Turnover PLAN = Plan.turnover(Duration.ofMillis(600));
  private static final Fault LONE_DISK = Fault.slowSync(Targets.leader(), Duration.ofMillis(60));

  @TempDir private Path folder;

  @Test
  void its_text_has_its_name_and_the_election_time() {
    assertThat(PLAN.text()).isEqualTo("turnover within 600 ms");
    assertThat(Plan.parse(PLAN.text())).isEqualTo(PLAN);
  }

  @Test
  void its_text_lists_the_exclusions() {
    var plan = PLAN.without(LONE_DISK);
    assertThat(plan.text()).isEqualTo("turnover within 600 ms but slow-sync leader 60 ms");
    assertThat(Plan.parse(plan.text())).isEqualTo(plan);
  }

  @Test
  void faults_that_take_turns_are_left_out_together() {
    assertThat(PLAN.parts().text())
        .contains("1 x slow-sync leader 60 ms or 1 x slow-sync all 10 ms");
    assertThat(PLAN.without(LONE_DISK).parts().text()).doesNotContain("slow-sync");
  }

  @Test
  void its_times_follow_those_of_elections() {
    assertThat(Plan.turnover(Duration.ofSeconds(4)).parts().text())
        .startsWith("partition random-halves blackhole, 5 s of every 16500 ms after 1 s");
    assertThat(Plan.shifts(Duration.ofSeconds(4)).parts().text())
        .contains(
            "partition random-halves blackhole or ", ", 5940 ms of every 6 s after 3 s; and ");
  }

  /** A plan with the schedule that it has on real nodes, but in virtual time. */
  private record AsOnRealNodes(Plan plan) implements FaultPlan {
    @Override
    public String text() {
      return plan.text();
    }

    @Override
    public Nemesis nemesis() {
      return plan.nemesis();
    }

    @Override
    public Generator schedule() {
      return plan.schedule();
    }

    @Override
    public Generator schedule(Cluster cluster) {
      return plan.schedule(Lacking.of(cluster, VirtualTime.class));
    }

    @Override
    public Map<String, String> kinds() {
      return plan.kinds();
    }
  }

  /** Returns the whole seconds at which all nodes lose power. */
  private List<Long> powerLosses(Predicate<Op> isRejected) throws IOException {
    Client client = op -> isRejected.test(op) ? op.fail("starting") : op.ok();
    var ops =
        Generators.mix(Generators.invoke("read").repeat(), Generators.invoke("write").repeat())
            .stagger(Duration.ofMillis(20));
    var workload =
        new Workload(
            "idle", node -> client, ops, Generators.nothing(), "none", any -> Verdict.valid());
    try (var testbed = new Testbed(folder.resolve("world"))) {
      var stored =
          RunStore.at(folder.resolve("runs")).withoutReports().create("plan", Instant.now());
      var trial = Rehearsal.in(folder).trial(new AsOnRealNodes(PLAN)).workload(workload);
      return Rehearsal.ops(trial.time(Duration.ofSeconds(21)).on(testbed.cluster(), stored).run())
          .stream()
          .filter(op -> op.f().equals("power-loss"))
          .map(op -> Duration.ofNanos(op.time()).toSeconds())
          .toList();
    }
  }

  @Test
  void on_real_nodes_a_round_waits_until_operations_succeed_again() throws IOException {
    // The first round ends at 3 s. The second is 3 s late, and waits half as long again.
    assertThat(powerLosses(op -> op.time() > 2e9 && op.time() < 6e9)).startsWith(2L, 9L);
  }

  @Test
  void on_real_nodes_the_first_round_waits_for_writes_although_reads_succeed() throws IOException {
    assertThat(powerLosses(op -> op.f().equals("write") && op.time() < 5e9)).startsWith(7L);
  }

  @Test
  void a_function_that_never_succeeds_delays_only_the_first_round() throws IOException {
    assertThat(powerLosses(op -> op.f().equals("write"))).startsWith(17L).hasSizeGreaterThan(1);
  }

  @Test
  void an_election_takes_some_time() {
    assertThatThrownBy(() -> Plan.turnover(Duration.ZERO))
        .hasMessage("the election time of turnover must be at least 1 ms, but was 0 s");
    assertThatThrownBy(() -> Plan.shifts(Duration.ZERO))
        .hasMessage("the election time of shifts must be at least 1 ms, but was 0 s");
  }

  @Test
  void continuous_partitions_have_their_own_name() {
    var plan = Plan.shifts(Duration.ofMillis(600)).without(Fault.kill(Targets.leader()));
    assertThat(plan.text()).isEqualTo("shifts within 600 ms but kill leader");
    assertThat(Plan.parse(plan.text())).isEqualTo(plan);
  }

  @Test
  void unsupported_faults_are_omitted_with_a_reason() throws IOException {
    try (var testbed = new Testbed(folder)) {
      var leftOut = new ArrayList<String>();
      var plan = PLAN.fittedTo(Lacking.of(testbed.cluster(), Disks.class), leftOut::add);
      assertThat(plan.text()).isEqualTo("turnover within 600 ms but slow-sync leader 60 ms");
      assertThat(leftOut).singleElement().asString().contains("withDisks()");
    }
  }
}

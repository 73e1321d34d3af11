package dev.ordeal.nemesis;

import static dev.ordeal.nemesis.Fault.failSync;
import static dev.ordeal.nemesis.Fault.flipBytes;
import static dev.ordeal.nemesis.Fault.fullDisk;
import static dev.ordeal.nemesis.Fault.loseDisk;
import static dev.ordeal.nemesis.Fault.powerLoss;
import static dev.ordeal.nemesis.Fault.slowSync;
import static dev.ordeal.nemesis.Fault.tornWrite;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Storage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.assertj.core.api.MapAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the disk faults on simulated nodes: their effects, when they count as confirmed, and how
 * they are healed.
 */
class DiskFaultsTest extends SimulatedFaults {
  private static final Targets N1 = Targets.named("n1");

  private static MapAssert<Object, Object> assertReported(Object value) {
    return assertThat(value)
        .asInstanceOf(InstanceOfAssertFactories.map(Object.class, Object.class));
  }

  @Test
  void a_power_loss_discards_unsynced_writes_and_reports_them() throws Exception {
    var fault = powerLoss(N1);
    var nemesis = nemesis(fault);
    testbed.write("n1", false);
    var done = Testbed.inject(nemesis, fault, 0, testbed.cluster());
    assertReported(done).containsEntry("bit", true);
    assertThat(((Map<?, ?>) done).get("probe").toString())
        .startsWith("n1 has no process")
        .containsPattern("the disk of n1 lost 1 write \\(\\d+ bytes\\) and 0 names");
    Testbed.takeBack(nemesis, fault, testbed.cluster());
    assertThat(testbed.read("n1")).isEqualTo(0L);
  }

  @Test
  void a_power_loss_without_unsynced_writes_is_confirmed_and_reports_that() throws Exception {
    var fault = powerLoss(N1);
    var nemesis = nemesis(fault);
    testbed.write("n1", true);
    var done = Testbed.inject(nemesis, fault, 0, testbed.cluster());
    assertReported(done).containsEntry("bit", true);
    assertThat(((Map<?, ?>) done).get("probe").toString())
        .endsWith("the disk of n1 had no unsynced data to lose");
    Testbed.takeBack(nemesis, fault, testbed.cluster());
    assertThat(testbed.read("n1")).isEqualTo(1L);
  }

  @ParameterizedTest
  @CsvSource({"false, true", "true, false"})
  void a_torn_write_is_confirmed_if_there_was_a_write_to_tear(boolean synced, boolean takesEffect)
      throws Exception {
    var fault = tornWrite(N1);
    var nemesis = nemesis(fault);
    testbed.write("n1", synced);
    assertReported(Testbed.inject(nemesis, fault, 0, testbed.cluster()))
        .containsEntry("bit", takesEffect);
    assertThat(testbed.alive()).doesNotContain("n1");
    Testbed.takeBack(nemesis, fault, testbed.cluster());
    assertThat(testbed.alive()).contains("n1");
  }

  @Test
  void a_disk_loss_discards_synced_data_too_and_leaves_an_empty_disk() throws Exception {
    var fault = loseDisk(N1);
    var nemesis = nemesis(fault);
    testbed.write("n1", true);
    testbed.write("n2", true);
    var done = Testbed.inject(nemesis, fault, 0, testbed.cluster());
    assertReported(done).containsEntry("bit", true);
    assertThat(((Map<?, ?>) done).get("probe").toString())
        .startsWith("n1 has no process")
        .endsWith("the disk of n1 is empty");
    assertThat(testbed.alive()).doesNotContain("n1");
    Testbed.takeBack(nemesis, fault, testbed.cluster());
    assertThat(testbed.read("n1")).isEqualTo(0L);
    assertThat(testbed.read("n2")).isEqualTo(1L);
  }

  @Test
  void the_loss_of_an_empty_disk_is_not_confirmed() throws Exception {
    var fault = loseDisk(N1);
    var done = Testbed.inject(nemesis(fault), fault, 0, testbed.cluster());
    assertReported(done).containsEntry("bit", false);
    assertThat(((Map<?, ?>) done).get("probe").toString())
        .endsWith("the disk of n1 was already empty: does the node write to place.data()?");
  }

  @Test
  void a_disk_that_is_not_erased_is_not_lost() throws Exception {
    var kept =
        new Storage() {
          @Override
          public void erase(Node node) {}

          @Override
          public Optional<Boolean> hasData(Node node) {
            return Optional.of(true);
          }
        };
    var fault = loseDisk(N1);
    var idle = new Lacking(testbed.cluster(), Map.of(Storage.class, Optional.of(kept)));
    assertReported(Testbed.inject(nemesis(fault), fault, 0, idle)).containsEntry("bit", false);
  }

  @Test
  void a_backend_that_cannot_erase_data_is_rejected_before_the_trial() {
    assertThatThrownBy(() ->
            nemesis(loseDisk(N1)).requireSupport(Lacking.of(testbed.cluster(), Storage.class)))
        .isInstanceOf(SetupFailure.class)
        .hasMessage(
            "the simulated backend cannot inject lose-disk, because it cannot erase the data of"
                + " nodes");
  }

  static List<Fault> late() {
    return List.of(fullDisk(N1), slowSync(N1, ofMillis(300)), failSync(N1), flipBytes(N1, 1));
  }

  @ParameterizedTest
  @MethodSource("late")
  void a_fault_of_an_unused_disk_is_not_confirmed(Fault fault) throws Exception {
    var nemesis = nemesis(fault);
    testbed.write("n1", true);
    assertReported(Testbed.inject(nemesis, fault, "a", testbed.cluster()))
        .containsEntry("bit", false)
        .containsEntry("probe", "the effect is checked when the fault is healed");
    assertReported(Testbed.takeBack(nemesis, fault, "a", testbed.cluster()))
        .containsEntry("nodes", List.of("n1"))
        .containsEntry("bit", false);
  }

  @ParameterizedTest
  @MethodSource("late")
  void a_fault_of_a_used_disk_is_confirmed_and_the_heal_restores_the_disk(Fault fault)
      throws Exception {
    var nemesis = nemesis(fault);
    testbed.write("n1", true);
    Testbed.inject(nemesis, fault, "a", testbed.cluster());
    testbed.read("n1");
    testbed.write("n1", true);
    var reported = Testbed.takeBack(nemesis, fault, "a", testbed.cluster());
    assertReported(reported).containsEntry("bit", true);
    assertThat(((Map<?, ?>) reported).get("probe").toString())
        .matches("the disk of n1 (rejected|slowed|failed|returned) [a-z ]+: 1");
    assertThat(testbed.alive()).hasSize(Testbed.NAMES.size());
    testbed.pass(ofSeconds(1));
    int synced = testbed.received("n1");
    testbed.write("n1", true);
    assertThat(testbed.received("n1")).isEqualTo(synced + 1);
    assertThat(testbed.read("n1")).isEqualTo(1L);
  }

  @ParameterizedTest
  @MethodSource("late")
  void a_fault_that_lasts_until_the_final_heal_is_probed_then(Fault fault) throws Exception {
    var nemesis = nemesis(fault);
    testbed.write("n1", true);
    Testbed.inject(nemesis, fault, "a", testbed.cluster());
    testbed.read("n1");
    testbed.write("n1", true);
    assertReported(nemesis.healAndTell(testbed.cluster()))
        .extractingByKey("healed", InstanceOfAssertFactories.list(Map.class))
        .singleElement(InstanceOfAssertFactories.map(Object.class, Object.class))
        .containsEntry("id", "a")
        .containsEntry("bit", true);
    Testbed.inject(nemesis, fault, "b", testbed.cluster());
    assertReported(nemesis.healAndTell(testbed.cluster()))
        .extractingByKey("healed", InstanceOfAssertFactories.list(Map.class))
        .singleElement(InstanceOfAssertFactories.map(Object.class, Object.class))
        .containsEntry("f", fault.inject())
        .containsEntry("id", "b")
        .containsEntry("bit", false);
    assertThat(nemesis.healAndTell(testbed.cluster())).as("there is nothing left").isNull();
    assertThat(testbed.alive()).hasSize(Testbed.NAMES.size());
  }

  @ParameterizedTest
  @CsvSource({"full", "failing"})
  void a_node_that_a_disk_fault_crashed_is_restarted_at_the_heal(String disk) throws Exception {
    var fault = disk.equals("full") ? fullDisk(N1) : failSync(N1);
    var nemesis = nemesis(fault);
    Testbed.inject(nemesis, fault, "a", testbed.cluster());
    testbed.write("n1", true);
    assertThat(testbed.alive()).doesNotContain("n1");
    Testbed.takeBack(nemesis, fault, "a", testbed.cluster());
    assertThat(testbed.alive()).contains("n1");
  }

  @Test
  void a_node_that_ends_only_after_its_disk_was_healed_is_started_in_the_end() throws Exception {
    var fault = failSync(N1);
    var nemesis = nemesis(fault);
    Testbed.inject(nemesis, fault, "a", testbed.cluster());
    Testbed.takeBack(nemesis, fault, "a", testbed.cluster());
    testbed.cluster().capability(Processes.class).orElseThrow().kill(testbed.node("n1"));
    nemesis.heal(testbed.cluster());
    assertThat(testbed.alive()).contains("n1");
  }

  @Test
  void of_two_injections_on_one_disk_the_one_that_is_left_holds() throws Exception {
    var fault = slowSync(N1, ofMillis(300));
    var nemesis = nemesis(fault);
    Testbed.inject(nemesis, fault, "a", testbed.cluster());
    Testbed.inject(nemesis, slowSync(N1, ofMillis(600)), "b", testbed.cluster());
    Testbed.takeBack(nemesis, fault, "b", testbed.cluster());
    testbed.write("n1", true);
    testbed.pass(ofMillis(150));
    assertThat(testbed.received("n1")).as("300 ms are not over").isZero();
    testbed.pass(ofMillis(100));
    assertThat(testbed.received("n1")).as("600 ms are not asked for any more").isEqualTo(1);
    assertReported(Testbed.takeBack(nemesis, fault, "a", testbed.cluster()))
        .containsEntry("bit", true);
    testbed.write("n1", true);
    assertThat(testbed.received("n1")).isEqualTo(2);
  }

  @Test
  void flipped_bytes_are_confirmed_if_a_node_reads_them_at_startup() throws Exception {
    var fault = flipBytes(N1, 1);
    var nemesis = nemesis(fault);
    testbed.write("n1", true);
    Testbed.inject(nemesis, fault, "a", testbed.cluster());
    assertThat(testbed.read("n1")).isNotEqualTo(1L);
    assertReported(Testbed.takeBack(nemesis, fault, "a", testbed.cluster()))
        .containsEntry("bit", true);
    assertThat(testbed.read("n1")).isEqualTo(1L);
  }

  @Test
  void a_backend_without_disk_faults_is_rejected_with_a_hint() {
    var without = Lacking.of(testbed.cluster(), Disks.class);
    for (var fault : List.of(tornWrite(N1), fullDisk(N1), failSync(N1), flipBytes(N1, 1))) {
      assertThatThrownBy(() -> nemesis(fault).requireSupport(without))
          .isInstanceOf(SetupFailure.class)
          .hasMessageStartingWith("the simulated backend cannot ")
          .hasMessageEndingWith("without the Disks capability: add .withDisks() to the backend");
    }
  }

  @Test
  void a_power_loss_without_disks_is_a_kill_of_all() throws Exception {
    var without = Lacking.of(testbed.cluster(), Disks.class);
    var fault = powerLoss();
    var nemesis = nemesis(fault);
    nemesis.requireSupport(without);
    assertReported(Testbed.inject(nemesis, fault, 0, without)).containsEntry("bit", true);
    assertThat(testbed.alive()).isEmpty();
    nemesis.heal(without);
  }
}

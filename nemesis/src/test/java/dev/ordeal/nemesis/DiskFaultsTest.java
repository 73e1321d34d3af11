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

  private static MapAssert<Object, Object> assertTold(Object value) {
    return assertThat(value)
        .asInstanceOf(InstanceOfAssertFactories.map(Object.class, Object.class));
  }

  @Test
  void a_power_loss_takes_what_was_not_synced_and_says_so() throws Exception {
    var fault = powerLoss(N1);
    var nemesis = nemesis(fault);
    world.write("n1", false);
    var done = World.inject(nemesis, fault, 0, world.cluster());
    assertTold(done).containsEntry("bit", true);
    assertThat(((Map<?, ?>) done).get("probe").toString())
        .startsWith("n1 has no process")
        .containsPattern("the disk of n1 lost 1 write \\(\\d+ bytes\\) and 0 names");
    World.takeBack(nemesis, fault, world.cluster());
    assertThat(world.read("n1")).isEqualTo(0L);
  }

  @Test
  void a_power_loss_that_had_nothing_to_take_bites_and_says_so() throws Exception {
    var fault = powerLoss(N1);
    var nemesis = nemesis(fault);
    world.write("n1", true);
    var done = World.inject(nemesis, fault, 0, world.cluster());
    assertTold(done).containsEntry("bit", true);
    assertThat(((Map<?, ?>) done).get("probe").toString())
        .endsWith("the disk of n1 had no unsynced data to lose");
    World.takeBack(nemesis, fault, world.cluster());
    assertThat(world.read("n1")).isEqualTo(1L);
  }

  @ParameterizedTest
  @CsvSource({"false, true", "true, false"})
  void a_torn_write_bites_if_there_was_something_to_tear(boolean synced, boolean bites)
      throws Exception {
    var fault = tornWrite(N1);
    var nemesis = nemesis(fault);
    world.write("n1", synced);
    assertTold(World.inject(nemesis, fault, 0, world.cluster())).containsEntry("bit", bites);
    assertThat(world.alive()).doesNotContain("n1");
    World.takeBack(nemesis, fault, world.cluster());
    assertThat(world.alive()).contains("n1");
  }

  @Test
  void a_lost_disk_takes_even_what_was_synced_and_a_new_one_is_empty() throws Exception {
    var fault = loseDisk(N1);
    var nemesis = nemesis(fault);
    world.write("n1", true);
    world.write("n2", true);
    var done = World.inject(nemesis, fault, 0, world.cluster());
    assertTold(done).containsEntry("bit", true);
    assertThat(((Map<?, ?>) done).get("probe").toString())
        .startsWith("n1 has no process")
        .endsWith("the disk of n1 is empty");
    assertThat(world.alive()).doesNotContain("n1");
    World.takeBack(nemesis, fault, world.cluster());
    assertThat(world.read("n1")).isEqualTo(0L);
    assertThat(world.read("n2")).isEqualTo(1L);
  }

  @Test
  void a_lost_disk_that_held_nothing_does_not_bite() throws Exception {
    var fault = loseDisk(N1);
    var done = World.inject(nemesis(fault), fault, 0, world.cluster());
    assertTold(done).containsEntry("bit", false);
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
    var idle = new Lacking(world.cluster(), Map.of(Storage.class, Optional.of(kept)));
    assertTold(World.inject(nemesis(fault), fault, 0, idle)).containsEntry("bit", false);
  }

  @Test
  void a_backend_that_cannot_erase_data_says_so_before_the_trial() {
    assertThatThrownBy(
            () -> nemesis(loseDisk(N1)).requireSupport(Lacking.of(world.cluster(), Storage.class)))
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
  void a_disk_that_nobody_asks_does_not_bite(Fault fault) throws Exception {
    var nemesis = nemesis(fault);
    world.write("n1", true);
    assertTold(World.inject(nemesis, fault, "a", world.cluster()))
        .containsEntry("bit", false)
        .containsEntry("probe", "the effect is checked when the fault is healed");
    assertTold(World.takeBack(nemesis, fault, "a", world.cluster()))
        .containsEntry("nodes", List.of("n1"))
        .containsEntry("bit", false);
  }

  @ParameterizedTest
  @MethodSource("late")
  void a_disk_that_is_asked_bites_and_is_as_before_when_it_is_healed(Fault fault) throws Exception {
    var nemesis = nemesis(fault);
    world.write("n1", true);
    World.inject(nemesis, fault, "a", world.cluster());
    world.read("n1");
    world.write("n1", true);
    var told = World.takeBack(nemesis, fault, "a", world.cluster());
    assertTold(told).containsEntry("bit", true);
    assertThat(((Map<?, ?>) told).get("probe").toString())
        .matches("the disk of n1 (rejected|slowed|failed|returned) [a-z ]+: 1");
    assertThat(world.alive()).hasSize(World.NAMES.size());
    world.pass(ofSeconds(1));
    int synced = world.received("n1");
    world.write("n1", true);
    assertThat(world.received("n1")).isEqualTo(synced + 1);
    assertThat(world.read("n1")).isEqualTo(1L);
  }

  @ParameterizedTest
  @MethodSource("late")
  void what_only_the_last_healing_takes_back_is_looked_at_then(Fault fault) throws Exception {
    var nemesis = nemesis(fault);
    world.write("n1", true);
    World.inject(nemesis, fault, "a", world.cluster());
    world.read("n1");
    world.write("n1", true);
    assertTold(nemesis.healAndTell(world.cluster()))
        .extractingByKey("healed", InstanceOfAssertFactories.list(Map.class))
        .singleElement(InstanceOfAssertFactories.map(Object.class, Object.class))
        .containsEntry("id", "a")
        .containsEntry("bit", true);
    World.inject(nemesis, fault, "b", world.cluster());
    assertTold(nemesis.healAndTell(world.cluster()))
        .extractingByKey("healed", InstanceOfAssertFactories.list(Map.class))
        .singleElement(InstanceOfAssertFactories.map(Object.class, Object.class))
        .containsEntry("f", fault.inject())
        .containsEntry("id", "b")
        .containsEntry("bit", false);
    assertThat(nemesis.healAndTell(world.cluster())).as("there is nothing left").isNull();
    assertThat(world.alive()).hasSize(World.NAMES.size());
  }

  @ParameterizedTest
  @CsvSource({"full", "failing"})
  void a_node_that_ended_of_its_disk_is_started_when_it_is_healed(String disk) throws Exception {
    var fault = disk.equals("full") ? fullDisk(N1) : failSync(N1);
    var nemesis = nemesis(fault);
    World.inject(nemesis, fault, "a", world.cluster());
    world.write("n1", true);
    assertThat(world.alive()).doesNotContain("n1");
    World.takeBack(nemesis, fault, "a", world.cluster());
    assertThat(world.alive()).contains("n1");
  }

  @Test
  void a_node_that_ends_only_after_its_disk_was_healed_is_started_in_the_end() throws Exception {
    var fault = failSync(N1);
    var nemesis = nemesis(fault);
    World.inject(nemesis, fault, "a", world.cluster());
    World.takeBack(nemesis, fault, "a", world.cluster());
    world.cluster().capability(Processes.class).orElseThrow().kill(world.node("n1"));
    nemesis.heal(world.cluster());
    assertThat(world.alive()).contains("n1");
  }

  @Test
  void of_two_injections_on_one_disk_the_one_that_is_left_holds() throws Exception {
    var fault = slowSync(N1, ofMillis(300));
    var nemesis = nemesis(fault);
    World.inject(nemesis, fault, "a", world.cluster());
    World.inject(nemesis, slowSync(N1, ofMillis(600)), "b", world.cluster());
    World.takeBack(nemesis, fault, "b", world.cluster());
    world.write("n1", true);
    world.pass(ofMillis(150));
    assertThat(world.received("n1")).as("300 ms are not over").isZero();
    world.pass(ofMillis(100));
    assertThat(world.received("n1")).as("600 ms are not asked for any more").isEqualTo(1);
    assertTold(World.takeBack(nemesis, fault, "a", world.cluster())).containsEntry("bit", true);
    world.write("n1", true);
    assertThat(world.received("n1")).isEqualTo(2);
  }

  @Test
  void flipped_bytes_that_a_node_reads_when_it_starts_have_bitten() throws Exception {
    var fault = flipBytes(N1, 1);
    var nemesis = nemesis(fault);
    world.write("n1", true);
    World.inject(nemesis, fault, "a", world.cluster());
    assertThat(world.read("n1")).isNotEqualTo(1L);
    assertTold(World.takeBack(nemesis, fault, "a", world.cluster())).containsEntry("bit", true);
    assertThat(world.read("n1")).isEqualTo(1L);
  }

  @Test
  void where_there_are_no_disks_with_faults_the_cure_is_told() {
    var without = Lacking.of(world.cluster(), Disks.class);
    for (var fault : List.of(tornWrite(N1), fullDisk(N1), failSync(N1), flipBytes(N1, 1))) {
      assertThatThrownBy(() -> nemesis(fault).requireSupport(without))
          .isInstanceOf(SetupFailure.class)
          .hasMessageStartingWith("the simulated backend cannot ")
          .hasMessageEndingWith("without the Disks capability: add .withDisks() to the backend");
    }
  }

  @Test
  void a_power_loss_without_disks_is_a_kill_of_all() throws Exception {
    var without = Lacking.of(world.cluster(), Disks.class);
    var fault = powerLoss();
    var nemesis = nemesis(fault);
    nemesis.requireSupport(without);
    assertTold(World.inject(nemesis, fault, 0, without)).containsEntry("bit", true);
    assertThat(world.alive()).isEmpty();
    nemesis.heal(without);
  }
}

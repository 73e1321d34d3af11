package dev.ordeal.systems.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.Systems;
import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.world.KeyClient;
import dev.ordeal.systems.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests with scripted scenarios that the mirrored and parity disk arrays survive lost disks,
 * corrupted blocks and torn writes.
 */
class DiskStepsTest {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final long UNKNOWN = 10;
  private static final long UNAVAILABLE = 11;
  private static final long MALFORMED = 12;

  /** Options with a timeout that outlasts a rebuild, and with scrubbing effectively disabled. */
  private static final Map<String, String> PATIENT =
      Map.of("timeout-ms", "6000", "scrub-ms", "3600000");

  private static World world(String system) {
    var world = new World(11, 5, Systems.named(system, PATIENT));
    world.run(SECOND);
    return world;
  }

  private static KeyClient at(World world, String node) {
    return new KeyClient(world, "client of " + node + " from " + world.now(), node);
  }

  private static void loseDisk(World world, String node) {
    world.kill(node);
    world.disk(node).clear();
    world.start(node);
  }

  private static boolean wasRebuilt(World world) {
    return world.logged().stream().anyMatch(line -> line.startsWith("phase rebuild"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"storage-mirrored", "storage-parity"})
  void what_was_written_is_read_everywhere_with_one_disk_after_the_other_lost(String system) {
    World world = world(system);
    at(world, "n1").write("k", "kept");
    for (String node : List.of("n1", "n2", "n3", "n4", "n5")) {
      loseDisk(world, node);
      world.run(SECOND.multipliedBy(3));
      assertThat(at(world, node).read("k")).isEqualTo("kept");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"storage-striped", "storage-mirrored", "storage-parity"})
  void a_block_holds_an_integer_or_a_string_and_at_first_nothing(String system) {
    KeyClient client = at(world(system), "n2");
    assertThat(client.read("k")).isNull();
    for (Object value : List.of(-12L, "", "a text", "12")) {
      client.write("k", value);
      assertThat(client.read("k")).isEqualTo(value);
    }
    assertThat(client.tryWrite("k", List.of(1L))).containsEntry("code", MALFORMED);
    assertThat(client.ask("type", "txn")).containsEntry("code", UNKNOWN);
  }

  @Test
  void an_empty_disk_does_not_answer_that_there_is_nothing() {
    World world = world("storage-mirrored");
    world.filter((from, to, body) -> !List.of("n4", "n5").contains(to));
    at(world, "n1").write("k", 1L);
    world.filter((from, to, body) -> !World.is(body, "list"));
    loseDisk(world, "n3");
    world.run(SECOND);
    world.kill("n1");
    world.kill("n2");
    assertThat(at(world, "n4").tryRead("k")).containsEntry("code", UNAVAILABLE);
  }

  @Test
  void a_disk_that_was_killed_while_it_was_rebuilt_is_not_whole() {
    World world = world("storage-mirrored");
    at(world, "n1").write("k", 1L);
    long last = Blocks.REGIONS - 1;
    world.filter((from, to, body) -> !Long.valueOf(last).equals(body.get("region")));
    loseDisk(world, "n3");
    world.run(SECOND);
    assertThat(wasRebuilt(world)).isFalse();
    world.kill("n3");
    world.filter((from, to, body) -> true);
    world.start("n3");
    world.run(SECOND.multipliedBy(3));
    assertThat(wasRebuilt(world)).isTrue();
  }

  /**
   * n3 accepts a write and loses its disk before a majority has the write. The new disk is rebuilt
   * from nodes that lack the write. When one of them receives it, the old disk's acknowledgement
   * must not complete the majority.
   */
  @Test
  void what_a_lost_disk_had_answered_counts_no_more() {
    World world = world("storage-mirrored");
    at(world, "n1").write("k", "old");
    world.filter((from, to, body) -> !World.is(body, "store") || to.equals("n3"));
    KeyClient writer = at(world, "n1");
    long write = writer.send("type", "write", "key", "k", "value", "new");
    world.run(Duration.ofMillis(200));
    world.filter((from, to, body) -> !World.is(body, "store") && !to.equals("n1"));
    world.cut("n1", "n3");
    loseDisk(world, "n3");
    world.run(SECOND.multipliedBy(2));
    assertThat(wasRebuilt(world)).isTrue();
    assertThat(writer.answer(write)).isEmpty();
    world.mend();
    world.filter((from, to, body) -> !World.is(body, "store") || !List.of("n4", "n5").contains(to));
    assertThat(writer.await(write)).containsEntry("type", "write_ok");
    world.kill("n1");
    world.kill("n2");
    world.filter((from, to, body) -> true);
    assertThat(at(world, "n4").read("k")).isEqualTo("new");
  }

  @ParameterizedTest
  @ValueSource(strings = {"storage-mirrored", "storage-parity"})
  void a_damaged_block_is_mended_when_it_is_asked_for(String system) {
    World world = world(system);
    at(world, "n1").write("k", "kept");
    world.run(SECOND);
    world.kill("n2");
    world.disk("n2").computeIfPresent("block/k", (key, record) -> damaged(record));
    world.start("n2");
    world.run(SECOND);
    assertThat(at(world, "n2").read("k")).isEqualTo("kept");
    world.run(SECOND);
    world.kill("n2");
    assertThat(world.disk("n2").get("block/k")).doesNotContainEntry("content", List.of());
  }

  /** A write reaches only two disks. A read that sees it must write it back to a majority. */
  @ParameterizedTest
  @ValueSource(strings = {"storage-mirrored", "storage-parity"})
  void what_one_client_has_read_is_there_for_the_next_one(String system) {
    World world = world(system);
    at(world, "n3").write("k", "old");
    world.filter((from, to, body) -> !World.is(body, "store", "finish") || to.equals("n2"));
    at(world, "n1").send("type", "write", "key", "k", "value", "new");
    world.run(Duration.ofMillis(200));
    world.filter((from, to, body) -> true);
    world.powerLoss("n1", record -> true);
    assertThat(at(world, "n2").read("k")).isEqualTo("new");
    world.start("n1");
    world.kill("n2");
    assertThat(at(world, "n3").read("k")).isEqualTo("new");
  }

  private static Map<String, @Nullable Object> damaged(Map<String, @Nullable Object> record) {
    return Bodies.of("content", List.of(), "checksum", record.get("checksum"));
  }

  /**
   * Tests the RAID write hole: power is lost when only some disks have their part of the new
   * version.
   */
  @Test
  void a_write_that_was_broken_off_leaves_the_old_content_whole() {
    World world = world("storage-parity");
    at(world, "n1").write("k", "old content");
    world.filter(
        (from, to, body) -> !World.is(body, "prepare") || List.of("n2", "n3").contains(to));
    at(world, "n1").send("type", "write", "key", "k", "value", "new content");
    world.run(Duration.ofMillis(200));
    for (String node : List.of("n1", "n2", "n3", "n4", "n5")) {
      world.powerLoss(node, record -> true);
    }
    world.filter((from, to, body) -> true);
    List.of("n1", "n2", "n3", "n4", "n5").forEach(world::start);
    assertThat(at(world, "n4").read("k")).isEqualTo("old content");
  }
}

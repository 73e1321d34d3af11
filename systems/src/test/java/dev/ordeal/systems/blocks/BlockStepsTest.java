package dev.ordeal.systems.blocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.Systems;
import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.Host;
import dev.ordeal.systems.port.Message;
import dev.ordeal.systems.port.NodeProgram;
import dev.ordeal.systems.port.Storage;
import dev.ordeal.systems.simulator.Simulator;
import dev.ordeal.systems.simulator.SimulatorClient;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests with scripted scenarios that {@code blocks-together} recovers a consistent state after disk
 * corruption and crashes.
 */
class BlockStepsTest {
  private static final String NODE = "n1";
  private static final Duration UNTIL_SAVED = Duration.ofMillis(400);
  private static final Duration UNTIL_READ = Duration.ofMillis(5);
  private static final Duration UNTIL_READ_AGAIN = Duration.ofMillis(150);
  private static final int SLOTS = 20;

  private @Nullable Storage disk;
  private final Map<String, Map<String, @Nullable Object>> whole = new HashMap<>();
  private final Simulator simulator = new Simulator(1, 1, Watched::new);
  private final BankClient client = new BankClient();

  /** A node program that exposes its storage to this test. */
  private final class Watched implements NodeProgram {
    private final NodeProgram program = Systems.named("blocks-together", Map.of()).get();

    @Override
    public void start(Host host) {
      disk = host.storage();
      program.start(host);
    }

    @Override
    public void receive(Message message) {
      program.receive(message);
    }
  }

  private final class BankClient extends SimulatorClient {
    BankClient() {
      super(simulator, "c1", NODE, Duration.ofSeconds(1));
    }

    long submit(List<?>... ops) {
      return send("type", "txn", "ops", List.of(ops));
    }

    void puts(String key, long value) {
      assertThat(await(submit(List.of("w", key, value)))).containsEntry("type", "txn_ok");
    }

    Map<String, @Nullable Object> looks(String key) {
      return await(submit(Arrays.asList("r", key, null)));
    }

    long reads(String key) {
      var ops = (List<?>) looks(key).get("ops");
      return (Long) ((List<?>) ops.get(0)).get(2);
    }
  }

  BlockStepsTest() {
    simulator.run(UNTIL_READ);
  }

  /** Writes one value that ends up in a saved block and one that is only in the log. */
  private void putAndSave() {
    client.puts("a", 7);
    simulator.run(UNTIL_SAVED);
    client.puts("b", 8);
  }

  private void restart() {
    simulator.powerLoss(NODE, record -> true);
    simulator.start(NODE);
    simulator.run(UNTIL_READ);
  }

  /** Returns the names of all possible records. */
  private static Stream<String> records() {
    return Stream.concat(
        IntStream.range(0, 2 * Memory.BLOCKS).mapToObj(i -> "block/" + i / 2 + "/" + i % 2),
        Stream.concat(Stream.of("log"), IntStream.range(0, SLOTS).mapToObj(i -> "log/" + i)));
  }

  private void damage(String copy) {
    records().map(record -> record + copy).forEach(this::damageRecord);
  }

  private void damageRecord(String name) {
    disk.read(name)
        .ifPresent(record -> {
          whole.put(name, record);
          var other = Bodies.with(Bodies.fields(record, "record"), "damaged", true);
          disk.write(name, Bodies.of("checksum", record.get("checksum"), "record", other));
        });
  }

  @Test
  void a_damaged_copy_is_repaired_from_the_other() {
    putAndSave();
    for (String copy : List.of("/a", "/b", "/a")) {
      damage(copy);
      restart();
      assertThat(client.reads("a")).as("in a block, after damage to %s", copy).isEqualTo(7);
      assertThat(client.reads("b")).as("in the log, after damage to %s", copy).isEqualTo(8);
    }
  }

  @Test
  void nothing_is_served_while_both_copies_are_damaged() {
    putAndSave();
    damage("/a");
    damage("/b");
    restart();
    assertThat(client.looks("a")).containsEntry("code", 11L);
    assertThat(String.valueOf(client.looks("a").get("text"))).contains("is damaged");
    whole.forEach(disk::write);
    simulator.run(UNTIL_READ_AGAIN);
    assertThat(client.reads("a")).isEqualTo(7);
    assertThat(client.reads("b")).isEqualTo(8);
  }

  /**
   * Crashes slightly later each time to hit every step of a save. Each unsynced write survives at
   * random.
   */
  @Test
  void any_power_loss_leaves_consistent_blocks_with_all_acknowledged_writes() {
    client.puts("a", 1_000);
    client.puts("b", 1_000);
    for (long move = 1; move <= 200; move++) {
      long requestId =
          client.submit(
              List.of("add", "a", -1L), List.of("add", "b", 1L), List.of("w", "moves", move));
      simulator.run(Duration.ofMillis(4).plusNanos(move * 10_000));
      boolean acknowledged = client.response(requestId).isPresent();
      if (move % 3 == 0) {
        simulator.run(Duration.ofMillis(290).plusNanos(move * 50_000));
        simulator.kill(NODE);
        simulator.start(NODE);
        simulator.run(UNTIL_READ);
      }
      assertThat(client.reads("a") + client.reads("b")).isEqualTo(2_000);
      assertThat(client.reads("moves")).isGreaterThanOrEqualTo(acknowledged ? move : 0);
    }
  }
}

package dev.ordeal.systems.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.Storage;
import dev.ordeal.systems.port.WriteAhead;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests that {@link Blocks} detects which of a disk's blocks and regions are intact, corrupted or
 * missing.
 */
class BlocksTest {
  private static final List<Object> CONTENT = List.of(1L, 2L, "text");

  private final Map<String, Map<String, @Nullable Object>> records = new HashMap<>();

  private final WriteAhead disk =
      new WriteAhead(
          new Storage() {
            @Override
            public Optional<Map<String, @Nullable Object>> read(String key) {
              return Optional.ofNullable(records.get(key));
            }

            @Override
            public void write(String key, Map<String, @Nullable Object> record) {
              records.put(key, record);
            }

            @Override
            public void sync(Runnable synced) {
              synced.run();
            }
          });

  private Blocks formatted() {
    var blocks = new Blocks(disk);
    blocks.format();
    return blocks;
  }

  private void damage(String prefix) {
    records.replaceAll((key, record) ->
        key.startsWith(prefix)
            ? Bodies.of("content", List.of("1"), "checksum", record.get("checksum"))
            : record);
  }

  @Test
  void a_new_disk_lacks_everything_unless_the_array_is_new_too() {
    assertThat(new Blocks(disk).isWhole("a")).isFalse();
    assertThat(formatted().isWhole("a")).isTrue();
  }

  @Test
  void a_block_is_there_after_a_restart_and_its_region_is_whole() {
    formatted().write("a", CONTENT);
    var blocks = new Blocks(disk);
    assertThat(blocks.isWhole("a")).isTrue();
    assertThat(blocks.read("a")).contains(CONTENT);
    assertThat(blocks.read("b")).contains(List.of());
  }

  @Test
  void a_damaged_block_is_not_returned() {
    formatted().write("a", CONTENT);
    damage("block/");
    assertThat(new Blocks(disk).read("a")).isEmpty();
  }

  @Test
  void a_region_whose_list_is_damaged_is_lost_even_if_the_array_was_new() {
    formatted().write("a", CONTENT);
    damage("region/");
    assertThat(formatted().isWhole("a")).isFalse();
  }

  @Test
  void a_list_that_is_damaged_while_it_is_known_is_written_again() {
    Blocks blocks = formatted();
    blocks.write("a", CONTENT);
    damage("region/");
    for (int region = 0; region < Blocks.REGIONS; region++) {
      blocks.scrub(region);
    }
    assertThat(new Blocks(disk).isWhole("a")).isTrue();
  }

  @Test
  void a_region_that_is_being_rebuilt_is_whole_only_when_that_is_complete() {
    var blocks = new Blocks(disk);
    blocks.write("a", CONTENT);
    assertThat(new Blocks(disk).isWhole("a")).isFalse();
    for (int region = 0; region < Blocks.REGIONS; region++) {
      blocks.complete(region);
    }
    assertThat(new Blocks(disk).isWhole("a")).isTrue();
    assertThat(new Blocks(disk).read("a")).contains(CONTENT);
  }

  /**
   * Simulates a crash that kept the block but lost its list entry. The write was never
   * acknowledged.
   */
  @Test
  void a_block_that_is_not_listed_was_never_written() {
    formatted().write("a", CONTENT);
    records.keySet().removeIf(key -> key.startsWith("region/"));
    assertThat(formatted().read("a")).contains(List.of());
  }
}

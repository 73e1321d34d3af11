package dev.ordeal.systems.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.Storage;
import dev.ordeal.systems.port.WriteAhead;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that {@link DurableLog} recovers correctly whichever unsynced writes survive a crash, and
 * that it reuses its storage.
 */
@Tag("ci")
class DurableLogTest {
  private final SplittableRandom random = new SplittableRandom(4);
  private final Map<String, Map<String, @Nullable Object>> durable = new HashMap<>();

  /** A disk on which each unsynced record survives a crash at random. */
  private final class Disk implements Storage {
    private final Map<String, Map<String, @Nullable Object>> records = new HashMap<>(durable);
    private final List<Map.Entry<String, Map<String, @Nullable Object>>> unsynced =
        new ArrayList<>();
    private final List<Runnable> syncs = new ArrayList<>();

    @Override
    public Optional<Map<String, @Nullable Object>> read(String key) {
      return Optional.ofNullable(records.get(key));
    }

    @Override
    public void write(String key, Map<String, @Nullable Object> record) {
      records.put(key, record);
      unsynced.add(Map.entry(key, record));
    }

    @Override
    public void sync(Runnable synced) {
      syncs.add(synced);
    }

    void flush() {
      unsynced.forEach(write -> durable.put(write.getKey(), write.getValue()));
      unsynced.clear();
      syncs.forEach(Runnable::run);
      syncs.clear();
    }

    void crash() {
      unsynced.removeIf(write -> random.nextBoolean());
      unsynced.forEach(write -> durable.put(write.getKey(), write.getValue()));
    }
  }

  private Disk disk = new Disk();
  private WriteAhead storage = new WriteAhead(disk);
  private DurableLog log = new DurableLog(storage, "log", random);

  private void reopen() {
    disk = new Disk();
    storage = new WriteAhead(disk);
    log = new DurableLog(storage, "log", random);
  }

  private void append(long... values) {
    LongStream.of(values).forEach(value -> log.append(Bodies.of("value", value)));
  }

  private void sync() {
    disk.flush();
  }

  private List<Object> values() {
    return LongStream.rangeClosed(log.first(), log.last())
        .mapToObj(index -> (Object) Bodies.number(log.get(index), "value"))
        .toList();
  }

  @Test
  void entries_are_numbered_from_one_and_survive_a_restart() {
    append(10, 20, 30);
    sync();
    reopen();
    assertThat(log.first()).isEqualTo(1);
    assertThat(values()).containsExactly(10L, 20L, 30L);
    assertThat(log.snapshot()).isEmpty();
  }

  @Test
  void a_tail_that_was_cut_off_does_not_come_back() {
    append(10, 20, 30, 40);
    log.truncate(2);
    sync();
    reopen();
    assertThat(values()).containsExactly(10L);
    append(21);
    sync();
    reopen();
    assertThat(values()).containsExactly(10L, 21L);
  }

  @Test
  void a_snapshot_takes_the_place_of_the_head() {
    append(10, 20, 30, 40);
    log.compact(3, Bodies.of("sum", 60L));
    sync();
    reopen();
    assertThat(log.first()).isEqualTo(3);
    assertThat(values()).containsExactly(30L, 40L);
    assertThat(log.snapshot()).containsEntry("sum", 60L);
  }

  @Test
  void a_snapshot_from_elsewhere_takes_the_place_of_all() {
    append(10, 20);
    log.restart(101, Bodies.of("sum", 7L));
    append(1010);
    sync();
    reopen();
    assertThat(log.first()).isEqualTo(101);
    assertThat(values()).containsExactly(1010L);
  }

  @Test
  void entries_in_the_snapshot_cannot_be_truncated() {
    append(10, 20);
    log.compact(2, Map.of());
    assertThatThrownBy(() -> log.truncate(1)).isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> log.compact(1, Map.of())).isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> log.compact(4, Map.of())).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void its_records_are_used_again() {
    for (long round = 0; round < 1_000; round++) {
      append(1, 2, 3);
      log.truncate(log.last());
      log.compact(log.last(), Map.of());
      sync();
    }
    assertThat(durable).hasSizeLessThan(12);
  }

  /**
   * An earlier state of the log: its entries from {@code first} on, including those replaced by a
   * snapshot.
   */
  private record Past(long first, List<Object> values, Object snapshot) {
    long last() {
      return first + values.size() - 1;
    }

    boolean beginsWith(Past found) {
      int skipped = Math.toIntExact(found.first - first);
      int end = skipped + found.values.size();
      return skipped >= 0
          && end <= values.size()
          && values.subList(skipped, end).equals(found.values);
    }
  }

  private Past now() {
    return new Past(log.first(), values(), log.snapshot());
  }

  /** Returns the current state of the log, given its state before the last change. */
  private Past after(Past before) {
    long kept = Math.min(log.first() - before.first, before.values.size());
    var values = new ArrayList<>(before.values.subList(0, Math.toIntExact(kept)));
    while (values.size() < log.first() - before.first) {
      values.add("only in a snapshot");
    }
    values.addAll(values());
    return new Past(before.first, values, log.snapshot());
  }

  @Test
  void a_crash_leaves_a_prefix_of_an_earlier_log() {
    long crashes = 0;
    var pasts = new ArrayList<>(List.of(now()));
    for (long step = 0; step < 100_000; step++) {
      change(step);
      pasts.add(after(pasts.get(pasts.size() - 1)));
      if (random.nextInt(10) == 0) {
        sync();
        pasts.clear();
        pasts.add(now());
      } else if (random.nextInt(20) == 0) {
        crashes++;
        disk.crash();
        reopen();
        Past found = now();
        assertThat(pasts).as("%s", found).anyMatch(past -> past.beginsWith(found));
        assertThat(pasts).extracting(Past::snapshot).contains(found.snapshot);
        long least = pasts.stream().mapToLong(Past::last).min().orElseThrow();
        assertThat(found.last()).isGreaterThanOrEqualTo(least);
        pasts.clear();
        pasts.add(found);
      }
    }
    assertThat(crashes).isGreaterThan(3_000);
  }

  private void change(long step) {
    long kept = log.last() - log.first() + 1;
    switch (random.nextInt(12)) {
      case 0, 1 -> log.truncate(log.first() + random.nextLong(kept + 1));
      case 2 -> log.compact(log.first() + random.nextLong(kept + 1), Bodies.of("step", step));
      case 3 -> {
        if (random.nextInt(5) == 0) {
          log.restart(log.last() + 1 + random.nextInt(3), Bodies.of("step", step));
        }
      }
      default -> append(step);
    }
  }
}

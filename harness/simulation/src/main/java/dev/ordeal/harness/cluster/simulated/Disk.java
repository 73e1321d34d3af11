package dev.ordeal.harness.cluster.simulated;

import dev.ordeal.harness.cluster.DiskEvidence;
import dev.ordeal.harness.internal.disks.counts.DiskCounts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The simulated disk of one node, which is kept across restarts. It holds the durable records, the
 * unsynced writes that a crash may lose, and the active disk faults.
 */
final class Disk {
  private final SeededRandom random;
  private final DiskCounts counts = new DiskCounts();
  private final Map<String, PlainMap> durable = new HashMap<>();
  private final ArrayDeque<Write> unsynced = new ArrayDeque<>();
  private final Map<String, DamagedRecord> rotten = new TreeMap<>();
  private final Map<String, PlainMap> visible = new HashMap<>();

  /** The keys of writes whose sync failed. They stay visible until the next crash. */
  private final Set<String> unsaved = new HashSet<>();

  private Duration slowness = Duration.ZERO;
  private boolean holdsSyncs;
  private boolean full;
  private boolean failing;
  private long written;

  private record Write(long number, String key, PlainMap value) {
    /** Returns the approximate size that this write would have in a file. */
    long bytes() {
      return (long) key.length() + value.toString().length();
    }
  }

  Disk(SeededRandom random) {
    this.random = random;
  }

  @Nullable PlainMap read(String key) {
    var found = visible.get(key);
    var rot = rotten.isEmpty() ? null : rotten.get(key);
    if (rot != null && rot.damaged() == found && rot.firstRead()) {
      counts.flippedRead(1);
    }
    return found;
  }

  /**
   * Writes a record without syncing it.
   *
   * @throws UncheckedIOException if the disk is full
   */
  void write(String key, PlainMap value) {
    if (full) {
      counts.refused();
      throw new UncheckedIOException(new IOException("No space left on device"));
    }
    visible.put(key, value);
    unsynced.add(new Write(++written, key, value));
  }

  /** Returns the number of writes so far. */
  long written() {
    return written;
  }

  /**
   * Makes the writes up to the given number durable.
   *
   * @throws UncheckedIOException if syncs are failing; those writes then never become durable
   */
  void commit(long upTo) {
    for (Write write; (write = unsynced.peek()) != null && write.number() <= upTo; ) {
      if (failing) {
        unsaved.add(write.key());
      } else {
        durable.put(write.key(), write.value());
      }
      unsynced.remove();
    }
    if (failing) {
      counts.failed();
      throw new UncheckedIOException(new IOException("Input/output error"));
    }
  }

  /**
   * Makes all writes durable, as the kernel eventually does after a process exits. If syncs are
   * failing, the unsynced writes are lost instead.
   */
  void settle() {
    if (failing) {
      revert();
    } else {
      commit(written);
    }
  }

  /** Returns whether the disk has any durable record. */
  boolean hasData() {
    return !durable.isEmpty();
  }

  /** Returns a view of the durable records. */
  Map<String, PlainMap> durable() {
    return Collections.unmodifiableMap(durable);
  }

  /** Replaces a record for good, or deletes it if the new one is null. The node must be down. */
  void replace(String key, @Nullable PlainMap record) {
    durable.compute(key, (same, old) -> record);
    visible.compute(key, (same, old) -> record);
  }

  /** Deletes all data. */
  void erase() {
    durable.clear();
    unsynced.clear();
    rotten.clear();
    unsaved.clear();
    visible.clear();
  }

  /** Simulates a crash: each unsynced write survives or is lost at random, independently. */
  void crash() {
    for (Write write : unsynced) {
      if (random.nextBoolean()) {
        durable.put(write.key(), write.value());
      }
    }
    revert();
  }

  private void revert() {
    unsynced.forEach(write -> unsaved.add(write.key()));
    unsaved.forEach(key -> visible.compute(key, (same, lost) -> durable.get(key)));
    unsynced.clear();
    unsaved.clear();
  }

  /** Simulates a power loss: all unsynced writes are lost. */
  void losePower() {
    countLost(unsynced);
    revert();
  }

  /** Simulates a torn write: a prefix of the unsynced writes survives, and the rest is lost. */
  void tear(long seed) {
    if (unsynced.isEmpty()) {
      losePower();
      return;
    }
    int whole = SeededRandom.of(seed).nextInt(unsynced.size());
    for (int i = 0; i < whole; i++) {
      var write = unsynced.remove();
      durable.put(write.key(), write.value());
    }
    countLost(unsynced);
    counts.torn();
    revert();
  }

  private void countLost(Iterable<Write> lost) {
    long writes = 0;
    long bytes = 0;
    for (Write write : lost) {
      writes++;
      bytes += write.bytes();
    }
    counts.powerLost(0);
    counts.lost(writes, bytes);
  }

  /** Corrupts up to the given number of durable records, and returns how many it corrupted. */
  int flip(String glob, int wanted, long seed) {
    var draws = SeededRandom.of(seed);
    var keys = new ArrayList<>(DamagedRecord.matching(glob, durable.keySet()));
    keys.removeIf(key -> rotten.containsKey(key) && rotten.get(key).damaged() == durable.get(key));
    int flipped = 0;
    while (flipped < wanted && !keys.isEmpty()) {
      var key = keys.remove(draws.nextInt(keys.size()));
      var whole = durable.get(key);
      var rot = whole == null ? null : DamagedRecord.of(whole, draws);
      if (whole != null && rot != null) {
        rotten.put(key, rot);
        durable.put(key, rot.damaged());
        // A newer write hides the damage, even if it has the same content.
        if (!unsaved.contains(key) && unsynced.stream().noneMatch(one -> one.key().equals(key))) {
          visible.put(key, rot.damaged());
        }
        flipped++;
      }
    }
    counts.flipped(flipped);
    return flipped;
  }

  /** Repairs the records that are still corrupt, and returns their number. */
  int repair() {
    int repaired = 0;
    for (var entry : List.copyOf(rotten.entrySet())) {
      var rot = entry.getValue();
      boolean there = durable.get(entry.getKey()) == rot.damaged();
      repaired += there ? 1 : 0;
      durable.computeIfPresent(entry.getKey(), (key, now) -> rot.repaired(now));
      visible.computeIfPresent(entry.getKey(), (key, now) -> rot.repaired(now));
    }
    rotten.clear();
    return repaired;
  }

  void full(boolean on) {
    full = on;
  }

  void failing(boolean on) {
    failing = on;
  }

  void slowness(Duration time) {
    slowness = time;
    holdsSyncs &= !time.isZero();
  }

  /** Makes the syncs of a slow disk wait until they are passed. */
  void holdSyncs() {
    holdsSyncs = !slowness.isZero();
  }

  /** Returns whether a sync of the writes up to the given number must wait. */
  boolean holds(long upTo) {
    return holdsSyncs && !unsynced.isEmpty() && unsynced.element().number() <= upTo;
  }

  /** Returns the keys of the unsynced writes up to the given number. */
  List<String> unsyncedKeys(long upTo) {
    return unsynced.stream().filter(one -> one.number() <= upTo).map(Write::key).toList();
  }

  /** Returns the extra delay of a sync that begins now. */
  long delayNanos() {
    if (!slowness.isZero()) {
      counts.slowed();
    }
    return slowness.toNanos();
  }

  DiskEvidence evidence() {
    return counts.evidence();
  }
}

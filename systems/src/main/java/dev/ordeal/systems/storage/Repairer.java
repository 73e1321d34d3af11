package dev.ordeal.systems.storage;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.Host;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Restores the data that one disk of a disk array has lost, either all of it or a single block,
 * from the other disks. The repair uses ordinary reads, and clients are served in the meantime.
 *
 * <p>Each node counts how many times it has lost data. Before the repair reads anything, it durably
 * increments this node's count. Every disk that responds learns and spreads the new count, which
 * invalidates the responses that this disk sent before the loss.
 */
final class Repairer {
  /** The number of regions that are rebuilt concurrently, so that they share an fsync. */
  private static final int LANES = 16;

  private final RedundantDisks disks;
  private final Host host;
  private final Blocks blocks;
  private final Map<String, Long> repairing = new HashMap<>();

  Repairer(RedundantDisks disks, Host host, Blocks blocks) {
    this.disks = disks;
    this.host = host;
    this.blocks = blocks;
  }

  /** Rebuilds all incomplete regions. */
  void rebuild(Runnable done) {
    if (blocks.isWhole()) {
      done.run();
      return;
    }
    long began = host.now();
    Runnable rebuilt =
        () -> {
          if (blocks.isWhole()) {
            host.phase("rebuild", Duration.ofNanos(host.now() - began));
            done.run();
          }
        };
    disks.countLoss(() -> {
      for (int lane = 0; lane < LANES; lane++) {
        rebuild(lane, rebuilt);
      }
    });
  }

  /** Rebuilds a region, and then the next region in its lane. */
  private void rebuild(int region, Runnable rebuilt) {
    if (region >= Blocks.REGIONS) {
      return;
    }
    Runnable next = () -> rebuild(region + LANES, rebuilt);
    if (blocks.isWhole(region)) {
      next.run();
      return;
    }
    disks.callQuorum(
        Bodies.of("type", "list", "region", (long) region),
        lists ->
            copy(
                region,
                keys(lists.values()),
                () -> {
                  rebuilt.run();
                  next.run();
                }),
        () -> rebuild(region, rebuilt));
  }

  private static Set<String> keys(Iterable<Map<String, @Nullable Object>> lists) {
    var keys = new TreeSet<String>();
    lists.forEach(list -> keys.addAll(Bodies.texts(list, "keys")));
    return keys;
  }

  /**
   * Copies a region's blocks. Its list is written last, because the list marks the region as
   * complete.
   */
  private void copy(int region, Set<String> keys, Runnable done) {
    Runnable copied =
        () ->
            disks.whenDurable(() -> {
              blocks.complete(region);
              done.run();
            });
    if (keys.isEmpty()) {
      copied.run();
      return;
    }
    var left = new TreeSet<>(keys);
    for (String key : keys) {
      restore(
          key,
          () -> {
            left.remove(key);
            if (left.isEmpty()) {
              copied.run();
            }
          });
    }
  }

  /** Reads a block like a client, retrying until it succeeds, and stores this disk's share. */
  private void restore(String key, Runnable done) {
    disks.read(
        key,
        copy -> {
          disks.keep(key, copy);
          done.run();
        },
        () -> restore(key, done));
  }

  /** Repairs a corrupt block, which counts as a data loss. */
  void repair(String key) {
    if (disks.knowsItsLosses() && repairing.putIfAbsent(key, host.now()) == null) {
      disks.countLoss(() -> restore(key, () -> disks.whenDurable(() -> repaired(key))));
    }
  }

  private void repaired(String key) {
    Long began = repairing.remove(key);
    if (began != null) {
      host.phase("mend", Duration.ofNanos(host.now() - began));
    }
  }

  /** Restores this disk's share of a block that it never received. */
  void complete(String key) {
    if (repairing.putIfAbsent(key, host.now()) == null) {
      restore(key, () -> repairing.remove(key));
    }
  }

  /** Checks a region for corruption, starts repairs, and returns the number of corrupt blocks. */
  long scrub(int region) {
    blocks.scrub(region);
    long damaged = 0;
    for (String key : blocks.keys(region)) {
      var content = blocks.read(key);
      if (content.isEmpty()) {
        damaged++;
        repair(key);
      } else {
        disks.review(key, content.get());
      }
    }
    return damaged;
  }
}

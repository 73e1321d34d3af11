package dev.ordeal.systems.blocks;

import dev.ordeal.systems.transaction.Values;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The in-memory keys and values of a transactional store. The keys are partitioned into blocks,
 * which are the units that are saved to disk.
 *
 * <p>The values that a transaction overwrites are kept until it {@linkplain #commit commits}, so
 * that it can be {@linkplain #rollBack rolled back}. This is the recovery cache of Horning, Lauer,
 * Melliar-Smith and Randell, A program structure for error detection and recovery, 1974.
 */
final class Memory {
  /** The number of blocks. */
  static final int BLOCKS = 8;

  private final Values values = new Values();
  private Values overwritten = new Values();

  private static int block(Object key) {
    return Math.floorMod(key.hashCode(), BLOCKS);
  }

  /** Returns the blocks that contain the given keys. */
  static Set<Integer> blocks(Values some) {
    var blocks = new TreeSet<Integer>();
    some.keys().forEach(key -> blocks.add(block(key)));
    return blocks;
  }

  /** Returns the value of a key, or null if it has none. */
  @Nullable Object get(Object key) {
    return values.get(key);
  }

  void put(Object key, @Nullable Object value) {
    if (!overwritten.keys().contains(key)) {
      overwritten.put(key, values.get(key));
    }
    values.put(key, value);
  }

  /** Restores the state of the last commit. */
  void rollBack() {
    values.putAll(overwritten);
    overwritten = new Values();
  }

  /** Commits the current transaction and returns its changes. */
  Values commit() {
    var changes = new Values();
    overwritten.keys().forEach(key -> changes.put(key, values.get(key)));
    overwritten = new Values();
    return changes;
  }

  /** Returns a block as a storage record. */
  Map<String, @Nullable Object> record(int block) {
    return values.record(key -> block(key) == block);
  }

  /** Loads the values in a storage record, and returns the blocks that they belong to. */
  Set<Integer> load(Map<String, @Nullable Object> record) {
    var loaded = new Values();
    loaded.load(record);
    values.putAll(loaded);
    return blocks(loaded);
  }
}

package dev.ordeal.systems.blocks;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.Host;
import dev.ordeal.systems.port.Storage;
import dev.ordeal.systems.port.WriteAhead;
import dev.ordeal.systems.replicated.DurableLog;
import dev.ordeal.systems.transaction.Values;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Correct persistence for an in-memory store whose keys are partitioned into blocks. It uses shadow
 * paging to restore all blocks to the same point in time after a crash (Lorie, Physical integrity
 * in a large segmented database, ACM TODS 1977).
 *
 * <p>A changed block is saved next to its current version, the shadow. When all changed blocks are
 * durable, a single record switches to the new versions. Recovery therefore always finds a
 * consistent set of blocks. Transactions that were acknowledged after the last switch are replayed
 * from a write-ahead log. The record that lists the current versions is stored as the snapshot of
 * that log.
 *
 * <p>All data is kept in {@link StableStorage}, which repairs or reports corruption.
 */
final class BlocksTogether implements Keeper {
  private static final String VERSIONS = "versions";
  private static final String VERSION = "version";

  private final Host host;
  private final Duration every;
  private final Storage disk;
  private final WriteAhead storage;
  private final DurableLog log;
  private final Set<Integer> changed = new TreeSet<>();
  private Memory memory = new Memory();

  /** The current version of each block, or 0 if the block was never saved. */
  private List<Long> versions = Collections.nCopies(Memory.BLOCKS, 0L);

  /**
   * Opens the blocks and the log on the node's disk.
   *
   * @param every the interval between saves
   * @throws DamagedException if the log cannot be read
   */
  BlocksTogether(Host host, Duration every) {
    this.host = host;
    this.every = every;
    this.disk = new StableStorage(host.storage());
    this.storage = new WriteAhead(disk);
    this.log = new DurableLog(storage, "log", host.random());
  }

  /**
   * Returns the storage key of a block version. Each block has two slots: one for the current
   * version, and one for the next or previous version.
   */
  private static String name(int block, long version) {
    return "block/" + block + "/" + version % 2;
  }

  @Override
  public void load(Memory memory, Runnable loaded) {
    this.memory = memory;
    if (!log.snapshot().isEmpty()) {
      versions = Bodies.numbers(log.snapshot(), VERSIONS);
    }
    for (int block = 0; block < Memory.BLOCKS; block++) {
      if (versions.get(block) > 0) {
        memory.load(read(block, versions.get(block)));
      }
    }
    for (long index = log.first(); index <= log.last(); index++) {
      changed.addAll(memory.load(log.get(index)));
    }
    disk.sync(loaded);
    host.after(every, this::save);
  }

  private Map<String, @Nullable Object> read(int block, long version) {
    String name = name(block, version);
    return storage
        .read(name)
        .filter(record -> Bodies.number(record, VERSION) == version)
        .orElseThrow(() -> new DamagedException(name));
  }

  /**
   * Appends a transaction's changes to the write-ahead log, and runs {@code respond} once the log
   * is durable. Read-only transactions also wait for the fsync, so that a crash cannot undo data
   * that a client has seen.
   */
  @Override
  public void keep(Values changes, Runnable respond) {
    if (!changes.isEmpty()) {
      log.append(changes.record());
      changed.addAll(Memory.blocks(changes));
    }
    storage.whenDurable(respond);
  }

  private void save() {
    long began = host.now();
    long next = log.last() + 1;
    var saved = new ArrayList<>(versions);
    for (int block : changed) {
      long version = versions.get(block) + 1;
      storage.write(name(block, version), Bodies.with(memory.record(block), VERSION, version));
      saved.set(block, version);
    }
    changed.clear();
    storage.whenDurable(() -> commit(next, List.copyOf(saved), began));
  }

  private void commit(long next, List<Long> saved, long began) {
    log.compact(next, Bodies.of(VERSIONS, saved));
    storage.whenDurable(() -> {
      versions = saved;
      host.phase("blocks-save", Duration.ofNanos(host.now() - began));
      host.after(every, this::save);
    });
  }
}

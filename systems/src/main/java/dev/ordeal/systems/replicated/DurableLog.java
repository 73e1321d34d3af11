package dev.ordeal.systems.replicated;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.WriteAhead;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A log of numbered entries in a node's storage. Entries are appended at the end, the tail can be
 * truncated, and the head can be replaced by a snapshot.
 *
 * <p>Changes are durable once {@link WriteAhead#whenDurable} runs its callback, and all appends
 * since the last sync share one sync. A crash before that callback may undo some changes, but
 * always leaves a log that once existed: its entries are in order, without gaps, and include no
 * truncated ones.
 *
 * <p>Storage records can be replaced but not deleted. Each entry therefore occupies a slot, which
 * is reused once the entry's removal is durable, and points to the slot of the next entry. A crash
 * may leave a stale entry in a slot. To detect this, the log picks a new random ID, the run ID, at
 * each start and each truncation. Each entry stores its own index and the run ID under which its
 * predecessor was written. An entry is stale if either value does not match the entry before it.
 */
public final class DurableLog {
  private static final String INDEX = "index";
  private static final String NEXT = "next";
  private static final String AFTER = "after";

  /** The range of random run IDs, large enough to make collisions negligible. */
  private static final long RUNS = 1L << 52;

  private final WriteAhead storage;
  private final String name;
  private final RandomGenerator random;
  private final List<Placed> entries = new ArrayList<>();
  private final Deque<Long> free = new ArrayDeque<>();
  private long slots;
  private long run;

  private long first = 1;
  private Map<String, @Nullable Object> snapshot = Map.of();

  /** The run of the entry before the first. */
  private long before;

  /** The slot for the next entry. */
  private long next;

  private record Placed(long slot, long run, Map<String, @Nullable Object> entry) {}

  /**
   * Opens the log in the given storage. A new log is empty.
   *
   * @param name the key prefix of the log's records, so that other data can share the storage
   */
  public DurableLog(WriteAhead storage, String name, RandomGenerator random) {
    this.storage = storage;
    this.name = name;
    this.random = random;
    load();
    run = random.nextLong(RUNS);
  }

  private void load() {
    storage
        .read(name)
        .ifPresent(head -> {
          first = Bodies.number(head, INDEX);
          before = Bodies.number(head, AFTER);
          next = Bodies.number(head, NEXT);
          snapshot = Bodies.fields(head, "snapshot");
        });
    var used = new HashSet<Long>();
    used.add(next);
    slots = next + 1;
    for (var found = successor(); found != null; found = successor()) {
      entries.add(new Placed(next, Bodies.number(found, "run"), Bodies.fields(found, "entry")));
      next = Bodies.number(found, NEXT);
      used.add(next);
      slots = Math.max(slots, next + 1);
    }
    for (long slot = 0; slot < slots; slot++) {
      if (!used.contains(slot)) {
        free.add(slot);
      }
    }
  }

  private @Nullable Map<String, @Nullable Object> successor() {
    return storage
        .read(record(next))
        .filter(found -> found.get(INDEX) instanceof Long index && index == last() + 1)
        .filter(found -> Bodies.number(found, AFTER) == lastRun())
        .orElse(null);
  }

  private String record(long slot) {
    return name + "/" + slot;
  }

  private long lastRun() {
    return entries.isEmpty() ? before : entries.get(entries.size() - 1).run;
  }

  /** Returns the index of the first retained entry, or of the next entry if the log is empty. */
  public long first() {
    return first;
  }

  /** Returns the index of the last entry, or one less than {@link #first} if the log is empty. */
  public long last() {
    return first + entries.size() - 1;
  }

  /**
   * Returns the entry at an index.
   *
   * @param index from {@link #first} to {@link #last}, inclusive
   */
  public Map<String, @Nullable Object> get(long index) {
    return entries.get(Math.toIntExact(index - first)).entry;
  }

  /**
   * Returns consecutive entries.
   *
   * @param index the index of the first entry
   * @param most the maximum number of entries
   */
  List<Map<String, @Nullable Object>> from(long index, int most) {
    int begin = Math.toIntExact(index - first);
    int end = Math.min(entries.size(), begin + most);
    return entries.subList(begin, end).stream().map(Placed::entry).toList();
  }

  /** Returns the latest snapshot, or an empty map if there is none. */
  public Map<String, @Nullable Object> snapshot() {
    return snapshot;
  }

  /** Appends an entry at the next index. */
  public void append(Map<String, @Nullable Object> entry) {
    long slot = next;
    next = takeSlot();
    storage.write(
        record(slot),
        Bodies.of(INDEX, last() + 1, AFTER, lastRun(), "run", run, NEXT, next, "entry", entry));
    entries.add(new Placed(slot, run, entry));
  }

  private long takeSlot() {
    Long freed = free.poll();
    return freed == null ? slots++ : freed;
  }

  /**
   * Removes the entry at the given index and all later entries.
   *
   * @throws IllegalArgumentException if {@code from} is less than {@link #first}
   */
  public void truncate(long from) {
    if (from < first) {
      throw new IllegalArgumentException(
          "from must be at least "
              + first
              + " (earlier entries are in the snapshot), but was "
              + from);
    }
    if (from > last()) {
      return;
    }
    List<Placed> tail = entries.subList(Math.toIntExact(from - first), entries.size());
    var freed = new ArrayList<Long>();
    tail.stream().skip(1).forEach(placed -> freed.add(placed.slot));
    freed.add(next);
    next = tail.get(0).slot;
    storage.write(record(next), Map.of());
    tail.clear();
    run = random.nextLong(RUNS);
    freeOnceDurable(freed);
  }

  /**
   * Replaces the head of the log with a snapshot. Entries that the snapshot covers may be retained
   * for nodes that lag slightly.
   *
   * @param from the index of the first entry to retain, or one more than {@link #last} to retain
   *     none
   * @throws IllegalArgumentException if {@code from} is less than {@link #first} or greater than
   *     {@code last() + 1}
   */
  public void compact(long from, Map<String, @Nullable Object> snapshot) {
    if (from < first || from > last() + 1) {
      throw new IllegalArgumentException(
          "from must be between " + first + " and " + (last() + 1) + ", but was " + from);
    }
    List<Placed> head = entries.subList(0, Math.toIntExact(from - first));
    var freed = new ArrayList<Long>();
    head.forEach(placed -> freed.add(placed.slot));
    before = head.isEmpty() ? before : head.get(head.size() - 1).run;
    head.clear();
    first = from;
    save(snapshot, entries.isEmpty() ? next : entries.get(0).slot);
    freeOnceDurable(freed);
  }

  /**
   * Discards all entries and installs a snapshot from another node. The next entry gets the index
   * {@code from}.
   */
  public void restart(long from, Map<String, @Nullable Object> snapshot) {
    var freed = new ArrayList<Long>();
    entries.forEach(placed -> freed.add(placed.slot));
    entries.clear();
    run = random.nextLong(RUNS);
    before = run;
    first = from;
    save(snapshot, next);
    freeOnceDurable(freed);
  }

  private void save(Map<String, @Nullable Object> snapshot, long firstSlot) {
    this.snapshot = snapshot;
    storage.write(
        name, Bodies.of(INDEX, first, AFTER, before, NEXT, firstSlot, "snapshot", snapshot));
  }

  /**
   * Frees slots only once their removal is durable, because until then a crash may restore their
   * entries.
   */
  private void freeOnceDurable(List<Long> freed) {
    storage.whenDurable(() -> free.addAll(freed));
  }
}

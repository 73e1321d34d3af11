package dev.ordeal.systems.paxos;

import dev.ordeal.systems.consensus.Ballot;
import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.WriteAhead;
import dev.ordeal.systems.replicated.Weight;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The durable state of a Multi-Paxos acceptor: its highest promised ballot, the value that it
 * accepted for each slot, and a snapshot that replaces a prefix of the slots. The slots are stored
 * in a fixed number of records, like a ring buffer. A record may be reused as soon as a durable
 * snapshot covers the slot that the record held.
 */
final class Slots {
  /** The maximum number of slots that have a storage record. */
  static final int WINDOW = 1_024;

  /**
   * The number of slots kept in memory after a snapshot covers them, for nodes that lag slightly.
   */
  private static final int KEPT = WINDOW / 4;

  private static final String PROMISE = "promise";
  private static final String SNAPSHOT = "snapshot";

  private final WriteAhead storage;
  private final TreeMap<Long, Accepted> accepted = new TreeMap<>();
  private long promised;
  private Map<String, @Nullable Object> snapshot;
  private long durablyCovered;
  private long first;

  Slots(WriteAhead storage) {
    this.storage = storage;
    promised =
        storage.read(PROMISE).map(saved -> Bodies.number(saved, "ballot")).orElse(Ballot.ZERO);
    snapshot = storage.read(SNAPSHOT).orElse(Bodies.of("slot", 0L, "items", List.of()));
    durablyCovered = covered();
    first = covered() + 1;
    for (long place = 0; place < WINDOW; place++) {
      storage.read(record(place)).ifPresent(this::load);
    }
  }

  private void load(Map<String, @Nullable Object> saved) {
    if (Bodies.number(saved, "slot") > covered()) {
      accepted.put(Bodies.number(saved, "slot"), Accepted.of(saved));
    }
  }

  private static String record(long slot) {
    return "slot/" + slot % WINDOW;
  }

  long promised() {
    return promised;
  }

  void promise(long ballot) {
    promised = ballot;
    storage.write(PROMISE, Bodies.of("ballot", ballot));
  }

  /** Returns the last slot that the snapshot covers. */
  long covered() {
    return Bodies.number(snapshot, "slot");
  }

  /** Returns the snapshot, which has the form {@code {slot, items}}. */
  Map<String, @Nullable Object> snapshot() {
    return snapshot;
  }

  /** Returns the first slot that has not been compacted into the snapshot. */
  long first() {
    return first;
  }

  /** Returns the last slot for which a value was accepted. */
  long last() {
    return accepted.isEmpty() ? covered() : accepted.lastKey();
  }

  @Nullable Accepted get(long slot) {
    return accepted.get(slot);
  }

  /**
   * Returns as many accepted values in the given inclusive range of slots as fit into one message.
   */
  List<Map<String, @Nullable Object>> part(long from, long upTo) {
    return from > upTo
        ? List.of()
        : Weight.fitting(() ->
            accepted.subMap(from, true, upTo, true).entrySet().stream()
                .map(slot -> slot.getValue().body(slot.getKey()))
                .iterator());
  }

  /** Returns whether the storage record for this slot is free to be written. */
  boolean hasRoom(long slot) {
    return slot - WINDOW <= durablyCovered;
  }

  /** Returns whether a slot is known to be chosen, which includes compacted slots. */
  boolean isOver(long slot) {
    Accepted here = accepted.get(slot);
    return here == null ? slot < first : here.isChosen();
  }

  void accept(long slot, Accepted value) {
    accepted.put(slot, value);
    storage.write(record(slot), value.body(slot));
  }

  /** Marks a value as chosen. It is durable on a majority, so it need not be written here. */
  void choose(long slot, List<Map<String, @Nullable Object>> commands) {
    accepted.put(slot, Accepted.chosen(commands));
  }

  /** Stores a snapshot of the state up to the given slot, and discards older slots. */
  void cover(long slot, List<Map<String, @Nullable Object>> items) {
    save(Bodies.of("slot", slot, "items", items));
    first = Math.max(first, slot - KEPT + 1);
    accepted.headMap(first).clear();
  }

  /** Installs a snapshot from another node. */
  void install(Map<String, @Nullable Object> newSnapshot) {
    save(newSnapshot);
    first = covered() + 1;
    accepted.headMap(first).clear();
  }

  private void save(Map<String, @Nullable Object> newSnapshot) {
    snapshot = newSnapshot;
    long slot = covered();
    storage.write(SNAPSHOT, snapshot);
    storage.whenDurable(() -> durablyCovered = Math.max(durablyCovered, slot));
  }
}

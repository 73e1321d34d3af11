package dev.ordeal.systems.commit;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.WriteAhead;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The write-ahead log of a participant in two-phase commit. It records each transaction that the
 * participant voted yes on, with everything needed to commit it after a crash, and then its outcome
 * (Bernstein, Hadzilacos, Goodman 1987, section 7.5).
 *
 * <p>A record is kept until the data pages that the transaction wrote are durable, and then its
 * place in the log is reused. The log therefore never exceeds {@link #SLOTS} records, and is read
 * in full at a restart.
 */
final class ParticipantLog {
  static final int SLOTS = 512;

  private final WriteAhead storage;
  private final TreeSet<Integer> free = new TreeSet<>();
  private long lsn;

  /** The state of a transaction at this participant. */
  enum State {
    /** The participant has voted yes and does not know the decision. */
    PREPARED,
    COMMITTED,
    ABORTED
  }

  /**
   * A log record.
   *
   * @param slot the slot that holds the record
   * @param lsn its log sequence number
   * @param request the prepare request
   * @param writes the new values by key, for redo
   */
  record Entry(
      int slot, long lsn, State state, Prepare request, Map<Object, @Nullable Object> writes) {
    Entry as(State ended) {
      return new Entry(slot, lsn, ended, request, writes);
    }
  }

  ParticipantLog(WriteAhead storage) {
    this.storage = storage;
    for (int slot = 0; slot < SLOTS; slot++) {
      free.add(slot);
    }
  }

  /** Returns all records that earlier incarnations wrote. */
  List<Entry> load() {
    var entries = new ArrayList<Entry>();
    for (int slot = 0; slot < SLOTS; slot++) {
      Map<String, @Nullable Object> saved = storage.read(record(slot)).orElse(null);
      if (saved != null) {
        entries.add(entry(slot, saved));
        lsn = Math.max(lsn, Bodies.number(saved, "lsn"));
        free.remove(slot);
      }
    }
    return entries;
  }

  /** Logs that a transaction is prepared, and returns the record, or null if the log is full. */
  @Nullable Entry prepare(Prepare request, Map<Object, @Nullable Object> writes) {
    Integer slot = free.pollFirst();
    if (slot == null) {
      return null;
    }
    var entry = new Entry(slot, ++lsn, State.PREPARED, request, writes);
    write(entry);
    return entry;
  }

  /** Logs the outcome of a transaction. */
  void end(Entry entry, State ended) {
    write(entry.as(ended));
  }

  /** Frees a record's slot, once the transaction's outcome and pages are durable. */
  void forget(Entry entry) {
    free.add(entry.slot);
  }

  private static String record(int slot) {
    return "log/" + slot;
  }

  private void write(Entry entry) {
    storage.write(
        record(entry.slot),
        Bodies.of(
            "lsn",
            entry.lsn,
            "state",
            entry.state.name(),
            "request",
            entry.request.body(),
            "writes",
            pairs(entry.writes)));
  }

  private static Entry entry(int slot, Map<String, @Nullable Object> saved) {
    var writes = new LinkedHashMap<Object, @Nullable Object>();
    if (saved.get("writes") instanceof List<?> pairs) {
      for (Object pair : pairs) {
        if (pair instanceof List<?> parts) {
          writes.put(Objects.requireNonNull(parts.get(0)), parts.get(1));
        }
      }
    }
    return new Entry(
        slot,
        Bodies.number(saved, "lsn"),
        State.valueOf(Bodies.text(saved, "state")),
        Prepare.in(Bodies.fields(saved, "request")),
        writes);
  }

  /** Encodes the writes as pairs, because keys may be integers and JSON field names cannot. */
  private static List<@Nullable Object> pairs(Map<Object, @Nullable Object> writes) {
    var pairs = new ArrayList<@Nullable Object>();
    writes.forEach(
        (key, value) -> pairs.add(Collections.unmodifiableList(Arrays.asList(key, value))));
    return Collections.unmodifiableList(pairs);
  }
}

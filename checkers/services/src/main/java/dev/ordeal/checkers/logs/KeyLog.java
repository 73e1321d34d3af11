package dev.ordeal.checkers.logs;

import dev.ordeal.checkers.internal.budget.Budget;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The records of one key, by value and by offset. Mutable. */
final class KeyLog {
  private static final int SCATTER = 0x9E3779B9;

  private record Copy(SentRecord record, long offset) {}

  final String key;

  /** Ordered by offset once {@link #sort} has been called. */
  final List<Placement> placements = new ArrayList<>();

  /** The acknowledged send with the highest offset so far. */
  @Nullable Placement highest;

  /** For a record, the one that its operation sent to this key just before it. */
  final Map<SentRecord, SentRecord> previous = new HashMap<>();

  private @Nullable SentRecord last;

  /** Open addressing, because the entries of a map would take a third of the check's memory. */
  private @Nullable SentRecord[] byValue = new SentRecord[4];

  private int size;

  /** The placements that are not the first of their record. */
  private final Map<Copy, Placement> copies = new HashMap<>();

  KeyLog(String key) {
    this.key = key;
  }

  @Nullable SentRecord find(Object value) {
    return byValue[slot(value)];
  }

  /** Adds a record whose value is new. */
  void add(SentRecord record) {
    if (2 * ++size > byValue.length) {
      @Nullable SentRecord[] old = byValue;
      byValue = new SentRecord[2 * old.length];
      for (SentRecord one : old) {
        if (one != null) {
          byValue[slot(one.value)] = one;
        }
      }
    }
    byValue[slot(record.value)] = record;
    if (last != null && last.sent == record.sent) {
      previous.put(record, last);
    }
    last = record;
  }

  private int slot(Object value) {
    int mask = byValue.length - 1;
    int slot = (value.hashCode() * SCATTER) >>> Integer.numberOfLeadingZeros(mask);
    for (SentRecord one = byValue[slot]; one != null && !one.value.equals(value); ) {
      Budget.spend(1);
      slot = (slot + 1) & mask;
      one = byValue[slot];
    }
    return slot;
  }

  @Nullable Placement placement(SentRecord record, long offset) {
    Placement first = record.first;
    return first == null || first.offset == offset ? first : copies.get(new Copy(record, offset));
  }

  /** Returns the placement of a record, which a completion may be the first to show. */
  Placement place(SentRecord record, long offset, int completion) {
    Placement known = placement(record, offset);
    if (known != null) {
      return known;
    }
    var fresh = new Placement(record, offset, completion);
    placements.add(fresh);
    if (record.first == null) {
      record.first = fresh;
    } else {
      copies.put(new Copy(record, offset), fresh);
    }
    return fresh;
  }

  /** Returns the placement that a record's own operation returned, and makes it the first. */
  Placement report(SentRecord record, long offset, int completion) {
    Placement reported = place(record, offset, completion);
    Placement polled = record.first;
    if (polled != null && polled.offset != offset) {
      copies.put(new Copy(record, polled.offset), polled);
    }
    record.first = reported;
    record.isReported = true;
    return reported;
  }

  /** Sorts the placements, which a history shows almost in order. */
  void sort() {
    placements.sort(Comparator.comparingLong(one -> one.offset));
  }

  /** Returns the index of the first placement above an offset. */
  int indexAbove(long offset) {
    int low = 0;
    int high = placements.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (placements.get(middle).offset <= offset) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}

package dev.ordeal.systems.cut;

import dev.ordeal.systems.port.Bodies;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One bank branch's part of a consistent cut (a distributed snapshot of the bank's accounts),
 * recorded with the Chandy-Lamport algorithm (Chandy and Lamport, "Distributed snapshots:
 * determining global states of distributed systems", ACM TOCS 1985).
 *
 * <p>The initiator records its accounts and sends a marker to all other branches before any other
 * message. A branch does the same when it receives its first marker. Money that arrives from a
 * branch after the recording but before that branch's marker was in flight at the cut, and is added
 * to the recorded balance of its destination account.
 */
final class Cut {
  private long number;
  private Accounts recorded = new Accounts();

  /** The branches whose marker has not arrived yet. */
  private final TreeSet<String> open = new TreeSet<>();

  /** Returns the number of the last cut that this branch recorded. */
  long number() {
    return number;
  }

  /**
   * Returns whether markers are outstanding, so that other branches may not have recorded this cut
   * yet.
   */
  boolean isOpen() {
    return !open.isEmpty();
  }

  /** Returns this branch's accounts in the cut. They are final once all markers have arrived. */
  Accounts recorded() {
    return recorded;
  }

  void record(long newNumber, Accounts accounts, Collection<String> others) {
    number = newNumber;
    recorded = accounts.copy();
    open.addAll(others);
  }

  /** Records money that arrived from another branch, if it was in flight at the cut. */
  void arrived(String src, Object account, long amount) {
    if (open.contains(src)) {
      recorded.add(account, amount);
    }
  }

  /** Records a marker. Later messages from that branch were sent after the cut. */
  void marked(String src) {
    open.remove(src);
  }

  Map<String, @Nullable Object> record() {
    return Bodies.of("number", number, "recorded", recorded.record(), "open", List.copyOf(open));
  }

  void load(Map<String, @Nullable Object> record) {
    number = Bodies.number(record, "number");
    recorded = Accounts.of(Bodies.fields(record, "recorded"));
    open.addAll(Bodies.texts(record, "open"));
  }
}

package dev.ordeal.systems.commit;

import dev.ordeal.systems.transaction.TxnOp;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Shared and exclusive locks on the keys of one shard. A transaction acquires all its locks on the
 * shard at once and holds them until it ends. This is strict two-phase locking (Bernstein,
 * Hadzilacos, Goodman, Concurrency Control and Recovery in Database Systems, 1987, chapter 3).
 *
 * <p>Waiting transactions are queued by age, and a younger transaction never overtakes an older one
 * that it conflicts with. A transaction therefore waits only for older transactions, and for
 * younger ones that already hold locks. A younger transaction that holds such a lock must be
 * aborted ("wounded"). This is wound-wait (Rosenkrantz, Stearns, Lewis, System Level Concurrency
 * Control for Distributed Database Systems, 1978). All remaining waits go from younger to older, so
 * there is no deadlock, even across shards.
 */
final class LockTable {
  private final Map<TxnId, Claim> held = new LinkedHashMap<>();
  private final TreeMap<Claim, Runnable> waiting = new TreeMap<>(Claim.BY_AGE);

  /**
   * The locks that a transaction needs.
   *
   * @param age the transaction's timestamp; smaller is older
   * @param exclusive for each key, whether the lock is exclusive
   */
  record Claim(TxnId txn, long age, Map<Object, Boolean> exclusive) {
    private static final Comparator<Claim> BY_AGE =
        Comparator.comparingLong(Claim::age)
            .thenComparing(claim -> claim.txn.coordinator())
            .thenComparingLong(claim -> claim.txn.incarnation())
            .thenComparingLong(claim -> claim.txn.number());

    /** Returns a claim for the locks that the given operations need. */
    static Claim of(TxnId txn, long age, List<TxnOp> ops) {
      var exclusive = new LinkedHashMap<Object, Boolean>();
      ops.forEach(op -> exclusive.merge(op.key(), !op.isRead(), Boolean::logicalOr));
      return new Claim(txn, age, exclusive);
    }

    boolean isOlderThan(Claim other) {
      return BY_AGE.compare(this, other) < 0;
    }

    boolean conflictsWith(Claim other) {
      if (txn.equals(other.txn)) {
        return false;
      }
      for (Map.Entry<Object, Boolean> mine : exclusive.entrySet()) {
        Boolean theirs = other.exclusive.get(mine.getKey());
        if (theirs != null && (theirs || mine.getValue())) {
          return true;
        }
      }
      return false;
    }
  }

  /**
   * Requests locks.
   *
   * @param granted runs once the locks are held, which may be immediately
   */
  void request(Claim claim, Runnable granted) {
    waiting.put(claim, granted);
    grantWhatCanBe();
  }

  /** Returns the lock holders that conflict with a claim. */
  List<Claim> holdersAgainst(Claim claim) {
    return held.values().stream().filter(claim::conflictsWith).toList();
  }

  /** Releases all locks of a transaction, or removes it from the wait queue. */
  void release(Claim claim) {
    held.remove(claim.txn);
    waiting.remove(claim);
    grantWhatCanBe();
  }

  private void grantWhatCanBe() {
    var passed = new ArrayList<Claim>();
    var granted = new ArrayList<Runnable>();
    for (var entries = waiting.entrySet().iterator(); entries.hasNext(); ) {
      Map.Entry<Claim, Runnable> next = entries.next();
      Claim claim = next.getKey();
      if (holdersAgainst(claim).isEmpty() && passed.stream().noneMatch(claim::conflictsWith)) {
        held.put(claim.txn, claim);
        granted.add(next.getValue());
        entries.remove();
      } else {
        passed.add(claim);
      }
    }
    granted.forEach(Runnable::run);
  }
}

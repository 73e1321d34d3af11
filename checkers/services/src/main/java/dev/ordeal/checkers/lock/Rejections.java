package dev.ordeal.checkers.lock;

import dev.ordeal.checkers.Budget;
import dev.ordeal.checkers.Lease;
import dev.ordeal.checkers.internal.timeline.ClientNodes;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op.Type;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Decides whether a lock's holder caused the rejections of other clients. If a node still rejects
 * them after the release, its earlier rejections may have had another cause, such as a grace period
 * after a restart. All operations are given by their positions.
 */
final class Rejections {
  private final History history;
  private final ClientNodes nodes;

  /** The completions of the acquires that overlap no other acquire. */
  private final BitSet uncontended = new BitSet();

  /** Reads a history in which the releases of non-holders have their recorded results. */
  Rejections(History history) {
    this.history = history;
    this.nodes = ClientNodes.in(history);
    int open = 0;
    int alone = -1;
    for (int at = 0; at < history.size(); at++) {
      Budget.spend(1);
      if (isAcquire(at) && history.type(at) == Type.INVOKE) {
        alone = open++ == 0 ? at : -1;
      } else if (isAcquire(at)) {
        open--;
        uncontended.set(at, history.partner(at) == alone);
      }
    }
  }

  /** Returns whether an event is the rejection of an acquire. */
  boolean contains(int at) {
    return isAcquire(at) && history.get(at).cause() == FailureCause.REJECTED;
  }

  /**
   * Returns a test for the rejections before a release, which holds if they did not recur after it.
   * Concurrent acquires may reject each other, which casts no doubt on an uncontended one.
   */
  IntPredicate endedBy(int release) {
    int freed = success(release).orElse(history.partner(release));
    var doubted = new BitSet();
    var doubtedUncontended = new BitSet();
    for (int at = release, end = nextHold(release); at < end; at++) {
      if (contains(at) && history.partner(at) > freed) {
        doubted.set(nodeOf(at));
        if (uncontended.get(at)) {
          doubtedUncontended.set(nodeOf(at));
        }
      }
    }
    return at -> !(uncontended.get(at) ? doubtedUncontended : doubted).get(nodeOf(at));
  }

  /**
   * Returns the completion of a release that succeeded, or of one that repeated it successfully.
   */
  Optional<Integer> success(int release) {
    Long holder = (long) history.process(release);
    return untilNextGrant(release)
        .filter(at -> history.type(at) == Type.INVOKE && (at == release || isFor(holder, at)))
        .mapToObj(history::partner)
        .filter(at -> at > release && history.type(at) == Type.OK)
        .findFirst();
  }

  private boolean isFor(Long holder, int invocation) {
    return history.get(invocation).value() instanceof Map<?, ?> input
        && holder.equals(input.get(Lease.NON_HOLDER));
  }

  /** Returns the earliest position at which another client may hold the lock after a release. */
  private int nextHold(int release) {
    return untilNextGrant(release)
        .filter(
            at -> isAcquire(at) && (history.type(at) == Type.OK || history.type(at) == Type.INFO))
        .map(history::partner)
        .min()
        .orElse(history.size());
  }

  /** Returns the positions from a release up to and including the next grant. */
  private IntStream untilNextGrant(int release) {
    int last = release;
    while (last < history.size() - 1 && !(isAcquire(last) && history.type(last) == Type.OK)) {
      Budget.spend(1);
      last++;
    }
    return IntStream.rangeClosed(release, last);
  }

  private boolean isAcquire(int at) {
    return history.f(at).equals("acquire");
  }

  private int nodeOf(int at) {
    return nodes.indexOf(history.process(at));
  }
}

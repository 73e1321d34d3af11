package dev.ordeal.checkers.lock;

import dev.ordeal.checkers.Lease;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds successful lock releases by processes that did not hold the lock. Where release is
 * idempotent, it reports success to any caller, so the lock checkers treat such releases as failed.
 * If such a release did free the lock, the next grant reveals the violation.
 */
final class NonHolderReleases {
  private NonHolderReleases() {}

  /** Returns whether an operation is a release marked with {@link Lease#NON_HOLDER}. */
  static boolean isMarked(History history, Op op) {
    return op.f().equals("release")
        && !op.isNemesis()
        && Lease.isByNonHolder((op.type() == Type.INVOKE ? op : history.invocation(op)).value());
  }

  /** Returns the history in which marked releases have failed. All positions stay the same. */
  static History withoutMarked(History history) {
    return failed(
        history,
        history
            .oks("release")
            .filter(op -> isMarked(history, op))
            .map(Op::index)
            .collect(Collectors.toSet()));
  }

  /**
   * Returns the history in which a release has failed if its process had already released the
   * token, or a newer grant had superseded it. All positions stay the same.
   */
  static History withoutStale(History history) {
    var stale = new HashSet<Integer>();
    var released = new HashSet<List<Long>>();
    long newest = Long.MIN_VALUE;
    for (Op op : history) {
      Budget.spend(1);
      Long token = token(op);
      if (token != null && op.type() == Type.OK && op.f().equals("acquire")) {
        newest = Math.max(newest, token);
      } else if (token != null && op.type() == Type.INVOKE && op.f().equals("release")) {
        var ok = history.completion(op).filter(end -> end.type() == Type.OK);
        if (ok.isPresent()
            && (!released.add(List.of((long) op.process(), token)) || token < newest)) {
          stale.add(ok.get().index());
        }
      }
    }
    return failed(history, stale);
  }

  /** Returns a copy of a reading with another plain history. */
  static Reading reread(Reading reading, History plain) {
    return new Reading(
        reading.vocabulary(), reading.recorded(), plain, reading.misunderstandings());
  }

  /** Returns the fencing token in the value of an operation, or null. */
  static @Nullable Long token(Op op) {
    return op.value() instanceof Map<?, ?> value && value.get("token") instanceof Long token
        ? token
        : null;
  }

  /** Returns the history in which the completions at some positions are failures. */
  static History failed(History history, Set<Integer> completions) {
    if (completions.isEmpty()) {
      return history;
    }
    var plain = History.builder();
    history.forEach(op -> plain.add(completions.contains(op.index()) ? failed(op) : op));
    return plain.build();
  }

  private static Op failed(Op op) {
    return new Op(op.index(), op.time(), op.process(), Type.FAIL, op.f(), op.value(), "not held");
  }
}

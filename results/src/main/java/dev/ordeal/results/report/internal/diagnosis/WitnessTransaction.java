package dev.ordeal.results.report.internal.diagnosis;

import dev.ordeal.checkers.Cycle.Reason;
import dev.ordeal.checkers.Cycle.Step;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.results.report.internal.ValueText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One transaction from the witness of an anomaly, parsed from its steps {@code [[f key value]
 * ...]}. It holds the transaction's writes and its external reads, which are the reads that can
 * show what other transactions wrote.
 *
 * @param at the position of its invocation in the history
 * @param end its completion time; {@code Long.MAX_VALUE} if it is indeterminate
 */
record WitnessTransaction(
    int at, int process, long begin, long end, List<Access> reads, List<Access> writes) {
  private static final int STEP = 3;
  private static final int VALUE = 40;

  /** A read or write of one key. */
  record Access(Object key, @Nullable Object value, boolean isAppended) {

    /** Returns whether this read observed the given write. */
    boolean shows(Access write) {
      return key.equals(write.key)
          && write.value != null
          && (write.value.equals(value)
              || value instanceof List<?> all && all.contains(write.value));
    }

    /** Returns whether this read observed both writes, in the given order. */
    boolean has(Access first, Access second) {
      return shows(first)
          && shows(second)
          && value instanceof List<?> all
          && all.indexOf(first.value) < all.indexOf(second.value);
    }

    String text() {
      return ValueText.of(value, VALUE) + " in " + ValueText.of(key, VALUE);
    }
  }

  /** Parses a transaction; empty if the operation is not one. */
  static Optional<WitnessTransaction> of(Op invoke, Op completion) {
    boolean isSeen = completion.type() == Type.OK;
    var reads = new ArrayList<Access>();
    var writes = new ArrayList<Access>();
    var own = new HashSet<Object>();
    if (!((isSeen ? completion : invoke).value() instanceof List<?> steps)) {
      return Optional.empty();
    }
    for (Object one : steps) {
      if (!(one instanceof List<?> step && step.size() == STEP && step.get(1) != null)) {
        return Optional.empty();
      }
      boolean isRead = "r".equals(step.get(0));
      var access = new Access(step.get(1), step.get(2), "append".equals(step.get(0)));
      if (!isRead) {
        own.add(access.key);
        writes.add(access);
      } else if (isSeen && (access.value instanceof List || !own.contains(access.key))) {
        reads.add(access);
      }
    }
    long end = isSeen ? completion.time() : Long.MAX_VALUE;
    return Optional.of(
        new WitnessTransaction(
            invoke.index(), invoke.process(), invoke.time(), end, reads, writes));
  }

  String who() {
    return "p" + process;
  }

  /** Returns an edge that orders this transaction before another. */
  Optional<Step> before(Reason reason, String because) {
    return Optional.of(new Step(at, reason, because));
  }
}

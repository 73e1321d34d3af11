package dev.ordeal.history.formats;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Notation;
import dev.ordeal.history.formats.ImportOptions.Order;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * Sorts the ops of a file into the order in which they happened.
 *
 * <p>Usually that is the order of the lines. If the indexes are out of order or the times decrease,
 * as after {@code cat a.edn b.edn}, the ops are sorted by index or time. The file is rejected if
 * the order cannot be determined: if the times of one client's own ops decrease, or if the logs
 * used unrelated clocks.
 */
final class LineOrder {
  /** The hint on how to specify the order. */
  private static final String CURE =
      ". Sort the lines in the order of the events and use --order lines or, if all times come from"
          + " one clock, use --order times";

  /** A longer gap between logs, in nanoseconds, suggests clocks with unrelated origins. */
  private static final long GAP = 3_600_000_000_000L;

  /** The gap must also be this many times longer than the rest of the history. */
  private static final int GAP_TIMES = 100;

  /** The criterion by which the ops were sorted. */
  enum By {
    INDEX("indexes"),
    TIME("times");

    private final String word;

    By(String word) {
      this.word = word;
    }

    String word() {
      return word;
    }
  }

  private final List<RecordedOp> ops;
  private final Clock clock;
  private final long jitter;

  /**
   * Creates a sorter that changes the list in place.
   *
   * @param jitter the nanoseconds by which times may decrease without causing a reordering
   */
  LineOrder(List<RecordedOp> ops, Clock clock, long jitter) {
    this.ops = ops;
    this.clock = clock;
    this.jitter = jitter;
  }

  /** Sorts the ops, and returns the criterion; empty if the order of the lines was kept. */
  Optional<By> settle(Order asked) {
    if (asked == Order.LINES) {
      return Optional.empty();
    }
    if (asked == Order.TIMES) {
      return Optional.of(byTime());
    }
    boolean isNumbered = !ops.isEmpty() && ops.stream().allMatch(op -> op.index() >= 0);
    int restart = isNumbered ? firstRestart() : -1;
    if (restart >= 0 && areIndexesUnique()) {
      ops.sort(Comparator.comparingLong(RecordedOp::index));
      return Optional.of(By.INDEX);
    }
    int back = firstBack();
    boolean isNumberedInOrder = isNumbered && restart < 0;
    if (back >= 0 && (!isNumberedInOrder || isSeam(back))) {
      refuseClocksThatGoBack();
      refuseClocksThatBeginAnew(back);
      RecordedOp first = ops.get(back);
      By time = byTime();
      refuseClocksFarApart(first);
      return Optional.of(time);
    }
    if (restart >= 0 && clock.at(ops.get(restart)) == Clock.NONE) {
      throw refused(
          ops.get(restart),
          "the indexes restart here, so the file contains several histories; they cannot be merged,"
              + " because their ops have no times");
    }
    return Optional.empty();
  }

  private static MalformedHistoryException refused(RecordedOp op, String why) {
    return new MalformedHistoryException("line " + op.line() + ": " + why + CURE);
  }

  private int firstRestart() {
    for (int at = 1; at < ops.size(); at++) {
      if (ops.get(at).index() <= ops.get(at - 1).index()) {
        return at;
      }
    }
    return -1;
  }

  private boolean areIndexesUnique() {
    long[] indexes = ops.stream().mapToLong(RecordedOp::index).sorted().toArray();
    for (int at = 1; at < indexes.length; at++) {
      if (indexes[at] == indexes[at - 1]) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the position of the first op whose time is earlier than that of a previous op, or -1.
   */
  private int firstBack() {
    long latest = Clock.NONE;
    for (int at = 0; at < ops.size(); at++) {
      long time = clock.at(ops.get(at));
      if (time != Clock.NONE && time < latest - jitter) {
        return at;
      }
      latest = Math.max(latest, time);
    }
    return -1;
  }

  /**
   * Returns whether no client occurs both before and after a position, which suggests logs that
   * were concatenated and then renumbered.
   */
  private boolean isSeam(int at) {
    var before = new HashSet<Integer>();
    ops.subList(0, at).forEach(op -> before.add(op.process()));
    return ops.subList(at, ops.size()).stream()
        .noneMatch(op -> Clients.isClient(op.process()) && before.contains(op.process()));
  }

  private void refuseClocksThatGoBack() {
    var latest = new HashMap<Integer, Long>();
    for (RecordedOp op : ops) {
      long time = clock.at(op);
      Long before = Clients.isClient(op.process()) ? latest.put(op.process(), time) : null;
      if (before != null && time != Clock.NONE && time < before - jitter) {
        throw refused(
            op,
            "time goes back from "
                + Notation.seconds(before)
                + " to "
                + Notation.seconds(time)
                + " for the same process. If these are the logs of several clients, give each its"
                + " own process");
      }
    }
  }

  /** Rejects logs that each begin at 0, because each is measured from its own start. */
  private void refuseClocksThatBeginAnew(int back) {
    if (clock.at(ops.get(0)) == 0 && clock.at(ops.get(back)) == 0 && !clock.isDate()) {
      throw refused(
          ops.get(back),
          "time restarts at 0 here: if each client measured time from its own start, the order of"
              + " their ops is unknown");
    }
  }

  /** Rejects logs whose clocks have unrelated origins, as the monotonic clocks of machines do. */
  private void refuseClocksFarApart(RecordedOp first) {
    long gap = 0;
    for (int at = 1; at < ops.size(); at++) {
      gap = Math.max(gap, clock.at(ops.get(at)) - clock.at(ops.get(at - 1)));
    }
    long all = clock.at(ops.get(ops.size() - 1)) - clock.at(ops.get(0));
    if (gap > GAP && gap / GAP_TIMES > all - gap) {
      throw refused(
          first,
          "time goes back here, and the times before and after are "
              + Notation.seconds(gap)
              + " apart: the clocks of these clients are unrelated");
    }
  }

  private By byTime() {
    for (RecordedOp op : ops) {
      if (clock.at(op) == Clock.NONE) {
        throw refused(op, "the ops must be sorted by time, but this op has no time");
      }
    }
    ops.sort(Comparator.comparingLong(clock::at));
    return By.TIME;
  }
}

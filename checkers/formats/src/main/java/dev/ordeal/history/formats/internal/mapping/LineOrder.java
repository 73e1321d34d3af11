package dev.ordeal.history.formats.internal.mapping;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Op;
import dev.ordeal.history.formats.ImportOptions.Order;
import dev.ordeal.history.internal.Notation;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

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
  private static final String FIX =
      ". Sort the lines in the order of the events and use --order lines or, if all times come from"
          + " one clock, use --order times";

  /** A longer gap between logs, in nanoseconds, suggests clocks with unrelated origins. */
  private static final long GAP = 3_600_000_000_000L;

  /** The gap must also be this many times longer than the rest of the history. */
  private static final int GAP_TIMES = 100;

  /** A client with this many operations in one block of lines may be a log of its own. */
  private static final int LONG_BLOCK = 10;

  private static final int FORWARD = 1;
  private static final int BACKWARD = 2;

  /** The criterion by which the ops were sorted. */
  enum By {
    INDEX("sorted by its indexes instead of its line order"),
    TIME("sorted by its times instead of its line order, assuming a single clock"),
    SPANS("ordered by the start and end of each operation, assuming a single clock");

    final String note;

    By(String note) {
      this.note = note;
    }
  }

  private final RecordedOps ops;
  private final boolean areDates;
  private final long jitter;

  /**
   * Creates a sorter for ops whose times are in nanoseconds.
   *
   * @param jitter the nanoseconds by which times may decrease without causing a reordering
   */
  LineOrder(RecordedOps ops, boolean areDates, long jitter) {
    this.ops = ops;
    this.areDates = areDates;
    this.jitter = jitter;
  }

  /** Sorts records of whole operations, whose lines may be in any order. */
  By settleSpans(Order requested) {
    if (requested == Order.LINES) {
      throw new MalformedHistoryException(
          "--order lines does not apply to operations with a start and an end: omit it");
    }
    for (int at = 0; at < ops.size(); at++) {
      if (ops.start(at) == RecordedOp.NONE) {
        throw ops.error(ops.line(at), "this op has no time, but others have a start and an end");
      } else if (ops.end(at) < ops.start(at)) {
        throw ops.error(
            ops.line(at),
            "the operation ends before it starts. If it never ended, leave its end empty");
      }
    }
    int back = firstBack();
    int line = ops.line(Math.max(0, back));
    int directions = directions();
    if (directions == BACKWARD) {
      ops.sortBy(at -> -ops.line(at));
    }
    // If a client's operation starts when its previous one ends, that end must come first.
    ops.sortBy(ops::end);
    ops.sortBy(ops::start);
    if (directions == FORWARD + BACKWARD || (directions == 0 && back >= 0)) {
      refuseSimultaneousOperations();
    }
    byTime();
    if ((back >= 0 || ops.lines.hasSeveralFiles()) && requested == Order.TOLD_BY_FILE) {
      refuseClocksFarApart(line);
    }
    return By.SPANS;
  }

  /** Returns in which directions the starts of each client's operations follow the lines. */
  private int directions() {
    var starts = new ByProcess(RecordedOp.NONE);
    int directions = 0;
    for (int at = 0; at < ops.size(); at++) {
      long before = starts.put(ops.process(at), ops.start(at));
      if (before != RecordedOp.NONE && before != ops.start(at)) {
        directions |= before < ops.start(at) ? FORWARD : BACKWARD;
      }
    }
    return directions;
  }

  /** Rejects times that are too coarse to order the operations of one client. */
  private void refuseSimultaneousOperations() {
    var ends = new ByProcess(RecordedOp.NONE);
    for (int at = 0; at < ops.size(); at++) {
      boolean isInstant = ops.type(at) == Op.Type.INVOKE && ops.start(at) == ops.end(at);
      if (isInstant
          && ends.put(ops.process(at), ops.end(at)) == ops.end(at)
          && Clients.isClient(ops.process(at))) {
        throw ops.error(
            ops.line(at),
            "two operations of one client have the same start and end, and the lines are"
                + " not in the order of time: record finer times, or sort the lines");
      }
    }
  }

  /** Sorts the ops, and returns the criterion; empty if the order of the lines was kept. */
  Optional<By> settle(Order requested) {
    if (requested == Order.TIMES) {
      return Optional.of(byTime());
    } else if (requested != Order.TOLD_BY_FILE) {
      return Optional.empty();
    }
    int restart = ops.isIndexed() ? firstRestart() : -1;
    if (restart >= 0 && areIndexesUnique()) {
      int line = ops.line(restart);
      boolean wasInOrder =
          ops.time(0) == RecordedOp.NONE
              ? IntStream.range(0, ops.size()).noneMatch(at -> ops.type(at) == Op.Type.INVOKE)
                  && reordersClient()
              : firstBack() < 0;
      ops.sortBy(ops::index);
      if (wasInOrder && (firstBack() >= 0 || ops.time(0) == RecordedOp.NONE)) {
        throw ops.error(
            line,
            "the index contradicts the order of the lines, and no time confirms it. If it"
                + " is not the position of the event, use --ignore-field index; otherwise sort the"
                + " lines");
      }
      return Optional.of(By.INDEX);
    }
    int back = firstBack();
    boolean isNumberedInOrder = ops.isIndexed() && restart < 0;
    if (back >= 0 && (!isNumberedInOrder || isSeam(back))) {
      refuseClocksThatGoBack();
      rejectRestartingClocks(back);
      int line = ops.line(back);
      byTime();
      refuseClocksFarApart(line);
      return Optional.of(By.TIME);
    }
    if (ops.lines.hasSeveralFiles() && !isNumberedInOrder && ops.size() > 0) {
      if (ops.time(0) == RecordedOp.NONE) {
        throw new MalformedHistoryException(
            "the files have no times. If they follow one another, use --order lines; otherwise use"
                + " --order none");
      }
      byTime();
      refuseClocksFarApart(ops.line(0));
      return Optional.of(By.TIME);
    } else if (restart >= 0 && ops.time(restart) == RecordedOp.NONE) {
      throw refused(
          ops.line(restart),
          "the indexes restart here, so the file contains several histories; they cannot be merged,"
              + " because their ops have no times");
    }
    return Optional.empty();
  }

  /**
   * Rejects a file without times that lists one client after another, if two of them ran the same
   * mix of operations. That is what concatenated logs look like.
   */
  void refuseConcatenatedClients() {
    var ended = new HashSet<Integer>();
    var mixes = new HashSet<Set<String>>();
    var mix = new HashSet<String>();
    int client = Clients.NO_CLIENT;
    int operations = 0;
    boolean isRepeated = false;
    for (int at = 0; at <= ops.size(); at++) {
      int next = at == ops.size() ? Clients.NO_CLIENT : ops.process(at);
      if (next == Op.NEMESIS) {
        continue;
      } else if (next != client) {
        isRepeated |= operations >= LONG_BLOCK && mix.size() > 1 && !mixes.add(Set.copyOf(mix));
        if (at < ops.size() && !ended.add(next)) {
          return;
        }
        client = next;
        operations = 0;
        mix.clear();
      }
      if (at < ops.size() && ops.type(at) == Op.Type.INVOKE) {
        operations++;
        mix.add(ops.f(at));
      }
    }
    if (isRepeated) {
      throw new MalformedHistoryException(
          "the file has no times and lists one client after another, as concatenated logs do. If"
              + " the clients did run in that order, use --order lines; otherwise use --order"
              + " none");
    }
  }

  private MalformedHistoryException refused(int line, String why) {
    return ops.error(line, why + FIX);
  }

  private boolean reordersClient() {
    var last = new ByProcess(RecordedOp.NONE);
    return IntStream.range(0, ops.size())
        .anyMatch(at -> last.put(ops.process(at), ops.index(at)) > ops.index(at));
  }

  private int firstRestart() {
    for (int at = 1; at < ops.size(); at++) {
      if (ops.index(at) <= ops.index(at - 1)) {
        return at;
      }
    }
    return -1;
  }

  private boolean areIndexesUnique() {
    long[] indexes = IntStream.range(0, ops.size()).mapToLong(ops::index).sorted().toArray();
    return IntStream.range(1, indexes.length).noneMatch(at -> indexes[at] == indexes[at - 1]);
  }

  /**
   * Returns the position of the first op whose time is earlier than that of a previous op, or -1.
   */
  private int firstBack() {
    long latest = RecordedOp.NONE;
    for (int at = 0; at < ops.size(); at++) {
      long time = ops.time(at);
      if (time != RecordedOp.NONE && time < latest - jitter) {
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
  private boolean isSeam(int seam) {
    var before = new ByProcess(0);
    IntStream.range(0, seam).forEach(at -> before.put(ops.process(at), 1));
    return IntStream.range(seam, ops.size())
        .map(ops::process)
        .noneMatch(process -> Clients.isClient(process) && before.get(process) == 1);
  }

  private void refuseClocksThatGoBack() {
    var latest = new ByProcess(RecordedOp.NONE);
    for (int at = 0; at < ops.size(); at++) {
      long time = ops.time(at);
      long before = latest.put(ops.process(at), time);
      if (Clients.isClient(ops.process(at)) && time != RecordedOp.NONE && time < before - jitter) {
        throw refused(
            ops.line(at),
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
  private void rejectRestartingClocks(int back) {
    if (ops.time(0) == 0 && ops.time(back) == 0 && !areDates) {
      throw refused(
          ops.line(back),
          "time restarts at 0 here: if each client measured time from its own start, the order of"
              + " their ops is unknown");
    }
  }

  /** Rejects logs whose clocks have unrelated origins, as the monotonic clocks of machines do. */
  private void refuseClocksFarApart(int line) {
    long gap = 0;
    for (int at = 1; at < ops.size(); at++) {
      gap = Math.max(gap, ops.time(at) - ops.time(at - 1));
    }
    long all = ops.time(ops.size() - 1) - ops.time(0);
    if (gap > GAP && gap / GAP_TIMES > all - gap) {
      throw refused(
          line,
          (ops.lines.hasSeveralFiles()
                  ? "the files are "
                  : "time goes back here, and the times before and after are ")
              + Notation.seconds(gap)
              + " apart: the clocks of these clients are unrelated");
    }
  }

  private By byTime() {
    for (int at = 0; at < ops.size(); at++) {
      if (ops.time(at) == RecordedOp.NONE) {
        throw refused(ops.line(at), "the ops must be sorted by time, but this op has no time");
      }
    }
    ops.sortBy(ops::time);
    return By.TIME;
  }
}

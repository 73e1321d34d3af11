package dev.ordeal.checkers.internal.recovery;

import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.recovery.Availability.Sequel;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.FaultWindows;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;

/** Measures the availability of a system during each fault, in one pass over the history. */
public final class AvailabilityMeter {
  private final History history;
  private final Set<String> exempt;
  private final List<AttemptsUnderFault> byBeginning;

  /** In the order in which the faults were applied, which differs if injections overlap. */
  private final List<AttemptsUnderFault> watches;

  private final List<AttemptsUnderFault> open = new ArrayList<>();

  /** The position after which no fault was active. */
  private final int allHealed;

  private int next;

  /** The last invocation, and the last whose operation succeeded. */
  private int lastRequested = -1;

  private int lastServed = -1;
  private int lastOk = -1;

  private AvailabilityMeter(FaultTimeline timeline, Set<String> exempt) {
    this.history = timeline.history();
    this.exempt = exempt;
    long timeout = timeline.faults().isEmpty() ? 0 : timeout(timeline.windows());
    byBeginning =
        timeline.faults().stream()
            .map(one -> new AttemptsUnderFault(history, one, timeout))
            .toList();
    watches =
        byBeginning.stream().sorted(Comparator.comparingInt(AttemptsUnderFault::from)).toList();
    allHealed = watches.stream().mapToInt(AttemptsUnderFault::to).max().orElse(0);
  }

  /** Returns the availability during each fault. Exempt functions count only if they succeed. */
  public static Availability measure(FaultTimeline timeline, Set<String> exempt) {
    return new AvailabilityMeter(timeline, exempt).measure();
  }

  private Availability measure() {
    for (int at = 0; at < history.size() && !watches.isEmpty(); at++) {
      if (history.type(at) == Op.Type.INVOKE && Observers.isLoad(history, at)) {
        operation(at);
      }
    }
    return new Availability(
        byBeginning.stream().map(watch -> watch.window(sequel(watch))).toList());
  }

  private void operation(int at) {
    while (next < watches.size() && watches.get(next).from() <= at) {
      open.add(watches.get(next++));
    }
    if (!open.isEmpty()) {
      open.removeIf(watch -> watch.to() <= at);
    }
    int end = history.partner(at);
    boolean isOk = isOk(end);
    if (!isOk && exempt.contains(history.f(at))) {
      return;
    }
    lastRequested = at;
    lastServed = isOk ? at : lastServed;
    lastOk = isOk ? Math.max(lastOk, end) : lastOk;
    open.forEach(watch -> watch.add(at));
    int until = end < 0 ? history.size() : end;
    for (int i = next; i < watches.size() && watches.get(i).from() < until; i++) {
      watches.get(i).add(at);
    }
  }

  private boolean isOk(int end) {
    return end >= 0 && history.type(end) == Op.Type.OK;
  }

  private Sequel sequel(AttemptsUnderFault watch) {
    if (lastServed > watch.from() || lastOk > watch.to()) {
      return Sequel.SUCCESS;
    }
    if (lastRequested <= watch.from()) {
      return Sequel.SILENCE;
    }
    return lastRequested > allHealed ? Sequel.FAILURE : Sequel.CUT_OFF;
  }

  /**
   * Returns the 99th percentile of the latency of successful fault-free operations, rounded up to a
   * power of two. Uses all successful operations if each overlapped a fault, and returns 0 if there
   * are none.
   */
  private long timeout(FaultWindows faultWindows) {
    long[] baseline = new long[Long.SIZE];
    long[] any = new long[Long.SIZE];
    for (int at = 0; at < history.size(); at++) {
      if (history.type(at) == Op.Type.OK && Observers.isLoad(history, at)) {
        long from = history.time(history.partner(at));
        int bits = Long.SIZE - Long.numberOfLeadingZeros(history.time(at) - from);
        any[bits]++;
        baseline[bits] += faultWindows.meet(from, history.time(at)) ? 0 : 1;
      }
    }
    return nearlyAll(LongStream.of(baseline).sum() == 0 ? any : baseline);
  }

  /**
   * Returns the 99th percentile, as a power of two, of a histogram that is indexed by bit length.
   */
  private static long nearlyAll(long[] lengths) {
    long all = LongStream.of(lengths).sum();
    if (all == 0) {
      return 0;
    }
    long seen = 0;
    int bits = 0;
    while (seen * 100 < all * 99) {
      seen += lengths[bits++];
    }
    return 1L << Math.min(bits - 1, Long.SIZE - 2);
  }
}

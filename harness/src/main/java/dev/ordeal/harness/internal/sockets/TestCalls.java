package dev.ordeal.harness.internal.sockets;

import dev.ordeal.history.Op;
import dev.ordeal.history.internal.shared.FinalHeal;
import dev.ordeal.history.internal.shared.Observers;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The periods in which the test itself may use the nodes directly: before the first operation, and
 * during each operation of an observer or the nemesis. Thread-safe.
 */
final class TestCalls {
  private static final long OPEN = Long.MAX_VALUE;

  /** The end of each period, by its start. */
  private final NavigableMap<Long, Long> periods = new TreeMap<>(Map.of(Long.MIN_VALUE, OPEN));

  private Interval load = new Interval(OPEN, OPEN);
  private int inFlight;
  private long underLoad;

  synchronized void record(Op event, long now) {
    if (load.start() == OPEN) {
      load = new Interval(now, OPEN);
    } else if (event.isNemesis() && FinalHeal.isInput(event.value())) {
      load = new Interval(load.start(), Math.min(load.end(), now));
    }
    if (event.isNemesis() || Observers.isObservation(event.f())) {
      inFlight += event.type().completes() ? -1 : 1;
      underLoad += event.type().completes() || load.end() != OPEN ? 0 : 1;
    }
    var last = periods.lastEntry();
    if (inFlight > 0 && last.getValue() != OPEN) {
      periods.put(now, OPEN);
    } else if (inFlight == 0 && last.getValue() == OPEN) {
      periods.put(last.getKey(), now);
    }
  }

  /** Returns whether a call may have been in flight at a time. */
  synchronized boolean overlap(Interval time) {
    return Objects.requireNonNull(periods.floorEntry(time.end())).getValue() >= time.start();
  }

  /** Returns whether a time lies between the first operation and the final heal. */
  synchronized boolean isUnderLoad(Interval time) {
    return load.start() <= time.start() && time.end() <= load.end();
  }

  /** Returns the number of calls before the final heal. */
  synchronized long countUnderLoad() {
    return underLoad;
  }
}

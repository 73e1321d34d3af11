package dev.ordeal.checkers.internal.recovery;

import dev.ordeal.checkers.Recovery.Comeback;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Measures the baseline throughput, and when it is regained after a heal. Times are on the
 * <em>fault-free clock</em>, which stops while a fault is active.
 */
final class Throughput {

  private final LongArrayList baseline = new LongArrayList();
  private final LongArrayList times = new LongArrayList();
  private final LongArrayList indexes = new LongArrayList();
  private long begin;
  private long firstFault;
  private long end;
  private long window = Thresholds.LONGEST_WINDOW.toNanos();
  private OptionalDouble perWindow = OptionalDouble.empty();

  /**
   * For each success, the index of the next one that begins a window with enough successes, or the
   * number of successes if there is none.
   */
  private int[] nextFull = {};

  /** Adds a fault-free success, with its time on the fault-free clock and on the run's clock. */
  void ok(long faultFreeTime, long time, int index) {
    baseline.add(faultFreeTime);
    times.add(time);
    indexes.add(index);
  }

  /** Computes the baseline after the last success. The arguments are on the fault-free clock. */
  void complete(long newBegin, long newFirstFault, long newEnd) {
    begin = newBegin;
    firstFault = newFirstFault;
    end = newEnd;
    long length = end - begin;
    if (length <= 0 || baseline.size() == 0) {
      return;
    }
    double wanted = (double) Thresholds.SUCCESSES_PER_WINDOW * length / baseline.size();
    window =
        (long)
            Math.max(
                (double) Thresholds.SHORTEST_WINDOW.toNanos(),
                Math.min((double) Thresholds.LONGEST_WINDOW.toNanos(), wanted));
    double most = Math.max(beforeFaults(), median());
    if (most > 0) {
      perWindow = OptionalDouble.of(most);
      findFull(Thresholds.REGAINED_THROUGHPUT * most);
    }
  }

  private double beforeFaults() {
    long length = Math.min(firstFault, end) - begin;
    int oks = baseline.firstFrom(begin + length) - baseline.firstFrom(begin);
    return length < window ? 0 : (double) oks * window / length;
  }

  private double median() {
    int windows = (int) Math.min(Integer.MAX_VALUE, (end - begin) / window);
    if (windows == 0) {
      return 0;
    }
    int[] counts = new int[windows];
    for (int i = 0; i < windows; i++) {
      long from = begin + i * window;
      counts[i] = baseline.firstFrom(from + window) - baseline.firstFrom(from);
    }
    Arrays.sort(counts);
    return (counts[(windows - 1) / 2] + counts[windows / 2]) / 2.0;
  }

  private void findFull(double enough) {
    nextFull = new int[baseline.size() + 1];
    nextFull[baseline.size()] = baseline.size();
    for (int i = baseline.size() - 1; i >= 0; i--) {
      nextFull[i] = isFull(baseline.get(i), enough) ? i : nextFull[i + 1];
    }
  }

  private boolean isFull(long from, double enough) {
    return from + window <= end
        && baseline.firstFrom(from + window) - baseline.firstFrom(from) >= enough;
  }

  /**
   * Returns the beginning of the first window with 90 % of the baseline throughput, which is either
   * the given time or that of a later success.
   *
   * @param since when the fault was healed and clients were active, on the fault-free clock
   * @param time that moment on the run's clock
   */
  Optional<Comeback> regained(long since, long time) {
    int first = baseline.firstFrom(since);
    if (perWindow.isEmpty() || first >= baseline.size()) {
      return Optional.empty();
    }
    if (isFull(since, Thresholds.REGAINED_THROUGHPUT * perWindow.getAsDouble())) {
      return Optional.of(recoveryPoint(time, 0, first));
    }
    int found = nextFull[first];
    return found == baseline.size()
        ? Optional.empty()
        : Optional.of(recoveryPoint(times.get(found), baseline.get(found) - since, found));
  }

  private Comeback recoveryPoint(long time, long after, int at) {
    return new Comeback(Duration.ofNanos(time), Duration.ofNanos(after), (int) indexes.get(at));
  }

  /** Returns the length of the period that was searched for a window with enough successes. */
  Duration measuredSince(long since) {
    return Duration.ofNanos(perWindow.isEmpty() ? 0 : Math.max(0, end - window - since));
  }

  OptionalDouble perSecond() {
    return perWindow.isEmpty()
        ? perWindow
        : OptionalDouble.of(perWindow.getAsDouble() * 1e9 / window);
  }

  Duration window() {
    return Duration.ofNanos(window);
  }
}

package dev.ordeal.nemesis.internal.experiments.steps;

import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Measures when the clients of the other nodes are served again, after one node has become silent.
 * That is the case once all operations of a sample have ended as they do without faults, and each
 * frequent function has succeeded. Otherwise a new sample begins. Times are in nanoseconds. This
 * class is mutable.
 */
final class Takeover {
  private final long began;
  private final long timeout;
  private final Set<String> frequent;
  private final Predicate<Op> isUsual;

  /** When each operation of the sample that is in flight was invoked, by process. */
  private final Map<Integer, Long> open = new HashMap<>();

  private final Set<String> unserved = new HashSet<>();
  private final List<Op> ends = new ArrayList<>();
  private Function<List<Op>, Optional<String>> excess = _ -> Optional.empty();
  private int size;
  private int sampled;
  private int served;
  private long sampleBegan;
  private long longest;
  private boolean hasFailures;
  private String failing = "";

  /**
   * Begins a measurement.
   *
   * @param began when the injection of the fault began
   * @param now when it was confirmed, and the first sample begins
   * @param timeout for how long after the injection a sample may begin
   * @param size the least number of operations in a sample; 0 if the other nodes have no clients
   * @param frequent the functions that must each succeed in it
   * @param isUsual whether a completion also occurs without faults
   */
  Takeover(
      long began,
      long now,
      Duration timeout,
      int size,
      Set<String> frequent,
      Predicate<Op> isUsual) {
    this.began = began;
    this.timeout = timeout.toNanos();
    this.size = size;
    this.frequent = size == 0 ? Set.of() : frequent;
    this.isUsual = isUsual;
    sampleBegan = now;
    unserved.addAll(this.frequent);
  }

  /**
   * Also rejects a sample in which usual failures are too frequent. The next is twice as large, so
   * that it does not pass by chance.
   *
   * @param failingFunction returns the function that has too many among some completions
   */
  void limitUsualFailures(Function<List<Op>, Optional<String>> failingFunction) {
    excess = failingFunction;
  }

  /** Takes note of an op of a client of the other nodes. */
  void record(Op event) {
    if (!event.type().completes()) {
      if (sampled < size) {
        sampled++;
        open.put(event.process(), event.time());
      }
      return;
    }
    Long invoked = open.remove(event.process());
    if (invoked == null) {
      return;
    } else if (!isUsual.test(event)) {
      // A rare rejection may be ordinary, and would then prolong the sample without end.
      boolean isRejection = event.cause() == null || event.cause() == FailureCause.REJECTED;
      size = isRejection ? size : Math.max(size, Thresholds.SAMPLE_INTERVALS * served);
      failing = event.f();
      restart(event.time());
      return;
    }
    served++;
    longest = Math.max(longest, event.time() - invoked);
    unserved.removeIf(f -> event.type() == Op.Type.OK && f.equals(event.f()));
    ends.add(event);
    Optional<String> tooOften = served == size ? excess.apply(ends) : Optional.empty();
    if (tooOften.isPresent()) {
      failing = tooOften.get();
      size *= 2;
      restart(event.time());
    } else if (served == size && !unserved.isEmpty()) {
      restart(event.time());
    }
  }

  private void restart(long now) {
    hasFailures = true;
    open.clear();
    ends.clear();
    unserved.addAll(frequent);
    sampleBegan = now;
    sampled = 0;
    served = 0;
    longest = 0;
  }

  boolean isComplete() {
    return served == size;
  }

  /** Returns when the wait ends. A sample that has begun in time gets the timeout for itself. */
  long due() {
    return isComplete() || sampleBegan > began + timeout ? 0 : sampleBegan + timeout;
  }

  /** Returns whether the sample is complete, or under a light load has had no failure or hang. */
  boolean hasRecovered() {
    return isComplete()
        || (sampleBegan <= began + timeout
            && unserved.isEmpty()
            && excess.apply(ends).isEmpty()
            && open.values().stream().allMatch(invoked -> invoked > sampleBegan + timeout / 2));
  }

  /** Returns the function of the latest unusual failure; empty if there was none. */
  String failing() {
    return failing;
  }

  /** Returns how long it took. An operation may have waited for it, instead of failing. */
  Duration time() {
    return Duration.ofNanos(sampleBegan - began + longest);
  }

  /** Returns whether an operation failed, or took twice as long as any without faults. */
  boolean wasNoticed(long usualLatency) {
    return hasFailures || longest > Thresholds.REACTION_MARGIN * usualLatency;
  }
}

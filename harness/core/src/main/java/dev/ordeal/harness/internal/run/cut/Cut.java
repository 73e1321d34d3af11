package dev.ordeal.harness.internal.run.cut;

import dev.ordeal.checkers.internal.facts.LinkProof;
import dev.ordeal.checkers.internal.facts.LinkProof.Method;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.harness.internal.run.cut.WorkLog.Tally;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Cuts the links of one subject under load, and looks for a kind of work that needs them.
 *
 * <ol>
 *   <li>It waits until some kind of work is <em>steady</em>: it was done ten times, and three times
 *       in sequence. The sequence spans two periods of a consumer that works in batches.
 *   <li>It cuts the links for twice the time that this took. Work at random times pauses for that
 *       long with a probability of (1/3)^10.
 *   <li>If none of the steady work that was requested in the cut is done, the links carry its
 *       traffic. Otherwise, the slower kinds of work are tried.
 * </ol>
 */
final class Cut {

  /** The system under load, and its clock. */
  interface Bench {
    /** Cuts the links, and returns the action that heals them. */
    Runnable cut();

    /** Lets the load continue briefly, and returns the time that has passed, in nanoseconds. */
    long advance() throws Exception;
  }

  /** How often a kind of work was done in sequence, and the moment of the last time. */
  private record Rounds(int count, int since) {}

  private final WorkLog work;
  private final Bench bench;
  private final long shortest;
  private final long timeout;

  /** The kinds of work that went on during a cut. */
  private final Map<String, Tally> continued = new LinkedHashMap<>();

  private long clock;

  /**
   * Prepares the experiment.
   *
   * @param shortest the least time for which work must stop
   * @param timeout how long to wait for work to become steady, or to be observed
   */
  Cut(WorkLog work, Bench bench, Duration shortest, Duration timeout) {
    this.work = work;
    this.bench = bench;
    this.shortest = shortest.toNanos();
    this.timeout = timeout.toNanos();
  }

  LinkProof run(String subject) throws Exception {
    var tried = new LinkedHashSet<String>();
    do {
      long began = clock;
      Set<String> steady = awaitSteady(tried);
      if (steady.isEmpty()) {
        break;
      }
      tried.addAll(steady);
      var stopped = cut(steady, Math.max(shortest, 2 * (clock - began)));
      if (stopped.isPresent()) {
        String text =
            "%s stopped during a cut (0 of %d)"
                .formatted(stopped.get().getKey(), stopped.get().getValue().requested());
        return new LinkProof(subject, Method.CUT, text);
      }
      tried.addAll(continued.keySet());
    } while (!tried.containsAll(work.since(0).keySet()));
    return new LinkProof(subject, Method.NONE, whyUndecided());
  }

  private Set<String> awaitSteady(Set<String> tried) throws Exception {
    int start = work.now();
    var rounds = new HashMap<String, Rounds>();
    var steady = new LinkedHashSet<String>();
    await(
        timeout,
        () -> {
          var tallies = work.since(start);
          tallies.keySet().removeAll(tried);
          tallies.forEach((name, tally) -> {
            Rounds last = rounds.getOrDefault(name, new Rounds(0, start));
            if (last.count < Thresholds.STEADY_ROUNDS && isDone(name, last.since)) {
              rounds.put(name, new Rounds(last.count + 1, work.now()));
            } else if (last.count == Thresholds.STEADY_ROUNDS
                && tally.done() >= Thresholds.STEADY_COUNT) {
              steady.add(name);
            }
          });
          return !steady.isEmpty();
        });
    return steady;
  }

  /** Returns a kind of steady work that stopped for the whole length of a cut. */
  private Optional<Map.Entry<String, Tally>> cut(Set<String> steady, long length) throws Exception {
    Runnable heal = bench.cut();
    try {
      int start = work.now();
      // Work has stopped only if it was requested, and then had the whole length to complete.
      await(length, () -> work.since(start).keySet().containsAll(steady));
      var requested = new LinkedHashSet<>(work.since(start).keySet());
      requested.retainAll(steady);
      BooleanSupplier allContinue = () -> requested.stream().allMatch(name -> isDone(name, start));
      await(shortest, () -> false);
      await(length - shortest, allContinue);
      int end = work.now();
      await(
          timeout, () -> allContinue.getAsBoolean() || stopped(requested, start, end).isPresent());
      work.since(start).entrySet().stream()
          .filter(one -> one.getValue().done() > 0)
          .forEach(one -> continued.putIfAbsent(one.getKey(), one.getValue()));
      return stopped(requested, start, end);
    } finally {
      heal.run();
    }
  }

  private Optional<Map.Entry<String, Tally>> stopped(Set<String> names, int start, int end) {
    return work.since(start).entrySet().stream()
        .filter(one -> names.contains(one.getKey()))
        .filter(one -> one.getValue().done() == 0 && one.getValue().knownUntil() >= end)
        .findFirst();
  }

  private String whyUndecided() {
    return continued.entrySet().stream()
        .findFirst()
        .map(one ->
            ("%s continued during a cut (%d of %d), and no other work stopped. That is a"
                    + " bypass, a cache or a fallback")
                .formatted(one.getKey(), one.getValue().done(), one.getValue().requested()))
        .orElse("too few operations succeeded after the run to test it with a cut");
  }

  private boolean isDone(String name, int since) {
    return work.since(since).getOrDefault(name, Tally.NONE).done() > 0;
  }

  private boolean await(long limit, BooleanSupplier condition) throws Exception {
    long end = clock + limit;
    while (!condition.getAsBoolean()) {
      if (clock >= end) {
        return false;
      }
      clock += bench.advance();
    }
    return true;
  }
}

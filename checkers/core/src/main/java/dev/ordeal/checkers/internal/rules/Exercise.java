package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Phase;
import dev.ordeal.checkers.internal.Frequencies;
import dev.ordeal.checkers.internal.facts.FunctionCounts;
import dev.ordeal.checkers.internal.facts.Requests;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.Moment;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Reports an evidence gap if a frequently invoked function of the workload hardly ever succeeded
 * between faults. A fault can only lose or corrupt data that the system has acknowledged, so most
 * faults of such a run test nothing.
 *
 * <p>The time before the final phase is divided into intervals, each of which starts with a
 * confirmed fault. A success anywhere in an interval counts, so a system may be unavailable during
 * every fault. The thresholds are lenient, because a false alarm would fail the build of a correct
 * system.
 */
final class Exercise {
  private final History history;
  private final Requests requests;

  // These hold the numbers of intervals.
  private final BitSet counted = new BitSet();
  private final BitSet succeeded = new BitSet();

  /**
   * Reads the requests of one function. If rejection is its usual result, as for a lock that is
   * held or a name that is taken, an interval with only rejections does not count.
   *
   * @param starts the positions at which the intervals after the first begin
   * @param end the position at which the last interval ends
   */
  private Exercise(Requests all, int[] starts, int end) {
    this.history = all.history();
    this.requests = all.where(at -> history.partner(at) < end);
    IntUnaryOperator interval = at -> -Arrays.binarySearch(starts, at) - 1;
    IntStream.concat(all.invocations(), requests.completions()).map(interval).forEach(counted::set);
    var rejected = new BitSet();
    // The successes minus the rejections, between a success and the next op of the nemesis.
    long balance = 0;
    int worksUntil = -1;
    for (int at : requests.completions().sorted().toArray()) {
      if (history.type(at) == Op.Type.OK) {
        succeeded.set(interval.applyAsInt(at));
        balance++;
        worksUntil = at < worksUntil ? worksUntil : history.nextOfNemesis(at);
      } else if (history.cause(at) == FailureCause.REJECTED) {
        rejected.set(interval.applyAsInt(at));
        balance -= at < worksUntil ? 1 : 0;
      }
    }
    if (balance <= 0) {
      counted.andNot(rejected);
      counted.or(succeeded);
    }
  }

  /**
   * Returns a gap for each frequent function that hardly ever succeeded.
   *
   * @param exempt the functions that need not succeed
   */
  static List<Gap> gaps(FaultTimeline timeline, Set<String> exempt) {
    int[] starts = starts(timeline.faults()).stream().mapToInt(Moment::position).toArray();
    if (starts.length + 1 < Thresholds.FEWEST_INTERVALS) {
      return List.of();
    }
    int end = timeline.endOfMainPhase();
    Requests load = Requests.in(timeline.history()).load().where(at -> at < end);
    var byFunction = load.by(timeline.history()::f);
    byFunction
        .keySet()
        .retainAll(FunctionCounts.of(load).frequent(Thresholds.FREQUENT_INVOCATIONS));
    byFunction.keySet().removeAll(exempt);
    return byFunction.values().stream()
        .map(all -> new Exercise(all, starts, end))
        .filter(Exercise::isHardlyExercised)
        .map(Exercise::gap)
        .toList();
  }

  /** Faults that pile up before any of them is healed are one outage, and begin one interval. */
  private static List<Moment> starts(List<AppliedFault> faults) {
    var starts = new ArrayList<Moment>();
    long earliest = Long.MIN_VALUE;
    long firstHeal = Long.MIN_VALUE;
    for (AppliedFault fault : faults.stream().filter(AppliedFault::isConfirmed).toList()) {
      if (fault.began().time() >= Math.max(earliest, firstHeal)) {
        starts.add(fault.began());
        earliest = fault.began().time() + Thresholds.FAULT_BURST.toNanos();
        firstHeal = Long.MAX_VALUE;
      }
      firstHeal = Math.min(firstHeal, fault.healed().time());
    }
    return starts;
  }

  /** A function that never succeeded is reported as a different gap. */
  private boolean isHardlyExercised() {
    int exercised = succeeded.cardinality();
    return exercised > 0
        && counted.cardinality() >= Thresholds.FEWEST_INTERVALS
        && exercised < Thresholds.ENOUGH_INTERVALS
        && exercised <= Thresholds.EXERCISED_SHARE * counted.cardinality();
  }

  private Gap gap() {
    String f = history.f(requests.first());
    String errors = Frequencies.mostOften(requests.errors()).replaceAll("[.\\s]+$", "");
    String text =
        ("The faults hardly tested %s: it succeeded in only %d of %d intervals between faults"
                + " (%d ok, the last at %s)%s.")
            .formatted(
                f,
                succeeded.cardinality(),
                counted.cardinality(),
                requests.succeeded().size(),
                Notation.moment(requests.succeeded().ended()),
                errors.isEmpty() ? "" : "; " + errors);
    return new Gap(Gap.Cause.HARDLY_EXERCISED, f, Phase.Part.AFTER, text);
  }
}

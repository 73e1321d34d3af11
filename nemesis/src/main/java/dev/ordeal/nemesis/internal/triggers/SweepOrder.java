package dev.ordeal.nemesis.internal.triggers;

import dev.ordeal.agent.Call;
import dev.ordeal.agent.PointName;
import dev.ordeal.agent.Protocol;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints.Point;
import dev.ordeal.nemesis.internal.triggers.PointSweeper.Due;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The order of a sweep's faults, which gets the most out of a short budget. Each fault has a rank,
 * and the points of the current rank and of all lower ones are armed.
 *
 * <p>Exceptions and delays come first, because they need no restart. Crashes after an effect then
 * go breadth first: the first step on each file and the first path of each other site, then the
 * next two, the next four, and so on. The many appends to a log thus do not delay the few writes
 * that bring another file in line with it. Crashes that probably leave the same state as another
 * come after these.
 *
 * <p>This class is mutable and not thread-safe.
 */
final class SweepOrder {
  private static final int CALLS = 0;
  private static final int REDUNDANT = 6;
  static final int LAST = 7;

  /** All later steps on a file share the rank of this one, which is just below REDUNDANT. */
  private static final int MOST_STEPS = 24;

  private static final int MOST_REPETITIONS = 5;

  private final Map<List<Object>, Integer> steps = new HashMap<>();
  private int current = CALLS;

  /**
   * The place of a point among the steps on its file, or among the paths of its site.
   *
   * @param number counted from 1
   */
  record Step(List<Object> group, int number) {}

  /** Returns the place of a point that has just been discovered. */
  Step add(PointName name, Point point) {
    if (!name.isAfter() || point.file().equals(Protocol.TEMPORARY)) {
      return new Step(List.of(), 1 << (REDUNDANT - 1));
    } else if (name.call().equals(Call.FILE_SYNC.words())) {
      return new Step(List.of(), MOST_STEPS);
    }
    String subject = point.file().isEmpty() ? name.via("").text() : anyNumber(point.file());
    List<Object> group = List.of(subject, point.isAtStart());
    return new Step(group, Math.min(MOST_STEPS, steps.merge(group, 1, Integer::sum)));
  }

  /**
   * Returns whether a write that replaces data gets a further crash. What such a crash destroys
   * depends on the old data. The repetitions count as further steps on the file.
   *
   * @param repetition counted from 1
   */
  boolean repeats(Step step, int repetition) {
    return repetition <= MOST_REPETITIONS && number(step, repetition) <= MOST_STEPS;
  }

  private int number(Step step, int repetition) {
    return step.number + repetition * steps.getOrDefault(step.group, 0);
  }

  int rank(Due due, Step step, int repetition) {
    return switch (due.timing()) {
      case FIRST -> CALLS;
      case LAST -> LAST;
      case IMMEDIATE, ISOLATED ->
          Math.min(
              REDUNDANT, Integer.SIZE - Integer.numberOfLeadingZeros(number(step, repetition)));
    };
  }

  boolean arms(int rank) {
    return rank <= current;
  }

  /** Skips the ranks below the lowest one that still has a fault. */
  void skipTo(int lowest) {
    current = Math.max(current, lowest);
  }

  /** Returns to the rank of a point that has just been discovered, if that is lower. */
  void returnTo(int rank) {
    current = Math.min(current, rank);
  }

  /** Continues with the next of the ranks that have a fault, and returns whether there was one. */
  boolean advance(IntStream ranks) {
    int before = current;
    current = ranks.filter(rank -> rank > before).min().orElse(LAST);
    return current > before;
  }

  /** Numbered files, such as the segments of a log, count as one. */
  static String anyNumber(String file) {
    return file.replaceAll("[\\p{XDigit}-]*\\d[\\p{XDigit}-]*", "N");
  }
}

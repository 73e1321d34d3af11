package dev.ordeal.checkers.linearizable.fuzz;

import dev.ordeal.checkers.linearizable.fuzz.Draft.Fate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Chooses the process, interval and outcome of each operation in a random history. It covers edge
 * cases such as equal timestamps, operations of zero length, and intervals whose endpoints touch,
 * within one process or across processes.
 */
final class Timetable {

  /** The distribution of one worker's operations over time. */
  private enum Style {
    /** Random times from a small range, so that many are equal. */
    SCATTERED,
    /** Random times from a large range, so that hardly any are equal. */
    APART,
    /** Short intervals on a grid that all workers share, so that endpoints often coincide. */
    GRID,
    /** Like {@link #GRID}, but with longer intervals. */
    LONG,
    /** The clock does not advance, or advances by one tick. */
    STILL,
    /** Repeated rounds in which all workers run concurrently. */
    ROUNDS
  }

  private static final Style[] STYLES = Style.values();

  private final Dice dice;
  private final int operations;
  private final int workers;
  private final double unknown;
  private final double failing;
  private int fresh;

  Timetable(Dice dice, int operations, int workers) {
    this.dice = dice;
    this.operations = operations;
    this.workers = workers;
    this.unknown = dice.of(0.0, 0.0, 0.15, 0.3, 0.5, 0.8);
    this.failing = dice.of(0.0, 0.0, 0.0, 0.2);
    this.fresh = workers;
  }

  /** Returns random drafts, with those of each process in order. */
  List<Draft> draw() {
    int[] load = new int[workers];
    for (int i = 0; i < operations; i++) {
      load[dice.below(workers)]++;
    }
    var drafts = new ArrayList<Draft>(operations);
    Style common = dice.of(STYLES);
    boolean isMixed = dice.below(6) == 0;
    int horizon = 1 + dice.below(2 + 2 * operations);
    double touching = dice.of(0.0, 0.5, 0.9);
    for (int worker = 0; worker < workers; worker++) {
      Style style = isMixed ? dice.of(STYLES) : common;
      addAll(drafts, worker, times(style, load[worker], horizon, touching));
    }
    return drafts;
  }

  private void addAll(List<Draft> drafts, int worker, long[] times) {
    int process = worker;
    Draft before = null;
    for (int i = 0; i < times.length; i += 2) {
      var draft = new Draft(process, times[i], times[i + 1], fate(), before);
      drafts.add(draft);
      before = draft;
      if (!draft.fate.isKnown()) {
        process = fresh++;
        before = null;
      }
    }
  }

  private Fate fate() {
    if (dice.chance(unknown)) {
      return dice.below(3) == 0 ? Fate.OPEN : Fate.INFO;
    }
    return dice.chance(failing) ? Fate.FAIL : Fate.OK;
  }

  private long[] times(Style style, int load, int horizon, double touching) {
    long[] times = new long[2 * load];
    switch (style) {
      case SCATTERED -> scatter(times, horizon);
      case APART -> scatter(times, 1_000_000_000);
      case STILL -> scatter(times, 1 + dice.below(2));
      case GRID -> grid(times, touching, 0, 3);
      case LONG -> grid(times, touching, 1, 8);
      case ROUNDS -> rounds(times);
      default -> throw new AssertionError(style);
    }
    return times;
  }

  private void scatter(long[] times, int bound) {
    Arrays.setAll(times, i -> dice.below(bound));
    Arrays.sort(times);
  }

  private void grid(long[] times, double touching, int shortest, int spread) {
    long time = dice.below(2);
    for (int i = 0; i < times.length; i += 2) {
      times[i] = time;
      times[i + 1] = time + shortest + dice.below(spread);
      time = times[i + 1] + (dice.chance(touching) ? 0 : 1 + dice.below(2));
    }
  }

  private void rounds(long[] times) {
    for (int i = 0; i < times.length; i += 2) {
      times[i] = 5L * i + dice.below(5);
      times[i + 1] = 5L * i + 4 + dice.below(7);
    }
  }
}

package dev.ordeal.checkers.sessions;

import dev.ordeal.checkers.Deadline;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Shrinks the witness of a consistency violation on registers by delta debugging. It omits halves,
 * quarters and finally single groups of operations, as long as the rest is still a violation. In
 * the first pass, a group is a write together with the reads of its value. In the second pass, a
 * group is a single read.
 *
 * @see <a href="https://doi.org/10.1109/32.988498">Zeller and Hildebrandt, Simplifying and
 *     isolating failure-inducing input, 2002</a>
 */
final class SmallerWitness {
  /** The maximum number of operations examined over all attempts. */
  private static final long WORK_MAX = 4_000_000;

  /**
   * An attempt computes a vector clock per operation, so each this many sessions add one unit to an
   * operation's cost.
   */
  private static final int SESSIONS = 64;

  private final Predicate<RegisterObservations> isRefuted;
  private RegisterObservations witness;
  private long work;

  private SmallerWitness(RegisterObservations witness, Predicate<RegisterObservations> isRefuted) {
    this.witness = witness;
    this.isRefuted = isRefuted;
  }

  /**
   * Returns the smallest subset found that still satisfies {@code isRefuted}. The given witness
   * must satisfy it.
   */
  static RegisterObservations of(
      RegisterObservations witness, Predicate<RegisterObservations> isRefuted) {
    var smaller = new SmallerWitness(witness, isRefuted);
    int before;
    do {
      before = smaller.witness.operations();
      smaller.leaveOut(true);
      smaller.leaveOut(false);
    } while (smaller.witness.operations() < before && smaller.hasBudget());
    return smaller.witness;
  }

  private boolean hasBudget() {
    return work < WORK_MAX && !Deadline.current().isOver();
  }

  private void leaveOut(boolean byVersion) {
    int chunk = Math.max(1, units(byVersion).size() / 2);
    while (hasBudget()) {
      // Each successful removal renumbers the operations, so remove units from the end.
      for (int end = units(byVersion).size(); end > 0 && hasBudget(); end -= chunk) {
        var units = units(byVersion);
        attempt(units.subList(Math.max(0, end - chunk), end));
      }
      if (chunk == 1) {
        return;
      }
      chunk /= 2;
    }
  }

  private void attempt(List<List<Integer>> units) {
    Set<Integer> rest = new LinkedHashSet<>();
    for (int operation = 0; operation < witness.operations(); operation++) {
      rest.add(operation);
    }
    units.forEach(rest::removeAll);
    if (rest.isEmpty()) {
      return;
    }
    work += witness.operations() * (1L + witness.sessions() / SESSIONS);
    var smaller = witness.only(rest);
    if (smaller.impossible().isEmpty() && isRefuted.test(smaller)) {
      witness = smaller;
    }
  }

  /**
   * Returns the removable units, in an order that is stable when units are removed from the end.
   */
  private List<List<Integer>> units(boolean byVersion) {
    var units = new ArrayList<List<Integer>>();
    for (int i = 0; i < (byVersion ? witness.versions() : witness.operations()); i++) {
      units.add(new ArrayList<>());
    }
    for (int operation = 0; operation < witness.operations(); operation++) {
      int version = witness.version()[operation];
      if (!byVersion) {
        if (!witness.isWrite()[operation]) {
          units.get(operation).add(operation);
        }
      } else if (!witness.isInitial(version)) {
        units.get(version).add(operation);
      }
    }
    units.removeIf(List::isEmpty);
    units.sort(Comparator.comparing(unit -> unit.get(0)));
    return units;
  }
}

package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.checkers.transactions.internal.isolation.SatSolver.Answer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Which of two versions came first, where nobody saw it. What cannot be all together is told to
 * {@link SatSolver} as it is found.
 */
final class OrderChoices {

  /**
   * What cannot be together.
   *
   * @param literals of which one must not hold
   * @param txns those that say so
   * @param circuit why; empty if the choices contradict each other by themselves
   */
  @SuppressWarnings("ArrayRecordComponent") // Nobody changes them.
  record Conflict(int[] literals, int[] txns, Optional<DependencyCycle> circuit) {

    /** The choices that it is about. */
    IntStream choices() {
      return IntStream.of(literals).map(literal -> literal >> 1);
    }

    int firstChoice() {
      return literals[0] >> 1;
    }
  }

  private final VersionOrder order;
  private final LikelyOrder likely;
  private final int[] keys;
  private final int[] writers;

  /** Per key those whose order was seen. */
  private final int[][] known;

  /** Per version its place in the first guess. */
  private final int[] places;

  /** Per version the one that its writer had read there, so it came first. */
  private final int[] updated;

  private final SatSolver choices = new SatSolver();

  /** By earlier and later version the literal that says so. */
  private final Map<Long, Integer> literals = new HashMap<>();

  /** Per choice the version that came first if it is kept, and the other one. */
  private final IntArrayList pairs = new IntArrayList();

  private final List<Conflict> conflicts = new ArrayList<>();

  OrderChoices(Transactions txns, VersionOrder order, LikelyOrder likely) {
    this.order = order;
    this.likely = likely;
    keys = txns.writeKeys();
    writers = txns.writers();
    known = txns.known();
    places = new int[keys.length];
    for (int key = 0; key < txns.keys(); key++) {
      int[] versions = order.of(key);
      IntStream.range(0, versions.length).forEach(at -> places[versions[at]] = at);
    }
    updated = txns.updated();
  }

  /** What could not be together so far. */
  List<Conflict> conflicts() {
    return conflicts;
  }

  /** The choices that a cycle rests on must not all be as they are; false if it rests on none. */
  boolean forbid(DependencyCycle cycle) {
    int[] wrong =
        cycle.steps().stream()
            .filter(step -> step.later() != DependencyCycle.NONE)
            .filter(step -> !isSure(step.earlier(), step.later()))
            .mapToInt(step -> literal(step.earlier(), step.later()))
            .distinct()
            .toArray();
    forbid(wrong, cycle.proof(writers).toArray(), Optional.of(cycle));
    return wrong.length > 0;
  }

  private boolean isSure(int earlier, int later) {
    return order.isSure(earlier, later) || updated[later] == earlier;
  }

  private void forbid(int[] wrong, int[] txns, Optional<DependencyCycle> circuit) {
    conflicts.add(new Conflict(wrong, txns, circuit));
    choices.require(IntStream.of(wrong).map(literal -> literal ^ 1).toArray());
  }

  private int literal(int earlier, int later) {
    Integer known = literals.get(pair(earlier, later));
    if (known != null) {
      return known;
    }
    int literal = 2 * choices.add(likely.sureness(earlier, later));
    literals.put(pair(earlier, later), literal);
    literals.put(pair(later, earlier), literal + 1);
    pairs.add(earlier);
    pairs.add(later);
    return literal;
  }

  private static long pair(int earlier, int later) {
    return (long) earlier << Integer.SIZE | later;
  }

  /** Makes the choices so that all goes together that is known to, if it can. */
  Answer choose(long mostConflicts) {
    Answer answer = choices.solve(mostConflicts);
    while (answer == Answer.YES && !isOrdered()) {
      answer = choices.solve(mostConflicts);
    }
    return answer;
  }

  /** Puts all versions into the order chosen; false if some choices go round in a circle. */
  private boolean isOrdered() {
    Map<Integer, List<int[]>> byKey = new LinkedHashMap<>();
    for (int choice = 0; choice < choices.size(); choice++) {
      int one = pairs.get(2 * choice);
      int other = pairs.get(2 * choice + 1);
      boolean isKept = choices.isKept(choice);
      byKey
          .computeIfAbsent(keys[one], any -> new ArrayList<>())
          .add(isKept ? new int[] {one, other} : new int[] {other, one});
    }
    var sorted = new LinkedHashMap<Integer, int[]>();
    for (Map.Entry<Integer, List<int[]>> entry : byKey.entrySet()) {
      int[] versions = order.of(entry.getKey());
      addSure(entry.getKey(), versions, entry.getValue());
      var sort = new StableSort(versions, places, entry.getValue());
      if (sort.circle().length > 0) {
        forbidCircle(sort.circle());
        return false;
      }
      sorted.put(entry.getKey(), sort.sorted());
    }
    sorted.forEach(order::set);
    return true;
  }

  /** What no choice can change: what writers had read, and what readers saw. */
  private void addSure(int key, int[] versions, List<int[]> pairs) {
    int[] seen = known[key];
    for (int i = 1; i < seen.length; i++) {
      pairs.add(new int[] {seen[i - 1], seen[i]});
    }
    for (int version : versions) {
      if (updated[version] >= 0) {
        pairs.add(new int[] {updated[version], version});
      }
      if (seen.length > 0 && order.knownPlace(version) == Integer.MAX_VALUE) {
        pairs.add(new int[] {seen[seen.length - 1], version});
      }
    }
  }

  private void forbidCircle(int[] circle) {
    int[] wrong =
        IntStream.range(0, circle.length)
            .filter(i -> !isSure(circle[i], circle[(i + 1) % circle.length]))
            .map(i -> literal(circle[i], circle[(i + 1) % circle.length]))
            .toArray();
    forbid(
        wrong,
        IntStream.of(circle).map(version -> writers[version]).distinct().toArray(),
        Optional.empty());
  }
}

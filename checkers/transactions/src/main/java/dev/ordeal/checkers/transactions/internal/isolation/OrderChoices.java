package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.transactions.internal.isolation.SatSolver.Result;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Encodes, for the isolation checker, the unknown order of writes to each key as SAT variables.
 * Each variable (a <i>choice</i>) states which of two versions came first. Contradictory
 * combinations are added to the {@link SatSolver} as they are found.
 */
final class OrderChoices {

  /**
   * A combination of choices that is contradictory.
   *
   * @param literals the literals, at least one of which must be false
   * @param txns the transactions that prove the contradiction
   * @param cycle the dependency cycle, or empty if the choices contradict each other directly
   */
  @SuppressWarnings("ArrayRecordComponent") // The arrays are never modified.
  record Conflict(int[] literals, int[] txns, Optional<DependencyCycle> cycle) {

    /** Returns the choices that this conflict involves. */
    IntStream choices() {
      return IntStream.of(literals).map(literal -> literal >> 1);
    }

    int firstChoice() {
      return literals[0] >> 1;
    }
  }

  private static final long WORK_PER_PAIR = 20;
  private static final long BYTES_PER_CONFLICT = 200;
  private static final long BYTES_PER_MEMBER = 60;

  private final VersionOrder order;
  private final LikelyOrder likely;
  private final int[] keys;
  private final int[] writers;

  /** For each key, the versions whose order was observed. */
  private final int[][] known;

  /** Per version its place in the first guess. */
  private final int[] places;

  /** For each version, the version of its key that its writer read, which must be older. */
  private final int[] updated;

  private final SatSolver choices = new SatSolver();

  /** Maps an (earlier, later) pair of versions to the literal that asserts that order. */
  private final Map<Long, Integer> literals = new HashMap<>();

  /** For each choice, its two versions, in the order that holds if the choice is true. */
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

  /** Returns the conflicts found so far. */
  List<Conflict> conflicts() {
    return conflicts;
  }

  /**
   * Forbids the combination of choices that a cycle depends on. Returns false if it depends on
   * none.
   */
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

  private void forbid(int[] wrong, int[] txns, Optional<DependencyCycle> cycle) {
    conflicts.add(new Conflict(wrong, txns, cycle));
    choices.charge(BYTES_PER_CONFLICT + BYTES_PER_MEMBER * txns.length);
    choices.require(IntStream.of(wrong).map(literal -> literal ^ 1).toArray());
  }

  private int literal(int earlier, int later) {
    Integer known = literals.get(pair(earlier, later));
    if (known != null) {
      return known;
    }
    int literal = 2 * choices.add(likely.confidence(earlier, later));
    literals.put(pair(earlier, later), literal);
    literals.put(pair(later, earlier), literal + 1);
    pairs.add(earlier);
    pairs.add(later);
    return literal;
  }

  private static long pair(int earlier, int later) {
    return (long) earlier << Integer.SIZE | later;
  }

  /** Chooses a version order that avoids all known conflicts, and returns whether there is one. */
  boolean choose() {
    while (choices.solve(Long.MAX_VALUE) == Result.SAT) {
      if (isOrdered()) {
        return true;
      }
    }
    return false;
  }

  /** Applies the chosen order to all versions. Returns false if the choices form a cycle. */
  private boolean isOrdered() {
    Budget.spend(WORK_PER_PAIR * choices.size());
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
      Budget.spend(WORK_PER_PAIR * versions.length);
      addSure(entry.getKey(), versions, entry.getValue());
      var sort = new StableSort(versions, places, entry.getValue());
      if (sort.circle().length > 0) {
        forbidCircle(sort.circle());
      } else {
        sorted.put(entry.getKey(), sort.sorted());
      }
    }
    if (sorted.size() < byKey.size()) {
      return false;
    }
    sorted.forEach(order::set);
    return true;
  }

  /** Adds the fixed constraints: those from read-modify-writes and from observed list orders. */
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

package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.transactions.internal.isolation.OrderChoices.Conflict;
import dev.ordeal.checkers.transactions.internal.isolation.SatSolver.Result;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jgrapht.alg.util.UnionFind;

/**
 * Decides whether the versions of each key can be ordered so that the transactions satisfy the rule
 * of an isolation level. A version order consists of <i>choices</i>, each of which states which of
 * two versions came first. The search guesses an order, looks for dependency cycles, and changes
 * only the choices that those cycles depend on.
 *
 * <p>Each cycle rules out a combination of choices. A cycle that depends on no choice proves a
 * violation, as does a set of cycles that no combination of choices avoids. An order without a
 * cycle proves that the rule holds. This follows the idea of lazy SMT solving, as in Zhang et al.,
 * <i>Viper</i> (2023).
 */
final class Search {
  private static final int CYCLES_AT_ONCE = 2_000;
  private static final int MOST_REPORTED = 100;
  private static final long WORK_PER_STEP = 40;

  private final Transactions txns;
  private final Rule rule;
  private final Order known;

  private final VersionOrder order;
  private final OrderChoices choices;

  private Search(Transactions txns, Rule rule, Order known, LikelyOrder likely, int[] commits) {
    this.txns = txns;
    this.rule = rule;
    this.known = known;

    order = likely.order(commits);
    choices = new OrderChoices(txns, order, likely);
  }

  static Decision decide(Transactions txns, Rule rule, Order known) {
    var likely = new LikelyOrder(txns);
    if (isStrict(rule, known)) {
      int[] guess = likely.commits(Rule.SERIAL);
      if (SerialReplay.isRight(txns, guess)) {
        return Decision.replayed(txns, guess);
      }
    }
    int[] commits = likely.commits(Rule.COMMITTED);
    return new Search(txns, rule, known, likely, commits).decide();
  }

  private static boolean isStrict(Rule rule, Order known) {
    return rule == Rule.SERIAL && known == Order.TIME;
  }

  private Decision decide() {
    while (true) {
      var dependencies = Dependencies.of(txns, order, rule, known);
      List<DependencyCycle> cycles = cycles(dependencies);
      if (cycles.isEmpty()) {
        if (!isStrict(rule, known)) {
          return Decision.kept();
        }
        int[] serial = dependencies.inOrder();
        return SerialReplay.isRight(txns, serial)
            ? Decision.replayed(txns, serial)
            : Decision.kept();
      }
      List<DependencyCycle> sure = cycles.stream().filter(cycle -> !choices.forbid(cycle)).toList();
      if (!sure.isEmpty()) {
        var some = sure.subList(0, Math.min(sure.size(), Levels.PROOFS));
        int[] writers = txns.writers();
        return Decision.broken(some.stream().map(one -> one.proof(writers)).toList(), some);
      }
      if (!choices.choose()) {
        return Budget.search(Budget.UNLIMITED, this::unavoidable, limit -> ungrouped());
      }
    }
  }

  /** Returns the decision that all conflicts together violate the rule. */
  private Decision ungrouped() {
    var all = choices.conflicts().stream().flatMapToInt(conflict -> IntStream.of(conflict.txns()));
    return Decision.broken(List.of(all), List.of());
  }

  private List<DependencyCycle> cycles(Dependencies dependencies) {
    var graph = dependencies.graph();
    List<int[]> found =
        rule == Rule.PARALLEL
            ? ParallelCycles.find(graph, CYCLES_AT_ONCE)
            : new CycleFinder(graph, ~0).find(CYCLES_AT_ONCE);
    var cycles = new ArrayList<DependencyCycle>();
    for (int[] vertices : found) {
      Budget.spend(WORK_PER_STEP * vertices.length);
      cycles.add(dependencies.cycle(vertices));
    }
    return cycles;
  }

  /**
   * Returns the decision for conflicts that cannot all be avoided. Conflicts that share no choice
   * are independent, so each unsatisfiable group is a separate proof.
   */
  private Decision unavoidable() {
    // The reads may contradict each other regardless of any choice.
    List<Conflict> sure =
        choices.conflicts().stream().filter(one -> one.literals().length == 0).toList();
    if (!sure.isEmpty()) {
      return Decision.broken(
          sure.stream().map(conflict -> IntStream.of(conflict.txns())).toList(), List.of());
    }
    var groups =
        new UnionFind<>(
            choices.conflicts().stream()
                .flatMapToInt(Conflict::choices)
                .boxed()
                .collect(Collectors.toSet()));
    for (Conflict conflict : choices.conflicts()) {
      conflict.choices().forEach(choice -> groups.union(conflict.firstChoice(), choice));
    }
    List<List<Conflict>> hopeless =
        choices.conflicts().stream()
            .collect(
                Collectors.groupingBy(
                    conflict -> groups.find(conflict.firstChoice()),
                    LinkedHashMap::new,
                    Collectors.toList()))
            .values()
            .stream()
            .filter(Search::isHopeless)
            .toList();
    return Decision.broken(
        hopeless.stream()
            .map(all -> all.stream().flatMapToInt(conflict -> IntStream.of(conflict.txns())))
            .toList(),
        fewest(hopeless.get(0)).stream().flatMap(conflict -> conflict.cycle().stream()).toList());
  }

  /** Minimises a small unsatisfiable set of conflicts for the explanation. */
  private static List<Conflict> fewest(List<Conflict> conflicts) {
    var left = new ArrayList<>(conflicts);
    for (int i = left.size() - 1; i >= 0 && conflicts.size() <= MOST_REPORTED; i--) {
      Conflict one = left.remove(i);
      if (!isHopeless(left)) {
        left.add(i, one);
      }
    }
    return left;
  }

  private static boolean isHopeless(List<Conflict> conflicts) {
    var alone = new SatSolver();
    var renumbered = new HashMap<Integer, Integer>();
    for (Conflict conflict : conflicts) {
      alone.require(
          IntStream.of(conflict.literals())
              .map(literal ->
                  2 * renumbered.computeIfAbsent(literal >> 1, any -> alone.add(0))
                      + (literal & 1 ^ 1))
              .toArray());
    }
    return alone.solve(Long.MAX_VALUE) == Result.UNSAT;
  }
}

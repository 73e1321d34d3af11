package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.checkers.transactions.internal.isolation.OrderChoices.Conflict;
import dev.ordeal.checkers.transactions.internal.isolation.SatSolver.Answer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jgrapht.alg.util.UnionFind;

/**
 * Decides whether there is an order of versions in which a rule holds: it guesses one, looks for
 * what is wrong with it, and changes no more than that says.
 *
 * <p>Each cycle says which choices cannot be together; one that rests on no choice proves that the
 * rule is broken, and so do cycles that no choice can avoid. An order without a cycle proves that
 * it holds. After the idea of lazy SMT solving, as in Zhang et al., <i>Viper</i> (2023).
 */
final class Search {
  private static final int CYCLES_AT_ONCE = 2_000;
  private static final int MOST_TOLD = 100;

  private final Transactions txns;
  private final Rule rule;
  private final Order known;
  private final Effort effort;
  private final VersionOrder order;
  private final OrderChoices choices;

  private Search(
      Transactions txns, Rule rule, Order known, Effort effort, LikelyOrder likely, int[] commits) {
    this.txns = txns;
    this.rule = rule;
    this.known = known;
    this.effort = effort;
    order = likely.order(commits);
    choices = new OrderChoices(txns, order, likely);
  }

  static Decision decide(Transactions txns, Rule rule, Order known, Effort effort) {
    var likely = new LikelyOrder(txns);
    if (isStrict(rule, known) && SerialReplay.isRight(txns, likely.commits(Rule.SERIAL))) {
      return Decision.replayed();
    }
    int[] commits = likely.commits(Rule.COMMITTED);
    return new Search(txns, rule, known, effort, likely, commits).decide();
  }

  private static boolean isStrict(Rule rule, Order known) {
    return rule == Rule.SERIAL && known == Order.TIME;
  }

  private Decision decide() {
    while (effort.spend(txns.count())) {
      var dependencies = Dependencies.of(txns, order, rule, known);
      List<DependencyCycle> cycles = cycles(dependencies);
      if (cycles.isEmpty()) {
        boolean isReplayed =
            isStrict(rule, known) && SerialReplay.isRight(txns, dependencies.inOrder(txn -> txn));
        return isReplayed ? Decision.replayed() : Decision.kept();
      }
      List<DependencyCycle> sure = cycles.stream().filter(cycle -> !choices.forbid(cycle)).toList();
      if (!sure.isEmpty()) {
        var some = sure.subList(0, Math.min(sure.size(), Levels.PROOFS));
        int[] writers = txns.writers();
        return Decision.broken(some.stream().map(one -> one.proof(writers)).toList(), some);
      }
      Answer answer = choices.choose(effort.conflicts());
      if (answer != Answer.YES) {
        return answer == Answer.NO ? unavoidable() : Decision.open();
      }
    }
    return Decision.open();
  }

  private List<DependencyCycle> cycles(Dependencies dependencies) {
    var graph = dependencies.graph();
    List<int[]> found =
        rule == Rule.PARALLEL
            ? ParallelCycles.find(graph, CYCLES_AT_ONCE)
            : new CycleFinder(graph, ~0).find(CYCLES_AT_ONCE);
    var cycles = new ArrayList<DependencyCycle>();
    found.forEach(vertices -> cycles.add(dependencies.circuit(vertices)));
    return cycles;
  }

  /**
   * The conflicts that cannot be avoided together. Those that share no choice do not matter to each
   * other, so each group of them that is hopeless is a proof of its own.
   */
  private Decision unavoidable() {
    // What was read may contradict itself without any choice.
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
        fewest(hopeless.get(0)).stream().flatMap(conflict -> conflict.circuit().stream()).toList());
  }

  /** Those of a few that cannot be left out: they are told to people. */
  private static List<Conflict> fewest(List<Conflict> conflicts) {
    var left = new ArrayList<>(conflicts);
    for (int i = left.size() - 1; i >= 0 && conflicts.size() <= MOST_TOLD; i--) {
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
              .map(
                  literal ->
                      2 * renumbered.computeIfAbsent(literal >> 1, any -> alone.add(0))
                          + (literal & 1 ^ 1))
              .toArray());
    }
    return alone.solve(Long.MAX_VALUE) == Answer.NO;
  }
}

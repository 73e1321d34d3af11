package dev.ordeal.checkers.transactions.internal.isolation;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * An anomaly in the fewest transactions that show it.
 *
 * @param name as its kind is called
 * @param order without this one they show nothing
 * @param txns these alone
 * @param circuits why they have no order; of several each rules out one that the writes may have
 *     had, and together all
 */
record Finding(String name, Order order, Transactions txns, List<DependencyCycle> circuits) {
  /** What these show, of which a rule is known to be broken. */
  static Finding of(Transactions proof, Rule rule, Order order) {
    Transactions fewest =
        proof.only(
            Shrinking.of(
                IntStream.range(0, proof.count()).toArray(),
                some -> isBroken(proof.only(some), rule, order)));
    Order least =
        Arrays.stream(Order.values())
            .filter(less -> order.includes(less) && isBroken(fewest, rule, less))
            .findFirst()
            .orElse(order);
    Rule weakest =
        Arrays.stream(Rule.values())
            .filter(less -> rule.includes(less) && isBroken(fewest, less, least))
            .findFirst()
            .orElse(rule);
    Rule telling = weakest.isSimple() ? Rule.PARALLEL : weakest;
    var effort = Effort.small(fewest.count());
    List<DependencyCycle> circuits = Levels.explain(fewest, telling, least, effort).circuits();
    return new Finding(name(fewest, weakest, least, circuits), least, fewest, circuits);
  }

  private static boolean isBroken(Transactions txns, Rule rule, Order order) {
    return Levels.decide(txns, rule, order, Effort.small(txns.count())).isBroken();
  }

  /** Whether these alone break a level. */
  boolean breaks(Rule rule, Order order) {
    return isBroken(txns, rule, order);
  }

  /** What Adya's phenomena are called; time and clients make milder ones of them. */
  private static String name(
      Transactions txns, Rule rule, Order order, List<DependencyCycle> circuits) {
    if (order != Order.NONE) {
      return timed(rule, circuits);
    }
    return switch (rule) {
      case WRITES -> "dirty-write";
      case COMMITTED -> "circular-information-flow";
      case MONOTONIC, ATOMIC -> "read-skew";
      case CAUSAL -> "causal-violation";
      case PARALLEL -> isLostUpdate(txns) ? "lost-update" : "read-skew";
      case PREFIX -> isBroken(txns, Rule.PARALLEL, order) ? "read-skew" : "long-fork";
      case SNAPSHOT -> "nonadjacent-skew";
      case SERIAL -> "write-skew";
    };
  }

  private static String timed(Rule rule, List<DependencyCycle> circuits) {
    long missed =
        circuits.stream().mapToLong(circuit -> circuit.count(Link.MISSED)).min().orElse(0);
    if (missed == 1 && circuits.size() == 1 && isLate(circuits.get(0))) {
      return "stale-read";
    }
    if (missed > 0) {
      return missed > 1 ? "realtime-write-skew" : "realtime-read-skew";
    }
    // Of registers, time tells which write was the last.
    boolean isOfWrites = rule == Rule.WRITES || circuits.stream().anyMatch(Finding::isOfWrites);
    return isOfWrites ? "realtime-dirty-write" : "realtime-circular-information-flow";
  }

  private static boolean isOfWrites(DependencyCycle circuit) {
    return circuit.count(Link.OVERWROTE) == circuit.steps().size();
  }

  /** Who missed something began only when it was there. */
  private static boolean isLate(DependencyCycle circuit) {
    var steps = circuit.steps();
    return IntStream.range(0, steps.size())
        .filter(i -> steps.get(i).link() == Link.MISSED)
        .mapToObj(i -> steps.get((i + steps.size() - 1) % steps.size()).link())
        .allMatch(before -> before == Link.ENDED_BEFORE || before == Link.SAME_CLIENT);
  }

  private static boolean isLostUpdate(Transactions txns) {
    return rivals(txns).length > 0;
  }

  /** Two versions that replaced the same one, whose writers had both read it; or none. */
  static int[] rivals(Transactions txns) {
    int[] read = txns.updated();
    for (int one = 0; one < read.length; one++) {
      for (int other = one + 1; other < read.length; other++) {
        boolean isOneKey = txns.writeKeys()[one] == txns.writeKeys()[other];
        if (isOneKey && read[one] != DependencyCycle.NONE && read[one] == read[other]) {
          return new int[] {one, other};
        }
      }
    }
    return new int[0];
  }
}

package dev.ordeal.checkers.transactions;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.progress.EarlierPhase;
import dev.ordeal.checkers.transactions.internal.bank.BankDurability;
import dev.ordeal.checkers.transactions.internal.durability.KeyDurability;
import dev.ordeal.checkers.transactions.internal.isolation.Order;
import dev.ordeal.history.History;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Adds a durability check to an isolation checker. Most isolation levels allow a read to be
 * arbitrarily stale, so by themselves they accept a database that loses committed transactions.
 */
final class Durability {
  private static final String PART = "durable";

  private Durability() {}

  /** Returns a checker that also requires the final reads to show all committed writes. */
  static Checker ofKeys(Checker isolation, Isolation level) {
    return requiring(
        isolation,
        level.order() == Order.TIME,
        history -> new KeyDurability(history, level.rule()).verdict());
  }

  /** Returns a checker that also requires the final balances to show all committed transfers. */
  static Checker ofBank(Checker isolation, Isolation level) {
    boolean isOrdered = level == Isolation.STRICT_SERIALIZABLE;
    return requiring(
        isolation, isOrdered, history -> new BankDurability(history, isOrdered).verdict());
  }

  /** Checks durability first, because the search for an order may use up the deadline. */
  private static Checker requiring(
      Checker isolation, boolean forbidsStaleReads, Function<History, Verdict> durable) {
    return Checker.reading(
        isolation.vocabulary(),
        reading ->
            forbidsStaleReads && EndPhase.begin(reading.plain()).isEmpty()
                ? isolation.judge(reading)
                : joined(
                    Budget.verdict(() ->
                        EarlierPhase.unlessFailed(
                            durable.apply(reading.plain()), reading.plain(), durable)),
                    isolation.judge(reading)));
  }

  /** Returns a checker with the same verdicts, which notes writes that the last reads miss. */
  static Checker noting(Checker isolation, Isolation level) {
    return Checker.reading(
        isolation.vocabulary(), reading -> noted(isolation.judge(reading), reading.plain(), level));
  }

  private static Verdict noted(Verdict verdict, History history, Isolation level) {
    var strict = List.of(Isolation.STRICT_SERIALIZABLE.word());
    boolean isImplied =
        level.order() == Order.TIME
            || KeptLevels.in(verdict).filter(kept -> kept.strongest().equals(strict)).isPresent();
    return isImplied
        ? verdict
        : Budget.search(
                Budget.UNLIMITED,
                () -> new KeyDurability(history, level.rule()).note(),
                limit -> Optional.of("The last reads were not searched for lost writes."))
            .map(note -> verdict.withEvidence(Evidence.noting(note)))
            .orElse(verdict);
  }

  /**
   * Joins two verdicts. If both have an anomaly, the durability verdict's count and crash are kept.
   */
  private static Verdict joined(Verdict durable, Verdict isolation) {
    var parts = new LinkedHashMap<>(isolation.parts());
    parts.put(PART, durable);
    Verdict all = Verdict.compose(parts);
    var anomalies = new ArrayList<Anomaly>(durable.anomalies());
    isolation.anomalies().stream()
        .filter(anomaly -> !durable.counts().containsKey(anomaly.name()))
        .forEach(anomalies::add);
    var counts = new LinkedHashMap<>(all.counts());
    counts.putAll(durable.counts());
    return new Verdict(
        all.validity(), anomalies, all.reason(), all.evidence(), all.stats(), parts, counts);
  }
}

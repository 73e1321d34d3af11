package dev.ordeal.checkers.internal.builtin;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.TransactionStore;
import dev.ordeal.checkers.transactions.Isolation;
import dev.ordeal.checkers.transactions.IsolationCheckers;
import dev.ordeal.checkers.vocabulary.Reading;

/** Chooses the checker for a built-in model. */
final class ModelCheckers {
  /** The steps for each op that the search gets first. An easy history needs a few. */
  private static final long FIRST_STEPS = 10;

  private static final long LEAST_STEPS = 10_000;

  private ModelCheckers() {}

  /**
   * Returns a checker of linearizability. For transactions, that is strict serializability, which
   * the isolation checker decides without a search if the written values are unique.
   */
  static Checker of(Model<?> model) {
    Linearizable<?> search = Linearizable.of(model);
    if (!(model instanceof TransactionStore)) {
      return search;
    }
    return Checker.reading(search.vocabulary(), reading -> judge(search, reading));
  }

  private static Verdict judge(Linearizable<?> search, Reading reading) {
    long steps = LEAST_STEPS + FIRST_STEPS * reading.plain().size();
    Verdict first = search.budget(steps).judge(reading);
    if (first.evidence().causes().stream()
        .noneMatch(gap -> gap.cause() == Gap.Cause.CHECK_GAVE_UP)) {
      return first;
    }
    Verdict second = IsolationCheckers.any(Isolation.STRICT_SERIALIZABLE).check(reading.plain());
    return second.validity() == Verdict.Validity.UNKNOWN ? search.judge(reading) : second;
  }
}

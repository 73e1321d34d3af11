package dev.ordeal.checkers.transactions;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Cycle;
import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.budget.Budget.Limit;
import dev.ordeal.checkers.linearizable.internal.graph.Confirmation;
import dev.ordeal.checkers.linearizable.internal.graph.LinearizationCheck;
import dev.ordeal.checkers.models.TransactionStore;
import dev.ordeal.checkers.transactions.internal.durability.WitnessNames;
import dev.ordeal.checkers.transactions.internal.isolation.IsolationJudge;
import dev.ordeal.checkers.transactions.internal.isolation.IsolationJudge.Priority;
import dev.ordeal.history.History;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that transactions satisfy an isolation level, and reports which other levels they satisfy.
 */
final class IsolationChecker {
  /** With more transactions than this, only the requested level is checked. */
  private static final int MOST_FOR_ALL_LEVELS = 50_000;

  private final Isolation promised;
  private final IsolationJudge judge;
  private final Map<Isolation, Optional<Boolean>> known = new EnumMap<>(Isolation.class);

  /** The first level found to be violated that the requested one implies. */
  private @Nullable Isolation violated;

  private IsolationChecker(Isolation promised, IsolationJudge judge) {
    this.promised = promised;
    this.judge = judge;
  }

  static Verdict judge(History history, Isolation promised) {
    return AmbiguousReads.judge(
        history,
        (unique, judge) ->
            WitnessNames.of(
                unique, judge(unique, judge, promised), promised == Isolation.STRICT_SERIALIZABLE));
  }

  /** Returns the verdict for a history with unique writes. */
  private static Verdict judge(History history, IsolationJudge judge, Isolation promised) {
    if (judge.transactions() == 0) {
      return Verdict.unknown(
          Gap.Cause.NOTHING_TO_CHECK, "no operation succeeded, so there is nothing to check");
    }
    Verdict verdict = new IsolationChecker(promised, judge).verdict();
    if (promised != Isolation.STRICT_SERIALIZABLE) {
      return verdict;
    }
    return switch (verdict.validity()) {
      case VALID -> replayed(history, judge.serialOrder(), verdict);
      case INVALID ->
          TransactionWitnesses.confirm(history, judge.transactions(), verdict.anomalies())
              .applyTo(verdict);
      case UNKNOWN -> verdict;
    };
  }

  /** Confirms the serial order that was found, as a linearization of the transactions. */
  static Verdict replayed(History history, int @Nullable [] order, Verdict verdict) {
    if (order == null) {
      return Verdict.unknown(
          Gap.Cause.CHECKER_DEFECT,
          "a serial order was found but could not be replayed; this is a bug in the checker");
    }
    var stats = new LinkedHashMap<String, @Nullable Object>(verdict.stats());
    stats.put("model", new TransactionStore().name());
    stats.put("linearized", (long) order.length);
    String reason = "a serial order of " + order.length + " transactions was found and replayed";
    Confirmation confirmation =
        LinearizationCheck.isAffordable(order)
            ? LinearizationCheck.objection(history, new TransactionStore(), order)
                .map(Confirmation::wrongOrder)
                .orElse(Confirmation.GRAPH)
            : Confirmation.ARRAYS;
    return confirmation.applyTo(
        new Verdict(Validity.VALID, List.of(), reason, Evidence.none(), stats, Map.of()));
  }

  private Verdict verdict() {
    Optional<Boolean> isKept = decidePromised();
    Limit limit = judge.limit();
    List<Anomaly> anomalies =
        violated == null ? List.of() : judge.anomalies(violated.rule(), violated.order());
    Validity validity =
        isKept.map(kept -> kept ? Validity.VALID : Validity.INVALID).orElse(Validity.UNKNOWN);
    if (isKept.isPresent()) {
      decideOthers();
    }
    return new Verdict(
        validity, anomalies, reason(validity, limit), Evidence.none(), levels(), Map.of());
  }

  private Optional<Boolean> decidePromised() {
    boolean isSearched = !promised.rule().isSoonDecided();
    // Most databases exceed their guarantee, so a few passes usually save the search.
    if (isSearched && judge.isPlainlyStrict()) {
      known.put(Isolation.STRICT_SERIALIZABLE, Optional.of(true));
    }
    if (decide(promised, Priority.FIRST).isPresent() || !isSearched) {
      return keeps(promised);
    }
    // A stronger level has fewer orders to search, and a weaker one may be violated.
    if (promised != Isolation.STRICT_SERIALIZABLE) {
      decide(Isolation.STRICT_SERIALIZABLE, Priority.FIRST);
    }
    decideOthers();
    return decide(promised, Priority.LAST);
  }

  /** Decides the levels that were not requested, as far as a small budget allows. */
  private void decideOthers() {
    if (judge.transactions() <= MOST_FOR_ALL_LEVELS) {
      judge.briefly(() ->
          Stream.concat(Stream.of(Isolation.STRICT_SERIALIZABLE), Stream.of(Isolation.values()))
              .filter(level -> !known.containsKey(level))
              .forEach(level -> decide(level, Priority.LOW)));
    }
  }

  /**
   * Returns the statistics of a verdict: the satisfied and violated levels, and the cycles found.
   */
  private Map<String, @Nullable Object> levels() {
    var stats = new LinkedHashMap<String, @Nullable Object>();
    stats.put("algorithm", "dependency-graph");
    stats.put("operations", (long) judge.transactions());
    stats.put("isolation", promised.word());
    if (Optional.of(true).equals(known.get(Isolation.STRICT_SERIALIZABLE))
        || judge.transactions() <= MOST_FOR_ALL_LEVELS) {
      new KeptLevels(strongest(), weakest()).addTo(stats);
    }
    List<@Nullable Object> cycles = judge.cycles();
    if (!cycles.isEmpty()) {
      stats.put(Cycle.STAT, cycles);
    }
    return stats;
  }

  private Optional<Boolean> decide(Isolation level, Priority priority) {
    Optional<Boolean> result = keeps(level);
    if (result.isEmpty()) {
      result = judge.keeps(level.rule(), level.order(), priority);
      if (violated == null && promised.includes(level) && !result.orElse(true)) {
        violated = level;
      }
    }
    known.put(level, result);
    return result;
  }

  /** Returns whether a level is satisfied, if that follows from the results so far. */
  private Optional<Boolean> keeps(Isolation level) {
    if (isKnown(other -> other.includes(level), true)) {
      return Optional.of(true);
    }
    return isKnown(level::includes, false) ? Optional.of(false) : Optional.empty();
  }

  private boolean isKnown(Predicate<Isolation> which, boolean asKept) {
    return known.entrySet().stream()
        .anyMatch(one -> one.getValue().equals(Optional.of(asKept)) && which.test(one.getKey()));
  }

  /** Returns the satisfied levels that no other satisfied level implies. */
  private List<String> strongest() {
    return words(level ->
        keeps(level).orElse(false)
            && others(level).noneMatch(o -> o.includes(level) && keeps(o).orElse(false)));
  }

  /** Returns the violated levels that imply no other violated level. */
  private List<String> weakest() {
    return words(level ->
        !keeps(level).orElse(true)
            && others(level).noneMatch(o -> level.includes(o) && !keeps(o).orElse(true)));
  }

  /** Returns the levels that are not equivalent to the given one. */
  private static Stream<Isolation> others(Isolation level) {
    return Arrays.stream(Isolation.values())
        .filter(other -> !other.includes(level) || !level.includes(other));
  }

  private static List<String> words(Predicate<Isolation> which) {
    return Arrays.stream(Isolation.values())
        .filter(level -> level != Isolation.REPEATABLE_READ)
        .filter(which)
        .map(Isolation::word)
        .toList();
  }

  private String reason(Validity validity, Limit limit) {
    return switch (validity) {
      case VALID ->
          "%d transactions satisfy %s%s".formatted(judge.transactions(), promised.word(), more());
      case INVALID -> "";
      case UNKNOWN ->
          "the check whether %d transactions satisfy %s gave up after %s: %s%s"
              .formatted(
                  judge.transactions(),
                  promised.word(),
                  limit.cause(Deadline.current()),
                  limit.fix(Deadline.current()),
                  strongest().isEmpty()
                      ? ""
                      : "; they satisfy " + String.join(" and ", strongest()));
    };
  }

  private String more() {
    String more =
        Arrays.stream(Isolation.values())
            .filter(level -> level != promised && level.includes(promised))
            .filter(level -> !promised.includes(level))
            .filter(level -> keeps(level).orElse(false))
            .map(Isolation::word)
            .reduce((weaker, stronger) -> stronger)
            .orElse("");
    return more.isEmpty() ? "" : ", and even " + more;
  }
}

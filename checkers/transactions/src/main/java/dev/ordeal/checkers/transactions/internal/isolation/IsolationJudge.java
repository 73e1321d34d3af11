package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Cycle;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.budget.Budget.Limit;
import dev.ordeal.checkers.transactions.internal.Witness;
import dev.ordeal.history.History;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Determines which isolation levels the transactions of one history satisfy, and finds their
 * anomalies.
 */
public final class IsolationJudge {
  private static final int FEW = 300;

  /** Longer cycles are not drawn. */
  private static final int MOST_DRAWN = 100;

  private final History history;
  private final Steps steps;
  private final Transactions txns;
  private final List<Finding> findings = new ArrayList<>();
  private final Map<Level, Decision> decisions = new HashMap<>();

  private final Map<Level, Decision> decisionsOfFew = new HashMap<>();

  private final boolean skipsDirtyReads;
  private @Nullable IsolationJudge withoutDirtyReads;
  private @Nullable Boolean isPlainlyStrict;
  private Limit limit = Limit.WORK;

  /** How much work a level is worth. */
  public enum Priority {
    /** A level that was not requested. */
    LOW,
    /** The first attempt at the requested level. */
    FIRST,
    /** The last attempt at the requested level. */
    LAST
  }

  private record Level(Rule rule, Order order) {}

  /** Reads a history of transactions on lists and registers. */
  public IsolationJudge(History history) {
    this(history, false);
  }

  private IsolationJudge(History history, boolean skipsDirtyReads) {
    this.history = history;
    this.skipsDirtyReads = skipsDirtyReads;
    steps = new Steps(history, skipsDirtyReads);
    txns = Assembly.of(history, steps);
  }

  /**
   * Returns the instance that checks a rule. At read uncommitted, a list may show appends that are
   * rolled back later, so only the order of the acknowledged ones counts.
   */
  private IsolationJudge judgeOf(Rule rule) {
    if (rule != Rule.WRITES || skipsDirtyReads || !steps.hasUnacknowledgedAppends()) {
      return this;
    }
    if (withoutDirtyReads == null) {
      withoutDirtyReads = new IsolationJudge(history, true);
    }
    return withoutDirtyReads;
  }

  /** Returns the invocations in a strictly serializable order, or null if none was replayed. */
  public int @Nullable [] serialOrder() {
    Decision strict = decisions.get(new Level(Rule.SERIAL, Order.TIME));
    return strict == null ? null : strict.serialOrder();
  }

  /** Returns whether a few passes find a strictly serializable order, which implies every level. */
  public boolean isPlainlyStrict() {
    if (isPlainlyStrict == null) {
      isPlainlyStrict = false;
      if (steps.directAnomalies.found().isEmpty()
          && !(txns.count() > FEW && decideFew(Rule.SERIAL, Order.TIME).isBroken())) {
        Decision strict = Levels.explain(txns, Rule.SERIAL, Order.TIME, Effort.quick(txns.count()));
        isPlainlyStrict = strict.isReplayed();
        if (isPlainlyStrict) {
          decisions.put(new Level(Rule.SERIAL, Order.TIME), strict);
        }
      }
    }
    return isPlainlyStrict;
  }

  /** Returns the limit that ended the latest attempt that left a level undecided. */
  public Limit limit() {
    return limit;
  }

  /** Decides levels that were not requested, with a small amount of work for all of them. */
  public void briefly(Runnable decisions) {
    Budget.search(
        Effort.otherLevels(txns.count()),
        () -> {
          decisions.run();
          return true;
        },
        any -> false);
  }

  /** Returns the number of committed transactions. */
  public int transactions() {
    return txns.count();
  }

  /** Returns whether some read may not be traceable to one write. No level is then decided. */
  public boolean isAmbiguous() {
    return steps.isAmbiguous();
  }

  /**
   * Returns whether a level is satisfied, or an empty optional if the budget does not suffice to
   * decide.
   */
  public Optional<Boolean> keeps(Rule rule, Order order, Priority priority) {
    return Budget.search(
        Budget.UNLIMITED,
        () -> judgeOf(rule).keeps(rule, order, work(rule, priority), this),
        this::undecided);
  }

  private Optional<Boolean> undecided(Limit reached) {
    limit = reached;
    return Optional.empty();
  }

  private long work(Rule rule, Priority priority) {
    return switch (priority) {
      case LOW -> Effort.small(txns.count());
      case FIRST -> rule.isSoonDecided() ? Budget.UNLIMITED : Effort.first(txns.count());
      case LAST -> Effort.last(txns.count());
    };
  }

  private Optional<Boolean> keeps(Rule rule, Order order, long work, IsolationJudge caller) {
    boolean isKnownBroken =
        steps.directAnomalies.found().stream().anyMatch(direct -> breaks(direct, rule))
            || findings.stream().anyMatch(finding -> finding.breaks(rule, order));
    if (isKnownBroken || txns.count() > FEW && decideFew(rule, order).isBroken()) {
      return Optional.of(false);
    }
    Decision decision = decide(rule, order, work);
    Limit reached = decision.limit();
    return reached == null ? Optional.of(!decision.isBroken()) : caller.undecided(reached);
  }

  /** Checks only the first few transactions, which suffice if violations are frequent. */
  private Decision decideFew(Rule rule, Order order) {
    return decisionsOfFew.computeIfAbsent(
        new Level(rule, order), level -> Levels.decide(few(), rule, order, Effort.small(FEW)));
  }

  private Transactions few() {
    return txns.only(IntStream.range(0, Math.min(FEW, txns.count())).toArray());
  }

  private Decision decide(Rule rule, Order order, long work) {
    return decisions.compute(
        new Level(rule, order),
        (level, known) ->
            known == null || known.limit() != null
                ? Levels.decide(txns, rule, order, work)
                : known);
  }

  private static boolean breaks(DirectAnomaly direct, Rule rule) {
    return direct.isCorrupt() || rule != Rule.WRITES;
  }

  /**
   * Returns each kind of anomaly that a level forbids, simplest first. The level must be known to
   * be violated.
   */
  public List<Anomaly> anomalies(Rule rule, Order order) {
    if (judgeOf(rule) != this) {
      return judgeOf(rule).anomalies(rule, order);
    }
    var anomalies = new ArrayList<Anomaly>();
    for (DirectAnomaly direct : steps.directAnomalies.found()) {
      if (breaks(direct, rule)) {
        var places = direct.places().stream().mapToInt(Integer::intValue);
        anomalies.add(Witness.of(history, direct.name(), direct.because(), places));
      }
    }
    Decision all = decide(rule, order, Effort.small(txns.count()));
    findings.addAll(
        all.isBroken()
            ? Findings.of(txns, rule, order, all)
            : Findings.of(few(), rule, order, decideFew(rule, order)));
    findings.forEach(finding -> anomalies.add(new Explanation(history, steps, finding).anomaly()));
    return anomalies;
  }

  /** Returns the dependency cycles of the anomalies found so far, as plain data. */
  public List<@Nullable Object> cycles() {
    var cycles =
        new ArrayList<@Nullable Object>(
            withoutDirtyReads == null ? List.of() : withoutDirtyReads.cycles());
    for (Finding finding : findings) {
      if (!finding.cycles().isEmpty() && finding.cycles().get(0).steps().size() <= MOST_DRAWN) {
        Cycle cycle = new Explanation(history, steps, finding).cycle();
        cycles.add(cycle.plain());
      }
    }
    return cycles;
  }
}

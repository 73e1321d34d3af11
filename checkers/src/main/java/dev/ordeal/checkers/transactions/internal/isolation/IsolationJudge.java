package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Cycle;
import dev.ordeal.checkers.transactions.internal.Witness;
import dev.ordeal.checkers.transactions.internal.isolation.SatSolver.Result;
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
  /** The budget for each level, in visits per transaction. */
  private static final long LOOKS = 500;

  private static final int FEW = 300;

  /** Longer cycles are not drawn. */
  private static final int MOST_DRAWN = 100;

  private final History history;
  private final Steps steps;
  private final Transactions txns;
  private final List<Finding> findings = new ArrayList<>();
  private final Map<Level, Decision> decisions = new HashMap<>();

  private final boolean skipsDirtyReads;
  private @Nullable IsolationJudge withoutDirtyReads;
  private boolean isHurried;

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

  /** Returns whether a strictly serializable order of all transactions was found and replayed. */
  public boolean isReplayed() {
    return decide(Rule.SERIAL, Order.TIME).isReplayed();
  }

  /** Returns the number of committed transactions. */
  public int transactions() {
    return txns.count();
  }

  /** Returns why the writer of some value that was read cannot be identified, if so. */
  public Optional<String> ambiguity() {
    return steps.ambiguity();
  }

  /**
   * Returns whether a level is satisfied, or an empty optional if the budget does not suffice to
   * decide.
   */
  public Optional<Boolean> keeps(Rule rule, Order order) {
    if (judgeOf(rule) != this) {
      return judgeOf(rule).keeps(rule, order);
    }
    boolean isKnownBroken =
        steps.flaws.found().stream().anyMatch(flaw -> breaks(flaw, rule))
            || findings.stream().anyMatch(finding -> finding.breaks(rule, order));
    if (isKnownBroken || txns.count() > FEW && decideFew(rule, order).isBroken()) {
      return Optional.of(false);
    }
    Result result = decide(rule, order).result();
    return result == Result.UNKNOWN ? Optional.empty() : Optional.of(result == Result.SAT);
  }

  /** Checks only the first few transactions, which suffice if violations are frequent. */
  private Decision decideFew(Rule rule, Order order) {
    return Levels.decide(few(), rule, order, Effort.small(FEW));
  }

  private Transactions few() {
    return txns.only(IntStream.range(0, Math.min(FEW, txns.count())).toArray());
  }

  private Decision decide(Rule rule, Order order) {
    return decisions.computeIfAbsent(
        new Level(rule, order), level -> Levels.decide(txns, rule, order, effort()));
  }

  private Effort effort() {
    return isHurried ? Effort.small(txns.count()) : new Effort(LOOKS * (txns.count() + 1));
  }

  /** Makes all later checks use a small budget. */
  public void hurry() {
    isHurried = true;
  }

  private static boolean breaks(Flaw flaw, Rule rule) {
    return flaw.isCorrupt() || rule != Rule.WRITES;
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
    for (Flaw flaw : steps.flaws.found()) {
      if (breaks(flaw, rule)) {
        var places = flaw.places().stream().mapToInt(Integer::intValue);
        anomalies.add(Witness.of(history, flaw.name(), flaw.because(), places));
      }
    }
    hurry();
    Decision all = decide(rule, order);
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

package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Cycle;
import dev.ordeal.checkers.transactions.internal.Witness;
import dev.ordeal.checkers.transactions.internal.isolation.SatSolver.Answer;
import dev.ordeal.history.History;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What can be said of the isolation of the transactions in one history. */
public final class IsolationJudge {
  /** Each transaction may be looked at so often, for each level that is asked for. */
  private static final long LOOKS = 500;

  private static final int FEW = 300;

  /** A longer cycle is no picture. */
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
   * Returns the judge for a rule. At read uncommitted a list may show appends that are rolled back
   * later, so only the order of the acknowledged ones counts.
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

  /** Whether an order of all transactions was found, one after the other, that replays. */
  public boolean isReplayed() {
    return decide(Rule.SERIAL, Order.TIME).isReplayed();
  }

  /** How many transactions happened. */
  public int transactions() {
    return txns.count();
  }

  /** Returns why the writer of some value that was read cannot be identified, if so. */
  public Optional<String> ambiguity() {
    return steps.ambiguity();
  }

  /** Whether a level is kept; empty if nobody can tell. */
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
    Answer answer = decide(rule, order).answer();
    return answer == Answer.OPEN ? Optional.empty() : Optional.of(answer == Answer.YES);
  }

  /** What is broken everywhere is broken by the first who come. */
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

  /** From now on, what takes long to tell is not worth it. */
  public void hurry() {
    isHurried = true;
  }

  private static boolean breaks(Flaw flaw, Rule rule) {
    return flaw.isCorrupt() || rule != Rule.WRITES;
  }

  /** All kinds of anomalies that a level forbids, the plainest first; it is broken, as is known. */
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

  /** Why the transactions of the anomalies found have no order, as plain data. */
  public List<@Nullable Object> cycles() {
    var cycles =
        new ArrayList<@Nullable Object>(
            withoutDirtyReads == null ? List.of() : withoutDirtyReads.cycles());
    for (Finding finding : findings) {
      if (!finding.circuits().isEmpty() && finding.circuits().get(0).steps().size() <= MOST_DRAWN) {
        Cycle cycle = new Explanation(history, steps, finding).cycle();
        cycles.add(cycle.plain());
      }
    }
    return cycles;
  }
}

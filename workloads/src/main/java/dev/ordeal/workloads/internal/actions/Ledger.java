package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.actions.internal.Action;
import dev.ordeal.checkers.actions.internal.Action.Attempt;
import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.EffectRules.Range;
import dev.ordeal.checkers.actions.internal.EffectRules.Violation;
import dev.ordeal.checkers.actions.internal.Entities;
import dev.ordeal.checkers.actions.internal.Entity;
import dev.ordeal.checkers.actions.internal.FlowRules;
import dev.ordeal.checkers.actions.internal.Flows;
import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.OptionalEffects;
import dev.ordeal.checkers.actions.internal.RowChanges;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.checkers.internal.timeline.PassedCheck;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the final phase knows: the outcome of every action, and the latest result of each observer.
 * A ledger is immutable, except that it caches what it derives from these.
 */
final class Ledger {
  /**
   * What was known when the final phase began.
   *
   * @param round the position at which its current round of actions began
   */
  private record Start(
      Flows flows,
      List<Declaration> observers,
      Map<Declaration, Op> baseline,
      boolean followsCheck,
      long firstFault,
      int round,
      History history,
      FinalWindow window) {}

  private final Start start;
  private final List<Attempt> attempts;

  /** The positions at which the actions that only prepared a step ended. */
  private final Set<Integer> preparations;

  private final Map<Declaration, Op> latest;

  private final Map<Declaration, Map<Object, Integer>> states = new HashMap<>();
  private final Map<Declaration, Lag> lags = new HashMap<>();
  private final Map<Declaration, Boolean> awaitedRows = new HashMap<>();
  private @Nullable Entities entities;
  private @Nullable Mismatches mismatches;

  /** As of this ledger if it has its mismatches, and otherwise as of an earlier one. */
  private WrongEntities wrong = WrongEntities.UNKNOWN;

  /** How the actions that have waited for a while stand to an effect. */
  enum Lag {
    NONE,
    /** Some lack it, and so do all later actions of the final phase. */
    WAITING,
    /** Some lack it, but a later action of the final phase has it. */
    OVERTAKEN
  }

  /**
   * How the latest results disagree with the actions.
   *
   * @param hasOthers whether anything but certain duplicates is wrong
   * @param waitingSince for each way in which an effect is wrong, when the first such entity had
   *     its last action
   */
  private record Mismatches(
      boolean hasDuplicates, boolean hasOthers, Map<List<Object>, Long> waitingSince) {}

  private Ledger(
      Start start, List<Attempt> attempts, Set<Integer> preparations, Map<Declaration, Op> latest) {
    this.start = start;
    this.attempts = attempts;
    this.preparations = preparations;
    this.latest = latest;
  }

  static Ledger of(
      Flows flows, List<Declaration> observers, FaultTimeline timeline, FinalWindow window) {
    History history = timeline.history();
    var attempts =
        history
            .invocations()
            .filter(at -> Observers.isLoad(history, at))
            .mapToObj(at -> Attempt.of(history, history.get(at)))
            .toList();
    int first = attempts.isEmpty() ? history.size() : attempts.get(0).invocation().index();
    var baseline = new HashMap<Declaration, Op>();
    for (Declaration observer : observers) {
      history
          .oks(observer.f())
          .findFirst()
          .filter(op -> op.index() < first)
          .ifPresent(op -> baseline.put(observer, op));
    }
    return new Ledger(
        new Start(
            flows,
            observers,
            baseline,
            !PassedCheck.in(history).isEmpty(),
            RowChanges.firstFault(timeline),
            history.size(),
            history,
            window),
        attempts,
        Set.of(),
        Map.of());
  }

  List<Declaration> observers() {
    return start.observers;
  }

  /**
   * Returns a copy with an action of the final phase.
   *
   * @param isPreparation whether it only prepares a step; a step that keeps failing causes any
   *     number of those, so they are no progress
   */
  Ledger with(Attempt attempt, boolean isPreparation) {
    if (attempt.outcome() == Op.Type.FAIL && attempt.last().cause() == FailureCause.NOT_SENT) {
      return this;
    }
    var more = new HashSet<>(preparations);
    if (isPreparation) {
      more.add(attempt.last().index());
    }
    var next =
        new Ledger(
            start, Stream.concat(attempts.stream(), Stream.of(attempt)).toList(), more, latest);
    next.lags.putAll(lags);
    next.wrong = wrong;
    return next;
  }

  /** Returns a copy with the result of an observer. */
  Ledger with(Declaration observer, Op result) {
    var more = new HashMap<>(latest);
    more.put(observer, result);
    var next = new Ledger(start, attempts, preparations, more);
    next.lags.putAll(lags);
    next.lags.remove(observer);
    next.wrong = wrong;
    boolean isSame = next.hasSameResult(observer, this);
    next.mismatches = isSame ? mismatches : null;
    next.awaitedRows.putAll(awaitedRows);
    next.awaitedRows.keySet().removeIf(any -> !isSame);
    if (isSame || observer.rule() != Rule.IDENTITY) {
      next.entities = entities;
      next.states.putAll(states);
      next.states.keySet().removeIf(one -> !isSame && one.equals(observer));
    }
    return next;
  }

  private boolean hasSameResult(Declaration observer, Ledger other) {
    Op mine = latest.get(observer);
    Op theirs = other.latest.get(observer);
    return mine != null && theirs != null && Objects.equals(mine.value(), theirs.value());
  }

  /**
   * Returns whether an observer's result differs from that in another ledger in a way that matters.
   */
  boolean hasChanged(Declaration observer, Ledger before) {
    return !before.latest.containsKey(observer)
        || (!hasSameResult(observer, before) && !state(observer).equals(before.state(observer)));
  }

  private Entities entities() {
    if (entities == null) {
      entities = new Entities(start.flows, observers(), attempts, start.baseline, latest);
    }
    return entities;
  }

  Map<Object, Integer> state(Declaration observer) {
    Op result = latest.get(observer);
    return result == null
        ? Map.of()
        : states.computeIfAbsent(observer, any -> entities().state(observer, result));
  }

  /** Returns whether all effects agree with the actions, and the eventual invariants hold. */
  boolean isConsistent(boolean ignoresDuplicates) {
    return latest.size() == observers().size()
        && !mismatches().hasOthers
        && observers().stream().noneMatch(this::hasStopped)
        && (ignoresDuplicates || !mismatches().hasDuplicates);
  }

  /** Returns whether this is the first check, and an optional effect has not occurred yet. */
  boolean awaitsFirstOptionalEffect() {
    return !start.followsCheck
        && observers().stream()
            .anyMatch(one -> one.rule() == Rule.AT_MOST_ONCE && state(one).isEmpty());
  }

  /**
   * Returns whether the phase must wait until an optional effect follows an action of this round.
   */
  boolean hasStopped(Declaration effect) {
    return hasStoppedSince(start.round, effect);
  }

  /**
   * Returns whether an optional effect lacks the newest action, as in a backlog. After the first
   * check, that concerns only a frequent effect.
   */
  boolean lacksNewest(Declaration effect) {
    int newest =
        acknowledged(effect).mapToInt(one -> one.attempts().get(0).last().index()).max().orElse(0);
    return start.followsCheck ? hasStoppedSince(newest, effect) : isBehind(effect);
  }

  private boolean hasStoppedSince(int position, Declaration effect) {
    return (start.followsCheck || start.firstFault != Long.MAX_VALUE)
        && effect.rule() == Rule.AT_MOST_ONCE
        && OptionalEffects.hasStopped(
            effect, acknowledged(effect).toList(), state(effect).keySet(), position);
  }

  /** Returns a copy in which a further round of actions begins. */
  Ledger inNextRound() {
    int position = attempts.stream().mapToInt(one -> one.last().index() + 1).max().orElse(0);
    var next =
        new Start(
            start.flows,
            start.observers,
            start.baseline,
            start.followsCheck,
            start.firstFault,
            position,
            start.history,
            start.window);
    return new Ledger(next, attempts, preparations, latest);
  }

  /** Returns since when every effect that is wrong has had an action to show that, or 0. */
  long waitingSince() {
    return mismatches().waitingSince.values().stream().reduce(0L, Math::max);
  }

  private Mismatches mismatches() {
    if (mismatches != null) {
      return mismatches;
    }
    var rules = new HashMap<String, FlowRules>();
    var effects = new HashMap<Declaration, Map<Object, Integer>>();
    effects().forEach(one -> effects.put(one, state(one)));
    wrong =
        wrong.after(
            entities(),
            effects,
            one -> rules.computeIfAbsent(one.flow(), this::rules).violations(one, counts(one)));
    var waiting = new HashMap<List<Object>, Long>();
    boolean hasDuplicates = false;
    for (WrongEntities.Wrong found : wrong.all()) {
      for (Violation one : found.violations()) {
        if (one.isCertain()) {
          hasDuplicates |= !start.window.settings().known().contains(one.duplicateSymptom());
        } else {
          waiting.merge(List.of(one.effect(), one.isMissing()), found.entity().ended(), Math::min);
        }
      }
    }
    boolean hasOthers =
        !waiting.isEmpty()
            || observers().stream()
                .anyMatch(one -> one.rule().isEventual() && !state(one).isEmpty())
            || !start.flows.kinds().stream()
                .map(Flows.Kind::name)
                .filter(entities()::isCounted)
                .allMatch(this::addsUp);
    mismatches = new Mismatches(hasDuplicates, hasOthers, waiting);
    return mismatches;
  }

  /**
   * Returns whether the phase must wait, because foreign rows have appeared or vanished that the
   * system may yet repair. They fail no check: only the control can tell whether they are damage.
   */
  boolean awaitsForeignRows() {
    return start.firstFault != Long.MAX_VALUE && observers().stream().anyMatch(this::awaitsRowsOf);
  }

  private boolean awaitsRowsOf(Declaration observer) {
    Op last = latest.get(observer);
    FinalWindow window = start.window;
    if (last == null
        || observer.rule().isInvariant()
        || !start.baseline.containsKey(observer)
        || RowChanges.hasWaited(last, window.start(), window)) {
      return false;
    }
    return awaitedRows.computeIfAbsent(observer, any -> hasNewChange(observer, last));
  }

  /** A change needs no further wait once it has lasted, or if such rows occur without faults. */
  private boolean hasNewChange(Declaration observer, Op last) {
    var earlier = start.history.oks(observer.f()).toList();
    var changes = new RowChanges(observer, entities(), earlier, start.firstFault);
    var open = new HashSet<>(changes.in(last).keySet());
    open.removeIf(
        one -> one.direction() == RowChanges.Direction.ADDED && changes.isFaultFree(one.form()));
    return !open.isEmpty()
        && !changes.lastingInChecks(start.history, start.window).keySet().containsAll(open);
  }

  private Stream<Declaration> effects() {
    return observers().stream().filter(one -> !one.rule().isInvariant());
  }

  private FlowRules rules(String flow) {
    return new FlowRules(start.flows, flow, observers());
  }

  private boolean addsUp(String flow) {
    FlowRules rules = rules(flow);
    long created =
        effects()
            .flatMap(
                one -> state(one).keySet().stream().filter(Entities.Unmatched.class::isInstance))
            .distinct()
            .flatMap(id -> entities().anonymous(id).stream())
            .filter(one -> one.flow().equals(flow))
            .filter(one -> rules.evidence(counts(one)).isPresent())
            .count();
    return rules.allows(created, entities().unidentified(flow));
  }

  private Function<Declaration, Range> counts(Entity entity) {
    return observer -> {
      int count = state(observer).getOrDefault(entity.id(), 0);
      return new Range(count, count);
    };
  }

  /** Returns the acknowledged actions, except those that only prepared a step. */
  private Stream<Action> acknowledged() {
    return entities().actions().stream()
        .filter(one -> one.outcome() == Op.Type.OK)
        .filter(one -> !preparations.contains(one.last().index()));
  }

  private Stream<Action> acknowledged(Declaration effect) {
    return acknowledged()
        .filter(one ->
            one.kind().equals(effect.subject()) && entities().deletion(effect, one.id()).isEmpty());
  }

  /**
   * Returns whether the server is working off requests whose clients have timed out: a recent one
   * of this phase has an effect, but the newest has none yet.
   */
  boolean hasQueue(long now) {
    long since = now - start.window.recovery() / Thresholds.STUCK_DIVISOR;
    var abandoned =
        attempts.stream()
            .filter(one ->
                one.invocation().time() >= start.window.start()
                    && one.last().time() >= since
                    && one.last().cause() == FailureCause.NO_RESPONSE
                    && start.flows.kind(one.kind()).isRoot())
            .toList();
    return abandoned.stream().anyMatch(this::hasEffect)
        && !hasEffect(abandoned.get(abandoned.size() - 1));
  }

  private boolean hasEffect(Attempt first) {
    Object id = ObservedIds.normalized(first.invocation().value());
    return observers().stream()
        .anyMatch(one -> !one.rule().isInvariant() && state(one).containsKey(id));
  }

  /** Returns when the latest action was acknowledged, or 0. */
  long lastAcknowledged() {
    return acknowledged().mapToLong(one -> one.last().time()).max().orElse(0);
  }

  private boolean isOfLoad(Action action) {
    return action.attempts().get(0).last().index() < start.history.size();
  }

  /**
   * Returns the lag of an effect, which is decided once for each result.
   *
   * @param grace for how long an action of the final phase may lack it
   */
  Lag lag(Declaration effect, long grace) {
    Op result = latest.get(effect);
    return result == null
        ? Lag.NONE
        : lags.computeIfAbsent(effect, any -> lagBefore(effect, result.time() - grace));
  }

  private Lag lagBefore(Declaration effect, long time) {
    var seen = state(effect);
    var waiting =
        acknowledged(effect)
            .dropWhile(
                one -> seen.containsKey(one.id()) || (!isOfLoad(one) && one.last().time() > time))
            .toList();
    if (waiting.isEmpty()) {
      return Lag.NONE;
    }
    return waiting.stream().anyMatch(one -> !isOfLoad(one) && seen.containsKey(one.id()))
        ? Lag.OVERTAKEN
        : Lag.WAITING;
  }

  /** Returns whether the newest acknowledged action still waits for an effect. */
  boolean isBehind(Declaration effect) {
    return latest.containsKey(effect)
        && acknowledged(effect)
            .max(Comparator.comparingInt(one -> one.last().index()))
            .filter(newest -> !state(effect).containsKey(newest.id()))
            .isPresent();
  }

  /**
   * Returns the size of an observer's backlog, up to a constant: its offending items, or minus the
   * actions that it returned. An action of the final phase counts only if it was acknowledged,
   * because failing ones never end.
   */
  long backlog(Declaration observer) {
    if (observer.rule().isInvariant()) {
      return observer.rule().isEventual()
          ? state(observer).values().stream().mapToLong(count -> count).sum()
          : 0;
    }
    var ids = state(observer).keySet();
    var known = ids.stream().flatMap(id -> entities().entity(id).stream()).toList();
    // An unknown id may be of a failing action, once the consumer has reached the final phase.
    boolean isPastLoad =
        start.flows.kind(entities().flow(observer)).generatesId()
            && known.stream().flatMap(one -> one.first().stream()).anyMatch(one -> !isOfLoad(one));
    int most = start.history.size();
    int unknown = isPastLoad ? most : Math.min(most, ids.size() - known.size());
    var finite =
        known.stream().filter(one -> one.actions().values().stream().anyMatch(this::isFinite));
    return entities().backlog(observer, finite.map(Entity::id)) - unknown;
  }

  /** Returns whether an action is of the load, or is a probe or tracer that was acknowledged. */
  private boolean isFinite(Action action) {
    return isOfLoad(action)
        || (action.outcome() == Op.Type.OK && !preparations.contains(action.last().index()));
  }
}

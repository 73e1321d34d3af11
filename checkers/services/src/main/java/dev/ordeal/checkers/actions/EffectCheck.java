package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.actions.internal.Action;
import dev.ordeal.checkers.actions.internal.Action.Attempt;
import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.EffectRules;
import dev.ordeal.checkers.actions.internal.EffectRules.Range;
import dev.ordeal.checkers.actions.internal.EffectRules.Violation;
import dev.ordeal.checkers.actions.internal.Entity;
import dev.ordeal.checkers.actions.internal.FlowRules;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that each action eventually has the effects that its outcome requires.
 *
 * <p>The effects are correct if the last results of the observers agree with every action. A
 * disagreement is a violation only if it lasted until the end of the recovery time. A surplus in an
 * effect that has no compensation must have lasted for the stability period. Anything that further
 * work could repair must have lasted for the second half of the recovery time, while the system had
 * stopped catching up. Any other disagreement is inconclusive.
 *
 * <p>An action of the final phase must have had as much time as those of the load. A {@linkplain
 * Violation#isCertain duplicate} need not last until the end. An effect that was observed and then
 * vanished waits in no backlog, unless its own observer is being refilled. A missing effect counts
 * only if its observer passes the {@link Calibration}.
 */
final class EffectCheck {
  private final ActionHistory run;
  private final Findings findings = new Findings();
  private final Doubts doubts = new Doubts();
  private final List<Gap> untested = new ArrayList<>();
  private final Map<String, Set<Object>> earlyIds = new HashMap<>();
  private final Set<Violation> reported = new HashSet<>();
  private final Map<Violation, String> suspected = new LinkedHashMap<>();
  private final Map<Declaration, List<Op>> stable = new HashMap<>();
  private final Map<Declaration, List<Op>> closing = new HashMap<>();
  private final Map<Declaration, List<Op>> secondHalf = new HashMap<>();

  /** The observers in which actions of the load were still arriving. */
  private final Set<Declaration> catchingUp = new HashSet<>();

  private final Set<Declaration> refilling = new HashSet<>();
  private final Map<Declaration, Boolean> calibrated = new HashMap<>();
  private final Map<String, Boolean> withoutOtherWriters = new HashMap<>();

  /** The description of each effect that has stalled. */
  private final Map<Declaration, String> stalls = new HashMap<>();

  EffectCheck(ActionHistory run) {
    this.run = run;
  }

  /** Returns whether a phase that is cut short has a violation, which takes a stability period. */
  boolean hasCertainViolation() {
    long now = run.history().time(run.history().size() - 1);
    return run.end()
            .filter(end -> now >= end.start() + end.stability())
            .filter(end ->
                now >= end.closing() || run.observers().stream().anyMatch(this::hasDuplicate))
            .isPresent()
        && run.hasNewAnomaly(verdict());
  }

  /** Until the end of the recovery time, only a duplicate that nothing can undo is a violation. */
  private boolean hasDuplicate(Observed observer) {
    Declaration effect = observer.declared();
    return !effect.rule().isInvariant()
        && effect.rule() != Rule.AT_LEAST_ONCE
        && effect.rule() != Rule.COMPENSATION
        && !observer.results().isEmpty()
        && run.observers().stream()
            .map(Observed::declared)
            .noneMatch(
                one -> one.rule() == Rule.COMPENSATION && one.subject().equals(effect.name()))
        && observer.counts(observer.last()).values().stream().anyMatch(count -> count > 1);
  }

  Verdict verdict() {
    FinalWindow end = run.polled().orElse(null);
    if (end == null) {
      return EndPhase.untold("whether every action has its effects");
    }
    var observers =
        run.observers().stream().filter(one -> !one.declared().rule().isInvariant()).toList();
    var usable = new ObserverTrust(run, end, doubts).usable();
    LateEffects.in(run).forEach(doubts::add);
    observers.stream()
        .filter(one -> !one.after(end.heal()).isEmpty())
        .forEach(one -> prepare(one, end));
    var observed =
        usable.stream().map(run::observer).flatMap(one -> one.counts(one.last()).keySet().stream());
    var entities = run.entities().including(observed);
    var rules = new LinkedHashMap<String, FlowRules>();
    entities.forEach(
        one -> rules.computeIfAbsent(one.flow(), flow -> new FlowRules(run.flows(), flow, usable)));
    checkAll(entities, flow -> Objects.requireNonNull(rules.get(flow)), end);
    rules.forEach((flow, ofFlow) -> {
      if (run.entities().isCounted(flow)) {
        var anonymous =
            entities.stream().filter(one -> one.flow().equals(flow) && one.actions().isEmpty());
        count(flow, anonymous.toList(), ofFlow, end);
      }
    });
    // Each witness shows which experiment changed foreign rows, so all are kept.
    var ofRows = new Findings(Integer.MAX_VALUE);
    var notes = new ArrayList<String>();
    for (Declaration declared : usable) {
      Observed observer = run.observer(declared);
      if (!run.baseline(observer).isEmpty() && !end.isCutShort()) {
        new ForeignRowCheck(run, observer, end).check(ofRows, doubts).ifPresent(notes::add);
      }
    }
    return doubts
        .verdict(findings, ofRows)
        .withEvidence(Evidence.missing(untested))
        .withEvidence(Evidence.noting(notes));
  }

  /**
   * Entities of the latest step that met a fault come first, as their witnesses explain the most.
   */
  private void checkAll(List<Entity> entities, Function<String, FlowRules> rules, FinalWindow end) {
    long passed = run.lastPassedCheck();
    entities.stream()
        .filter(entity -> !run.entities().isPreexisting(entity.id()))
        .filter(entity ->
            !rules.apply(entity.flow()).violations(entity, counts(entity, this::last)).isEmpty())
        .sorted(
            Comparator.comparing((Entity entity) -> entity.ended() < passed)
                .thenComparing(entity -> !metFault(entity)))
        .forEach(entity -> check(entity, rules.apply(entity.flow()), end));
    suspected
        .keySet()
        .removeIf(one ->
            isReported(one) || run.observer(one.effect().observer()).lateFailure(end).isPresent());
    suspected.values().forEach(this::unsettled);
  }

  /** A younger instance of a reported violation raises no further doubt. */
  private boolean isReported(Violation violation) {
    return reported.contains(violation)
        || (violation.isMissing()
            && reported.stream()
                .anyMatch(one -> one.isMissing() && one.effect().equals(violation.effect())));
  }

  private boolean metFault(Entity entity) {
    return entity.actions().values().stream()
        .anyMatch(one -> run.faults().isActive(one.invocation().time(), one.last().time()));
  }

  private void prepare(Observed observer, FinalWindow end) {
    Declaration declared = observer.declared();
    stable.put(declared, observer.stable(end));
    closing.put(declared, observer.lasting(end, end.closing()));
    secondHalf.put(declared, observer.lasting(end, end.halfway()));
    var delivery = new Delivery(run, observer, end);
    delivery.stall().ifPresent(text -> stalls.put(declared, text));
    if (delivery.hasHardlyRunUnderFaults()) {
      String text =
          "At most one batch of actions reached %s before the final heal, so the faults hardly met"
              + " that work: run for several periods of its consumer.";
      untested.add(
          Gap.of(Gap.Cause.FAULT_TOO_WEAK, declared.name(), text.formatted(declared.name())));
    }
    if (delivery.isRefilling()) {
      refilling.add(declared);
    }
    if (delivery.isCatchingUp()) {
      catchingUp.add(declared);
    }
  }

  /** Returns the description of the stall that explains a violation, if there is one. */
  private Optional<String> stall(Entity entity, Violation violation) {
    Observed observer = run.observer(violation.effect().observer());
    return Optional.ofNullable(stalls.get(observer.declared()))
        .filter(any -> violation.isMissing() && !observer.hasDropped(entity.id()))
        .filter(any -> !observer.counts(observer.last()).containsKey(entity.id()));
  }

  private void check(Entity entity, FlowRules rules, FinalWindow end) {
    if (entity.actions().isEmpty() && mayBeOld(entity.flow())) {
      return;
    }
    boolean hadAllTime =
        isOfLoad(entity, end)
            || (!entity.actions().isEmpty()
                && entity.ended() + end.allowance() <= end.deadline() + end.stability());
    var proved = new LinkedHashSet<Violation>();
    rules.violations(entity, counts(entity, stable::get)).stream()
        .filter(Violation::isCertain)
        .forEach(proved::add);
    rules.violations(entity, counts(entity, closing::get)).stream()
        .filter(Violation::isIrreparable)
        .forEach(proved::add);
    rules.violations(entity, counts(entity, secondHalf::get)).stream()
        .filter(one -> hadAllTime && !mayBeBacklog(entity, one))
        .forEach(proved::add);
    var unproved = proved.stream().filter(one -> !hasEvidence(entity, one, rules, end)).toList();
    reported.addAll(unproved);
    proved.removeAll(unproved);
    for (Violation violation : proved) {
      var witness = new EffectWitness(run, entity, rules, violation, stall(entity, violation));
      findings.add(
          entity.id(),
          new Symptom(witness.name(), violation.effect().observer().name()),
          witness::anomaly);
    }
    reported.addAll(proved);
    for (Violation one : rules.violations(entity, counts(entity, this::last))) {
      Action action = entity.actions().get(one.action());
      if (hadAllTime
          || one.isIrreparable()
          || action == null
          || action.last().time() < end.halfway()) {
        suspected.computeIfAbsent(
            one, any -> new EffectWitness(run, entity, rules, one, Optional.empty()).summary());
      }
    }
  }

  /**
   * Returns whether a violation rests on calibrated observers and on an entity of this run, and
   * otherwise records the doubt. An absence can also make an indeterminate delete look partial.
   */
  private boolean hasEvidence(
      Entity entity, Violation violation, FlowRules rules, FinalWindow end) {
    Declaration observer = violation.effect().observer();
    Stream<Declaration> absences =
        violation.kind() == EffectRules.Kind.UNDELETED
                && !run.entities().isDeleted(observer, entity.id())
            ? run.flows().from(entity.flow()).stream()
                .flatMap(kind -> rules.effects(kind).stream())
                .map(EffectRules.Effect::observer)
                .filter(one -> one.rule().isRequired())
            : Stream.of(observer).filter(any -> violation.isMissing());
    return (!entity.actions().isEmpty() || isOfActions(entity.flow(), end))
        && absences.allMatch(one -> isCalibrated(one, end));
  }

  private boolean isCalibrated(Declaration observer, FinalWindow end) {
    return calibrated.computeIfAbsent(
        observer,
        any -> doubts.isFreeOf(new Calibration(run, run.observer(observer), end).problem()));
  }

  private boolean isOfActions(String flow, FinalWindow end) {
    return withoutOtherWriters.computeIfAbsent(
        flow, any -> doubts.isFreeOf(new UnknownIds(run, end, flow).otherWriter()));
  }

  private void unsettled(String detail) {
    doubts.add(
        Gap.Cause.STILL_RECOVERING,
        "",
        "the effects were not seen to settle within the recovery time: %s. Raise the recovery time"
            .formatted(detail));
  }

  /**
   * An entity whose action is unknown counts as of the load if it appeared before any action of the
   * final phase could have created it, or has had the recovery time since.
   */
  private boolean isOfLoad(Entity entity, FinalWindow end) {
    return entity
        .first()
        .map(first -> first.invocation().index() < end.heal())
        .orElseGet(() ->
            earlyIds
                .computeIfAbsent(entity.flow(), flow -> earlyIds(flow, end))
                .contains(entity.id()));
  }

  private Set<Object> earlyIds(String flow, FinalWindow end) {
    long firstUnidentified =
        run.attempts().stream()
            .filter(one -> one.invocation().index() > end.heal() && one.kind().equals(flow))
            .filter(Attempt::mayHaveUnknownId)
            .mapToLong(one -> one.invocation().time())
            .min()
            .orElse(Long.MAX_VALUE);
    long limit = Math.max(firstUnidentified, end.deadline() - end.recovery() + end.stability());
    var ids = new HashSet<Object>();
    for (Observed observer : run.observers()) {
      observer.results().stream()
          .skip(Math.max(0, observer.before(end.heal()).size() - 1))
          .filter(result -> result.time() <= limit && !observer.declared().rule().isInvariant())
          .forEach(result -> ids.addAll(observer.counts(result).keySet()));
    }
    return ids;
  }

  /**
   * Checks the entities whose ids no client has learnt. A count can show that there are too many,
   * but not that each belongs to another action.
   */
  private void count(String flow, List<Entity> anonymous, FlowRules rules, FinalWindow end) {
    var tally = run.entities().unidentified(flow);
    var created =
        anonymous.stream()
            .filter(one -> rules.evidence(counts(one, this::last)).isPresent())
            .toList();
    var proved = anonymous.stream().filter(one -> isCreatedForGood(one, rules, end)).toList();
    if (rules.allows(created.size(), tally)) {
      if (!created.isEmpty()) {
        doubts.add(new UnknownIds(run, end, flow).unmatched(created));
      }
    } else if (mayBeOld(flow) || (created.size() > tally.most() && !isOfActions(flow, end))) {
      return;
    } else if (proved.size() > tally.most()) {
      findings.add(flow, EffectWitness.surplus(run, flow, proved, rules));
    } else {
      unsettled(
          "%s has %d entities with unknown ids, instead of %d to %d"
              .formatted(flow, created.size(), tally.least(), tally.most()));
    }
  }

  /** Returns whether unknown ids may be older than the run, and if so, records that doubt. */
  private boolean mayBeOld(String flow) {
    boolean isUnknown =
        run.observers().stream()
            .filter(one -> !one.declared().rule().isInvariant())
            .anyMatch(one ->
                run.entities().flow(one.declared()).equals(flow) && run.baseline(one).isEmpty());
    if (isUnknown) {
      doubts.add(
          Gap.Cause.OBSERVER_FAILED,
          flow,
          ("an observer of %s failed before the first action, so unknown ids"
                  + " cannot be counted. Begin the faults later")
              .formatted(flow));
    }
    return isUnknown;
  }

  private boolean isCreatedForGood(Entity entity, FlowRules rules, FinalWindow end) {
    return rules
            .evidence(counts(entity, closing::get))
            .filter(one -> !one.isCompensated())
            .isPresent()
        || rules
            .evidence(counts(entity, secondHalf::get))
            .filter(one ->
                isOfLoad(entity, end) && Collections.disjoint(catchingUp, one.compensations()))
            .isPresent();
  }

  /** A missing effect may wait for any other, because effects can be stages of a pipeline. */
  private boolean mayBeBacklog(Entity entity, Violation violation) {
    Declaration observer = violation.effect().observer();
    if (violation.isMissing()
        && observer.rule() != Rule.STATE
        && run.observer(observer).hasDropped(entity.id())) {
      return refilling.contains(observer);
    }
    return switch (violation.kind()) {
      case LOST, PARTIAL, CONFLICT, UNDELETED -> !catchingUp.isEmpty();
      case REPEATED, ABORTED, UNREQUESTED ->
          !Collections.disjoint(catchingUp, violation.effect().compensations());
      case EXCESS_COMPENSATION -> catchingUp.contains(observer);
    };
  }

  private List<Op> last(Declaration declared) {
    return List.of(run.observer(declared).last());
  }

  /** Returns an entity's counts throughout some results. Without results, any count is possible. */
  private Function<Declaration, Range> counts(
      Entity entity, Function<Declaration, @Nullable List<Op>> results) {
    return declared -> {
      List<Op> some = results.apply(declared);
      return some == null || some.isEmpty()
          ? new Range(0, Short.MAX_VALUE)
          : run.observer(declared).range(entity.id(), some);
    };
  }
}

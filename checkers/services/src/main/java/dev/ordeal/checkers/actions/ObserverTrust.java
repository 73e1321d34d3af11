package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.actions.internal.Action;
import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.ObservedRows;
import dev.ordeal.checkers.actions.internal.OptionalEffects;
import dev.ordeal.checkers.actions.internal.ResponseShape;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the observers of effects that may be wrong. Their results prove neither a violation nor its
 * absence, so each of them leaves the run undecided.
 */
final class ObserverTrust {
  private final ActionHistory run;
  private final Doubts doubts;
  private final List<Declaration> all;
  private final Set<Declaration> untrusted = new HashSet<>();

  ObserverTrust(ActionHistory run, FinalWindow end, Doubts doubts) {
    this.run = run;
    this.doubts = doubts;
    all =
        run.observers().stream()
            .map(Observed::declared)
            .filter(one -> !one.rule().isInvariant())
            .toList();
    all.forEach(one -> examine(run.observer(one), end));
  }

  /** Returns the observers whose counts are known. */
  List<Declaration> usable() {
    return all.stream()
        .filter(one -> untrusted.stream().noneMatch(bad -> dependsOn(one, bad)))
        .toList();
  }

  /**
   * A net count needs its compensations, and the ids of a flow need its identities. A misspelt
   * state is also missing from the effects of the earlier actions.
   */
  private boolean dependsOn(Declaration observer, Declaration other) {
    boolean isSameFlow = run.entities().flow(observer).equals(run.entities().flow(other));
    return observer.equals(other)
        || switch (other.rule()) {
          case COMPENSATION -> observer.name().equals(other.subject());
          case IDENTITY -> isSameFlow;
          case STATE -> isSameFlow && observer.rule() == Rule.STATE;
          default -> false;
        };
  }

  private void examine(Observed observer, FinalWindow end) {
    Declaration declared = observer.declared();
    String name = declared.name();
    if (observer.after(end.heal()).isEmpty()) {
      untrusted.add(declared);
      doubts.add(Gap.Cause.OBSERVER_FAILED, name, name + " was not observed after the final heal");
      return;
    }
    var omission = new Coverage(run, observer).omission();
    var removal = removingStep(observer);
    var deletes = new DeleteTrust(run, observer).problem();
    var last = observer.counts(observer.last()).keySet();
    var unknown =
        last.stream()
            .filter(id -> run.action(id) == null && !run.entities().isPreexisting(id))
            .toList();
    if (isBlind(observer, unknown) && !(unknown.isEmpty() && isRareInSession(observer))) {
      mismatch(declared, blindness(observer, unknown));
    } else if (declared.rule() == Rule.IDENTITY && omitsRows(observer)) {
      mismatch(
          declared,
          ("other observers have more new ids that %s lacks than unacknowledged requests can"
                  + " explain. Make it return every row, also those of other writers")
              .formatted(name));
    } else if (declared.rule() == Rule.STATE && isStateUnseen(observer)) {
      var states = cells(observer.last()).distinct().toList();
      mismatch(
          declared,
          ("the observer %s never returned the state %s, but %s. Check its spelling. If it is"
                  + " right, check what sets that state, or raise the recovery time")
              .formatted(name, declared.parameters().get(0), ObservedIds.excerpt(states)));
    } else if (isRareInSession(observer)) {
      doubts.add(
          Gap.Cause.NOTHING_TO_CHECK,
          name,
          name + " showed fewer than two actions: check its observer and its consumer");
    } else if (deletes.isPresent()) {
      mismatch(declared, deletes.get());
    } else if (removal.isPresent()) {
      mismatch(
          declared,
          ("the observer %s lacks every entity after the step %s, which may remove the effect."
                  + " If it does, declare that the step deletes()")
              .formatted(name, removal.get()));
    } else if ((run.lastPassedCheck() > 0 || run.firstFault() != Long.MAX_VALUE)
        && OptionalEffects.hasStopped(
            declared, run.acknowledged(observer), last, lastTries(observer, end))) {
      doubts.add(
          Gap.Cause.NODE_NOT_RECOVERED,
          name,
          "no action has reached "
              + name
              + " since the last fault, so its consumer has probably died or is hung. Also check"
              + " that the observer returns all rows");
    } else if (omission.isPresent()) {
      doubts.add(Gap.Cause.OBSERVER_FAILED, name, omission.get());
      // The rows of an optional effect still prove a duplicate.
      if (declared.rule() != Rule.AT_MOST_ONCE) {
        untrusted.add(declared);
      }
    }
  }

  /**
   * Returns the position from which an optional effect must have occurred again. A consumer may
   * take the first actions of a phase with its backlog, and then never be woken.
   */
  private int lastTries(Observed observer, FinalWindow end) {
    var all = run.acknowledged(observer);
    int first = all.size() - 2 * Thresholds.REGULAR_STREAK;
    return first < 0 ? end.heal() : Math.max(end.heal(), all.get(first).invocation().index());
  }

  /** An id without an identity row is a partial effect only if some request can have caused it. */
  private boolean omitsRows(Observed identity) {
    String flow = identity.declared().subject();
    long unmatched =
        all.stream()
            .filter(one -> run.entities().flow(one).equals(flow))
            .map(run::observer)
            .filter(one -> !one.results().isEmpty())
            .flatMap(one -> one.counts(one.last()).keySet().stream())
            .filter(id -> run.entities().anonymous(id).isPresent())
            .distinct()
            .count();
    return unmatched
        > run.attempts().stream()
            .filter(one -> one.kind().equals(flow))
            .filter(one -> one.outcome() != Op.Type.OK || ResponseShape.isOfRetry(one.last()))
            .filter(one -> one.last().cause() != FailureCause.NOT_SENT)
            .count();
  }

  /** Only failed actions may be compensated, and no client learns their generated ids. */
  private boolean isOfAction(Declaration observer, Object id) {
    return run.action(id) != null
        || (observer.rule() == Rule.COMPENSATION
            && run.entities().anonymous(id).isPresent()
            && all.stream()
                .filter(effect -> effect.name().equals(observer.subject()))
                .map(run::observer)
                .anyMatch(effect ->
                    effect.results().stream()
                        .anyMatch(result -> effect.counts(result).containsKey(id))));
  }

  /**
   * An observer that has never shown an action proves neither a loss nor a lack of duplicates. A
   * compensation need not occur.
   */
  private boolean isBlind(Observed observer, List<Object> unknown) {
    Declaration declared = observer.declared();
    boolean isDue = declared.rule() != Rule.COMPENSATION && !run.acknowledged(observer).isEmpty();
    var acknowledged =
        run.acknowledged(observer).stream().map(Action::id).collect(Collectors.toSet());
    Predicate<Object> isShown =
        isDue && declared.rule().isRequired()
            ? acknowledged::contains
            : id -> isOfAction(declared, id);
    return (isDue || !unknown.isEmpty())
        && observer.results().stream()
            .flatMap(result -> observer.counts(result).keySet().stream())
            .noneMatch(id -> isShown.test(id) && !run.entities().isPreexisting(id));
  }

  private String blindness(Observed observer, List<Object> unknown) {
    Declaration declared = observer.declared();
    List<?> rows = ObservedIds.items(observer.last().value());
    if (declared.rule() == Rule.STATE && unknown.isEmpty() && !rows.isEmpty()) {
      return ("the observer %s never showed the state %s after an acknowledged %s, but %s. Check"
              + " the spelling and the order of the states. If they are right, check what sets"
              + " that state")
          .formatted(
              declared.name(),
              declared.parameters().get(0),
              declared.subject(),
              ObservedIds.excerpt(cells(observer.last()).distinct().toList()));
    }
    List<?> others = declared.rule() == Rule.IDENTITY ? rows : unknown;
    return others.isEmpty()
        ? ("the observer %s never returned the id of any action, so check what it reads. If that is"
               + " right, the effect's consumer is dead or slower than the recovery time. If writes"
               + " end in a redirect, declare redirectsTo(...)")
            .formatted(declared.name())
        : "the observer %s returned no id of any action, but %s. Make it return %s"
            .formatted(declared.name(), ObservedIds.excerpt(others), wanted(declared));
  }

  private String wanted(Declaration observer) {
    if (observer.rule() == Rule.IDENTITY) {
      return "the generated id, and then a field that contains the id that the action received";
    }
    return run.flows().kind(run.entities().flow(observer)).generatesId()
        ? "the id that the server generated"
        : "the id that the action received";
  }

  /**
   * One session of a list of experiments may be too short for a rare effect. Another can show it.
   */
  private boolean isRareInSession(Observed observer) {
    return observer.declared().rule() == Rule.AT_MOST_ONCE
        && run.lastPassedCheck() > 0
        && observer.results().stream()
            .allMatch(one ->
                observer.counts(one).keySet().stream()
                        .filter(id -> !run.entities().isPreexisting(id))
                        .count()
                    < 2);
  }

  private void mismatch(Declaration observer, String text) {
    untrusted.add(observer);
    doubts.add(Gap.Cause.OBSERVER_MISMATCH, observer.name(), text);
  }

  private boolean isStateUnseen(Observed observer) {
    var last = observer.counts(observer.last());
    return run.acknowledged(observer).stream().anyMatch(action -> !last.containsKey(action.id()))
        && observer.results().stream()
            .flatMap(ObserverTrust::cells)
            .noneMatch(state -> observer.declared().rank(state) == 0);
  }

  /** Returns a later step after which the effect is always missing, although it occurs. */
  private Optional<String> removingStep(Observed observer) {
    Declaration declared = observer.declared();
    boolean isKept =
        declared.rule().isRequired()
            && declared.rule() != Rule.STATE
            && !lacksAll(observer, run.acknowledged(observer));
    return run.flows().from(declared.subject()).stream()
        .skip(1)
        .filter(step -> isKept && lacksAll(observer, run.undeleted(step, observer)))
        .findFirst();
  }

  /** One action without its effect is no pattern. */
  private static boolean lacksAll(Observed observer, List<Action> actions) {
    var last = observer.counts(observer.last());
    return actions.size() > 1 && actions.stream().map(Action::id).noneMatch(last::containsKey);
  }

  private static Stream<String> cells(Op states) {
    return ObservedIds.items(states.value()).stream()
        .map(row -> String.valueOf(ObservedRows.cell(row, 1)));
  }
}

package dev.ordeal.checkers.actions.internal;

import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.history.Op.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decides whether the effects of one action agree with its outcome.
 *
 * <p>Observers read at different instants, so a count is given as a range: the least and the most
 * that were seen in some period. A violation is returned only if it holds for all counts in the
 * ranges. An action that progresses between two reads therefore never yields one.
 */
public final class EffectRules {
  /** The least and the greatest number of occurrences of an id. */
  public record Range(int least, int most) {
    Range minus(Range other) {
      return new Range(least - other.most, most - other.least);
    }
  }

  /** An effect, with the observers of its compensations. */
  public record Effect(Declaration observer, List<Declaration> compensations) {
    /** Returns the name of the action that has this effect. */
    public String action() {
      return observer.subject();
    }

    /** Returns whether an occurrence can be undone. */
    public boolean isCompensated() {
      return !compensations.isEmpty();
    }
  }

  /** The ways in which an effect can disagree with an action. */
  public enum Kind {
    LOST,
    PARTIAL,
    REPEATED,
    ABORTED,
    EXCESS_COMPENSATION,
    /** The effect of a step that no client requested. */
    UNREQUESTED,
    /** The effect of an indeterminate step, although a competing step took effect. */
    CONFLICT,
    /** An effect that remains although a delete took effect. */
    UNDELETED;

    /** Returns whether the effect occurred more often than it may. */
    public boolean isSurplus() {
      return this != LOST && this != PARTIAL && this != EXCESS_COMPENSATION && this != UNDELETED;
    }
  }

  /** A disagreement of one effect. */
  public record Violation(Kind kind, Effect effect) {
    /** Returns whether this is a surplus that nothing can compensate. */
    public boolean isIrreparable() {
      return kind.isSurplus() && !effect.isCompensated();
    }

    /**
     * Returns whether this is a duplicate that no wait can undo. Any other surplus may be a row
     * that the application has yet to remove, or a state that it has yet to change.
     */
    public boolean isCertain() {
      return kind == Kind.REPEATED && isIrreparable() && effect.observer.rule() != Rule.STATE;
    }

    /** Returns the text of the symptom of a {@linkplain #isCertain certain} violation. */
    public String duplicateSymptom() {
      return new Symptom("repeated-effect", effect.observer.name()).text();
    }

    /** Returns whether the effect is absent although it is required. */
    public boolean isMissing() {
      return kind == Kind.LOST || kind == Kind.PARTIAL;
    }

    /** Returns the name of the action whose effect is wrong. */
    public String action() {
      return effect.action();
    }
  }

  private final List<Effect> effects;

  /** Selects the effects of one kind of action from all observers. */
  public EffectRules(String action, Collection<Declaration> all) {
    effects =
        all.stream()
            .filter(one -> one.rule() != Rule.COMPENSATION && one.subject().equals(action))
            .map(one -> new Effect(one, compensations(one, all)))
            .toList();
  }

  private static List<Declaration> compensations(Declaration effect, Collection<Declaration> all) {
    return all.stream()
        .filter(one -> one.rule() == Rule.COMPENSATION && one.subject().equals(effect.name()))
        .toList();
  }

  /** Returns the effects of this kind of action. */
  public List<Effect> effects() {
    return effects;
  }

  /** Returns an effect that the action has; if possible, one that cannot be undone. */
  Optional<Effect> evidence(Function<Declaration, Range> counts) {
    return effects.stream()
        .filter(effect -> net(effect, counts).least > 0)
        .min(Comparator.comparing(Effect::isCompensated));
  }

  /** Returns the violations of an action, given how often each observer returned its id. */
  public List<Violation> violations(Type outcome, Function<Declaration, Range> counts) {
    var nets = new Range[effects.size()];
    boolean isSomewhere = false;
    for (int i = 0; i < nets.length; i++) {
      nets[i] = net(effects.get(i), counts);
      isSomewhere |= nets[i].least > 0;
    }
    var violations = new ArrayList<Violation>();
    for (int i = 0; i < effects.size(); i++) {
      Effect effect = effects.get(i);
      Range net = nets[i];
      Rule rule = effect.observer.rule();
      boolean isMissing = net.most == 0 && rule != Rule.AT_MOST_ONCE;
      if (net.most < 0) {
        violations.add(new Violation(Kind.EXCESS_COMPENSATION, effect));
      } else if (outcome == Type.FAIL) {
        if (net.least > 0) {
          violations.add(new Violation(Kind.ABORTED, effect));
        }
      } else if (net.least > 1 && rule != Rule.AT_LEAST_ONCE) {
        violations.add(new Violation(Kind.REPEATED, effect));
      } else if (isMissing && (outcome == Type.OK || isSomewhere)) {
        violations.add(new Violation(outcome == Type.OK ? Kind.LOST : Kind.PARTIAL, effect));
      }
    }
    return violations;
  }

  static Range net(Effect effect, Function<Declaration, Range> counts) {
    Range net = counts.apply(effect.observer);
    for (Declaration compensation : effect.compensations) {
      net = net.minus(counts.apply(compensation));
    }
    return net;
  }
}

package dev.ordeal.checkers.actions.internal;

import dev.ordeal.checkers.actions.internal.EffectRules.Effect;
import dev.ordeal.checkers.actions.internal.EffectRules.Kind;
import dev.ordeal.checkers.actions.internal.EffectRules.Range;
import dev.ordeal.checkers.actions.internal.EffectRules.Violation;
import dev.ordeal.history.Op.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decides whether the effects on one entity are those of some path through its flow. The path
 * contains every acknowledged action, and no action that failed or was never requested.
 *
 * <p>A client requests a step only after the action before it was acknowledged. It therefore
 * suffices that each action obeys its {@link EffectRules}, and that no two competing steps took
 * effect. Two acknowledged competitors need no observer, and are not reported here.
 */
public final class FlowRules {
  private final Flows flows;
  private final String flow;
  private final Map<String, EffectRules> byKind = new LinkedHashMap<>();
  private final List<List<String>> competitions = new ArrayList<>();

  /** Selects the effects of one flow from all observers. */
  public FlowRules(Flows flows, String flow, Collection<Declaration> all) {
    this.flows = flows;
    this.flow = flow;
    for (String kind : flows.from(flow)) {
      byKind.put(kind, new EffectRules(kind, all));
      if (flows.next(kind).size() > 1) {
        competitions.add(flows.next(kind));
      }
    }
  }

  /** Returns the effects of one of the flow's actions. */
  public List<Effect> effects(String kind) {
    return rules(kind).effects();
  }

  /** Returns an effect that shows that the entity was created. */
  public Optional<Effect> evidence(Function<Declaration, Range> counts) {
    return rules(flow).evidence(counts);
  }

  /** Returns whether the actions without a known id can have created this many entities. */
  public boolean allows(long created, Entities.Tally unidentified) {
    boolean isVisible = effects(flow).stream().anyMatch(one -> one.observer().rule().isRequired());
    return created <= unidentified.most() && (created >= unidentified.least() || !isVisible);
  }

  private EffectRules rules(String kind) {
    return Objects.requireNonNull(byKind.get(kind));
  }

  /** Returns the violations of an entity, given how often each observer returned its id. */
  public List<Violation> violations(Entity entity, Function<Declaration, Range> counts) {
    var violations = new ArrayList<Violation>();
    byKind.forEach((kind, rules) -> {
      Optional<Type> outcome = entity.outcome(kind);
      for (Violation one : rules.violations(outcome.orElse(Type.FAIL), counts)) {
        boolean isUnrequested = outcome.isEmpty() && one.kind() == Kind.ABORTED;
        violations.add(isUnrequested ? new Violation(Kind.UNREQUESTED, one.effect()) : one);
      }
    });
    for (List<String> steps : competitions) {
      loser(entity, steps, counts)
          .ifPresent(effect -> {
            violations.removeIf(
                one -> one.kind() == Kind.PARTIAL && one.action().equals(effect.action()));
            violations.add(new Violation(Kind.CONFLICT, effect));
          });
    }
    flows.deletion(entity).ifPresent(delete -> applyDelete(delete, counts, violations));
    return violations;
  }

  /**
   * A delete took effect if it was acknowledged, or if any observer shows that. All others must
   * then agree.
   */
  private void applyDelete(
      Action delete, Function<Declaration, Range> counts, List<Violation> violations) {
    var removed =
        byKind.values().stream()
            .flatMap(rules -> rules.effects().stream())
            .filter(effect -> flows.removes(delete.kind(), effect.observer()))
            .toList();
    boolean isGone = violations.removeIf(one -> one.isMissing() && removed.contains(one.effect()));
    EffectRules own = rules(delete.kind());
    boolean isShown = delete.outcome() == Type.OK || own.evidence(counts).isPresent();
    if (isGone || isShown) {
      removed.stream()
          .filter(effect -> EffectRules.net(effect, counts).least() > 0)
          .forEach(effect -> violations.add(new Violation(Kind.UNDELETED, effect)));
    }
    if (isGone && !isShown) {
      own.violations(Type.OK, counts).stream()
          .filter(Violation::isMissing)
          .forEach(one -> violations.add(new Violation(Kind.PARTIAL, one.effect())));
    }
  }

  /** Returns the effect of an indeterminate step that took effect beside a competitor. */
  private Optional<Effect> loser(
      Entity entity, List<String> steps, Function<Declaration, Range> counts) {
    boolean isWon = steps.stream().anyMatch(step -> has(entity, step, Type.OK));
    return steps.stream()
        .filter(step -> has(entity, step, Type.INFO))
        .flatMap(step -> rules(step).evidence(counts).stream())
        .sorted(Comparator.comparing(Effect::isCompensated))
        .skip(isWon ? 0 : 1)
        .findFirst();
  }

  private static boolean has(Entity entity, String step, Type outcome) {
    return entity.outcome(step).equals(Optional.of(outcome));
  }
}

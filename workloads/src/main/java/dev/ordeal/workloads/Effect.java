package dev.ordeal.workloads;

import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.harness.cluster.Node;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * An effect that an action of {@link Actions} must eventually have, such as a row or a charge. Its
 * {@link Observer} returns the action's id once for each occurrence.
 *
 * <table>
 *   <caption>Allowed number of occurrences</caption>
 *   <tr><th>guarantee</th><th>action took effect</th><th>action did not</th></tr>
 *   <tr><td>{@link #exactlyOnce(Observer) exactlyOnce}</td><td>1</td><td>0</td></tr>
 *   <tr><td>{@link #atLeastOnce(Observer) atLeastOnce}</td><td>1 or more</td><td>0</td></tr>
 *   <tr><td>{@link #atMostOnce(Observer) atMostOnce}</td><td>0 or 1</td><td>0</td></tr>
 * </table>
 *
 * <p>An acknowledged action took effect, and a failed one did not. For an indeterminate action,
 * either column is allowed, but the same one for all of its effects.
 */
public final class Effect {
  /** An observer, and its name, which may be empty. */
  record Named(String name, Observer observer) implements Observer {
    Named {
      Objects.requireNonNull(name, "name");
      Objects.requireNonNull(observer, "observer");
    }

    static Named of(Observer observer) {
      return new Named(observer.name(), observer);
    }

    @Override
    public Collection<?> observe(Node node) throws Exception {
      return observer.observe(node);
    }
  }

  final Rule rule;
  final Named source;
  final List<Named> compensations;
  final List<Object> parameters;

  private Effect(Rule rule, Named source, List<Named> compensations) {
    this(rule, source, compensations, List.of());
  }

  Effect(Rule rule, Named source, List<Named> compensations, List<Object> parameters) {
    this.parameters = parameters;
    this.rule = rule;
    this.source = source;
    this.compensations = compensations;
  }

  /** Returns an effect that must occur exactly once. */
  public static Effect exactlyOnce(Observer observer) {
    return exactlyOnce(observer.name(), observer);
  }

  /** Returns an effect that must occur exactly once. The observer needs no address. */
  public static Effect exactlyOnce(Observer.Local observer) {
    return exactlyOnce(observer.name(), observer);
  }

  /** Returns an effect that must occur exactly once. The name appears in reports. */
  public static Effect exactlyOnce(String name, Observer observer) {
    return new Effect(Rule.EXACTLY_ONCE, new Named(name, observer), List.of());
  }

  /**
   * Returns an effect that must occur exactly once. The name appears in reports. The observer needs
   * no address.
   */
  public static Effect exactlyOnce(String name, Observer.Local observer) {
    return exactlyOnce(name, (Observer) observer);
  }

  /** Returns an effect that must occur, and may be repeated. */
  public static Effect atLeastOnce(Observer observer) {
    return atLeastOnce(observer.name(), observer);
  }

  /** Returns an effect that must occur, and may be repeated. The observer needs no address. */
  public static Effect atLeastOnce(Observer.Local observer) {
    return atLeastOnce(observer.name(), observer);
  }

  /** Returns an effect that must occur, and may be repeated. The name appears in reports. */
  public static Effect atLeastOnce(String name, Observer observer) {
    return new Effect(Rule.AT_LEAST_ONCE, new Named(name, observer), List.of());
  }

  /**
   * Returns an effect that must occur, and may be repeated. The name appears in reports. The
   * observer needs no address.
   */
  public static Effect atLeastOnce(String name, Observer.Local observer) {
    return atLeastOnce(name, (Observer) observer);
  }

  /** Returns an effect that may be missing, but must not be repeated. */
  public static Effect atMostOnce(Observer observer) {
    return atMostOnce(observer.name(), observer);
  }

  /**
   * Returns an effect that may be missing, but must not be repeated. The observer needs no address.
   */
  public static Effect atMostOnce(Observer.Local observer) {
    return atMostOnce(observer.name(), observer);
  }

  /**
   * Returns an effect that may be missing, but must not be repeated. The name appears in reports.
   */
  public static Effect atMostOnce(String name, Observer observer) {
    return new Effect(Rule.AT_MOST_ONCE, new Named(name, observer), List.of());
  }

  /**
   * Returns an effect that may be missing, but must not be repeated. The name appears in reports.
   * The observer needs no address.
   */
  public static Effect atMostOnce(String name, Observer.Local observer) {
    return atMostOnce(name, (Observer) observer);
  }

  /**
   * Returns a copy in which each id of the given observer cancels one occurrence, as a refund
   * cancels a charge. The net count must satisfy the guarantee, and must not be negative.
   */
  public Effect compensatedBy(Observer observer) {
    return compensatedBy(observer.name(), observer);
  }

  /**
   * Returns a copy in which each id of the given observer cancels one occurrence, as a refund
   * cancels a charge. The net count must satisfy the guarantee, and must not be negative. The
   * observer needs no address.
   */
  public Effect compensatedBy(Observer.Local observer) {
    return compensatedBy(observer.name(), observer);
  }

  /**
   * Returns a copy in which each id of the given observer cancels one occurrence, as a refund
   * cancels a charge. The net count must satisfy the guarantee, and must not be negative. The name
   * appears in reports.
   */
  public Effect compensatedBy(String name, Observer observer) {
    var all = Stream.concat(compensations.stream(), Stream.of(new Named(name, observer)));
    return new Effect(rule, source, all.toList(), parameters);
  }

  /**
   * Returns a copy in which each id of the given observer cancels one occurrence, as a refund
   * cancels a charge. The net count must satisfy the guarantee, and must not be negative. The name
   * appears in reports. The observer needs no address.
   */
  public Effect compensatedBy(String name, Observer.Local observer) {
    return compensatedBy(name, (Observer) observer);
  }

  /**
   * Returns a copy that must remain after a step {@linkplain Actions#deletes deletes} the entity,
   * as an event or a mail does.
   */
  public Effect permanent() {
    return new Effect(rule, source, compensations, Declaration.PERMANENT);
  }
}

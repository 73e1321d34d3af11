package dev.ordeal.workloads;

import dev.ordeal.checkers.actions.ActionCheckers;
import dev.ordeal.checkers.actions.internal.shared.Declaration;
import dev.ordeal.checkers.actions.internal.shared.Rule;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.client.http.HttpCall;
import dev.ordeal.harness.client.http.HttpSession;
import dev.ordeal.history.internal.shared.Observers;
import dev.ordeal.workloads.Effect.Named;
import dev.ordeal.workloads.internal.actions.ActionConnector;
import dev.ordeal.workloads.internal.actions.ActionKind;
import dev.ordeal.workloads.internal.actions.Baseline;
import dev.ordeal.workloads.internal.actions.Settling;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A workload that checks the business invariants of an application. Clients perform actions with
 * unique ids, and {@linkplain Observer observers} read their effects, bypassing the faults.
 *
 * <pre>{@code
 * Actions.of("order", (http, id) -> http.post("/orders/" + id))
 *     .always(sql.noRows("select sku from stock where units < 0"))
 *     .eventually(exactlyOnce(stub::charges), exactlyOnce(sql.ids("select id from shipments")))
 * }</pre>
 *
 * <p>An acknowledged action must eventually have all of its {@linkplain Effect effects}, a failed
 * one none, and an indeterminate one all or none. After the final heal, every kind of action must
 * succeed again. Instances are immutable.
 */
public final class Actions implements Workload.Builder {
  private static final double RATE = 50;
  private static final Duration HTTP_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration OBSERVER_TIMEOUT = Duration.ofSeconds(5);

  /** Creates the HTTP request of an action. */
  @FunctionalInterface
  public interface Request {
    /** Returns the request for the action with this id, without sending it. */
    HttpCall create(HttpSession http, long id) throws Exception;
  }

  private record Kind(ActionKind action, List<Effect> effects) {}

  private record Invariant(Rule rule, Named source) {}

  private final List<Kind> kinds;
  private final List<Invariant> invariants;
  private final Optional<Duration> observerTimeout;
  private final Optional<Duration> quietPeriod;

  private Actions(
      List<Kind> kinds,
      List<Invariant> invariants,
      Optional<Duration> observerTimeout,
      Optional<Duration> quietPeriod) {
    this.kinds = kinds;
    this.invariants = invariants;
    this.observerTimeout = observerTimeout;
    this.quietPeriod = quietPeriod;
  }

  /**
   * Returns a workload with one kind of action, which is an HTTP request with a timeout of 3 s. A
   * 2xx status acknowledges the action. A 4xx status other than 408, or a refused connection, means
   * that it failed. After a 5xx status or a timeout it is indeterminate.
   */
  public static Actions of(String name, Request request) {
    return of(name, Http.within(HTTP_TIMEOUT), request);
  }

  /**
   * Returns a workload with one kind of HTTP action, with the given timeout, headers and statuses.
   */
  public static Actions of(String name, Http http, Request request) {
    Objects.requireNonNull(request, "request");
    return of(
        name,
        http.connector(
            session ->
                op -> {
                  long id = (Long) Objects.requireNonNull(op.value());
                  // Even a GET may have effects here, so its timeout must be indeterminate.
                  return request.create(session, id).changing().complete(op);
                }));
  }

  /**
   * Returns a workload with one kind of action, which any client performs. The client receives
   * operations whose function is {@code name} and whose value is the id, a {@code Long}.
   *
   * @throws IllegalArgumentException if the name is blank or begins with {@code observe:}
   */
  public static Actions of(String name, Client.Connector connector) {
    if (name.isBlank() || Observers.isObservation(name)) {
      throw new IllegalArgumentException(
          "name must not be blank or begin with " + Observers.PREFIX + ", but was '" + name + "'");
    }
    var action = new ActionKind(name, Objects.requireNonNull(connector, "connector"), RATE);
    return new Actions(
        List.of(new Kind(action, List.of())), List.of(), Optional.empty(), Optional.empty());
  }

  /**
   * Returns a workload that also performs the actions of another. Each kind keeps its effects and
   * its rate, and the invariants of both apply.
   *
   * @throws IllegalArgumentException if both have an action of the same name
   */
  public Actions and(Actions other) {
    var all = joined(kinds, other.kinds);
    var names = all.stream().map(kind -> kind.action.name()).toList();
    if (Set.copyOf(names).size() < names.size()) {
      throw new IllegalArgumentException("the names of actions must differ, but were " + names);
    }
    return new Actions(
        all,
        joined(invariants, other.invariants),
        observerTimeout.or(() -> other.observerTimeout),
        quietPeriod.or(() -> other.quietPeriod));
  }

  /**
   * Returns a copy in which the action must eventually have these effects.
   *
   * @throws IllegalStateException if this workload has several kinds of action
   */
  public Actions eventually(Effect... effects) {
    if (kinds.size() > 1) {
      throw new IllegalStateException(
          "effects belong to one kind of action: call eventually(...) on each kind before"
              + " and(...)");
    }
    var kind = new Kind(kinds.get(0).action, joined(kinds.get(0).effects, List.of(effects)));
    return new Actions(List.of(kind), invariants, observerTimeout, quietPeriod);
  }

  /**
   * Returns a copy with an invariant that must hold within the recovery time after the final heal.
   * The observer returns the offending items.
   */
  public Actions eventually(Observer observer) {
    return eventually(observer.name(), observer);
  }

  /**
   * Returns a copy with an invariant that must hold within the recovery time after the final heal.
   * The observer returns the offending items. The observer needs no address.
   */
  public Actions eventually(Observer.Local observer) {
    return eventually(observer.name(), observer);
  }

  /**
   * Returns a copy with an invariant that must hold within the recovery time after the final heal.
   * The observer returns the offending items. The name appears in reports.
   */
  public Actions eventually(String name, Observer observer) {
    return with(new Invariant(Rule.EVENTUALLY, new Named(name, observer)));
  }

  /**
   * Returns a copy with an invariant that must hold within the recovery time after the final heal.
   * The observer returns the offending items. The name appears in reports. The observer needs no
   * address.
   */
  public Actions eventually(String name, Observer.Local observer) {
    return eventually(name, (Observer) observer);
  }

  /**
   * Returns a copy with an invariant that is sampled during the run and at its end. The observer
   * returns the offending items, and must read them atomically.
   */
  public Actions always(Observer observer) {
    return always(observer.name(), observer);
  }

  /**
   * Returns a copy with an invariant that is sampled during the run and at its end. The observer
   * returns the offending items, and must read them atomically. The observer needs no address.
   */
  public Actions always(Observer.Local observer) {
    return always(observer.name(), observer);
  }

  /**
   * Returns a copy with an invariant that is sampled during the run and at its end. The observer
   * returns the offending items, and must read them atomically. The name appears in reports.
   */
  public Actions always(String name, Observer observer) {
    return with(new Invariant(Rule.ALWAYS, new Named(name, observer)));
  }

  /**
   * Returns a copy with an invariant that is sampled during the run and at its end. The observer
   * returns the offending items, and must read them atomically. The name appears in reports. The
   * observer needs no address.
   */
  public Actions always(String name, Observer.Local observer) {
    return always(name, (Observer) observer);
  }

  private Actions with(Invariant invariant) {
    return new Actions(kinds, joined(invariants, List.of(invariant)), observerTimeout, quietPeriod);
  }

  /**
   * Returns a copy that begins this many actions per second, of each kind that it has so far. The
   * default is 50.
   *
   * @throws IllegalArgumentException if the rate is not from 0.001 to 1,000,000
   */
  public Actions rate(double perSecond) {
    if (!(perSecond >= 1e-3 && perSecond <= 1e6)) {
      throw new IllegalArgumentException(
          "perSecond must be from 0.001 to 1,000,000, but was " + perSecond);
    }
    var all = kinds.stream().map(kind -> new Kind(kind.action.at(perSecond), kind.effects));
    return new Actions(all.toList(), invariants, observerTimeout, quietPeriod);
  }

  /**
   * Returns a copy that abandons an observation after this time. The default is 5 s.
   *
   * @throws IllegalArgumentException if the timeout is not positive
   */
  public Actions observerTimeout(Duration timeout) {
    return new Actions(kinds, invariants, positive("timeout", timeout), quietPeriod);
  }

  /**
   * Returns a copy whose final phase ends only when the effects have been correct and unchanged for
   * this long. If the recovery time is over first, the run is inconclusive. Choose more than the
   * application's longest retry delay, or a late duplicate is missed. The default is a quarter of
   * the recovery time, or as much of that as is left.
   *
   * @throws IllegalArgumentException if the period is not positive
   */
  public Actions quietPeriod(Duration period) {
    return new Actions(kinds, invariants, observerTimeout, positive("period", period));
  }

  /**
   * Returns the workload.
   *
   * @throws IllegalStateException if there is neither an effect nor an invariant
   */
  @Override
  public Workload workload() {
    var observers = new LinkedHashMap<Declaration, ActionConnector.Source>();
    for (Kind kind : kinds) {
      for (Effect effect : kind.effects) {
        String name = declare(observers, effect.source, effect.rule, kind.action.name());
        effect.compensations.forEach(one -> declare(observers, one, Rule.COMPENSATION, name));
      }
    }
    invariants.forEach(one -> declare(observers, one.source, one.rule, ""));
    if (observers.isEmpty()) {
      throw new IllegalStateException(
          "the workload has nothing to check: add eventually(...) or always(...)");
    }
    var actions = kinds.stream().map(Kind::action).toList();
    var declared = List.copyOf(observers.keySet());
    return new Workload(
        "actions",
        new ActionConnector(actions, observers, observerTimeout.orElse(OBSERVER_TIMEOUT)),
        Baseline.before(actions, declared),
        Settling.of(actions, declared, quietPeriod),
        "actions",
        ActionCheckers.actions());
  }

  /** Adds an observer under a unique name, and returns that name. */
  private static String declare(
      Map<Declaration, ActionConnector.Source> all, Named source, Rule rule, String subject) {
    String fallback =
        rule.isInvariant() ? "invariant" : rule == Rule.COMPENSATION ? "compensation" : "effect";
    String wanted = source.name().isBlank() ? fallback : source.name();
    var taken = all.keySet().stream().map(Declaration::name).toList();
    String name = wanted;
    for (int number = 2; taken.contains(name); number++) {
      name = wanted + "-" + number;
    }
    all.put(new Declaration(name, rule, subject), source.observer()::observe);
    return name;
  }

  private static Optional<Duration> positive(String name, Duration time) {
    if (time.isNegative() || time.isZero()) {
      throw new IllegalArgumentException(name + " must be positive, but was " + time);
    }
    return Optional.of(time);
  }

  private static <T> List<T> joined(List<T> some, List<T> more) {
    return Stream.concat(some.stream(), more.stream()).toList();
  }
}

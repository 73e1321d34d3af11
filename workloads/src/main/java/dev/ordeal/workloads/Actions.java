package dev.ordeal.workloads;

import dev.ordeal.checkers.actions.ActionCheckers;
import dev.ordeal.checkers.actions.internal.Flows;
import dev.ordeal.checkers.actions.internal.Flows.Trait;
import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.names.NamePattern;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.client.http.HttpCall;
import dev.ordeal.harness.client.http.HttpSession;
import dev.ordeal.harness.internal.interpreter.ClientContractException;
import dev.ordeal.workloads.Effect.Named;
import dev.ordeal.workloads.internal.actions.ActionConnector;
import dev.ordeal.workloads.internal.actions.ActionKind;
import dev.ordeal.workloads.internal.actions.Baseline;
import dev.ordeal.workloads.internal.actions.HttpAction;
import dev.ordeal.workloads.internal.actions.ObserverResults;
import dev.ordeal.workloads.internal.actions.Settling;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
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
 *
 * <p>The server may {@linkplain #generatesId(String) generate the id}, further {@linkplain #then
 * steps} may follow on the same entity, and clients repeat actions that are {@link #idempotent}.
 */
public final class Actions implements Workload.Builder {
  private static final double RATE = 50;
  private static final Duration HTTP_TIMEOUT = Duration.ofSeconds(3);

  /** Creates the HTTP request of an action. */
  @FunctionalInterface
  public interface Request {
    /** Returns the request for the action with this id, without sending it. */
    HttpCall create(HttpSession http, long id) throws Exception;
  }

  /** Creates the HTTP request of a step. */
  @FunctionalInterface
  public interface StepRequest {
    /** Returns the request for the entity with this id, a {@code Long} or a {@code String}. */
    HttpCall create(HttpSession http, Object id) throws Exception;
  }

  private record Kind(ActionKind action, List<Effect> effects) {}

  private record Invariant(Rule rule, Named source, List<Object> parameters) {}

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
        name, new HttpAction(http, (session, id) -> request.create(session, number(name, id))));
  }

  private static long number(String action, Object id) {
    if (ObservedIds.normalized(id) instanceof Long number
        && number.toString().equals(id.toString())) {
      return number;
    }
    throw new ClientContractException(
        "the id %s is not a long: create the step %s with Actions.step".formatted(id, action));
  }

  /**
   * Returns an HTTP action for {@link #then} or {@link #thenOneOf}, whose id may be a text, such as
   * a generated UUID. Its timeout and statuses are those of {@link #of(String, Request)}.
   */
  public static Actions step(String name, StepRequest request) {
    return step(name, Http.within(HTTP_TIMEOUT), request);
  }

  /**
   * Returns an HTTP action whose id may be a text, with the given timeout, headers and statuses.
   */
  public static Actions step(String name, Http http, StepRequest request) {
    return of(name, new HttpAction(http, Objects.requireNonNull(request, "request")::create));
  }

  /**
   * Returns a workload with one kind of action, which any client performs. The client receives
   * operations whose function is {@code name} and whose value is the id, a {@code Long}. A step
   * receives the id of its entity, which is a {@code String} if the server generated a text.
   *
   * @throws IllegalArgumentException if the name is blank or begins with {@code observe:}
   */
  public static Actions of(String name, Client.Connector connector) {
    if (name.isBlank() || Observers.isObservation(name)) {
      throw new IllegalArgumentException(
          "name must not be blank or begin with " + Observers.PREFIX + ", but was '" + name + "'");
    }
    var action =
        new ActionKind(
            Flows.Kind.plain(name), Objects.requireNonNull(connector, "connector"), RATE, true);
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
    Kind kind = only("effects belong");
    return with(List.of(new Kind(kind.action, joined(kind.effects, List.of(effects)))));
  }

  private Kind only(String what) {
    if (kinds.size() > 1) {
      throw new IllegalStateException(
          what
              + " to one kind of action: declare that on each kind before and(...), then(...) or"
              + " thenOneOf(...)");
    }
    return kinds.get(0);
  }

  private Actions with(List<Kind> changed) {
    return new Actions(changed, invariants, observerTimeout, quietPeriod);
  }

  private Actions withEach(UnaryOperator<ActionKind> change) {
    return with(
        kinds.stream().map(kind -> new Kind(change.apply(kind.action), kind.effects)).toList());
  }

  /**
   * Returns a copy in which the server generates the entity's id. A client returns it as {@code
   * op.ok(id)}, and an HTTP response as its whole body. See {@link #generatesId(String)}.
   *
   * @throws IllegalStateException if this workload has several kinds of action
   */
  public Actions generatesId() {
    return generatesId("");
  }

  /**
   * Returns a copy in which the server generates the entity's id. Steps receive that id, and the
   * observers of effects return it. If a response is lost, the action is {@linkplain #matchedBy
   * matched} by a field of its request. Without that, such a run is inconclusive.
   *
   * @param field a field of the JSON response, a JSON Pointer, or a header such as {@code
   *     Location}, whose last path segment is the id
   * @throws IllegalStateException if this workload has several kinds of action, or if a field is
   *     named although the action is not an HTTP request
   */
  public Actions generatesId(String field) {
    Client.Connector clients = only("a generated id belongs").action.connector();
    if (clients instanceof HttpAction http) {
      return withEach(action -> action.through(http.readingId(field)).with(Trait.GENERATES_ID));
    } else if (field.isEmpty()) {
      return withEach(action -> action.with(Trait.GENERATES_ID));
    }
    throw new IllegalStateException(
        "only an HTTP response has the field "
            + field
            + ": call generatesId(), and make the client return op.ok(id)");
  }

  /**
   * Returns a copy that finds the generated id of an action even if its response was lost. The
   * observer returns one row for each entity: the generated id, and a field in which the request
   * put the action's id, such as {@code customer-100001}. That row is also an exactly-once effect.
   *
   * <p>The row must have the id that the client received. For rows without the id of an action, see
   * {@link #otherWriters}. The observers of effects may return either id.
   *
   * @throws IllegalStateException unless this is one action that {@linkplain #generatesId generates
   *     its id}
   */
  public Actions matchedBy(Observer entities) {
    if (!only("matchedBy(...) belongs").action.role().generatesId()) {
      throw new IllegalStateException(
          "matchedBy(...) matches generated ids: call generatesId(...) first");
    }
    return eventually(new Effect(Rule.IDENTITY, Named.of(entities), List.of(), List.of()));
  }

  /**
   * Returns a copy in which all actions and steps so far are idempotent. Clients repeat them after
   * an indeterminate result, and also send some again after an acknowledgement or twice at once, to
   * any node. All attempts together must have the effects of one. The request must depend only on
   * the id, except for {@link HttpCall#idempotencyKey()}.
   *
   * <p>Clients repeat a request up to nine times, with a backoff from 0.1 s, until a response
   * decides it. They send one in eight requests twice at once, and as many again after the
   * acknowledgement. The action is acknowledged if any attempt was, and failed if all did.
   */
  public Actions idempotent() {
    return withEach(action -> action.with(Trait.IDEMPOTENT));
  }

  /**
   * Returns a copy of this step that deletes its entity. An acknowledged delete must remove every
   * effect of the earlier actions for good, except the {@linkplain Effect#permanent permanent}
   * ones. A failed delete must remove none, and an indeterminate one all or none.
   *
   * <p>Clients delete half of the entities. A server may reuse their ids if the flow has {@link
   * #matchedBy}.
   *
   * @throws IllegalStateException if this workload has several kinds of action
   */
  public Actions deletes() {
    only("deletes() belongs");
    return withEach(action -> action.with(Trait.DELETES));
  }

  /**
   * Returns a copy that ignores all rows without the id of an action, in the effects of all flows
   * so far. By default, such a row must not appear or vanish after the first fault, unless it does
   * so in a fault-free control too. Prefer {@link #otherWriters(String, String...)}, which keeps
   * all other rows checked.
   */
  public Actions otherWriters() {
    return withEach(action -> action.with(Trait.OTHER_WRITERS));
  }

  /**
   * Returns a copy that ignores the rows of other writers, in the effects of all flows so far. A
   * pattern matches a whole id, or the second column of {@link #matchedBy}. In a pattern, {@code *}
   * stands for any text, as in {@code heartbeat-*}. The pattern {@code null} matches a missing or
   * empty id. The rows of actions are never ignored.
   *
   * @throws IllegalArgumentException if a pattern is blank
   */
  public Actions otherWriters(String pattern, String... more) {
    var texts = joined(List.of(pattern), List.of(more));
    if (texts.stream().anyMatch(String::isBlank)) {
      throw new IllegalArgumentException(
          "a pattern must not be blank: write \"null\" for an empty id");
    }
    return withEach(action -> action.withOtherRows(texts.stream().map(NamePattern::new).toList()));
  }

  /**
   * Returns a copy in which each entity's row must eventually have the content that its first
   * action sent. Only an effect requires that the row exists.
   *
   * @param rows returns the id, generated or not, and then one or more columns that no step changes
   * @param sent returns the content for an action's id: a value, a {@code List} with one for each
   *     column, or a {@code Map} or record whose entries a JSON object must contain. Numbers are
   *     compared by value, times by their instant, and other values as text. An omitted field
   *     equals zero, false or empty only if the server omitted that value in that field before a
   *     fault, and has never returned it. A stored null never equals zero, false or an empty
   *     string.
   * @throws IllegalArgumentException unless this is one flow
   */
  public Actions stores(Observer rows, LongFunction<?> sent) {
    requireOneFlow("a workload with stores(...)");
    var content =
        new Guarantees.Content(names().get(0), rows, Objects.requireNonNull(sent, "sent"));
    String name = rows.name().isBlank() ? "" : rows.name() + "-content";
    return with(new Invariant(Rule.CONTENT, new Named(name, content), List.of()));
  }

  /**
   * Returns a copy in which clients request a further step on most entities, once the last action
   * so far is acknowledged. The step receives the entity's id, and has its own outcome and effects.
   *
   * <p>A step is requested at once, or up to 0.5 s later. Clients leave one in eight entities as it
   * is. A step that no client requested must have no effect.
   *
   * @throws IllegalStateException if this workload has no single last action
   * @throws IllegalArgumentException if the step generates an id, or combines several flows
   */
  public Actions then(Actions step) {
    return thenOneOf(step);
  }

  /**
   * Returns a copy with competing steps, of which at most one may take effect on an entity. Clients
   * often request two of them at once. The server must reject the loser. See {@link #then}.
   *
   * <p>For half of the entities that get a step, clients request two, mostly at the same instant.
   *
   * @throws IllegalStateException if this workload has no single last action
   * @throws IllegalArgumentException if there is no step, or if one generates an id or combines
   *     several flows
   */
  public Actions thenOneOf(Actions... steps) {
    Flows flows = flows();
    var ends = names().stream().filter(name -> flows.next(name).isEmpty()).toList();
    if (ends.size() > 1) {
      throw new IllegalStateException(
          ("a step must follow one action, but could follow any of %s: call"
                  + " then(...) on that action first")
              .formatted(ends));
    } else if (kinds.stream()
        .flatMap(kind -> kind.effects.stream())
        .anyMatch(one -> one.rule == Rule.STATE)) {
      throw new IllegalStateException(
          "states(...) must name the state of every step: call it after the last step");
    } else if (steps.length == 0) {
      throw new IllegalArgumentException("steps must not be empty");
    }
    Actions all = this;
    for (Actions step : steps) {
      step.requireOneFlow("a step");
      if (step.kinds.get(0).action.role().generatesId()) {
        throw new IllegalArgumentException(
            "only the first action of a flow may generate an id, but the step %s does"
                .formatted(step.names().get(0)));
      }
      all = all.and(step.withEach(one -> one.role().isRoot() ? one.after(ends.get(0)) : one));
    }
    return all;
  }

  /**
   * Returns a copy in which each entity must end in the state of its last action that took effect.
   *
   * <p>Other states are allowed until the end. The flow {@code book.thenOneOf(pay.then(ship),
   * cancel)} has the states of book, pay, ship and cancel, in this order.
   *
   * @param entities returns one row for each entity: its id and its state
   * @param states the state that each action and step leads to, in the order of their declaration.
   *     A step that {@link #deletes} has none.
   * @throws IllegalArgumentException unless this is one flow, and each of its actions has a state
   *     of its own
   */
  public Actions states(Observer entities, String... states) {
    requireOneFlow("a workload with states(...)");
    var names = names().stream().filter(name -> !flows().kind(name).deletes()).toList();
    var values = distinct("states", states);
    if (states.length != names.size()) {
      throw new IllegalArgumentException(
          "states must have one state for each of %s, but were %s".formatted(names, values));
    }
    String prefix = entities.name().isBlank() ? "state" : entities.name();
    var changed = new ArrayList<Kind>();
    for (Kind kind : kinds) {
      var reached =
          flows().from(kind.action.name()).stream()
              .filter(names::contains)
              .map(name -> values.get(names.indexOf(name)))
              .toList();
      if (reached.isEmpty()) {
        changed.add(kind);
        continue;
      }
      var source = new Named(prefix + "-" + reached.get(0), entities);
      changed.add(
          new Kind(
              kind.action,
              joined(kind.effects, List.of(new Effect(Rule.STATE, source, List.of(), reached)))));
    }
    return with(changed);
  }

  private static List<Object> distinct(String parameter, String... names) {
    var values = Stream.of(names).map(ObservedIds::normalized).toList();
    if (Set.copyOf(values).size() < values.size()) {
      throw new IllegalArgumentException(parameter + " must differ, but were " + values);
    }
    return values;
  }

  private void requireOneFlow(String what) {
    if (kinds.stream().filter(kind -> kind.action.role().isRoot()).count() > 1) {
      throw new IllegalArgumentException(
          "%s must be one flow, but %s were combined with and(...)".formatted(what, names()));
    }
  }

  private List<String> names() {
    return kinds.stream().map(kind -> kind.action.name()).toList();
  }

  private Flows flows() {
    return ActionKind.flows(kinds.stream().map(Kind::action).toList());
  }

  /**
   * Returns a copy in which two views, such as a table and its read model, must have the same rows
   * within the recovery time after the final heal. The order of the rows does not matter.
   */
  public Actions agree(Observer first, Observer second) {
    boolean isNamed = !first.name().isBlank() && !second.name().isBlank();
    Observer both = node -> ObserverResults.views(first.observe(node), second.observe(node));
    return with(
        new Invariant(
            Rule.AGREEMENT,
            new Named(isNamed ? first.name() + "/" + second.name() : "", both),
            List.of()));
  }

  /**
   * Returns a copy in which the events of each key must arrive in order. Only the first copy of an
   * event counts, so duplicates and replays are allowed.
   *
   * @param events returns one row for each event, in the order of arrival: its key, and a number
   *     such as a version, or a name
   * @param names the names in their correct order, unless the events are numbered; other events are
   *     ignored
   * @throws IllegalArgumentException if there is only one name, or a name occurs twice
   */
  public Actions inOrder(Observer events, String... names) {
    if (names.length == 1) {
      throw new IllegalArgumentException(
          "names must have at least two events, but had only " + names[0]);
    }
    return with(new Invariant(Rule.ORDER, Named.of(events), distinct("names", names)));
  }

  /**
   * Returns a copy in which a job must keep running after the final heal, and must never overlap
   * itself.
   *
   * @param runs returns one row for each run: its start and its end, as numbers or timestamps of
   *     one clock. The end of an unfinished run is null. With only a start, overlaps are not
   *     checked.
   * @param period the longest regular time from the end of one run to the end of the next
   * @throws IllegalArgumentException if the period is not positive
   */
  public Actions recurring(Observer runs, Duration period) {
    long millis = positive("period", period).orElseThrow().toMillis();
    return with(new Invariant(Rule.RECURRENCE, Named.of(runs), List.of(millis)));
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
    return with(new Invariant(Rule.EVENTUALLY, new Named(name, observer), List.of()));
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
   *
   * <p>It is sampled about four times per second under load.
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
    return with(new Invariant(Rule.ALWAYS, new Named(name, observer), List.of()));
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
   * default is 50, or less while responses take over a second or observations are slow. Steps
   * follow the first action of their flow, so they have no rate of their own.
   *
   * <p>The trial's concurrency limits how many actions are in flight.
   *
   * @throws IllegalArgumentException if the rate is not from 0.001 to 1,000,000
   */
  public Actions rate(double perSecond) {
    if (!(perSecond >= 1e-3 && perSecond <= 1e6)) {
      throw new IllegalArgumentException(
          "perSecond must be from 0.001 to 1,000,000, but was " + perSecond);
    }
    return withEach(action -> action.at(perSecond));
  }

  /**
   * Returns a copy that abandons an observation after this time. The default is 5 s, and up to 20 s
   * on a busy machine. One of {@link HttpJson} gets up to twelve times as long while responses keep
   * arriving.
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
   * <p>A recovery time that you set must cover both the time to settle and this period.
   *
   * @throws IllegalArgumentException if the period is not positive
   */
  public Actions quietPeriod(Duration period) {
    return new Actions(kinds, invariants, observerTimeout, positive("period", period));
  }

  /**
   * Returns the workload.
   *
   * <p>Every observer runs before the first action. The run ends there as inconclusive if an
   * observer keeps failing for 3 s, or if an {@code always} invariant is already violated.
   *
   * <p>Required effects, views, events and jobs are sampled throughout the load, at least 2 s apart
   * once their period is known. If the newest action lacks an effect, the default final phase waits
   * for two periods, or for 150 s if the load did not show the period. After a passed check between
   * faults, twice the length of the first check replaces both. If new actions get an effect that an
   * old one lacks, the workload sends twice as many actions as the load had, up to 128. If some of
   * those in the second half lack it too, a part of the consumers has stalled, such as that of one
   * partition. A share that is missing from the start is a loss. The <em>second half</em> is half a
   * recovery time before the final deadline.
   *
   * <p>A mismatch is an anomaly only if it has lasted long enough:
   *
   * <ul>
   *   <li>For the second half: {@code lost-effect}, {@code partial-effect}, {@code stalled-effect},
   *       {@code lost-delete}, {@code wrong-content}, {@code unexplained-effect}, {@code lost-row},
   *       {@code excess-compensation}, {@code divergent-views}, {@code invariant-not-restored} and
   *       {@code no-progress}, from which a standby is exempt. {@code stalled-job} also needs two
   *       periods, and an invariant one and the same item. An action of the final phase gets as
   *       much time as those of the load, if need be beyond the deadline.
   *   <li>For the stability period, or with a compensation for the second half: {@code
   *       repeated-effect}, {@code aborted-effect}, {@code unrequested-effect}, {@code
   *       surplus-effect} and {@code conflicting-steps}. Two ids for one action are a {@code
   *       repeated-effect}.
   *   <li>As for the missing or surplus effect: {@code wrong-state}.
   *   <li>For one sample: {@code invariant-violation}, {@code reordered-events} and {@code
   *       overlapping-runs}. Events and runs from before the first action are ignored.
   *   <li>No time: {@code duplicate-id}, and {@code conflicting-steps} if both were acknowledged.
   * </ul>
   *
   * <p>A certain violation ends the phase: a duplicate without a compensation, and the anomalies of
   * the last two items. Any other surplus ends it after the recovery time. Effects that are only
   * missing are then not reported, unless the trial accepts an anomaly of that experiment.
   *
   * <p>The run is inconclusive in these cases:
   *
   * <ul>
   *   <li>A mismatch has not lasted long enough, or the application was still working off a backlog
   *       at the end.
   *   <li>An action of the final phase still lacks an effect, but has not had all its time.
   *   <li>The recovery time ended before the {@link #quietPeriod} that was set.
   *   <li>A kind of action never succeeded, or was only rejected after the final heal.
   *   <li>An observer stopped working before the end, or an {@code always} observer failed in half
   *       of its samples under load while actions succeeded ({@code observer-failed}).
   *   <li>An observer seems to return only a part of its rows ({@code observer-failed}): a query
   *       has reached its {@code LIMIT}, new rows displace those of this run, a view or a log
   *       stopped changing long before the load ended, or an {@code atMostOnce} observer shows only
   *       early or only late actions, or fewer than two.
   *   <li>An effect is missing from an observer that has not shown both the first and the latest
   *       action without faults, or from an HTTP list that may be cut off ({@code
   *       observer-failed}).
   *   <li>An observer returned a {@code Set} where duplicates or the order matter.
   *   <li>The observer of an effect never returned the id of any action. A compensation that never
   *       occurs is fine.
   *   <li>An observer cannot show whether deletes work, as when it still returns all entities that
   *       were deleted ({@code observer-mismatch}).
   *   <li>Rows of no action appeared or vanished, and a fault-free control can neither excuse them
   *       nor rule out {@link #otherWriters other writers} ({@code foreign-rows}).
   *   <li>An entity has a generated id that no response had, and the flow lacks {@link #matchedBy}
   *       ({@code unmatched-ids}).
   *   <li>The server generated an id that an observer had before the first action, as when the
   *       database was reset but not the topic.
   *   <li>Two views never had a new row in common, a job never finished a new run, a state never
   *       appeared or occurs only after other actions than its own, or an effect is missing after
   *       every instance of a step ({@code observer-mismatch}).
   *   <li>An effect's consumer delivered at most one batch before the final heal, and the rest
   *       later ({@code fault-too-weak}).
   *   <li>An effect, a job, or the success of an action stalled under load until a fault restarted
   *       a node ({@code recovered-by-restart}). Such a stall lasts for half of the recovery time
   *       without a fault, and more than twice as long as any pause that ended by itself.
   *   <li>A frequent {@code atMostOnce} effect followed none of the last actions after the faults
   *       ({@code node-not-recovered}). An effect is frequent if ten acknowledged actions in a row
   *       had it, or at least ten in all and a third of those up to the last one that had it. A
   *       dead consumer goes unnoticed if its effect is rarer, or if other consumers still produce
   *       it.
   *   <li>After the final heal, no two runs of a job came within two of its periods ({@code
   *       still-recovering}).
   *   <li>A guarantee was not exercised ({@code nothing-to-check}): no idempotent action was
   *       repeated, no steps competed, no key had two events, or an event that {@link #inOrder}
   *       names never appeared.
   *   <li>Under {@code Plan.everything} or {@code Plan.dependenciesOf}, the workload has only
   *       invariants, and no action failed or waited during an outage ({@code nothing-to-check}).
   * </ul>
   *
   * @throws IllegalStateException if there is neither an effect nor an invariant, if a delete is
   *     not a last step or has no effect to remove, or if generated ids have other writers but no
   *     {@link #matchedBy}
   */
  @Override
  public Workload workload() {
    var guarantees = new Guarantees(flows());
    kinds.forEach(kind -> kind.effects.forEach(one -> guarantees.add(one, kind.action.name())));
    invariants.forEach(one -> guarantees.add(one.source, one.rule, "", one.parameters));
    var observers = guarantees.observers();
    var actions = kinds.stream().map(Kind::action).toList();
    var declared = List.copyOf(observers.keySet());
    return new Workload(
        "actions",
        new ActionConnector(actions, observers, observerTimeout),
        Baseline.before(actions, declared),
        Settling.of(actions, declared, quietPeriod),
        "actions",
        ActionCheckers.actions());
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

package dev.ordeal.checkers.actions.internal;

import dev.ordeal.checkers.actions.internal.Action.Attempt;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Groups the attempts of clients into actions and entities, and translates the ids that the server
 * generated into those of the actions. Both the checker and the final phase use it.
 *
 * <p>A generated id belongs to the action whose response had it, or else to the action that its
 * {@linkplain Rule#IDENTITY identity} row names. If that row names no action, the id is foreign.
 * Any other new id is an entity whose first action is unknown. A server may reuse the id of a
 * deleted entity, which then belongs to the latest.
 */
public final class Entities {

  /** A generated id that is not known to belong to an action. */
  public record Unmatched(String flow, Object id) {}

  private final Flows flows;
  private final Collection<Declaration> observers;
  private final Map<Object, Entity> entities = new LinkedHashMap<>();
  private final List<Action> actions = new ArrayList<>();
  private final List<Attempt> strays = new ArrayList<>();
  private final Map<Unmatched, Object> owners = new HashMap<>();

  /**
   * In flows with deletes, the actions that received each id, by the position of their response.
   */
  private final Map<Unmatched, NavigableMap<Integer, Object>> holders = new HashMap<>();

  private final Set<Unmatched> reused = new HashSet<>();
  private final Set<Unmatched> foreign = new HashSet<>();
  private final Set<Object> preexisting = new HashSet<>();
  private final Map<String, Tally> unidentified = new HashMap<>();

  /** How many actions without a known id must have created an entity, and how many may have. */
  public record Tally(int least, int most) {}

  /**
   * Reads a run.
   *
   * @param attempts all attempts, of which a step comes after the acknowledgement that it follows
   * @param baseline the result of each observer from before the first action, if it has one
   * @param latest the latest result of each observer, if it has one
   */
  public Entities(
      Flows flows,
      Collection<Declaration> observers,
      List<Attempt> attempts,
      Map<Declaration, Op> baseline,
      Map<Declaration, Op> latest) {
    this.flows = flows;
    this.observers = observers;
    var grouped = new LinkedHashMap<List<Object>, List<Attempt>>();
    for (Attempt attempt : attempts) {
      place(attempt)
          .ifPresentOrElse(
              id ->
                  grouped
                      .computeIfAbsent(List.of(id, attempt.kind()), any -> new ArrayList<>())
                      .add(attempt),
              () -> strays.add(attempt));
    }
    grouped.forEach((key, some) -> add(Action.of(key.get(0), some)));
    holders.forEach((id, all) -> all.values().forEach(owner -> own(id.flow, id.id, owner)));
    observers.stream()
        .filter(one -> one.rule() == Rule.IDENTITY && latest.containsKey(one))
        .forEach(one -> match(one.subject(), Objects.requireNonNull(latest.get(one))));

    baseline.forEach(this::addExisting);
  }

  /** Returns the id of the attempt's entity, or empty if its input is not valid. */
  private Optional<Object> place(Attempt attempt) {
    Flows.Kind kind = flows.kind(attempt.kind());
    String flow = flows.root(kind.name()).name();
    Object input = ObservedIds.normalized(attempt.invocation().value());
    if (!kind.isRoot()) {
      Object id =
          flows.kind(flow).generatesId()
              ? ownerAt(new Unmatched(flow, input), attempt.invocation().index())
              : input;
      return Optional.ofNullable(id).filter(any -> isOf(flow, any));
    }
    boolean isValid = !entities.containsKey(input) || (kind.isIdempotent() && isOf(flow, input));
    if (attempt.invocation().value() == null || !isValid) {
      return Optional.empty();
    }
    entities.putIfAbsent(input, new Entity(input, flow, new LinkedHashMap<>(), new ArrayList<>()));
    Object id = flows.generatedId(attempt).map(ObservedIds::normalized).orElse(null);
    if (id != null && flows.isDeletable(flow)) {
      holders
          .computeIfAbsent(new Unmatched(flow, id), any -> new TreeMap<>())
          .put(attempt.last().index(), input);
      addGenerated(input, id);
    } else if (id != null) {
      own(flow, id, input);
    }
    return Optional.of(input);
  }

  private boolean isOf(String flow, Object id) {
    return entity(id).filter(one -> one.flow().equals(flow)).isPresent();
  }

  private void own(String flow, @Nullable Object generated, Object owner) {
    var id = new Unmatched(flow, ObservedIds.normalized(generated));
    Object former = owners.getOrDefault(id, owner);
    if (!former.equals(owner)) {
      if (entity(former).flatMap(flows::deletion).isEmpty()) {
        return;
      }
      reused.add(id);
    }
    owners.put(id, owner);
    addGenerated(owner, id.id);
  }

  private void addGenerated(Object owner, Object id) {
    var ids = entity(owner).orElseThrow().generated();
    if (!ids.contains(id)) {
      ids.add(id);
    }
  }

  private @Nullable Object ownerAt(Unmatched id, int position) {
    var holder = holders.getOrDefault(id, Collections.emptyNavigableMap()).lowerEntry(position);
    return holder == null ? owners.get(id) : holder.getValue();
  }

  private void match(String flow, Op identities) {
    for (Object row : ObservedIds.items(identities.value())) {
      Object generated = ObservedIds.normalized(ObservedRows.cell(row, 0));
      namedIn(flow, row)
          .ifPresentOrElse(
              owner -> own(flow, generated, owner),
              () -> foreign.add(new Unmatched(flow, generated)));
    }
  }

  /** Returns the action whose id occurs in an identity row, as in {@code customer-100001}. */
  private Optional<Object> namedIn(String flow, @Nullable Object row) {
    return ObservedIds.numbersIn(ObservedRows.cell(row, 1))
        .filter(id -> isOf(flow, id))
        .findFirst();
  }

  /** An action that only a count accounts for may lack every effect, even if it is acknowledged. */
  private void add(Action action) {
    Entity entity = entity(action.id()).orElseThrow();
    Action placed = action;
    if (isCounted(action.kind())
        && entity.generated().isEmpty()
        && action.outcome() != Op.Type.FAIL) {
      Tally old = unidentified(entity.flow());
      int least = old.least + (action.outcome() == Op.Type.OK ? 1 : 0);
      unidentified.put(entity.flow(), new Tally(least, old.most + 1));
      placed = new Action(action.id(), Op.Type.INFO, action.attempts());
    }
    entity.actions().put(action.kind(), placed);
    actions.add(placed);
  }

  private void addExisting(Declaration observer, Op result) {
    if (!observer.rule().isInvariant()) {
      for (Object item : ObservedIds.items(result.value())) {
        preexisting.add(translated(flow(observer), ObservedRows.cell(item, 0)));
      }
    }
  }

  /** Returns whether a kind generates ids, and no observer matches them to the actions. */
  public boolean isCounted(String kind) {
    return flows.isCounted(kind, observers);
  }

  /** Returns how many entities of a counted flow may have an id that no client has learnt. */
  public Tally unidentified(String flow) {
    return unidentified.getOrDefault(flow, new Tally(0, 0));
  }

  /** Returns the flow of an effect or a compensation. */
  public String flow(Declaration observer) {
    return flows.flow(observer, observers);
  }

  private Object translated(String flow, @Nullable Object item) {
    Object id = ObservedIds.normalized(item);
    if (!flows.kind(flow).generatesId()) {
      return id;
    }
    var generated = new Unmatched(flow, id);
    return owners.getOrDefault(generated, isOf(flow, id) && !isCounted(flow) ? id : generated);
  }

  /** Returns how often a result has each entity's id, or each offending item of an invariant. */
  public Map<Object, Integer> counts(Declaration observer, Op result) {
    if (observer.rule().isInvariant()) {
      return ObservedIds.counts(observer.offences(result));
    }
    String flow = flow(observer);
    var counts = new LinkedHashMap<Object, Integer>();
    if (observer.rule() == Rule.IDENTITY) {
      identities(observer, result).forEach((id, rows) -> counts.put(id, rows.size()));
    } else {
      ObservedIds.items(result.value()).stream()
          .filter(observer::counts)
          .forEach(
              row -> counts.merge(translated(flow, ObservedRows.cell(row, 0)), 1, Integer::sum));
    }
    return counts;
  }

  /**
   * An action is left out if its rows lack the id that its client received, unless it must have no
   * row.
   */
  private Map<Object, List<Object>> identities(Declaration observer, Op result) {
    String flow = observer.subject();
    var byAction = new LinkedHashMap<Object, List<Object>>();
    for (Object row : ObservedIds.items(result.value())) {
      Object id = ObservedIds.normalized(ObservedRows.cell(row, 0));
      byAction
          .computeIfAbsent(
              namedIn(flow, row).orElse(new Unmatched(flow, id)), any -> new ArrayList<>())
          .add(id);
    }
    byAction
        .entrySet()
        .removeIf(rows -> {
          var received =
              entity(rows.getKey())
                  .flatMap(Entity::first)
                  .map(Action::generatedIds)
                  .orElse(List.of());
          return !received.isEmpty()
              && Collections.disjoint(received, rows.getValue())
              && !isDeleted(observer, rows.getKey());
        });
    return byAction;
  }

  /** Returns the part of a result that must stay unchanged for the quiet period. */
  public Map<Object, Integer> state(Declaration observer, Op result) {
    if (observer.rule() == Rule.ORDER) {
      var events = ObservedIds.counts(result.value());
      events.replaceAll((event, count) -> 1);
      return events;
    } else if (observer.rule().isInvariant()) {
      return observer.rule().isEventual() ? counts(observer, result) : Map.of();
    }
    var counts = counts(observer, result);
    counts.keySet().removeIf(id -> !entities.containsKey(id) && anonymous(id).isEmpty());
    return counts;
  }

  /** Returns the entities of the actions, in order. */
  public Collection<Entity> all() {
    return entities.values();
  }

  /** Returns the entity whose first action has an id. */
  public Optional<Entity> entity(Object id) {
    return Optional.ofNullable(entities.get(id));
  }

  /**
   * Returns the entity of an observed id that is new, but neither foreign nor of a known action.
   */
  public Optional<Entity> anonymous(Object id) {
    return id instanceof Unmatched one
            && !foreign.contains(one)
            && !preexisting.contains(one)
            && !flows.kind(one.flow).isOfOtherWriter(one.id)
        ? Optional.of(new Entity(one, one.flow, Map.of(), List.of(one.id)))
        : Optional.empty();
  }

  /** Returns the entities of the actions, and then the anonymous ones among some observed ids. */
  public List<Entity> including(Stream<Object> observed) {
    var others = observed.distinct().map(this::anonymous).flatMap(Optional::stream);
    return Stream.concat(all().stream(), others).toList();
  }

  /** Returns whether an observer had an id before the first action. */
  public boolean isPreexisting(Object id) {
    return preexisting.contains(id);
  }

  /** Returns all actions, in the order of their first attempts. */
  public List<Action> actions() {
    return actions;
  }

  /** Returns the attempts whose input is neither a new id nor that of an entity of their flow. */
  public List<Attempt> strays() {
    return strays;
  }

  /** Returns the ids of a flow that the server generated again after a delete. */
  public List<Object> reusedIds(String flow) {
    return reused.stream().filter(one -> one.flow.equals(flow)).map(Unmatched::id).toList();
  }

  /** Returns the delete that has or may have removed an effect of the entity with an id. */
  public Optional<Action> deletion(Declaration effect, Object id) {
    return entity(id).flatMap(flows::deletion).filter(step -> flows.removes(step.kind(), effect));
  }

  /** Returns whether an acknowledged delete has to remove an effect of the entity with an id. */
  public boolean isDeleted(Declaration effect, Object id) {
    return deletion(effect, id).filter(step -> step.outcome() == Op.Type.OK).isPresent();
  }

  /**
   * Returns the size of an effect's backlog, up to a constant, given some ids in a result. Each is
   * work that is done, unless an acknowledged delete has yet to remove it.
   */
  public long backlog(Declaration effect, Stream<Object> ids) {
    boolean isDeletable = flows.isDeletable(effect.subject());
    return ids.mapToLong(id -> isDeletable && isDeleted(effect, id) ? 1 : -1).sum();
  }

  /**
   * Returns whether a row has an id that an action of any flow sent or received. The server may
   * have given the id of a deleted entity to another row, which only an identity shows.
   */
  boolean explains(Declaration observer, @Nullable Object row) {
    Object key = ObservedIds.normalized(ObservedRows.cell(row, 0));
    boolean isIdentity = observer.rule() == Rule.IDENTITY;
    return entities.containsKey(key)
        || flows.kinds().stream()
            .flatMap(kind -> Stream.ofNullable(owners.get(new Unmatched(kind.name(), key))))
            .anyMatch(owner -> !isIdentity || entity(owner).flatMap(flows::deletion).isEmpty())
        || (isIdentity && actionIn(row).isPresent());
  }

  /** Returns whether a delete has or may have removed the entity with an id. */
  boolean mayBeDeleted(Object id) {
    return entity(id).flatMap(flows::deletion).isPresent();
  }

  /** Returns the action whose id occurs in the text of a value. */
  Optional<Object> actionIn(@Nullable Object value) {
    return ObservedIds.numbersIn(value).filter(entities::containsKey).findFirst();
  }

  /** Returns the first action of an observer's flow, which has the declarations of that flow. */
  Flows.Kind root(Declaration observer) {
    return flows.kind(flow(observer));
  }
}

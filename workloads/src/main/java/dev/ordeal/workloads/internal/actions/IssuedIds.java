package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.actions.internal.Action;
import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Entities;
import dev.ordeal.checkers.actions.internal.Entities.Unmatched;
import dev.ordeal.checkers.actions.internal.Flows;
import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.ObservedRows;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.harness.client.internal.ThrownCause;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The entities that the clients of one run have requested so far, for the observers that depend on
 * them. Thread-safe.
 *
 * <p>The checker's {@link Entities} cannot serve here. They are built from all attempts at once and
 * go by their outcomes, whereas an observer runs beside requests in flight: it must already ask for
 * an entity whose creation is pending, and cannot expect one whose delete was requested.
 */
final class IssuedIds {
  /** One entity. */
  private static final class Entry {
    final String flow;
    final long id;
    @Nullable Object generated;
    int sent;
    boolean mayBeDeleted;

    Entry(String flow, long id) {
      this.flow = flow;
      this.id = id;
    }
  }

  private final Flows flows;
  private final Map<Object, Entry> byId = new LinkedHashMap<>();
  private final Map<Unmatched, Entry> byGenerated = new HashMap<>();

  /**
   * The generated ids that responses or observers had, and how they are written, as in {@code 007}.
   */
  private final Map<Unmatched, Object> generated = new LinkedHashMap<>();

  private final Map<String, List<Entry>> acknowledged = new HashMap<>();

  IssuedIds(Flows flows) {
    this.flows = flows;
  }

  /** Records an invocation, and returns the receiver of its completion or exception. */
  synchronized BiConsumer<@Nullable Op, @Nullable Throwable> begin(Op op) {
    Flows.Kind root = flows.root(op.f());
    boolean isFirst = root.name().equals(op.f());
    Object input = ObservedIds.normalized(op.value());
    if (isFirst && input instanceof Long id) {
      byId.computeIfAbsent(id, any -> new Entry(op.f(), id));
    }
    Entry entry =
        isFirst || !root.generatesId()
            ? byId.get(input)
            : byGenerated.get(new Unmatched(root.name(), input));
    if (entry == null) {
      return (result, thrown) -> {};
    }
    entry.sent++;
    entry.mayBeDeleted |= flows.kind(op.f()).deletes();
    return (result, thrown) -> end(entry, op, result, thrown);
  }

  private synchronized void end(
      Entry entry, Op op, @Nullable Op result, @Nullable Throwable thrown) {
    var cause =
        thrown == null ? Optional.ofNullable(result).map(Op::cause) : ThrownCause.of(thrown);
    entry.sent -= cause.equals(Optional.of(FailureCause.NOT_SENT)) ? 1 : 0;
    if (result != null && result.type() == Op.Type.OK) {
      acknowledged.computeIfAbsent(op.f(), any -> new ArrayList<>()).add(entry);
      flows.generatedId(new Action.Attempt(op, result)).ifPresent(id -> identify(entry, id));
    }
  }

  private void identify(Entry entry, Object id) {
    var key = new Unmatched(entry.flow, ObservedIds.normalized(id));
    entry.generated = key.id();
    byGenerated.put(key, entry);
    generated.put(key, id);
  }

  /** Learns from the rows of an effect the generated ids whose responses were lost. */
  synchronized void observed(Declaration effect, List<?> rows) {
    Flows.Kind root = flows.root(effect.subject());
    for (Object row : root.generatesId() ? rows : List.of()) {
      Object id = ObservedIds.normalized(ObservedRows.cell(row, 0));
      var key = new Unmatched(root.name(), id);
      if (!byId.containsKey(id)) {
        generated.putIfAbsent(key, id);
      }
      if (effect.rule() == Rule.IDENTITY && !byGenerated.containsKey(key)) {
        named(root.name(), ObservedRows.cell(row, 1)).ifPresent(entry -> identify(entry, id));
      }
    }
  }

  private Optional<Entry> named(String flow, @Nullable Object value) {
    return ObservedIds.numbersIn(value)
        .flatMap(id -> Stream.ofNullable(byId.get(id)))
        .filter(one -> one.flow.equals(flow))
        .findFirst();
  }

  /** Returns the ids by which the server knows the entities of some flows. */
  synchronized List<Object> keys(Predicate<String> isOfFlow) {
    var chosen =
        byId.values().stream()
            .filter(one ->
                one.sent > 0 && isOfFlow.test(one.flow) && !flows.kind(one.flow).generatesId())
            .<Object>map(one -> one.id);
    return Stream.concat(
            chosen,
            generated.entrySet().stream()
                .filter(one -> isOfFlow.test(one.getKey().flow()))
                .map(Map.Entry::getValue))
        .distinct()
        .toList();
  }

  /**
   * Returns the action of a row that begins with a generated id, or contains that of the action.
   */
  synchronized Optional<Long> owner(String flow, List<?> row) {
    var byKey =
        Optional.ofNullable(
            byGenerated.get(new Unmatched(flow, ObservedIds.normalized(row.get(0)))));
    // The server may have reused the id of a deleted entity.
    return byKey
        .filter(one -> !one.mayBeDeleted)
        .or(() -> named(flow, row.get(0)))
        .or(() -> named(flow, row))
        .map(one -> one.id);
  }

  /** Returns the actions that had a generated id, or whose id is unknown. */
  synchronized List<Long> possibleOwners(String flow, Object key) {
    return byId.values().stream()
        .filter(one ->
            one.flow.equals(flow)
                && one.sent > 0
                && (one.generated == null || key.equals(one.generated)))
        .map(one -> one.id)
        .toList();
  }

  /**
   * Returns the actions of some kinds that are acknowledged by now, in order. The supplier leaves
   * out the entities whose delete has been requested when it is called.
   */
  synchronized Supplier<List<List<Acknowledged>>> acknowledged(Predicate<String> isOfKind) {
    var sizes = new LinkedHashMap<String, Integer>();
    acknowledged.forEach((kind, all) -> sizes.put(kind, all.size()));
    sizes.keySet().removeIf(isOfKind.negate());
    return () ->
        sizes.entrySet().stream().map(one -> undeleted(one.getKey(), one.getValue())).toList();
  }

  private synchronized List<Acknowledged> undeleted(String kind, int count) {
    return acknowledged.getOrDefault(kind, List.of()).stream()
        .limit(count)
        .filter(one -> !one.mayBeDeleted)
        .map(one -> new Acknowledged(kind, one.id, Optional.ofNullable(one.generated)))
        .toList();
  }

  /** Returns whether a client has requested the delete of an entity, given either of its ids. */
  synchronized boolean mayBeDeleted(Object id) {
    var byKey = flows.kinds().stream().map(kind -> byGenerated.get(new Unmatched(kind.name(), id)));
    return Stream.concat(byKey, ObservedIds.numbersIn(id).map(byId::get))
        .anyMatch(one -> one != null && one.mayBeDeleted);
  }
}

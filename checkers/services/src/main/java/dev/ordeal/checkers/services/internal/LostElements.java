package dev.ordeal.checkers.services.internal;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.finalstate.FinalReads;
import dev.ordeal.checkers.internal.finalstate.FinalReads.Deciding;
import dev.ordeal.checkers.internal.finalstate.Shortfall;
import dev.ordeal.history.internal.Notation;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks that a grow-only set or log still contains every acknowledged element at the end of a run.
 * Each node's final state is represented by one read, normally its last. An element is lost if none
 * of these reads returns it. If only some of them return it, the replicas have diverged.
 */
final class LostElements {

  private final String lost;
  private final List<ClientOperation> acknowledged;
  private final FinalState state;
  private final String collection;
  private final Predicate<ClientOperation> isGone;
  private final Map<ClientOperation, Set<Object>> found = new IdentityHashMap<>();

  /**
   * Selects the deciding reads.
   *
   * @param lost the anomaly name of a lost element
   * @param collection the noun for the collection
   * @param isGone whether a read found that the collection does not exist
   */
  LostElements(
      String lost,
      String collection,
      Predicate<ClientOperation> isGone,
      FinalReads finals,
      List<ClientOperation> adds,
      List<ClientOperation> reads) {
    this.collection = collection;
    this.isGone = isGone;
    this.lost = lost;
    acknowledged = adds.stream().filter(ClientOperation::isOk).toList();
    state = FinalState.of(finals, reads, this::isComplete);
    state.deciding().forEach(read -> found.put(read, elements(read)));
  }

  Deciding<ClientOperation> deciding() {
    return state.selected();
  }

  void check(Findings findings) {
    boolean isComplete = true;
    for (ClientOperation add : acknowledged) {
      Budget.spend(1);
      var shortfall = shortfall(add);
      shortfall.ifPresent(one -> report(add, one, findings));
      isComplete &= shortfall.isEmpty();
    }
    if (isComplete) {
      state.lasting(LostElements::elements).ifPresent(nodes -> report(nodes, findings));
    }
  }

  /** Returns the acknowledged additions that no deciding read returns. */
  Stream<ClientOperation> lost() {
    return acknowledged.stream()
        .filter(add -> shortfall(add).filter(one -> one.holding().isEmpty()).isPresent());
  }

  private Optional<Shortfall<ClientOperation>> shortfall(ClientOperation add) {
    Predicate<ClientOperation> has =
        read -> found.getOrDefault(read, Set.of()).contains(add.input());
    return Shortfall.in(state.deciding(), has.negate().and(add::isBefore), has);
  }

  private void report(
      ClientOperation add, Shortfall<ClientOperation> shortfall, Findings findings) {
    ClientOperation missing = shortfall.missing();
    ClientOperation holding = shortfall.holding().orElse(null);
    Object element = add.element(add.input());
    if (holding == null) {
      findings.add(element, lost, () -> lost(add, missing));
    } else {
      findings.add(element, Shortfall.DIVERGENT, () -> divergent(add, missing, holding));
    }
  }

  private void report(FinalState.Disagreement nodes, Findings findings) {
    report(nodes.one(), nodes.other(), findings);
    report(nodes.other(), nodes.one(), findings);
  }

  private void report(ClientOperation holding, ClientOperation missing, Findings findings) {
    var extra = elements(holding);
    extra.removeAll(elements(missing));
    for (Object element : extra) {
      String because =
          "%s returns %s, whose write was indeterminate, but %s still does not return it %s"
              .formatted(
                  state.reader(holding),
                  Notation.value(element),
                  state.reader(missing),
                  state.when(missing));
      findings.add(
          holding.element(element),
          Shortfall.DIVERGENT,
          () ->
              new Anomaly(
                  Shortfall.DIVERGENT,
                  because,
                  ClientOperation.witness(Stream.of(holding, missing))));
    }
  }

  private Anomaly lost(ClientOperation add, ClientOperation missing) {
    String because =
        isGone.test(missing)
            ? "the whole %s is gone: %s, but the last read, %s, found no %1$s"
                .formatted(collection, acknowledgement(add), state.when(missing))
            : "%s, but is missing from the last read, %s"
                .formatted(acknowledgement(add), state.when(missing));
    return new Anomaly(lost, because, ClientOperation.witness(Stream.of(add, missing)));
  }

  private Anomaly divergent(ClientOperation add, ClientOperation missing, ClientOperation holding) {
    String because =
        "%s; %s returns it, but %s %s, %s"
            .formatted(
                acknowledgement(add),
                state.reader(holding),
                state.reader(missing),
                isGone.test(missing) ? "has no " + collection + " at all" : "does not",
                state.when(missing));
    return new Anomaly(
        Shortfall.DIVERGENT,
        because,
        ClientOperation.witness(Stream.of(add, holding, missing)),
        List.of(),
        missing.response());
  }

  private static String acknowledgement(ClientOperation add) {
    return "%s of %s was acknowledged at %s"
        .formatted(add.who(), Notation.value(add.input()), Notation.moment(add.end()));
  }

  private boolean isComplete(ClientOperation read) {
    var elements = elements(read);
    return acknowledged.stream()
        .allMatch(add -> !add.isBefore(read) || elements.contains(add.input()));
  }

  private static Set<Object> elements(ClientOperation read) {
    return new LinkedHashSet<>(read.items());
  }
}

package dev.ordeal.checkers.services.internal;

import dev.ordeal.checkers.internal.finalstate.FinalReads;
import dev.ordeal.checkers.internal.finalstate.FinalReads.Deciding;
import dev.ordeal.history.History;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The state of one object, such as a counter or a set, at the end of a run, as its successful reads
 * show it.
 *
 * @param all the successful reads of the final phase
 * @param selected the reads among them that {@linkplain FinalReads#deciding decide the verdict},
 *     normally the last one on each node
 */
public record FinalState(
    FinalReads finals, List<ClientOperation> all, Deciding<ClientOperation> selected) {

  /** Two deciding reads of nodes that disagree. */
  public record Disagreement(ClientOperation one, ClientOperation other) {}

  /** Finds the final phase of a history that has these updates. */
  public static FinalReads phase(History history, Collection<ClientOperation> updates) {
    var acknowledged = updates.stream().filter(ClientOperation::isOk);
    return new FinalReads(history, acknowledged.mapToLong(ClientOperation::end).max().orElse(0));
  }

  public static FinalState of(
      FinalReads finals, List<ClientOperation> reads, Predicate<ClientOperation> isComplete) {
    var all = reads.stream().filter(read -> finals.isFinal(read.invoke())).toList();
    return new FinalState(finals, all, finals.deciding(all, ClientOperation::invoke, isComplete));
  }

  public List<ClientOperation> deciding() {
    return selected.reads();
  }

  /** Returns the node of a read, or else its process. */
  public String reader(ClientOperation read) {
    return finals.server(read.invoke());
  }

  /** Returns when a read began, relative to the final heal. */
  public String when(ClientOperation read) {
    return finals.when(read.invoke());
  }

  /**
   * Returns two nodes that each kept a different state while the recovery time ran out. An
   * indeterminate update may take effect or not, but it must do so on all nodes alike.
   */
  public Optional<Disagreement> lasting(Function<ClientOperation, @Nullable Object> state) {
    var steady = deciding().stream().filter(read -> isSteady(read, state)).toList();
    return steady.stream()
        .filter(read -> !Objects.equals(state.apply(read), state.apply(steady.get(0))))
        .findFirst()
        .map(other -> new Disagreement(steady.get(0), other));
  }

  private boolean isSteady(
      ClientOperation last, Function<ClientOperation, @Nullable Object> state) {
    if (!finals.namesNodes() || !finals.isAtDeadline(last.invoke())) {
      return false;
    }
    for (int at = all.size() - 1; at >= 0; at--) {
      ClientOperation read = all.get(at);
      if (finals.reader(read.invoke().process()).equals(finals.reader(last.invoke().process()))) {
        if (!Objects.equals(state.apply(read), state.apply(last))) {
          return false;
        }
        if (!finals.isAtDeadline(read.invoke())) {
          return true;
        }
      }
    }
    return false;
  }
}

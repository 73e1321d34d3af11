package dev.ordeal.checkers.anomalies.internal;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.Role;
import dev.ordeal.checkers.anomalies.internal.ValueFlow.Item;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.finalstate.FinalReads;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Tells a lost write from a stale read. A replica that lags catches up, but a lost write stays
 * away: once a read has missed it, so do all later reads of the object, until after all faults have
 * ended. That takes a second read, or a healed fault in between. A register that is overwritten in
 * the meantime does not show which of the two happened, and keeps its stale read.
 */
record LostForGood(History history, ValueFlow<?> flow) {
  private static final String STALE = "stale-read";

  /** Returns the loss, if a stale read misses an acknowledged write that never appears again. */
  Optional<Anomaly> in(Anomaly found) {
    Op stale = found.breaks();
    if (!found.name().equals(STALE)
        || !isResult(stale)
        || !(flow.model().role(call(stale)) instanceof Role.Read read)) {
      return Optional.empty();
    }
    return found.witness().stream()
        .filter(op -> isResult(op) && op.index() < history.partner(stale.index()))
        .filter(op -> !Boolean.FALSE.equals(op.value()) && !flow.brought(call(op)).isEmpty())
        .sorted(Comparator.comparingInt(Op::index).reversed())
        .filter(write -> !shows(read.value(), item(write)))
        .findFirst()
        .flatMap(write -> loss(found, write, read.value()));
  }

  private Optional<Anomaly> loss(Anomaly found, Op write, @Nullable Object stale) {
    Item item = item(write);
    var misses = new ArrayList<Integer>();
    for (int at = write.index() + 1; at < history.size(); at++) {
      Budget.spend(1);
      if (!flow.isKnown(history, at) || history.outcome(at) == Type.FAIL) {
        continue;
      } else if (flow.brought(ValueFlow.begun(history, at)).contains(new Item(item.key(), stale))) {
        // The old value was written again, which explains the reads after that.
        return Optional.empty();
      } else if (history.outcome(at) != Type.OK) {
        continue;
      }
      Call call = ValueFlow.ended(history, at);
      if (!Objects.equals(flow.model().key(call).orElse(null), item.key())) {
        continue;
      }
      if (flow.model().role(call) instanceof Role.Read read) {
        if (flow.isList() ? !shows(read.value(), item) : Objects.equals(read.value(), stale)) {
          misses.add(at);
        } else if (!misses.isEmpty()) {
          return Optional.empty();
        }
      } else if (!misses.isEmpty() && flow.shown(call).contains(item)) {
        return Optional.empty();
      }
    }
    if (!areLasting(misses, write)) {
      return Optional.empty();
    }
    String because =
        "%s; no later read returns %s, so it is lost"
            .formatted(found.because(), CauseDescriptions.value(item.value()));
    return Optional.of(
        new Anomaly(name(), because, found.witness(), found.argument(), found.breaks()));
  }

  /** Returns whether the reads that miss a write are more than a lagging replica explains. */
  private boolean areLasting(List<Integer> misses, Op write) {
    if (misses.isEmpty()
        || !new FinalReads(history, -1).isFinal(history.get(misses.get(misses.size() - 1)))) {
      return false;
    }
    return misses.size() > 1
        || IntStream.range(write.index(), misses.get(0))
            .anyMatch(at -> history.process(at) == Op.NEMESIS);
  }

  private String name() {
    if (flow.isGrowOnlySet()) {
      return "lost-element";
    }
    return flow.isList() ? "lost-append" : "lost-write";
  }

  private boolean shows(@Nullable Object result, Item item) {
    if (flow.isList() && result instanceof List<?> elements) {
      Budget.spend(elements.size());
      return elements.contains(item.value());
    }
    return Objects.equals(result, item.value());
  }

  private boolean isResult(Op op) {
    return op.type() == Type.OK && flow.isKnown(history, history.partner(op.index()));
  }

  private Call call(Op completion) {
    return ValueFlow.ended(history, history.partner(completion.index()));
  }

  private Item item(Op write) {
    return flow.brought(call(write)).get(0);
  }
}

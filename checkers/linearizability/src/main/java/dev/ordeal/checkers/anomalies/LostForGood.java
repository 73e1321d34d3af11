package dev.ordeal.checkers.anomalies;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Budget;
import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.Role;
import dev.ordeal.checkers.anomalies.ValueFlow.Item;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tells a lost write from a stale read. A replica that lags catches up, but a lost write stays
 * away: once a read has missed it, so do all later reads of the object. That takes a second read,
 * or one after the final heal. A register that is overwritten in the meantime does not show which
 * of the two happened, and keeps its stale read.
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
    int misses = 0;
    int last = -1;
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
          misses++;
          last = at;
        } else if (misses > 0) {
          return Optional.empty();
        }
      } else if (misses > 0 && flow.shown(call).contains(item)) {
        return Optional.empty();
      }
    }
    if (misses < 2 && last < EndPhase.begin(history).orElse(history.size())) {
      return Optional.empty();
    }
    String because =
        "%s; no later read returns %s, so it is lost"
            .formatted(found.because(), CauseDescriptions.value(item.value()));
    return Optional.of(
        new Anomaly(name(), because, found.witness(), found.argument(), found.breaks()));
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

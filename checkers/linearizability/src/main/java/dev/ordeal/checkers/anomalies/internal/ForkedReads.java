package dev.ordeal.checkers.anomalies.internal;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.anomalies.internal.ValueFlow.Item;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.internal.Notation;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds two concurrent reads of a grow-only set that each have an element that the other lacks.
 * Neither read is wrong by itself, so the rule at which a search stops would misname them.
 */
record ForkedReads(History history, ValueFlow<?> flow) {
  /** Returns the anomaly, if the read that breaks a witness is one of two such reads in it. */
  Optional<Anomaly> in(Anomaly found) {
    Op last = found.breaks();
    if (!flow.isGrowOnlySet() || !isRead(last)) {
      return Optional.empty();
    }
    return found.witness().stream()
        .filter(op -> isRead(op) && overlap(op, last) && overlap(last, op))
        .flatMap(other -> fork(other, last).stream())
        .findFirst();
  }

  private boolean isRead(Op op) {
    return op.type() == Type.OK && !op.isNemesis() && op.f().equals("read");
  }

  private boolean overlap(Op completion, Op other) {
    return history.partner(completion.index()) < other.index();
  }

  private Optional<Anomaly> fork(Op one, Op other) {
    Optional<Op> first = addMissedBy(other, one);
    Optional<Op> second = addMissedBy(one, other);
    if (first.isEmpty() || second.isEmpty()) {
      return Optional.empty();
    }
    String because =
        "p%d's read has %3$s but not %4$s, and p%d's read has %4$s but not %3$s"
            .formatted(one.process(), other.process(), element(first.get()), element(second.get()));
    var witness =
        Stream.of(one, other, first.get(), second.get())
            .flatMapToInt(op -> IntStream.of(op.index(), history.partner(op.index())))
            .filter(at -> at >= 0)
            .sorted()
            .mapToObj(history::get);
    return Optional.of(new Anomaly("long-fork", because, witness.toList(), List.of(), other));
  }

  /** Returns the invocation of an add that overlaps one read, and that only the other shows. */
  private Optional<Op> addMissedBy(Op lacking, Op showing) {
    var only = new HashSet<>(shown(showing));
    shown(lacking).forEach(only::remove);
    int began = history.partner(lacking.index());
    return history
        .invocations()
        .filter(at -> at < showing.index() && flow.isKnown(history, at))
        .filter(at ->
            history.outcome(at) == Type.OK
                ? history.partner(at) > began
                : history.outcome(at) != Type.FAIL)
        .filter(at -> flow.brought(ValueFlow.begun(history, at)).stream().anyMatch(only::contains))
        .mapToObj(history::get)
        .findFirst();
  }

  private List<Item> shown(Op read) {
    return flow.shown(ValueFlow.ended(history, history.partner(read.index())));
  }

  private String element(Op add) {
    return Notation.value(flow.brought(ValueFlow.begun(history, add.index())).get(0).value());
  }
}

package dev.ordeal.results.report.internal.page;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.report.internal.ValueText;
import dev.ordeal.results.report.internal.text.Screen;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The operation whose effect a later read proves to be lost or wrong. The cause of the anomaly is
 * near this operation, and not near the read.
 *
 * @param invocation its invocation, or its completion if the history is damaged
 * @param end the time of its completion, or of its invocation if it has none
 */
record Origin(Op invocation, long end) {
  /** Returns the origin of a loss, or of an anomaly that an observer or a final read proves. */
  static Optional<Origin> of(History history, Anomaly anomaly) {
    Op read = anomaly.breaks();
    int heal = FinalHeal.position(history).orElse(Integer.MAX_VALUE);
    boolean isFinalRead = read.type() == Op.Type.OK && read.index() > heal;
    if (!anomaly.isDataLoss() && !Observers.isObservation(read.f()) && !isFinalRead) {
      return Optional.empty();
    }
    int proof = ofOp(history, read).invocation().index();
    // Other reads in the witness only show that the effect once existed.
    return anomaly.witness().stream()
        .filter(op -> !op.isNemesis() && !Observers.isObservation(op.f()))
        .sorted(Comparator.comparing((Op op) -> op.f().equals(read.f())))
        .map(op -> ofOp(history, op))
        .filter(origin -> origin.invocation().index() < proof)
        .findFirst();
  }

  private static Origin ofOp(History history, Op op) {
    int at = op.index() >= 0 && op.index() < history.size() ? history.partner(op.index()) : -1;
    Op partner = at < 0 ? op : history.get(at);
    return op.type() == Op.Type.INVOKE
        ? new Origin(op, partner.time())
        : new Origin(partner, op.time());
  }

  /** Describes a list of ids by how often it has this operation's id; empty for other results. */
  Optional<String> countIn(Op read) {
    Object id = invocation.value();
    if (!isId(id)
        || !(read.value() instanceof List<?> ids)
        || !ids.stream().allMatch(Origin::isId)) {
      return Optional.empty();
    }
    long count = ids.stream().filter(one -> String.valueOf(id).equals("" + one)).count();
    String name = ValueText.of(id, Screen.COLUMNS);
    return Optional.of(
        ids.size()
            + (ids.size() == 1 ? " item, " : " items, ")
            + (count == 0 ? "without " + name : "with " + count + " x " + name));
  }

  private static boolean isId(@Nullable Object value) {
    return value instanceof String || value instanceof Number;
  }

  Map<String, Long> plain() {
    var data = new LinkedHashMap<String, Long>();
    data.put("at", (long) invocation.index());
    data.put("from", PageOps.micros(invocation.time()));
    data.put("to", PageOps.micros(end));
    return data;
  }
}

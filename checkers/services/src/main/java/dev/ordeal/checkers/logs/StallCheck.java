package dev.ordeal.checkers.logs;

import dev.ordeal.checkers.internal.finalstate.FinalReads;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.History;
import dev.ordeal.history.Notation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the nodes whose polls were empty for the last half of the recovery time, although an
 * acknowledged record lay ahead. A consumer that still receives records is only slow. Mutable.
 */
final class StallCheck {
  /** The empty polls of one node since its last record, by their completions. */
  private record Silence(int first, int last, Map<String, Consumers.Position> positions) {}

  private final History history;
  private final FinalReads finals;
  private final Map<String, Silence> byNode = new LinkedHashMap<>();

  StallCheck(History history, FinalReads finals) {
    this.history = history;
    this.finals = finals;
  }

  /** Observes a successful poll of a consumer whose seek was in the final phase. */
  void observe(int poll, boolean isEmpty, Map<String, Consumers.Position> positions) {
    String node = finals.reader(history.process(poll));
    if (!isEmpty) {
      byNode.remove(node);
      return;
    }
    Silence before = byNode.get(node);
    boolean isLate = finals.isAtDeadline(history.get(history.partner(poll)));
    byNode.put(
        node,
        new Silence(
            before == null ? poll : before.first,
            poll,
            isLate ? new LinkedHashMap<>(positions) : Map.of()));
  }

  void report(LogIndex index, Violations violations) {
    long halfway = FinalWindow.in(history).map(FinalWindow::halfway).orElse(Long.MIN_VALUE);
    byNode.forEach(
        (node, silence) ->
            silence.positions.forEach(
                (key, position) -> {
                  KeyLog log = index.log(key);
                  log.placements.stream()
                      .skip(log.indexAbove(position.after()))
                      .filter(one -> history.time(history.partner(silence.first)) <= halfway)
                      .filter(one -> index.isAcknowledged(one.record) && !one.record.isLost)
                      .filter(one -> history.time(index.dueSince(one.record)) <= halfway)
                      .findFirst()
                      .ifPresent(
                          one ->
                              violations.add(
                                  "stalled-poll", node, () -> proof(node, silence, one)));
                }));
  }

  private Violations.Proof proof(String node, Silence silence, Placement ahead) {
    String because =
        "%s was acknowledged, but the polls on %s that had not reached it were empty from %s until %s"
            .formatted(
                ahead,
                node,
                Notation.moment(history.time(silence.first)),
                finals.when(history.get(history.partner(silence.last))));
    return new Violations.Proof(
        because,
        ahead.record.log.key,
        List.of(),
        List.of(silence.last, silence.first, ahead.record.sent));
  }
}

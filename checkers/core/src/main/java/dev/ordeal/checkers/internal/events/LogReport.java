package dev.ordeal.checkers.internal.events;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.fields.PlainFields;
import java.time.Duration;
import java.util.List;

/**
 * What the harness found when it searched the nodes' logs for the lines that a trial forbids.
 *
 * @param matches those since the previous report
 * @param searches one for each node; only the last report of a run has them
 */
public record LogReport(List<Match> matches, List<Search> searches) {
  /** The name of the anomaly. */
  public static final String ANOMALY = "forbidden-log-line";

  /** The report of a run that forbids no line. */
  public static final LogReport EMPTY = new LogReport(List.of(), List.of());

  /**
   * The lines of one node that match one pattern.
   *
   * @param line the first of them
   * @param ago the time from that line to the completion of the op that records it
   */
  public record Match(String node, String pattern, String line, Duration ago, long count) {}

  /**
   * How much of a node's log was searched.
   *
   * @param problem why lines may be missing, as a clause; empty if none is
   * @param isRequired false if the trial has not named the node, and Ordeal has no log of it
   */
  public record Search(String node, long lines, String problem, boolean isRequired) {}

  /** Returns the report in an op, which is empty if it has none. */
  public static LogReport of(Op op) {
    return EventReader.logs(PlainFields.lenient(op.value()));
  }

  /** Returns the reports of a run. They follow each check between faults, and the final phase. */
  public static List<Events.Recorded<LogReport>> in(History history) {
    return Events.ops(history).stream()
        .filter(op -> op.type().completes() && EventCodec.isMark(op.f()))
        .map(op -> new Events.Recorded<>(of(op), op))
        .filter(one -> !one.event().equals(EMPTY))
        .toList();
  }
}

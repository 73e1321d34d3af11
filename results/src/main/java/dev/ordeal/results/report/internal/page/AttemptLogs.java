package dev.ordeal.results.report.internal.page;

import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.checkers.internal.experiments.ExperimentLog;
import dev.ordeal.checkers.internal.experiments.ExperimentRow;
import dev.ordeal.history.History;
import dev.ordeal.results.internal.contents.DiagnosisFiles;
import dev.ordeal.results.internal.experiments.SessionRun;
import dev.ordeal.results.report.internal.text.OpLines;
import dev.ordeal.results.run.internal.NodeLines;
import dev.ordeal.results.run.internal.NodeLines.Line;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Collects the first lines that each node logged during an experiment, without stack frames. */
final class AttemptLogs {
  private static final int LINES_IF_PASSED = 5;
  private static final int LINES = 30;

  private final ExperimentRow row;
  private final long from;
  private final long to;
  private final List<Line> lines = new ArrayList<>();
  private final Map<String, Integer> counts = new HashMap<>();
  private int omitted;

  private AttemptLogs(ExperimentRow row, History history) {
    var attempt = row.attempt().orElseThrow();
    boolean isLast = attempt.ending() == ExperimentLog.Ending.UNFINISHED && history.size() > 0;
    this.row = row;
    this.from = attempt.start().toNanos();
    this.to =
        Math.max(
            from + attempt.duration().toNanos(), isLast ? history.time(history.size() - 1) : 0);
  }

  /** Reads the logs of a session once, for all the given rows. Each must have an attempt. */
  static List<AttemptLogs> of(SessionRun session, List<ExperimentRow> rows) {
    var all = rows.stream().map(row -> new AttemptLogs(row, session.history())).toList();
    NodeLines.read(
        session.directory(),
        session.info().cluster().nodes(),
        session.info().began(),
        ThreadDumps.without((node, line) -> {
          if (!line.text().startsWith("\t") && !line.text().isBlank()) {
            all.forEach(one -> one.offer(node, line));
          }
        }));
    return all;
  }

  private void offer(String node, Line line) {
    // The index of a log can date a line too early by one interval.
    if (line.nanos() < from - DiagnosisFiles.TIMES_INTERVAL.toNanos() || line.nanos() > to) {
      return;
    }
    if (counts.merge(node, 1, Integer::sum)
        > (row.status() == Status.PASSED ? LINES_IF_PASSED : LINES)) {
      omitted++;
    } else {
      lines.add(new Line(line.nanos(), line.number(), node + " " + line.text()));
    }
  }

  ExperimentRow row() {
    return row;
  }

  long from() {
    return from;
  }

  long to() {
    return to;
  }

  List<String> lines() {
    return Stream.concat(
            lines.stream()
                .sorted(Comparator.comparingLong(Line::nanos))
                .map(line -> OpLines.seconds(Math.max(0, line.nanos())) + " " + line.text()),
            omitted == 0
                ? Stream.empty()
                : Stream.of(
                    "... " + omitted + " more lines in sessions/" + row.session() + "/*.log"))
        .toList();
  }
}

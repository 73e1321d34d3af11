package dev.ordeal.results.run;

import dev.ordeal.results.run.internal.LogLines;
import dev.ordeal.results.run.internal.PhaseLog;
import java.nio.file.Path;
import java.util.List;

/**
 * The measurements that nodes reported in their logs: how long the phases of their work took, such
 * as prepare or recovery, and other metrics.
 *
 * @param phases the duration of each phase of the nodes' work
 * @param figures the other metrics
 */
public record NodeWork(List<Phase> phases, List<Figure> figures) {

  /**
   * Reads the timings and metrics from the logs of the given nodes in a run directory. Each log is
   * read only once.
   */
  public static NodeWork in(Path run, List<String> nodes) {
    var phases = new PhaseLog();
    var figures = new MetricLog();
    LogLines.read(
        run,
        nodes,
        (node, line) -> {
          phases.take(node, line);
          figures.take(line);
        });
    return new NodeWork(phases.phases(), figures.metrics());
  }
}

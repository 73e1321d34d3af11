package dev.ordeal.results.run;

import java.nio.file.Path;
import java.util.List;

/**
 * The phase timings and metrics that nodes reported in their logs.
 *
 * @param phases the duration of each phase of the nodes' work
 * @param figures the other metrics
 */
public record NodeWork(List<Phase> phases, List<Figure> figures) {

  /** Reads the logs of the given nodes in a run directory, in one pass. */
  public static NodeWork in(Path run, List<String> nodes) {
    var phases = new PhaseLog();
    var figures = new FigureLog();
    LogLines.read(
        run,
        nodes,
        (node, line) -> {
          phases.take(node, line);
          figures.take(line);
        });
    return new NodeWork(phases.phases(), figures.figures());
  }
}

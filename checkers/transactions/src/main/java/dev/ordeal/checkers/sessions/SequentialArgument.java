package dev.ordeal.checkers.sessions;

import dev.ordeal.checkers.sessions.SequentialArgument.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jgrapht.Graph;
import org.jgrapht.GraphPath;
import org.jgrapht.alg.shortestpath.BFSShortestPath;
import org.jgrapht.graph.DirectedPseudograph;
import org.jspecify.annotations.Nullable;

/**
 * Explains why a few dozen operations are not sequentially consistent. It prints the shortest cycle
 * of ordering constraints, each with its reason, and indents the premises of derived constraints
 * below them.
 */
final class SequentialArgument {

  /**
   * A constraint that one operation comes before another. Steps are numbered in order of
   * derivation.
   */
  record Step(int number, int from, int to, int kind) {}

  /** With more operations than this, the individual steps are not printed. */
  private static final int MOST_REPORTED = 200;

  private final RegisterObservations observed;
  private final Saturation saturation;
  private final boolean isKeyed;
  private final List<String> lines = new ArrayList<>();
  private final Set<Step> explained = new HashSet<>();

  private SequentialArgument(RegisterObservations observed, Saturation saturation) {
    this.observed = observed;
    this.saturation = saturation;
    this.isKeyed = observed.keyNames().get(0) != RegisterObservations.ONE_REGISTER;
  }

  /** Returns the argument, one line per step. Saturation must find a cycle in the operations. */
  static String of(RegisterObservations observed) {
    if (observed.operations() > MOST_REPORTED) {
      return "the sessions' reads imply that an operation comes before itself, through %d others"
          .formatted(observed.operations() - 1);
    }
    var program = new Program(observed);
    var saturation = new Saturation(program);
    if (saturation.run(Long.MAX_VALUE) != Saturation.Outcome.CYCLE) {
      throw new IllegalStateException(
          "internal error: expected a cycle among the ordering constraints, but found none in "
              + observed);
    }
    var argument = new SequentialArgument(observed, saturation);
    for (Step step : argument.shortestCycle()) {
      argument.explain(step, "  ");
    }
    return "the sessions' reads imply that an operation comes before itself:\n"
        + String.join("\n", argument.lines)
        + ": a contradiction";
  }

  private List<Step> shortestCycle() {
    var graph = graph(Integer.MAX_VALUE);
    List<Step> best = List.of();
    for (Integer operation : graph.vertexSet()) {
      var paths = new BFSShortestPath<>(graph).getPaths(operation);
      for (Step last : graph.incomingEdgesOf(operation)) {
        @Nullable GraphPath<Integer, Step> path = paths.getPath(last.from());
        if (path != null && (best.isEmpty() || path.getLength() + 1 < best.size())) {
          best = new ArrayList<>(path.getEdgeList());
          best.add(last);
        }
      }
    }
    return best;
  }

  /**
   * Returns the graph of the constraints numbered less than {@code below}, plus the transitive
   * session order.
   */
  private Graph<Integer, Step> graph(int below) {
    Graph<Integer, Step> graph = new DirectedPseudograph<>(Step.class);
    for (int operation = 0; operation < observed.operations(); operation++) {
      graph.addVertex(operation);
    }
    for (int from = 0; from < observed.operations(); from++) {
      for (int to = from + 1; to < observed.operations(); to++) {
        if (observed.session()[from] == observed.session()[to]) {
          graph.addEdge(from, to, new Step(-1, from, to, Program.SESSION));
        }
      }
      var all = saturation.graph();
      for (int edge = all.first(from); edge >= 0; edge = all.next(edge)) {
        if (all.kind(edge) != Program.SESSION && edge < below) {
          graph.addEdge(from, all.to(edge), new Step(edge, from, all.to(edge), all.kind(edge)));
        }
      }
    }
    return graph;
  }

  private void explain(Step step, String indent) {
    String before = describe(step.from()) + " before " + describe(step.to());
    if (!explained.add(step)) {
      lines.add(indent + before + ", as above");
      return;
    }
    int version = observed.version()[step.from()];
    switch (step.kind()) {
      case Program.SESSION -> lines.add(indent + before + ", by session order");
      case Program.READS_FROM -> lines.add(indent + before + ", which observed that write");
      case Program.BEFORE_OVERWRITE -> {
        if (observed.isInitial(version)) {
          lines.add(indent + before + ", which overwrites the initial value");
        } else {
          lines.add(indent + before + ", which overwrites the value read:");
          explainPath(observed.writer()[version], step.to(), step, indent);
        }
      }
      default -> {
        int read = saturation.reason(step.number());
        lines.add(indent + before + ", since " + describe(read) + " after the former:");
        explainPath(step.from(), read, step, indent);
      }
    }
  }

  private void explainPath(int from, int to, Step derived, String indent) {
    var path = new BFSShortestPath<>(graph(derived.number())).getPath(from, to);
    for (Step step : path.getEdgeList()) {
      explain(step, indent + "  ");
    }
  }

  private String describe(int operation) {
    return observed.describe(operation, isKeyed);
  }
}

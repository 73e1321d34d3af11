package dev.ordeal.checkers.linearizable.internal.graph;

import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.linearizable.internal.graph.LinkedGraph.Edge;
import dev.ordeal.checkers.linearizable.internal.graph.LinkedGraph.Vertex;
import dev.ordeal.history.History;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.internal.callers.Callers;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.jgrapht.Graph;
import org.jspecify.annotations.Nullable;

/**
 * The precedence graph of operations, built directly from a history, without any code of the
 * searches. One operation precedes another if it completed with {@code ok} at an earlier time than
 * the other's invocation, or earlier by the same {@linkplain Callers client}. The graph has a path
 * between two operations if and only if the first precedes the second.
 *
 * <p>An edge for each such pair would take quadratic space. Instead, a chain of auxiliary vertices
 * stands for instants. An operation has an edge from the last instant before its invocation, and
 * one to the first instant after its completion.
 */
public final class PrecedenceGraph {
  /** The maximum number of operations in a graph. */
  public static final int MAX_OPERATIONS = 50_000;

  private final History history;
  private final LinkedGraph graph = new LinkedGraph();

  /** The vertex of each operation, at the index of its invocation less {@code first}. */
  private final Vertex[] vertices;

  private final int first;

  /** The completions so far, of which the first {@code linked} have an edge to an instant. */
  private final int[] completions;

  private int completed;
  private int linked;

  /** The last completion of each process that has the same time as the op after it. */
  private final Map<Integer, Integer> tied = new HashMap<>();

  private @Nullable Vertex instant;

  /** Builds the graph of the operations that are invoked at the given indexes. */
  PrecedenceGraph(History history, BitSet invocations) {
    this.history = history;
    first = Math.max(0, invocations.nextSetBit(0));
    vertices = new Vertex[invocations.length() - first];
    completions = new int[invocations.cardinality()];
    for (int at = first, end = invocations.length(); at < end; at++) {
      read(at, invocations);
    }
  }

  Graph<Vertex, Edge> graph() {
    return graph;
  }

  /** Adds an edge between the operations that are invoked at two indexes. */
  void order(int earlier, int later) {
    graph.link(vertices[earlier - first], vertices[later - first]);
  }

  private void read(int at, BitSet invocations) {
    if (invocations.get(at)) {
      invoke(at);
    } else if (history.type(at) == Type.OK && invocations.get(history.partner(at))) {
      completions[completed++] = at;
      if (history.time(at + 1) == history.time(at)) {
        tied.put(history.process(at), at);
      }
    }
  }

  private void invoke(int at) {
    long time = history.time(at);
    if (hasUnlinkedBefore(time)) {
      instant = afterInstant(Vertex.INSTANT);
      do {
        graph.link(vertices[history.partner(completions[linked++]) - first], instant);
      } while (hasUnlinkedBefore(time));
    }
    vertices[at - first] = afterInstant(at);
    Integer previous = linked < completed ? tied.get(Callers.client(history, at)) : null;
    if (previous != null) {
      order(history.partner(previous), at);
    }
  }

  private Vertex afterInstant(int invocation) {
    Vertex vertex = graph.add(invocation);
    if (instant != null) {
      graph.link(instant, vertex);
    }
    return vertex;
  }

  private boolean hasUnlinkedBefore(long time) {
    return linked < completed && history.time(completions[linked]) < time;
  }

  /** Returns the operation that is invoked at an index, as a model sees it. */
  public static Call call(History history, int invocation) {
    boolean seen = history.outcome(invocation) == Type.OK;
    Object output = seen ? history.value(history.partner(invocation)) : null;
    return new Call(
        history.process(invocation),
        history.f(invocation),
        history.value(invocation),
        seen,
        output);
  }
}

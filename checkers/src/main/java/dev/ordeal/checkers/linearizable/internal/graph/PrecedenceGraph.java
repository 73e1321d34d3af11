package dev.ordeal.checkers.linearizable.internal.graph;

import dev.ordeal.checkers.Model.Call;
import dev.ordeal.history.History;
import dev.ordeal.history.Op.Type;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jgrapht.Graph;
import org.jgrapht.graph.AbstractBaseGraph;
import org.jgrapht.graph.DefaultEdge;
import org.jgrapht.graph.DefaultGraphSpecificsStrategy;
import org.jgrapht.graph.DefaultGraphType;

/**
 * Builds the precedence graph of operations directly from a history, without any code of the
 * searches. One operation precedes another if it completed with {@code ok} at an earlier time than
 * the other's invocation, or earlier in the same process. The graph has a path between two
 * operations if and only if the first precedes the second.
 *
 * <p>An edge for each such pair would take quadratic space. Instead, a chain of auxiliary vertices
 * stands for instants. An operation has an edge from the last instant before its invocation, and
 * one to the first instant after its completion.
 *
 * <p>The vertex of an operation is the history index of its invocation. Instants are negative.
 */
public final class PrecedenceGraph {
  /** The maximum number of operations in a graph. Each takes about a kilobyte. */
  public static final int MAX_OPERATIONS = 50_000;

  private final History history;
  private final Graph<Integer, DefaultEdge> graph = new Multigraph();

  /** The completions so far, of which the first {@code linked} have an edge to an instant. */
  private final List<Integer> completions = new ArrayList<>();

  private int linked;
  private final Map<Integer, Integer> lastCompletionOfProcess = new HashMap<>();
  private int instant;

  /** A directed graph without JGraphT's default index of vertex pairs, which nothing here needs. */
  private static final class Multigraph extends AbstractBaseGraph<Integer, DefaultEdge> {
    private static final long serialVersionUID = 1L;

    Multigraph() {
      super(
          null,
          null,
          DefaultGraphType.directedPseudograph(),
          new DefaultGraphSpecificsStrategy<>());
    }
  }

  private PrecedenceGraph(History history) {
    this.history = history;
  }

  /** Returns the graph of the operations that are invoked at the given indexes. */
  static Graph<Integer, DefaultEdge> of(History history, BitSet invocations) {
    var builder = new PrecedenceGraph(history);
    var events = (BitSet) invocations.clone();
    for (int at = events.nextSetBit(0); at >= 0; at = events.nextSetBit(at + 1)) {
      builder.add(at, events);
    }
    return builder.graph;
  }

  private void add(int at, BitSet events) {
    if (history.type(at) == Type.OK) {
      completions.add(at);
      lastCompletionOfProcess.put(history.process(at), at);
      return;
    }
    Integer operation = at;
    graph.addVertex(operation);
    advanceTo(history.time(at));
    if (instant < 0) {
      graph.addEdge(instant, operation, new DefaultEdge());
    }
    Integer previous = lastCompletionOfProcess.get(history.process(at));
    if (previous != null && history.time(previous) == history.time(at)) {
      graph.addEdge(history.partner(previous), operation, new DefaultEdge());
    }
    if (history.outcome(at) == Type.OK) {
      events.set(history.partner(at));
    }
  }

  /** Adds an instant if operations completed between the last one and the given time. */
  private void advanceTo(long time) {
    if (!hasUnlinkedBefore(time)) {
      return;
    }
    Integer next = instant - 1;
    graph.addVertex(next);
    if (instant < 0) {
      graph.addEdge(instant, next, new DefaultEdge());
    }
    while (hasUnlinkedBefore(time)) {
      graph.addEdge(history.partner(completions.get(linked++)), next, new DefaultEdge());
    }
    instant = next;
  }

  private boolean hasUnlinkedBefore(long time) {
    return linked < completions.size() && history.time(completions.get(linked)) < time;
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

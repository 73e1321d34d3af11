package dev.ordeal.checkers.linearizable.internal.graph;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.Model.To;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.linearizable.internal.graph.LinkedGraph.Edge;
import dev.ordeal.checkers.linearizable.internal.graph.LinkedGraph.Vertex;
import dev.ordeal.history.History;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;

/**
 * Confirms that no topological order of a witness's {@link PrecedenceGraph} satisfies the model.
 * Indeterminate operations have no successors, so an order may end before any of them.
 *
 * <p>The orders are enumerated depth-first, with three reductions that lose no legal order:
 *
 * <ul>
 *   <li>Prefixes with the same operations and the same state are extended only once.
 *   <li>A read-only operation is placed as soon as it is legal.
 *   <li>Of two equal calls that may both come next, the one that completes earlier goes first.
 * </ul>
 */
public final class WitnessCheck<S> {
  /** The default number of model steps after which a witness is left unconfirmed. */
  public static final long MAX_STEPS = 100_000;

  private static final int WORK_PER_STEP = 32;

  private final History history;
  private final Model<S> model;
  private final Graph<Vertex, Edge> graph;

  /** The vertices, and the call of each that is an operation. Bit sets use these numbers. */
  private final Vertex[] vertices;

  private final Call[] calls;
  private final BitSet required = new BitSet();
  private final Set<Prefix> visited = new HashSet<>();
  private final Deque<Prefix> open = new ArrayDeque<>();

  /** The beginning of a topological order. A record's {@code equals} would delay the start-up. */
  private final class Prefix {
    final BitSet unplaced;

    /** The unplaced operations whose predecessors are all placed. */
    final BitSet ready;

    final S state;

    Prefix(BitSet unplaced, BitSet ready, S state) {
      this.unplaced = unplaced;
      this.ready = ready;
      this.state = state;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof WitnessCheck<?>.Prefix that
          && unplaced.equals(that.unplaced)
          && Objects.equals(state, that.state);
    }

    @Override
    public int hashCode() {
      return 31 * unplaced.hashCode() + Objects.hashCode(state);
    }
  }

  private WitnessCheck(History history, Model<S> model, BitSet witness, IntFunction<Call> callAt) {
    this.history = history;
    this.model = model;
    graph = new PrecedenceGraph(history, witness).graph();
    vertices = graph.vertexSet().toArray(new Vertex[0]);
    calls = new Call[vertices.length];
    for (int i = 0; i < vertices.length; i++) {
      if (vertices[i].isOperation()) {
        Budget.spend(WORK_PER_STEP);
        calls[i] = callAt.apply(vertices[i].invocation);
        required.set(i, calls[i].seen());
      }
    }
  }

  /**
   * Confirms or rejects a witness, or returns {@link Confirmation#SEARCH_ONLY} at a limit.
   *
   * @param witness the indexes of the invocations
   * @param callAt returns the call that is invoked at an index
   */
  public static <S> Confirmation of(
      History history, Model<S> model, BitSet witness, IntFunction<Call> callAt, long steps) {
    int size = witness.cardinality();
    if (size > Math.min(steps, PrecedenceGraph.MAX_OPERATIONS)) {
      return Confirmation.SEARCH_ONLY;
    }
    return Budget.search(
        steps * WORK_PER_STEP,
        () ->
            new WitnessCheck<>(history, model, witness, callAt).hasLegalOrder()
                ? Confirmation.rejected(
                    size
                        + " operations were reported as non-linearizable, but have a legal order in"
                        + " their precedence graph")
                : Confirmation.GRAPH,
        limit -> Confirmation.SEARCH_ONLY);
  }

  private boolean hasLegalOrder() {
    var empty = new Prefix(new BitSet(), new BitSet(), model.initial());
    empty.unplaced.set(0, vertices.length);
    for (int i = 0; i < vertices.length; i++) {
      empty.ready.set(i, graph.inDegreeOf(vertices[i]) == 0);
    }
    open.push(empty);
    while (!open.isEmpty()) {
      Prefix prefix = open.pop();
      if (!prefix.unplaced.intersects(required)) {
        return true;
      }
      extend(prefix);
    }
    return false;
  }

  private void extend(Prefix prefix) {
    BitSet ready = prefix.ready;
    for (int i = ready.nextSetBit(0); i >= 0; i = ready.nextSetBit(i + 1)) {
      if (required.get(i)
          && model.isPure(calls[i])
          && step(prefix, i) instanceof To<S> to
          && Objects.equals(to.state(), prefix.state)) {
        place(prefix, i, prefix.state);
        return;
      }
    }
    for (int i = ready.length() - 1; i >= 0; i = ready.previousSetBit(i - 1)) {
      if (!hasEarlierTwin(ready, i)
          && step(prefix, i) instanceof To<S> to
          && (required.get(i) || !Objects.equals(to.state(), prefix.state))) {
        place(prefix, i, to.state());
      }
    }
  }

  private Model.Step<S> step(Prefix prefix, int operation) {
    Budget.spend(WORK_PER_STEP);
    return model.step(prefix.state, calls[operation]);
  }

  private boolean hasEarlierTwin(BitSet ready, int operation) {
    if (!model.isAnonymous()) {
      return false;
    }
    Budget.spend(ready.cardinality());
    Call call = calls[operation];
    for (int i = ready.nextSetBit(0); i >= 0; i = ready.nextSetBit(i + 1)) {
      Call other = calls[i];
      if (other.seen() == call.seen()
          && (call.seen() ? end(i) < end(operation) : i < operation)
          && other.f().equals(call.f())
          && Objects.equals(other.input(), call.input())
          && Objects.equals(other.output(), call.output())) {
        return true;
      }
    }
    return false;
  }

  private long end(int operation) {
    return history.time(history.partner(vertices[operation].invocation));
  }

  /** Extends a prefix by an operation, and by the instants that waited only for it. */
  private void place(Prefix prefix, int operation, S state) {
    Budget.spend(vertices.length / Integer.SIZE);
    var next = new Prefix((BitSet) prefix.unplaced.clone(), (BitSet) prefix.ready.clone(), state);
    next.ready.clear(operation);
    var placing = new ArrayDeque<Vertex>();
    placing.add(vertices[operation]);
    while (!placing.isEmpty()) {
      Vertex vertex = placing.remove();
      next.unplaced.clear(vertex.number);
      for (Vertex successor : Graphs.successorListOf(graph, vertex)) {
        if (isWaiting(successor, next)) {
          continue;
        }
        if (!successor.isOperation()) {
          placing.add(successor);
        } else {
          next.ready.set(successor.number);
        }
      }
    }
    if (visited.add(next)) {
      open.push(next);
    }
  }

  private boolean isWaiting(Vertex vertex, Prefix prefix) {
    for (Edge edge : graph.incomingEdgesOf(vertex)) {
      if (prefix.unplaced.get(graph.getEdgeSource(edge).number)) {
        return true;
      }
    }
    return false;
  }
}

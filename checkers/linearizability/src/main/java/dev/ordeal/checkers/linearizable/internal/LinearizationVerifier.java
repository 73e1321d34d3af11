package dev.ordeal.checkers.linearizable.internal;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.linearizable.internal.graph.LinearizationCheck;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.internal.callers.Callers;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;

/**
 * Verifies a linearization on the precedence graph or, if it is too long for a graph, on arrays in
 * parallel. The verifier shares no code with the algorithms that find linearizations, so a bug in
 * one of them cannot produce a false valid verdict.
 */
public final class LinearizationVerifier<S> {
  private final History history;
  private final Model<S> model;

  private LinearizationVerifier(History history, Model<S> model) {
    this.history = history;
    this.model = model;
  }

  /**
   * Verifies that the given order of operations is a linearization of the history. Returns the
   * reason if it is not, or an empty optional if it is.
   *
   * <p>The order identifies each operation by the history index of its invocation. It is a
   * linearization if all of the following hold:
   *
   * <ul>
   *   <li>It contains each {@code ok} operation that the model supports exactly once.
   *   <li>It contains no failed operation.
   *   <li>If one operation precedes another in real time, it also does so in the order.
   *   <li>The model allows every step.
   * </ul>
   */
  public static <S> Optional<String> verify(History history, Model<S> model, List<Integer> order) {
    int[] indices = order.stream().mapToInt(Integer::intValue).toArray();
    return verify(history, model, new int[][] {indices});
  }

  /**
   * Verifies that the given orders of operations together form a linearization of the history.
   * Returns the reason if they do not, or an empty optional if they do.
   *
   * <p>There is one order for each independent key (see {@link Model#key}). An order identifies
   * each operation by the history index of its invocation. If there is only one order, keys are
   * ignored.
   */
  public static <S> Optional<String> verify(History history, Model<S> model, int[][] orders) {
    return LinearizationCheck.isAffordable(orders)
        ? LinearizationCheck.objection(history, model, orders)
        : onArrays(history, model, orders);
  }

  public static <S> Optional<String> onArrays(History history, Model<S> model, int[]... orders) {
    return new LinearizationVerifier<>(history, model).verify(orders);
  }

  private Optional<String> verify(int[][] orders) {
    var replays = replays(orders);
    var wrong = replays.parallelStream().map(Replay::sweep).flatMap(Optional::stream).findFirst();
    return wrong.isPresent() ? wrong : crossOrderError(replays, orders);
  }

  /**
   * Distributes the orders among threads. For a single order, one thread checks the timing and
   * another replays the model.
   */
  private List<Replay<S>> replays(int[][] orders) {
    Set<Object> keys = ConcurrentHashMap.newKeySet();
    int threads = ForkJoinPool.getCommonPoolParallelism() + 1;
    if (orders.length == 1) {
      return List.of(
          new Replay<>(history, model, keys, orders, 0, 1, true, false),
          new Replay<>(history, model, keys, orders, 0, 1, false, true));
    }
    return IntStream.range(0, Math.min(threads, orders.length))
        .mapToObj(first -> new Replay<>(history, model, keys, orders, first, threads, true, true))
        .toList();
  }

  /** Finds the errors that are visible only across all orders. */
  private Optional<String> crossOrderError(List<Replay<S>> replays, int[][] orders) {
    var placed = new BitSet();
    for (Replay<S> replay : replays) {
      if (placed.intersects(replay.placed())) {
        placed.and(replay.placed());
        return Optional.of(history.get(placed.nextSetBit(0)) + " is placed twice");
      }
      placed.or(replay.placed());
    }
    boolean isTouched = replays.stream().anyMatch(Replay::isTouched);
    return missing(placed).or(() -> isTouched ? contradiction(orders, placed) : Optional.empty());
  }

  /**
   * Checks that the per-key orders can be merged into one. Timestamps allow that, except where a
   * process completes one operation and invokes the next at the same instant. This method searches
   * for a cycle among those edges and the orders by topological sorting.
   */
  private Optional<String> contradiction(int[][] orders, BitSet placed) {
    int[] ofKey = new int[history.size()];
    Arrays.fill(ofKey, -1);
    for (int[] order : orders) {
      for (int i = 1; i < order.length; i++) {
        ofKey[order[i]] = order[i - 1];
      }
    }
    int[][] predecessors = {ofKey, touched(placed)};
    int[] successors = new int[history.size()];
    for (int[] edges : predecessors) {
      Arrays.stream(edges).filter(before -> before >= 0).forEach(before -> successors[before]++);
    }
    var free = new ArrayDeque<Integer>();
    placed.stream().filter(index -> successors[index] == 0).forEach(free::add);
    while (!free.isEmpty()) {
      int index = free.remove();
      placed.clear(index);
      for (int[] edges : predecessors) {
        if (edges[index] >= 0 && --successors[edges[index]] == 0) {
          free.add(edges[index]);
        }
      }
    }
    return placed.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "near " + history.get(placed.length() - 1) + ", an operation" + Replay.PRECEDES);
  }

  /**
   * Returns for each placed operation the last one that its client completed at the instant of its
   * invocation, or -1.
   */
  private int[] touched(BitSet placed) {
    int[] touched = new int[history.size()];
    var lastEnds = new HashMap<Integer, Integer>();
    for (int at = 0; at < touched.length; at++) {
      Integer end = placed.get(at) ? lastEnds.get(Callers.client(history, at)) : null;
      touched[at] =
          end != null && history.time(end) == history.time(at) ? history.partner(end) : -1;
      if (history.type(at) == Type.OK && placed.get(history.partner(at))) {
        lastEnds.put(history.process(at), at);
      }
    }
    return touched;
  }

  private Optional<String> missing(BitSet placed) {
    for (int at = 0; at < history.size(); at++) {
      if (isMissing(at, placed)) {
        return Optional.of(
            history.get(history.partner(at)) + " completed with ok, but is missing from the order");
      }
    }
    return Optional.empty();
  }

  private boolean isMissing(int at, BitSet placed) {
    return history.type(at) == Type.OK
        && history.process(at) != Op.NEMESIS
        && !placed.get(history.partner(at))
        && model.knows(history.f(at));
  }
}

package dev.ordeal.checkers.internal;

import dev.ordeal.checkers.internal.budget.Budget;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether some subset of transfers changes the balances of accounts by given amounts.
 *
 * <p>The transfers between two accounts form an edge, whose flow must be one of their subset sums.
 * The search is branch and bound over a network flow: it finds a flow within the bounds of all
 * edges, and if the flow of an edge lies between two sums, it tries each side of that gap. Few
 * transfers leave few branches, and many transfers leave few gaps.
 */
public final class FlowSubsets {
  /** An edge with more sums than this is continued as a parallel edge. */
  private static final int MOST_SUMS = 4096;

  private static final double LARGEST_TOTAL = 0x1p61;
  private static final long BYTES_PER_SUM = 48;

  /** The node that stands for all accounts whose change is not given. */
  private static final int OTHERS = 0;

  /**
   * A transfer. Among the subsets of one edge with equal sums, the cheapest and first is chosen.
   */
  public record Move(String from, String to, long amount, int cost) {}

  /** The indexes of a suitable subset. If there is none, that is proven only if it is decided. */
  public record Result(boolean isDecided, Optional<BitSet> subset) {
    private static final Result UNDECIDED = new Result(false, Optional.empty());
    private static final Result IMPOSSIBLE = new Result(true, Optional.empty());

    public boolean isImpossible() {
      return isDecided && subset.isEmpty();
    }
  }

  /** A subset, as a linked list that ends with the empty one. */
  private record Sum(long value, int cost, int move, @Nullable Sum rest) {}

  /** The bounds that an edge had before a branch, and whether the other side is still to try. */
  private record Branch(Edge edge, int low, int high, boolean isFirst) {}

  private static final class Edge {
    final int from;
    final int to;
    Sum[] sums = {new Sum(0, 0, -1, null)};
    int low;
    int high;
    long flow;

    /** How often a branch on this edge has failed. */
    long failures;

    Edge(int from, int to) {
      this.from = from;
      this.to = to;
    }

    void add(int move, long amount, int cost) {
      Budget.spend(sums.length);
      var merged = new Sum[2 * sums.length];
      int size = 0;
      int old = 0;
      for (Sum rest : sums) {
        long value = rest.value + amount;
        while (old < sums.length && sums[old].value < value) {
          merged[size++] = sums[old++];
        }
        Sum same = old < sums.length && sums[old].value == value ? sums[old++] : null;
        merged[size++] =
            same != null && same.cost <= rest.cost + cost
                ? same
                : new Sum(value, rest.cost + cost, move, rest);
      }
      System.arraycopy(sums, old, merged, size, sums.length - old);
      sums = Arrays.copyOf(merged, size + sums.length - old);
      high = sums.length - 1;
    }

    /** Returns the index of the greatest sum that does not exceed the flow. */
    int floor() {
      int least = low;
      for (int most = high; least < most; ) {
        int middle = (least + most + 1) >>> 1;
        if (sums[middle].value <= flow) {
          least = middle;
        } else {
          most = middle - 1;
        }
      }
      return least;
    }

    int other(int node) {
      return node == from ? to : from;
    }

    long capacityFrom(int node) {
      return node == from ? sums[high].value - flow : flow - sums[low].value;
    }
  }

  private final Map<String, Integer> nodes = new HashMap<>();
  private final List<Edge> edges = new ArrayList<>();
  private final List<List<Edge>> incident = new ArrayList<>();

  /** What each node must still send, or receive if it is negative. */
  private final long[] excess;

  private FlowSubsets(Map<String, Long> changes) {
    excess = new long[changes.size() + 1];
    incident.add(new ArrayList<>());
    for (String account : changes.keySet().stream().sorted().toList()) {
      long change = changes.getOrDefault(account, 0L);
      excess[incident.size()] = -change;
      excess[OTHERS] += change;
      nodes.put(account, incident.size());
      incident.add(new ArrayList<>());
    }
  }

  /**
   * Searches for a subset of the moves that causes the changes. An account that is not among them
   * may change by any amount.
   *
   * @param work the {@link Budget} after which the result is undecided
   */
  public static Result find(List<Move> moves, Map<String, Long> changes, long work) {
    double total = 0;
    for (long change : changes.values()) {
      total += Math.abs((double) change);
    }
    if (total == 0) {
      return new Result(true, Optional.of(new BitSet()));
    }
    for (Move move : moves) {
      total += Math.abs((double) move.amount);
    }
    return total > LARGEST_TOTAL
        ? Result.UNDECIDED
        : Budget.search(
            work, () -> new FlowSubsets(changes).solve(moves), limit -> Result.UNDECIDED);
  }

  private Result solve(List<Move> moves) {
    if (!isPossibleForEachAccount(moves)) {
      return Result.IMPOSSIBLE;
    }
    connect(moves);
    // Restarts bring the edges that fail to the root, where unrelated ones cannot multiply them.
    for (long branches = edges.size() + 1L; ; branches *= 2) {
      Result result = search(branches);
      if (result.isDecided) {
        return result;
      }
      edges.forEach(edge -> bound(edge, 0, edge.sums.length - 1));
    }
  }

  private int node(String account) {
    return nodes.getOrDefault(account, OTHERS);
  }

  /** Checks the range and the common divisor of each account's amounts. */
  private boolean isPossibleForEachAccount(List<Move> moves) {
    Budget.spend(4L * moves.size());
    long[] out = new long[excess.length];
    long[] in = new long[excess.length];
    long[] divisor = new long[excess.length];
    for (Move move : moves) {
      int from = node(move.amount < 0 ? move.to : move.from);
      int to = node(move.amount < 0 ? move.from : move.to);
      long amount = from == to ? 0 : Math.abs(move.amount);
      out[from] += amount;
      in[to] += amount;
      divisor[from] = gcd(amount, divisor[from]);
      divisor[to] = gcd(amount, divisor[to]);
    }
    for (int node = 0; node < excess.length; node++) {
      long due = excess[node];
      if (due > out[node] || -due > in[node] || due % Math.max(1, divisor[node]) != 0) {
        return false;
      }
    }
    return true;
  }

  private static long gcd(long one, long other) {
    return other == 0 ? one : gcd(other, one % other);
  }

  private void connect(List<Move> moves) {
    var byEnds = new HashMap<Long, Edge>();
    long sums = 0;
    for (int i = 0; i < moves.size(); i++) {
      Move move = moves.get(i);
      int from = node(move.from);
      int to = node(move.to);
      if (from == to) {
        continue;
      }
      long ends = (long) Math.min(from, to) * excess.length + Math.max(from, to);
      Edge edge = byEnds.get(ends);
      if (edge == null || edge.sums.length >= MOST_SUMS) {
        edge = new Edge(from, to);
        byEnds.put(ends, edge);
        edges.add(edge);
        incident.get(from).add(edge);
        incident.get(to).add(edge);
      }
      sums -= edge.sums.length;
      edge.add(i, edge.from == from ? move.amount : -move.amount, move.cost);
      sums += edge.sums.length;
      Budget.hold(BYTES_PER_SUM * sums);
    }
  }

  private Result search(long branches) {
    var path = new ArrayDeque<Branch>();
    for (long tried = 0; tried < branches; tried++) {
      if (balance()) {
        Edge edge = inGap();
        if (edge == null) {
          return new Result(true, Optional.of(subset()));
        }
        path.push(new Branch(edge, edge.low, edge.high, true));
        int below = edge.floor();
        boolean isDown =
            edge.flow - edge.sums[below].value < edge.sums[below + 1].value - edge.flow;
        bound(edge, isDown ? edge.low : below + 1, isDown ? below : edge.high);
      } else if (!backtrack(path)) {
        return Result.IMPOSSIBLE;
      }
    }
    return Result.UNDECIDED;
  }

  /** Takes the other side of the latest branch that has one left, and returns false if none has. */
  private boolean backtrack(ArrayDeque<Branch> path) {
    while (!path.isEmpty()) {
      Branch last = path.pop();
      Edge edge = last.edge;
      if (last.isFirst) {
        path.push(new Branch(edge, last.low, last.high, false));
        boolean wasDown = edge.low == last.low;
        bound(edge, wasDown ? edge.high + 1 : last.low, wasDown ? last.high : edge.low - 1);
        return true;
      }
      edge.failures++;
      bound(edge, last.low, last.high);
    }
    return false;
  }

  /** Returns the edge to branch on, or null if every flow is a subset sum. */
  private @Nullable Edge inGap() {
    Budget.spend(edges.size());
    Edge best = null;
    double bestScore = 0;
    for (Edge edge : edges) {
      int below = edge.floor();
      if (edge.sums[below].value != edge.flow) {
        long gap = edge.sums[below + 1].value - edge.sums[below].value;
        double score = gap * (edge.failures + 1.0);
        if (score > bestScore) {
          best = edge;
          bestScore = score;
        }
      }
    }
    return best;
  }

  private void bound(Edge edge, int low, int high) {
    edge.low = low;
    edge.high = high;
    long within = Math.max(edge.sums[low].value, Math.min(edge.sums[high].value, edge.flow));
    send(edge, within - edge.flow);
  }

  private void send(Edge edge, long amount) {
    edge.flow += amount;
    excess[edge.from] -= amount;
    excess[edge.to] += amount;
  }

  /** Routes all excess within the bounds, and returns whether that is possible. */
  private boolean balance() {
    for (int node = 0; node < excess.length; node++) {
      while (excess[node] > 0) {
        if (!augment(node)) {
          return false;
        }
      }
    }
    return true;
  }

  /** Sends flow along a shortest path to a node that lacks some. */
  private boolean augment(int source) {
    Budget.spend(edges.size() + (long) excess.length);
    var via = new Edge[excess.length];
    int[] queue = new int[excess.length];
    queue[0] = source;
    for (int head = 0, size = 1; head < size; head++) {
      for (Edge edge : incident.get(queue[head])) {
        int next = edge.other(queue[head]);
        if (next != source && via[next] == null && edge.capacityFrom(queue[head]) > 0) {
          via[next] = edge;
          queue[size++] = next;
          if (excess[next] < 0) {
            sendAlong(via, source, next);
            return true;
          }
        }
      }
    }
    return false;
  }

  private void sendAlong(Edge[] via, int source, int sink) {
    long amount = Math.min(excess[source], -excess[sink]);
    for (int node = sink; node != source; node = via[node].other(node)) {
      amount = Math.min(amount, via[node].capacityFrom(via[node].other(node)));
    }
    for (int node = sink; node != source; node = via[node].other(node)) {
      send(via[node], via[node].to == node ? amount : -amount);
    }
  }

  private BitSet subset() {
    var subset = new BitSet();
    for (Edge edge : edges) {
      for (Sum sum = edge.sums[edge.floor()]; sum.rest != null; sum = sum.rest) {
        subset.set(sum.move);
      }
    }
    return subset;
  }
}

package dev.ordeal.checkers.sessions;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.sessions.VersionCycle.Hop;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jgrapht.Graph;
import org.jgrapht.GraphPath;
import org.jgrapht.alg.shortestpath.BFSShortestPath;
import org.jgrapht.graph.DirectedPseudograph;
import org.jspecify.annotations.Nullable;

/**
 * The proof that session guarantees are violated: the shortest cycle of ordering constraints, by
 * which a version of a key would have to be older than itself. The cycle is found in a graph of a
 * few dozen versions, and can be rendered as an anomaly.
 *
 * @param hops the constraints, each starting where the previous one ends
 */
record VersionCycle(RegisterObservations observed, List<Hop> hops) {

  /** Limits how many start versions are tried in the search for a shortest cycle. */
  private static final int MOST_STEPS = 1_000_000;

  /** A constraint that one version is older than, or not newer than, another. */
  sealed interface Hop {
    int from();

    int to();
  }

  /** A constraint from a session that accessed one version and later the other. */
  record Session(int from, int to, Guarantee guarantee, int first, int second) implements Hop {}

  /** Every version comes after the initial one. */
  record Initial(int from, int to) implements Hop {}

  /** A session's first write and first read of each relevant version so far. */
  private static final class Firsts {
    final Map<Integer, Integer> written = new HashMap<>();
    final Map<Integer, Integer> read = new HashMap<>();
  }

  /**
   * Returns a shortest cycle among the given versions of a key.
   *
   * @param guarantees a set of {@link Guarantee#bit}s that no order of these versions satisfies
   */
  static VersionCycle among(
      RegisterObservations observed, int key, int[] versions, int guarantees) {
    var graph = graph(observed, key, versions, guarantees);
    List<Hop> best = List.of();
    for (Integer version :
        graph.vertexSet().stream().limit(1 + MOST_STEPS / versions.length).toList()) {
      var paths = new BFSShortestPath<>(graph).getPaths(version);
      for (Hop last : graph.incomingEdgesOf(version)) {
        @Nullable GraphPath<Integer, Hop> path = paths.getPath(last.from());
        if (path != null && (best.isEmpty() || path.getLength() + 1 < best.size())) {
          best = new ArrayList<>(path.getEdgeList());
          best.add(last);
        }
      }
    }
    if (best.isEmpty()) {
      throw new IllegalStateException(
          "internal error: expected a cycle in the version order, but versions "
              + Arrays.toString(versions)
              + " can be ordered");
    }
    return new VersionCycle(observed, List.copyOf(best));
  }

  private static Graph<Integer, Hop> graph(
      RegisterObservations observed, int key, int[] versions, int guarantees) {
    Graph<Integer, Hop> graph = new DirectedPseudograph<>(Hop.class);
    for (int version : versions) {
      graph.addVertex(version);
    }
    for (int version : versions) {
      if (observed.isInitial(version)) {
        for (int other : versions) {
          if (other != version) {
            graph.addEdge(version, other, new Initial(version, other));
          }
        }
      }
    }
    var sessions = new HashMap<Integer, Firsts>();
    var done = new HashSet<List<Integer>>();
    for (int at = observed.keyBase()[key]; at < observed.keyBase()[key + 1]; at++) {
      int operation = observed.byKey()[at];
      int version = observed.version()[operation];
      if (graph.containsVertex(version)) {
        var firsts = sessions.computeIfAbsent(observed.session()[operation], s -> new Firsts());
        int known = firsts.written.size() + firsts.read.size();
        // A repeated access adds no constraint unless the session accessed a new version in
        // between.
        boolean isWrite = observed.isWrite()[operation];
        if (isWrite || done.add(List.of(observed.session()[operation], version, known))) {
          addHops(graph, observed, operation, firsts, guarantees);
        }
        (isWrite ? firsts.written : firsts.read).putIfAbsent(version, operation);
      }
    }
    return graph;
  }

  private static void addHops(
      Graph<Integer, Hop> graph,
      RegisterObservations observed,
      int second,
      Firsts firsts,
      int guarantees) {
    boolean isWrite = observed.isWrite()[second];
    for (var guarantee : Guarantee.values()) {
      if ((guarantees & guarantee.bit()) == 0 || guarantee.isStrict() != isWrite) {
        continue;
      }
      boolean isFirstWritten = guarantee.first().equals("wrote");
      var earlier = isFirstWritten ? firsts.written : firsts.read;
      int to = observed.version()[second];
      earlier.forEach((from, first) -> {
        if (from != to || isWrite) {
          graph.addEdge(from, to, new Session(from, to, guarantee, first, second));
        }
      });
    }
  }

  /** Returns the guarantees that this cycle depends on. */
  Set<Guarantee> guarantees() {
    var needed = EnumSet.noneOf(Guarantee.class);
    for (Hop hop : hops) {
      if (hop instanceof Session session) {
        needed.add(session.guarantee());
      }
    }
    return needed;
  }

  /** Returns the operations of this cycle and the writes of all its versions. */
  Set<Integer> operations() {
    var operations = new LinkedHashSet<Integer>();
    for (Hop hop : hops) {
      if (hop instanceof Session session) {
        operations.add(session.first());
        operations.add(session.second());
      }
      if (!observed.isInitial(hop.from())) {
        operations.add(observed.writer()[hop.from()]);
      }
    }
    return operations;
  }

  /** Returns this cycle as an anomaly that is named after a violated guarantee. */
  Anomaly anomaly(String name) {
    String together =
        guarantees().stream().map(Guarantee::kebab).collect(Collectors.joining(" and "));
    int any = operations().iterator().next();
    var lines = new ArrayList<String>();
    for (Hop hop : hops) {
      lines.add("  " + describe(hop));
    }
    return new Anomaly(
        name,
        "no order of the versions of %s satisfies %s:%n%s: a contradiction"
            .formatted(observed.register(observed.key()[any]), together, String.join(";\n", lines))
            .replace(System.lineSeparator(), "\n"),
        observed.ops(operations()));
  }

  private String describe(Hop hop) {
    String order = observed.value(hop.from()) + " comes before " + observed.value(hop.to());
    if (hop instanceof Session session) {
      return "%s, because p%d %s %s and then %s %s (%s)"
          .formatted(
              hop.from() == hop.to() ? observed.value(hop.from()) + " comes before itself" : order,
              observed.history().process(observed.invocation()[session.first()]),
              session.guarantee().first(),
              observed.value(hop.from()),
              session.guarantee().second(),
              observed.value(hop.to()),
              session.guarantee().kebab());
    }
    return order + ", because the initial value comes first";
  }
}

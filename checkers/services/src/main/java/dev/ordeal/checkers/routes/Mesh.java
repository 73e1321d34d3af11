package dev.ordeal.checkers.routes;

import dev.ordeal.checkers.internal.events.FaultTargets.Link;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * An undirected graph of the nodes and the links between them.
 *
 * @param neighbours the neighbours of each node
 */
record Mesh(Map<String, Set<String>> neighbours) {

  /**
   * Parses a list of links, such as {@code n1|n2,n2|n3}.
   *
   * @throws IllegalArgumentException if a link does not name two different nodes
   */
  static Mesh of(String links) {
    var neighbours = new TreeMap<String, Set<String>>();
    for (String link : links.split(",")) {
      List<String> ends = Arrays.stream(link.split("\\|", -1)).map(String::strip).toList();
      if (ends.size() != 2 || ends.contains("") || ends.get(0).equals(ends.get(1))) {
        throw new IllegalArgumentException(
            "a link must name two different nodes, as in n1|n2, but was '" + link + "'");
      }
      neighbours.computeIfAbsent(ends.get(0), any -> new TreeSet<>()).add(ends.get(1));
      neighbours.computeIfAbsent(ends.get(1), any -> new TreeSet<>()).add(ends.get(0));
    }
    return new Mesh(neighbours);
  }

  /** Returns the subgraph of the links that are intact in both directions. */
  Mesh with(BiPredicate<String, String> isWhole) {
    var left = new TreeMap<String, Set<String>>();
    neighbours.forEach((node, others) -> {
      var reached = new TreeSet<>(others);
      reached.removeIf(other -> !isWhole.test(node, other) || !isWhole.test(other, node));
      left.put(node, reached);
    });
    return new Mesh(left);
  }

  /** Returns a link whose ends have another path between them, if there is one. */
  Optional<Link> spareLink() {
    return links()
        .filter(link -> needsDetour(with((from, to) -> !link.equals(new Link(from, to)))))
        .findFirst();
  }

  /** Returns whether a subgraph connects two nodes, but lacks a shortest path between them. */
  boolean needsDetour(Mesh left) {
    return links()
        .filter(link -> !left.neighbours.getOrDefault(link.from(), Set.of()).contains(link.to()))
        .anyMatch(broken ->
            neighbours.keySet().stream()
                .filter(to -> way(broken.to(), to).size() < way(broken.from(), to).size())
                .anyMatch(to -> !left.way(broken.from(), to).isEmpty()));
  }

  /** Returns each link in both directions. */
  private Stream<Link> links() {
    return neighbours.entrySet().stream()
        .flatMap(own -> own.getValue().stream().map(other -> new Link(own.getKey(), other)));
  }

  /** Returns a shortest path, including both ends, or an empty list if there is none. */
  List<String> way(String from, String to) {
    var cameFrom = new HashMap<String, String>(Map.of(from, from));
    var next = new ArrayDeque<>(List.of(from));
    while (!next.isEmpty() && !cameFrom.containsKey(to)) {
      String node = next.remove();
      for (String other : neighbours.getOrDefault(node, Set.of())) {
        if (cameFrom.putIfAbsent(other, node) == null) {
          next.add(other);
        }
      }
    }
    if (!cameFrom.containsKey(to)) {
      return List.of();
    }
    var way = new LinkedList<>(List.of(to));
    while (!way.getFirst().equals(from)) {
      way.addFirst(cameFrom.getOrDefault(way.getFirst(), from));
    }
    return Collections.unmodifiableList(way);
  }
}

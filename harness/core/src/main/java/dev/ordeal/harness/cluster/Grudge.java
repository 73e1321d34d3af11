package dev.ordeal.harness.cluster;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Describes a network partition as the set of one-way links that are cut.
 *
 * @param deaf maps the name of each node to the names of the nodes from which it receives nothing
 */
public record Grudge(SortedMap<String, Set<String>> deaf) {

  /** A one-way network path that carries the traffic from node {@code from} to node {@code to}. */
  public record Link(String from, String to) {}

  /** Creates a grudge from a sorted, unmodifiable copy of the map. */
  public Grudge {
    var copy = new TreeMap<String, Set<String>>();
    deaf.forEach((node, others) ->
        copy.put(node, java.util.Collections.unmodifiableSet(new TreeSet<>(others))));
    deaf = java.util.Collections.unmodifiableSortedMap(copy);
  }

  /** Returns a partition in which no node receives traffic from a node of another group. */
  public static Grudge between(List<? extends Collection<String>> groups) {
    var deaf = new TreeMap<String, Set<String>>();
    for (var group : groups) {
      for (String node : group) {
        var others = new TreeSet<String>();
        groups.stream().filter(other -> other != group).forEach(others::addAll);
        deaf.put(node, others);
      }
    }
    return new Grudge(deaf);
  }

  /**
   * Returns an asymmetric partition in which {@code listeners} receive nothing from {@code
   * senders}. Traffic in the other direction is not affected.
   */
  public static Grudge oneWay(Collection<String> listeners, Collection<String> senders) {
    var deaf = new TreeMap<String, Set<String>>();
    for (String listener : listeners) {
      var others = new TreeSet<>(senders);
      others.remove(listener);
      deaf.put(listener, others);
    }
    return new Grudge(deaf);
  }

  /** Returns the links that this grudge cuts, ordered by receiver and then by sender. */
  public Set<Link> links() {
    var links = new LinkedHashSet<Link>();
    deaf.forEach((to, senders) -> senders.forEach(from -> links.add(new Link(from, to))));
    return links;
  }

  /**
   * Returns this grudge as plain data for a history: a map from each node to the nodes from which
   * it receives nothing.
   */
  public Map<String, Set<String>> plain() {
    return deaf;
  }
}

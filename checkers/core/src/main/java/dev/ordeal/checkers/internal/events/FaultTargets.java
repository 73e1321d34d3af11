package dev.ordeal.checkers.internal.events;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The nodes or links that a fault hit. Both are empty if the nemesis did not report them.
 *
 * @param nodes the nodes that it names
 * @param links the links that it disturbed
 */
public record FaultTargets(List<String> nodes, Set<Link> links) {
  /** One direction of a connection. An end is a node, or {@code clients}. */
  public record Link(String from, String to) {
    /** The end that stands for all clients. */
    public static final String CLIENTS = "clients";

    private static final String ARROW = "->";

    /** Returns the link that has a {@link #name}, or empty if the text names no link. */
    public static Optional<Link> parse(String name) {
      int arrow = name.indexOf(ARROW);
      return arrow < 0
          ? Optional.empty()
          : Optional.of(new Link(name.substring(0, arrow), name.substring(arrow + ARROW.length())));
    }

    /** Returns the link as in plan text, such as {@code app->db}. */
    public String name() {
      return from + ARROW + to;
    }
  }

  /** Copies the collections. */
  public FaultTargets {
    nodes = List.copyOf(nodes);
    links = Set.copyOf(links);
  }

  /** Returns whether the fault names the node, or cuts it off from most of the other nodes. */
  public boolean hit(String node, int clusterSize) {
    if (!nodes.isEmpty()) {
      return nodes.contains(node);
    }
    long inbound = links.stream().filter(link -> link.to().equals(node)).count();
    long outbound = links.stream().filter(link -> link.from().equals(node)).count();
    return 2 * Math.max(inbound, outbound) > clusterSize - 1;
  }

  /** Returns whether the fault names the node or one of its links, or has unknown targets. */
  public boolean mayAffect(String node) {
    return (nodes.isEmpty() && links.isEmpty())
        || nodes.contains(node)
        || links.stream().anyMatch(link -> link.from().equals(node) || link.to().equals(node));
  }
}

package dev.ordeal.harness.cluster;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The roles of the nodes in a heterogeneous cluster, as declared with {@link Backend#role} and
 * {@link Backend#clientsAt}.
 *
 * @param nodes maps each role to the names of its nodes
 * @param clientsAt the roles and nodes to which clients connect; empty means all nodes
 */
public record Roles(Map<String, Set<String>> nodes, Set<String> clientsAt) {
  static final Roles NONE = new Roles(Map.of(), Set.of());

  /** Creates an instance with unmodifiable copies of its arguments. */
  public Roles {
    nodes = Collections.unmodifiableMap(new LinkedHashMap<>(nodes));
    clientsAt = Collections.unmodifiableSet(new LinkedHashSet<>(clientsAt));
  }

  /** Returns the nodes of a cluster to which clients connect. */
  public static List<Node> serving(Cluster cluster) {
    var all = cluster.nodes();
    return cluster
        .capability(Roles.class)
        .filter(roles -> !roles.clientsAt.isEmpty())
        .map(roles -> all.stream().filter(node -> roles.serves(node.name())).toList())
        .orElse(all);
  }

  private boolean serves(String node) {
    return clientsAt.contains(node)
        || clientsAt.stream().anyMatch(role -> nodes.getOrDefault(role, Set.of()).contains(node));
  }

  Roles with(String role, List<String> more) {
    var all = new LinkedHashMap<>(nodes);
    var ofRole = new LinkedHashSet<>(all.getOrDefault(role, Set.of()));
    ofRole.addAll(more);
    all.put(role, Collections.unmodifiableSet(ofRole));
    return new Roles(all, clientsAt);
  }

  /** Returns these roles and the others. If the others place the clients, that takes precedence. */
  Roles and(Roles others) {
    var all = new Roles(nodes, others.clientsAt.isEmpty() ? clientsAt : others.clientsAt);
    for (var role : others.nodes.entrySet()) {
      all = all.with(role.getKey(), List.copyOf(role.getValue()));
    }
    return all;
  }

  Roles withClientsAt(List<String> places) {
    return new Roles(nodes, new LinkedHashSet<>(places));
  }

  /**
   * Checks that every node and role that is referenced exists.
   *
   * @throws SetupFailure if one does not
   */
  void require(List<String> known) {
    nodes.forEach((role, names) ->
        names.stream()
            .filter(name -> !known.contains(name))
            .forEach(name -> {
              throw new SetupFailure(
                  name + " has the role " + role + ", but the nodes are " + known);
            }));
    for (String place : clientsAt) {
      if (!known.contains(place) && !nodes.containsKey(place)) {
        throw new SetupFailure(
            "clientsAt names "
                + place
                + ", which is neither one of the nodes "
                + known
                + " nor one of the roles "
                + nodes.keySet());
      }
    }
  }

  /** Returns a description such as {@code sentinel: n4 n5 n6, clients at n1}. */
  String words() {
    var words =
        nodes.entrySet().stream()
            .map(role -> role.getKey() + ": " + String.join(" ", role.getValue()))
            .collect(Collectors.joining(", "));
    var clients = clientsAt.isEmpty() ? "" : "clients at " + String.join(" ", clientsAt);
    return words + (words.isEmpty() || clients.isEmpty() ? "" : ", ") + clients;
  }
}

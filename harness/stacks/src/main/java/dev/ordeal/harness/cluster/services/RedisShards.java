package dev.ordeal.harness.cluster.services;

import static dev.ordeal.harness.cluster.services.ReplicatedServers.await;
import static dev.ordeal.harness.cluster.services.ReplicatedServers.ready;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.internal.servers.RedisAdmin;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A Redis Cluster, whose first three nodes begin as the primaries of its shards. Each has two
 * replicas, because a client that waits for one could otherwise not write after a failover.
 */
final class RedisShards {
  private static final int SLOTS = 16_384;
  private static final int SHARDS = 3;

  /** Puts the file first, so that the user's arguments override it. */
  private static final String WITH_SETTINGS =
      "server=$1; shift; exec \"$server\" redis.conf \"$@\"";

  private static final String SETTINGS =
      """
      cluster-enabled yes
      cluster-port ${bus.port}
      cluster-announce-ip ${advertised.host}
      cluster-announce-port ${advertised.port}
      cluster-announce-bus-port ${bus.advertised.port}
      """;

  /** The columns of {@code CLUSTER NODES}. */
  private static final int FLAGS = 2;

  private static final int FIRST_SLOTS = 8;

  private RedisShards() {}

  static Service of(Service single, boolean isQuick) {
    Service nodes =
        ReplicatedServers.withNodes(
            single,
            3 * SHARDS,
            count -> count > SHARDS && count % SHARDS == 0,
            "6, 9 or another multiple of 3, so that each of its three shards has a replica");
    String timeout = isQuick ? "cluster-node-timeout 3000\n" : "";
    return ReplicatedServers.wrapped(nodes, RedisSentinels.ADD_MODULES + WITH_SETTINGS)
        .port("bus", 16_379)
        .file("redis.conf", RedisSentinels.REPLICA_SETTINGS + SETTINGS + timeout)
        .controller(RedisShards::form)
        .readyWhen(RedisShards::isReady)
        .leaderOf(RedisShards::slotsOf)
        .connectedBy(ConnectionString.ADDRESSES);
  }

  private static RedisAdmin server(Node node) {
    return new RedisAdmin(node.direct(node.name()));
  }

  private static void form(List<Node> nodes) throws InterruptedException {
    await(() -> nodes.stream().allMatch(node -> server(node).isLoaded()));
    for (int i = 0; i < nodes.size(); i++) {
      server(nodes.get(i)).run("CLUSTER SET-CONFIG-EPOCH " + (i + 1));
    }
    for (int i = 0; i < SHARDS; i++) {
      String range = SLOTS * i / SHARDS + " " + (SLOTS * (i + 1) / SHARDS - 1);
      server(nodes.get(i)).run("CLUSTER ADDSLOTSRANGE " + range);
    }
    var ids = nodes.stream().map(node -> server(node).query("CLUSTER MYID").getFirst()).toList();
    await(() -> introduce(nodes, ids));
    for (int i = SHARDS; i < nodes.size(); i++) {
      server(nodes.get(i)).run("CLUSTER REPLICATE " + ids.get(i % SHARDS));
    }
  }

  /**
   * Introduces each node to those that it does not know, and returns whether all knew each other. A
   * node gives up a handshake at its timeout, and gossip does not always repair that.
   */
  private static boolean introduce(List<Node> nodes, List<String> ids) {
    String meet = "CLUSTER MEET ${advertised.host} ${advertised.port} ${bus.advertised.port}";
    boolean wereKnown = true;
    for (Node node : nodes) {
      var known = rows(node).stream().map(List::getFirst).toList();
      for (int i = 0; i < nodes.size(); i++) {
        if (!known.contains(ids.get(i))) {
          server(node).run(nodes.get(i).fill(meet));
          wereKnown = false;
        }
      }
    }
    return wereKnown;
  }

  private static List<List<String>> rows(Node node) {
    String table = server(node).query("CLUSTER NODES").getFirst();
    return table.lines().map(line -> List.of(line.split(" ", -1))).toList();
  }

  private static Set<String> slotsOf(Node node) {
    return rows(node).stream()
        .filter(row -> row.get(FLAGS).contains("myself"))
        .flatMap(row -> row.stream().skip(FIRST_SLOTS))
        .collect(Collectors.toSet());
  }

  /** A primary votes only for a node that it knows to be a replica. */
  private static boolean isReady(Node node) {
    RedisAdmin server = server(node);
    ready(server.reports("CLUSTER INFO", "cluster_state:ok"), "its cluster is down");
    long replicas = rows(node).stream().filter(row -> row.get(FLAGS).contains("slave")).count();
    ready(
        replicas >= ReplicatedServers.members(node).size() - SHARDS,
        "it does not know all replicas");
    return ready(
        server.isReplicating() || (server.isLoaded() && !slotsOf(node).isEmpty()),
        "it does not replicate from its primary");
  }
}

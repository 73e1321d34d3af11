package dev.ordeal.harness.cluster.services;

import static dev.ordeal.harness.cluster.services.ReplicatedServers.await;
import static dev.ordeal.harness.cluster.services.ReplicatedServers.holds;
import static dev.ordeal.harness.cluster.services.ReplicatedServers.ready;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.internal.servers.RedisAdmin;
import java.util.Collections;
import java.util.List;

/**
 * A Redis primary with replicas. Each node also runs a sentinel, which a kill or a pause of the
 * node hits too. The name of the monitored primary is that of the service.
 *
 * @param isQuick whether the timeouts are shortened
 */
record RedisSentinels(String name, boolean isQuick) {
  private static final String PORT = "sentinel";

  /**
   * The sentinels record a server's role in its file, which must be the first argument. In a
   * container, only the script gets a signal. A sentinel's file can name programs to run, so its
   * clients may not change the settings.
   */
  private static final String WITH_SENTINEL =
      """
      server=$1
      shift
      [ -n "$ORDEAL_ADMIN_ACCESS" ] || grep -q '^user default' sentinel.conf ||
        echo 'user default on nopass ~* &* +@all -acl' \
      '-sentinel|set -sentinel|config -sentinel|monitor' >>sentinel.conf || exit
      "$server" sentinel.conf --sentinel &
      sentinel=$!
      "$server" redis.conf "$@" &
      trap 'kill $!' TERM
      wait $!
      status=$?
      kill $sentinel 2>/dev/null
      wait
      exit $status
      """;

  /**
   * Makes a server load the modules of its image. As arguments they would be loaded twice, once the
   * server has rewritten its file.
   */
  static final String ADD_MODULES =
      """
      for module in $ORDEAL_MODULES; do
        [ ! -s "$module" ] || grep -qF "$module" redis.conf ||
          echo "loadmodule $module" >>redis.conf || exit
      done
      """;

  /** What a server with replicas needs, with or without shards. */
  static final String REPLICA_SETTINGS =
      """
      replica-announce-ip ${advertised.host}
      replica-announce-port ${advertised.port}
      repl-diskless-sync-delay 0
      """;

  private static final String SENTINEL_SETTINGS =
      """
      bind ${host}
      port ${sentinel.port}
      protected-mode no
      sentinel announce-ip ${sentinel.advertised.host}
      sentinel announce-port ${sentinel.advertised.port}
      """;

  /** A sentinel forgets these at a restart. By default, it does nothing for 30 s after a pause. */
  private static final String QUICK_PERIODS =
      "SENTINEL DEBUG info-period 1000 publish-period 500 tilt-period 2000";

  static Service of(Service single, boolean isQuick) {
    var sentinels = new RedisSentinels(single.name(), isQuick);
    return ReplicatedServers.wrapped(
            ReplicatedServers.withQuorum(single), ADD_MODULES + WITH_SENTINEL)
        .port(PORT, 26_379)
        .initialFile("redis.conf", REPLICA_SETTINGS)
        .initialFile("sentinel.conf", SENTINEL_SETTINGS + RedisAdmin.ADMIN_SETTING)
        .controller(sentinels::form)
        .readyWhen(sentinels::isReady)
        .leaderWhen(node -> server(node).isPrimary())
        .connectedBy(new ConnectionString("redis-sentinel://%s#" + single.name(), PORT));
  }

  private static RedisAdmin server(Node node) {
    return new RedisAdmin(node.direct(node.name()));
  }

  private static RedisAdmin sentinel(Node any, String node) {
    return new RedisAdmin(any.direct(node, PORT));
  }

  private void form(List<Node> nodes) throws InterruptedException {
    String primary = nodes.getFirst().fill("${advertised.host} ${advertised.port}");
    for (Node replica : nodes.subList(1, nodes.size())) {
      await(() -> server(replica).isLoaded());
      server(replica).run("REPLICAOF " + primary);
      server(replica).run("CONFIG REWRITE");
    }
    // A sentinel learns the replicas from the primary, at first and then only every 10 s.
    await(() -> nodes.stream().skip(1).allMatch(replica -> server(replica).isReplicating()));
    for (Node node : nodes) {
      RedisAdmin sentinel = sentinel(node, node.name());
      await(() -> !sentinel.query("PING").isEmpty());
      sentinel.runAsAdmin(
          "SENTINEL MONITOR %s %s %d".formatted(name, primary, nodes.size() / 2 + 1));
      if (isQuick) {
        sentinel.runAsAdmin(
            "SENTINEL SET %s down-after-milliseconds 2000 failover-timeout 5000".formatted(name));
      }
    }
  }

  /** A former primary is ready only when the sentinels have made it a replica. */
  private boolean isReady(Node node) {
    RedisAdmin own = sentinel(node, node.name());
    if (isQuick) {
      own.query(QUICK_PERIODS);
    }
    List<String> members = ReplicatedServers.members(node);
    List<String> primary = primaryOf(own);
    long agreeing =
        members.stream()
            .filter(one -> holds(() -> primaryOf(sentinel(node, one)).equals(primary)))
            .count();
    ready(!primary.isEmpty() && agreeing > members.size() / 2, "the sentinels disagree");
    List<String> known = own.query("SENTINEL MASTER " + name);
    for (String count : List.of("num-slaves", "num-other-sentinels")) {
      int others = Integer.parseInt(known.get(known.indexOf(count) + 1));
      ready(others >= members.size() - 1, "its sentinel does not know all other nodes");
    }
    ready(own.reports("INFO sentinel", "sentinel_tilt:0"), "its sentinel is in TILT mode");
    RedisAdmin server = server(node);
    if (String.join(":", primary).equals(node.fill("${advertised.address}"))) {
      return ready(server.isLoaded() && server.isPrimary(), "it has not become the primary");
    }
    return ready(
        server.isReplicating() && Collections.indexOfSubList(server.query("ROLE"), primary) >= 0,
        "it does not replicate from the primary");
  }

  private List<String> primaryOf(RedisAdmin sentinel) {
    return sentinel.query("SENTINEL GET-MASTER-ADDR-BY-NAME " + name);
  }
}

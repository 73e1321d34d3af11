package dev.ordeal.libraries.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Redis Cluster gossips the addresses of its nodes, and sends them to clients in redirections. */
@Tag("benchmark")
class RedisClusterIT {
  private static final Duration AMPLE = Duration.ofMinutes(2);

  private static final Service REDIS =
      Service.redis("redis")
          .replicas(3)
          .port("bus", 16379)
          .arguments("--cluster-enabled", "yes", "--cluster-port", "${bus.port}")
          .arguments("--cluster-announce-ip", "${advertised.host}")
          .arguments("--cluster-announce-port", "${advertised.port}")
          .arguments("--cluster-announce-bus-port", "${bus.advertised.port}");

  private static final String CREATE =
      "redis-cli --cluster create $(echo ${redis.advertised.addresses} | tr , ' ') --cluster-yes";

  @TempDir private Path folder;

  @Test
  void the_gossip_of_each_node_passes_through_its_own_links() throws IOException {
    Clusters.assumeInstalled("redis-cli");
    var redis = REDIS.arguments("--cluster-node-timeout", "1000");
    var create = Service.process("create", "sh", "-c", CREATE).runsOnce().dependsOn(redis);
    try (var cluster = Clusters.open(Stack.of(redis, create), folder)) {
      await().atMost(AMPLE).until(() -> info(cluster, "redis-3").contains("cluster_state:ok"));
      Clusters.assertNoBypass(cluster);

      var isolated = Grudge.between(List.of(List.of("redis-3"), List.of("redis-1", "redis-2")));
      var cut =
          cluster.capability(Network.class).orElseThrow().cut(isolated, Network.Cut.BLACKHOLE);
      await()
          .atMost(AMPLE)
          .until(() -> info(cluster, "redis-1").contains("cluster_slots_fail:5461"));
      assertThat(info(cluster, "redis-1")).contains("cluster_known_nodes:3");
      cut.lift();
      await().atMost(AMPLE).until(() -> info(cluster, "redis-1").contains("cluster_state:ok"));
    }
  }

  private static String info(Cluster cluster, String node) {
    var address = Clusters.node(cluster, node).direct(node);
    try (var redis = new Jedis(address.host(), address.port(), (int) AMPLE.toMillis())) {
      return redis.clusterInfo();
    }
  }
}

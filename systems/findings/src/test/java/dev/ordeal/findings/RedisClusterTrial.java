package dev.ordeal.findings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Stores;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisClusterException;
import redis.clients.jedis.exceptions.JedisMovedDataException;

/**
 * Trials of Redis Cluster with three shards, and the default node timeout of 15 s. Its
 * specification says that a failover can lose acknowledged writes. Without replicas, each key has
 * one copy, which is synced before the response.
 */
@Tag("benchmark")
@Requires(program = "redis-server", debian = "redis-server")
@ExtendWith(OrdealExtension.class)
class RedisClusterTrial {
  private static final Set<String> LOSS = Set.of("lost-write", "lost-update", "stale-read");

  @Test
  void the_quick_list_finds_the_loss(Trial trial) {
    quickList(trial, 1).run().assertAnomaly(LOSS);
  }

  @Test
  void without_replicas_it_passes_and_says_that_no_node_took_over(Trial trial) {
    Run run = quickList(trial, 0).run().assertValid();

    assertThat(run.text()).contains("A failover of redis");
  }

  private static Service shards(int replicasEach) {
    return Service.redis("redis")
        .replicas(3 * (1 + replicasEach))
        .port("bus", 16379)
        .arguments("--cluster-enabled", "yes", "--cluster-port", "${bus.port}")
        .arguments("--cluster-announce-ip", "${advertised.host}")
        .arguments("--cluster-announce-port", "${advertised.port}")
        .arguments("--cluster-announce-bus-port", "${bus.advertised.port}");
  }

  private static Trial quickList(Trial trial, int replicasEach) {
    var outcomes =
        Outcomes.standard().within(ofSeconds(2)).fail(JedisClusterException.class).reads("read");
    return trial
        .on(Stack.of(shards(replicasEach)))
        .setup(nodes -> form(nodes, replicasEach))
        .workload(
            Stores.of(outcomes.connector(RedisClusterTrial::connect)).pace(50, 10).linearizable())
        .quick()
        .failFast();
  }

  private static void form(List<Node> nodes, int replicasEach)
      throws IOException, InterruptedException {
    String addresses = nodes.get(0).fill("${redis.advertised.addresses}").replace(',', ' ');
    String command =
        "redis-cli --cluster create %s --cluster-yes --cluster-replicas %d"
            .formatted(addresses, replicasEach);
    Process cli = new ProcessBuilder(command.split(" ")).redirectErrorStream(true).start();
    String output = new String(cli.getInputStream().readAllBytes(), UTF_8);
    assertThat(cli.waitFor()).as(output).isZero();
  }

  private static Client connect(Node node) {
    var home = new HostAndPort(node.hostPort().host(), node.hostPort().port());
    var open = new HashMap<HostAndPort, Jedis>();
    return Clients.store(
            key ->
                route(open, home, redis -> redis.get("k" + key)) instanceof String text
                    ? Long.valueOf(text)
                    : null,
            (key, value) -> route(open, home, redis -> redis.set("k" + key, "" + value)))
        .closing(() -> open.values().forEach(Jedis::close));
  }

  /** Follows one MOVED redirect, and never retries. */
  private static Object route(
      Map<HostAndPort, Jedis> open, HostAndPort home, Function<Jedis, Object> command) {
    try {
      return command.apply(open.computeIfAbsent(home, address -> new Jedis(address)));
    } catch (JedisMovedDataException moved) {
      return command.apply(
          open.computeIfAbsent(moved.getTargetNode(), address -> new Jedis(address)));
    }
  }
}

package dev.ordeal.findings;

import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Fault.powerLoss;
import static dev.ordeal.nemesis.Shape.RANDOM_HALVES;
import static dev.ordeal.nemesis.Targets.one;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Sets;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.UnifiedJedis;

/**
 * Trials of Redis 7.0.15 with Sentinel. A partitioned master acknowledges writes until it learns of
 * the failover, and then discards them (<a href="https://aphyr.com/posts/283-jepsen-redis">Jepsen,
 * 2013</a>). This is not a bug: replication is asynchronous, as <a
 * href="https://github.com/redis/redis-doc/blob/HEAD/docs/management/sentinel.md">Sentinel's
 * manual</a> documents, along with a setting that bounds the loss. A single server that syncs each
 * write before it responds loses nothing.
 */
@Tag("long")
@Tag("real")
@Requires(program = "redis-server", debian = "redis-server")
@ExtendWith(OrdealExtension.class)
class RedisSentinelTrial {
  /** Starts three servers, with n1 as the initial master, and three sentinels. */
  private static final String MEMBER =
      """
      at="--bind ${host} --port ${port} --protected-mode no"
      touch sentinel.conf
      case ${name} in
        n1) exec redis-server $at ;;
        n2 | n3) exec redis-server $at --replicaof ${n1.host} ${n1.port} ;;
        *) exec redis-server sentinel.conf $at --sentinel monitor main ${n1.host} ${n1.port} 2 \\
          --sentinel down-after-milliseconds main 1000 --sentinel failover-timeout main 3000 ;;
      esac
      """;

  private static Trial withSentinels(Trial trial) {
    var servers =
        ProcessBackend.of(6, "sh", "-c", MEMBER)
            .packets()
            .probe(Question.redis())
            .leaderWhen(RedisSentinelTrial::isMaster)
            .role("sentinel", "n4", "n5", "n6")
            .clientsAt("sentinel");
    return trial.on(servers).workload(Sets.durable(node -> client(master(address(node)))));
  }

  private static boolean isMaster(Node node) {
    try (var redis = new Jedis(HostAndPort.from("" + node.direct(node.name())))) {
      return redis.info("replication").contains("role:master");
    }
  }

  @Test
  @Needs(Need.PACKETS)
  void the_list_finds_the_loss(Trial trial) {
    withSentinels(trial).allExperiments().failFast().run().assertAnomaly("lost-element");
  }

  @Test
  @Needs(Need.DISKS)
  void the_list_passes_one_that_syncs_each_write(Trial trial) {
    alone(trial, "always").allExperiments().run().assertValid();
  }

  @Test
  @Needs(Need.PACKETS)
  void a_master_that_is_cut_off_loses_what_it_acknowledges(Trial trial) {
    // Sentinels query the master for its replicas every 10 s, and promote only replicas that they
    // know.
    var cuts = partition(RANDOM_HALVES).every(ofSeconds(9)).lasting(ofSeconds(6));
    var loses = withSentinels(trial).faults(cuts.after(ofSeconds(11)));
    Seeds.configured(1).assertAnomaly(loses.time(ofSeconds(55)), "lost-element", 0.8);
  }

  /** Returns a client that gets the master from this sentinel, and follows failovers. */
  private static UnifiedJedis master(HostAndPort sentinel) {
    return RedisSentinelClient.builder().masterName("main").sentinels(Set.of(sentinel)).build();
  }

  @Test
  @Needs(Need.DISKS)
  void one_that_syncs_each_write_keeps_all_when_power_fails(Trial trial) {
    Seeds.configured(1).assertValid(withoutPower(trial, "always"));
  }

  /** Redis's manual documents this. */
  @Test
  @Needs(Need.DISKS)
  void one_that_syncs_each_second_loses_the_last_one(Trial trial) {
    Seeds.configured(1).assertAnomaly(withoutPower(trial, "everysec"), "lost-element", 0.8);
  }

  private static Trial withoutPower(Trial trial, String sync) {
    var failures = powerLoss(one()).every(ofSeconds(4)).lasting(ofMillis(500));
    return alone(trial, sync).faults(failures).time(ofSeconds(20));
  }

  private static Trial alone(Trial trial, String sync) {
    var options = "--bind ${host} --port ${port} --appendonly yes --appendfsync " + sync;
    var server = ProcessBackend.of(1, "sh", "-c", "exec redis-server " + options).withDisks();
    var set = Sets.durable(node -> client(RedisClient.create(address(node))));
    return trial.on(server.probe(Question.redis())).workload(set);
  }

  private static HostAndPort address(Node node) {
    return HostAndPort.from("" + node.hostPort());
  }

  private static Client client(UnifiedJedis redis) {
    return Clients.set(
            number -> redis.sadd("set", "" + number),
            () -> redis.smembers("set").stream().map(Long::valueOf).toList())
        .closing(redis);
  }
}

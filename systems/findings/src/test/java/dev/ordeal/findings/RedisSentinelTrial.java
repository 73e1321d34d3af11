package dev.ordeal.findings;

import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Fault.powerLoss;
import static dev.ordeal.nemesis.Shape.ISOLATE_LEADER;
import static dev.ordeal.nemesis.Targets.one;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Sets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.UnifiedJedis;

/**
 * Trials of Redis 7.0.15 with Sentinel. A partitioned master acknowledges writes until it learns of
 * the failover, and then discards them (<a href="https://aphyr.com/posts/283-jepsen-redis">Jepsen,
 * 2013</a>). This is not a bug: replication is asynchronous, as <a
 * href="https://github.com/redis/redis-doc/blob/HEAD/docs/management/sentinel.md">Sentinel's
 * manual</a> documents, along with a setting that bounds the loss. A single server that syncs each
 * write before it responds loses nothing.
 */
@Tag("benchmark")
@Requires(program = "redis-server", debian = "redis-server")
@Needs(Need.SHELL)
@ExtendWith(OrdealExtension.class)
class RedisSentinelTrial {
  private static Trial withSentinels(Trial trial) {
    var redis = Service.redis("redis").replicated();
    var set = Sets.durable(node -> client(RedisOrders.connect(redis.connectionString(node))));
    return trial.on(Stack.of(redis)).workload(set);
  }

  @Test
  void the_list_finds_the_loss(Trial trial) {
    withSentinels(trial).allExperiments().failFast().run().assertAnomaly("lost-element");
  }

  @Test
  @Needs(Need.DISKS)
  void the_list_passes_one_that_syncs_each_write(Trial trial) {
    alone(trial, "always").allExperiments().run().assertValid();
  }

  @Test
  void a_master_that_is_cut_off_loses_what_it_acknowledges(Trial trial) {
    var cuts = partition(ISOLATE_LEADER).every(ofSeconds(12)).lasting(ofSeconds(8));
    var loses = withSentinels(trial).faults(cuts.after(ofSeconds(2)));
    Seeds.configured(1).assertAnomaly(loses.time(ofSeconds(25)), "lost-element", 0.8);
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

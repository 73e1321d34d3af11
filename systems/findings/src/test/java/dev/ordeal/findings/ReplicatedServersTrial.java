package dev.ordeal.findings;

import static dev.ordeal.harness.cluster.services.Replication.SHARDED;
import static dev.ordeal.harness.cluster.services.Replication.SYNCHRONOUS;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Jobs;
import dev.ordeal.workloads.OffsetLogs;
import dev.ordeal.workloads.Sets;
import dev.ordeal.workloads.Stores;
import dev.ordeal.workloads.kafka.KafkaLogs;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the quick list on replicated built-in servers, which are themselves under test. {@link
 * MongoTrial} and {@link RedisSentinelTrial} cover the others.
 */
@Tag("benchmark")
@Needs(Need.SHELL)
@ExtendWith(OrdealExtension.class)
class ReplicatedServersTrial {
  private static final Outcomes OUTCOMES = Outcomes.standard().within(ofSeconds(3));

  private static Trial postgres(Trial trial, Service db) {
    var clients = OUTCOMES.reads("read").connector(node -> numbers(db, node));
    return trial
        .on(Stack.of(db))
        .setup(nodes -> {
          try (var connection = DriverManager.getConnection(db.connectionString(nodes.get(0)))) {
            connection.createStatement().execute("create table numbers (n bigint)");
          }
        })
        .workload(Sets.durable(clients))
        .concurrency(4)
        .pace(0.3)
        .quick()
        .failFast();
  }

  private static Client numbers(Service db, Node node) throws SQLException {
    var connection = DriverManager.getConnection(db.connectionString(node) + "&socketTimeout=2");
    var statement = connection.createStatement();
    return Clients.set(
            n -> statement.execute("insert into numbers values (" + n + ")"),
            () -> {
              var all = new ArrayList<Long>();
              try (var rows = statement.executeQuery("select n from numbers")) {
                while (rows.next()) {
                  all.add(rows.getLong(1));
                }
              }
              return all;
            })
        .closing(connection);
  }

  @Test
  void an_asynchronous_standby_loses_commits(Trial trial) {
    postgres(trial, Service.postgres("db").replicated()).run().assertAnomaly("lost-element");
  }

  @Test
  void a_synchronous_standby_keeps_them(Trial trial) {
    postgres(trial, Service.postgres("db").replicated(SYNCHRONOUS)).run().assertValid();
  }

  @Test
  @Requires(program = "redis-server", debian = "redis-server")
  void a_shard_of_redis_loses_writes(Trial trial) {
    var shards = Service.redis("redis").replicated(SHARDED);
    var clients =
        OUTCOMES
            .reads("read")
            .connector(node -> {
              var redis = RedisOrders.connect(shards.connectionString(node));
              return Clients.store(
                      key -> redis.get("" + key) instanceof String text ? Long.valueOf(text) : null,
                      (key, value) -> redis.set("" + key, "" + value))
                  .closing(redis);
            });
    trial
        .on(Stack.of(shards))
        .workload(Stores.of(clients).pace(50, 10).linearizable())
        .quick()
        .failFast()
        .run()
        .assertAnomaly(Set.of("lost-write", "lost-update", "stale-read"));
  }

  @Test
  @Requires(program = "rabbitmq-server", debian = "rabbitmq-server")
  void a_quorum_queue_keeps_its_messages(Trial trial) {
    var jobs = Jobs.durable(OUTCOMES.connector(node -> RabbitTrial.client(node, "quorum")));
    var mq = Service.rabbitmq("mq").replicated();
    trial.on(Stack.of(mq)).workload(jobs).pace(0.3).quick().run().assertValid();
  }

  @Test
  void kafka_keeps_its_records(Trial trial) {
    var kafka = KafkaLogs.connector();
    trial
        .on(Stack.of(Service.kafka("kafka").replicated()))
        .setup(kafka.createTopics("kafka", 1))
        .workload(OffsetLogs.of(kafka).keys(1))
        .concurrency(6)
        .pace(0.3)
        .quick()
        .run()
        .assertValid();
  }
}

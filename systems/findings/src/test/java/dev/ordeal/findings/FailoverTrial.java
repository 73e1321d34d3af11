package dev.ordeal.findings;

import static dev.ordeal.harness.cluster.services.Replication.SHARDED;
import static dev.ordeal.harness.cluster.services.Replication.SYNCHRONOUS;
import static dev.ordeal.workloads.Effect.atLeastOnce;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.testing.ExperimentSelection;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.HttpJson;
import dev.ordeal.workloads.Observer;
import dev.ordeal.workloads.jdbc.Sql;
import dev.ordeal.workloads.kafka.Topic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the quick list on small applications, each with the usual driver of a replicated built-in
 * server. The failover must expose each unsafe configuration, and the safe one must be valid.
 */
@Tag("benchmark")
@Needs(Need.SHELL)
@ExtendWith(OrdealExtension.class)
class FailoverTrial {
  static final String SAFE = "none";

  /** Returns the single server {@code db}. */
  Service server(Server server) {
    return server.process("db");
  }

  /** Returns the trial of an application that has a mistake, and of its dependency {@code db}. */
  static Trial of(Trial trial, Class<?> main, String mistake, Service db, Observer stored) {
    return of(trial, Service.java("app", main), mistake, db, stored);
  }

  static Trial of(Trial trial, Service program, String mistake, Service db, Observer stored) {
    var app =
        program
            .dependsOn(db)
            .arguments("${host}", "${port}")
            .environment("URL", db.connectionString())
            .environment("MISTAKE", mistake);
    var orders =
        Actions.of("order", (http, id) -> http.post("/orders/" + id))
            .eventually(atLeastOnce("orders", stored));
    return trial.on(Stack.of(app)).workload(orders).recovery(ofSeconds(15)).quick().failFast();
  }

  static void assertFails(Trial trial, String anomaly, String fix) {
    Run run = trial.run().assertAnomaly(anomaly);
    assertThat(run.text().replaceAll("\\s+", " "))
        .contains("failed: db: kill the leader", "db failed over to db-", fix);
  }

  /** The observer must get past the paused node too. The quick list has no pause. */
  private static void assertFollowsPause(Trial trial) {
    ExperimentSelection.only("db: pause the leader", trial::run).assertValid();
  }

  private Trial mongo(Trial trial, String mistake) {
    var db = server(Server.MONGODB).replicated();
    Observer stored = node -> MongoOrders.stored(db.connectionString(node));
    return of(trial, MongoOrders.class, mistake, db, stored);
  }

  @Test
  @Requires(program = "mongod", conda = "mongodb")
  void mongodb_unsafe(Trial trial) {
    assertFails(mongo(trial, "w=1"), "lost-effect", "w=majority");
  }

  @Test
  @Requires(program = "mongod", conda = "mongodb")
  void mongodb_safe(Trial trial) {
    mongo(trial, SAFE).run().assertValid();
  }

  @Test
  @Requires(program = "mongod", conda = "mongodb")
  void mongodb_paused(Trial trial) {
    assertFollowsPause(mongo(trial, SAFE));
  }

  static Trial redis(Trial trial, String mistake, Service db) {
    Observer stored = node -> RedisOrders.stored(db.connectionString(node));
    return of(trial, RedisOrders.class, mistake, db, stored);
  }

  @Test
  @Requires(program = "redis-server", debian = "redis-server")
  void sentinel_unsafe(Trial trial) {
    assertFails(redis(trial, "no WAIT", server(Server.REDIS).replicated()), "lost-effect", "WAIT");
  }

  @Test
  @Requires(program = "redis-server", debian = "redis-server")
  void sentinel_safe(Trial trial) {
    redis(trial, SAFE, server(Server.REDIS).replicated()).run().assertValid();
  }

  @Test
  @Requires(program = "redis-server", debian = "redis-server")
  void sentinel_paused(Trial trial) {
    assertFollowsPause(redis(trial, SAFE, server(Server.REDIS).replicated()));
  }

  @Test
  @Requires(program = "redis-server", debian = "redis-server")
  void shards_unsafe(Trial trial) {
    var db = server(Server.REDIS).replicated(SHARDED);
    assertFails(redis(trial, "no WAIT", db), "lost-effect", "WAIT");
  }

  @Test
  @Requires(program = "redis-server", debian = "redis-server")
  void shards_safe(Trial trial) {
    redis(trial, SAFE, server(Server.REDIS).replicated(SHARDED)).run().assertValid();
  }

  private Trial rabbit(Trial trial, String mistake) {
    var db = server(Server.RABBITMQ).replicated();
    Observer shipped = HttpJson.at("http://${app.address}/shipments").fields("");
    return of(trial, RabbitOrders.class, mistake, db, shipped);
  }

  @Test
  @Requires(program = "rabbitmq-server", debian = "rabbitmq-server")
  void rabbitmq_unsafe(Trial trial) {
    assertFails(rabbit(trial, "no confirms"), "lost-effect", "publisher confirms");
  }

  @Test
  @Requires(program = "rabbitmq-server", debian = "rabbitmq-server")
  void rabbitmq_stalled(Trial trial) {
    assertFails(rabbit(trial, "no resubscription"), "stalled-effect", "topology recovery");
  }

  @Test
  @Requires(program = "rabbitmq-server", debian = "rabbitmq-server")
  void rabbitmq_safe(Trial trial) {
    rabbit(trial, SAFE).run().assertValid();
  }

  @Test
  @Requires(program = "rabbitmq-server", debian = "rabbitmq-server")
  void rabbitmq_paused(Trial trial) {
    assertFollowsPause(rabbit(trial, SAFE));
  }

  static Trial postgres(Trial trial, String mistake, Service db) {
    Observer stored = Sql.at(db.connectionString()).ids("select id from orders");
    return of(trial, PostgresOrders.class, mistake, db, stored);
  }

  @Test
  void postgres_unsafe(Trial trial) {
    var db = server(Server.POSTGRES).replicated();
    assertFails(postgres(trial, SAFE, db), "lost-effect", "synchronous standby");
  }

  @Test
  void postgres_stalled(Trial trial) {
    var db = server(Server.POSTGRES).replicated(SYNCHRONOUS);
    assertFails(postgres(trial, "one host", db), "no-progress", "list both hosts");
  }

  @Test
  void postgres_safe(Trial trial) {
    postgres(trial, SAFE, server(Server.POSTGRES).replicated(SYNCHRONOUS)).run().assertValid();
  }

  @Test
  void a_rare_write_still_precedes_the_failover(Trial trial) {
    var db = server(Server.POSTGRES).replicated();
    Observer stored = Sql.at(db.connectionString()).ids("select id from orders");
    var relay = of(trial, PostgresRelay.class, SAFE, db, stored);
    ExperimentSelection.only("db: kill the leader", relay::run).assertAnomaly("lost-effect");
  }

  @Test
  void postgres_paused(Trial trial) {
    assertFollowsPause(postgres(trial, SAFE, server(Server.POSTGRES).replicated(SYNCHRONOUS)));
  }

  private Trial kafka(Trial trial, String mistake) {
    var db = server(Server.KAFKA).replicated();
    return of(trial, KafkaOrders.class, mistake, db, Topic.of("db", "orders").keys());
  }

  @Test
  void kafka_unsafe(Trial trial) {
    assertFails(kafka(trial, "acks=1"), "lost-effect", "acks=all");
  }

  @Test
  void kafka_safe(Trial trial) {
    kafka(trial, SAFE).run().assertValid();
  }

  @Test
  void kafka_paused(Trial trial) {
    assertFollowsPause(kafka(trial, SAFE));
  }
}

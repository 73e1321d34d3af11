package dev.ordeal.findings;

import static dev.ordeal.harness.cluster.services.Replication.SHARDED;
import static dev.ordeal.harness.cluster.services.Replication.SYNCHRONOUS;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.containers.JavaImage;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.harness.junit.RequiresContainers;
import dev.ordeal.testing.ExperimentSelection;
import dev.ordeal.workloads.Observer;
import org.apache.commons.pool2.ObjectPool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.Logger;
import redis.clients.authentication.core.Token;
import redis.clients.jedis.Jedis;

/**
 * The part of {@link FailoverTrial} that each CI build runs: some failovers of three topologies.
 */
@Tag("ci")
@Needs(Need.SHELL)
@ExtendWith(OrdealExtension.class)
class FailoverIT {
  private static final String KILL = "db: kill the leader";

  @Test
  @Requires(program = "redis-server", debian = "redis-server")
  void the_failover_hits_the_only_shard_that_is_used(Trial trial) {
    var db = Service.redis("db").replicated(SHARDED);
    FailoverTrial.assertFails(FailoverTrial.redis(trial, "no WAIT", db), "lost-effect", "WAIT");
  }

  /** No request can be held while the load pauses, and the load must resume at the kill. */
  @Test
  @Requires(program = "redis-server", debian = "redis-server")
  void shards_that_may_lose_writes_fail_over_where_the_application_writes(Trial trial) {
    var db = Service.redis("db").replicated(SHARDED).mayLoseWrites(ofSeconds(1));
    Run run = ExperimentSelection.only(KILL, FailoverTrial.redis(trial, "no WAIT", db)::run);
    assertThat(run.assertValid().history().stream().filter(op -> op.f().equals("kill")))
        .isNotEmpty()
        .allMatch(kill -> String.valueOf(kill.value()).contains("db-2"));
  }

  @Test
  @Requires(program = "redis-server", debian = "redis-server")
  void a_client_follows_the_sentinels(Trial trial) {
    assertPasses(FailoverTrial.redis(trial, FailoverTrial.SAFE, Service.redis("db").replicated()));
  }

  /** Both the application and the servers need the addresses that the sentinels advertise. */
  @Test
  @RequiresContainers
  @Requires(program = "redis-server", debian = "redis-server")
  void a_container_follows_the_sentinels_in_containers(Trial trial) {
    var db = Server.REDIS.container("db").replicated();
    var image =
        JavaImage.holding(
                RedisOrders.class, Jedis.class, ObjectPool.class, Logger.class, Token.class)
            .modules("jdk.httpserver", "java.management");
    var app = Service.container("app", image).port(8080).arguments(RedisOrders.class.getName());
    Observer stored = node -> RedisOrders.stored(db.connectionString(node));
    assertPasses(FailoverTrial.of(trial, app, FailoverTrial.SAFE, db, stored));
  }

  @Test
  @RequiresContainers
  @Requires(program = "redis-server", debian = "redis-server")
  void a_container_takes_only_options(Trial trial) {
    var db = Server.REDIS.container("db").arguments("/etc/redis.conf").replicated();
    assertThatThrownBy(() -> FailoverTrial.redis(trial, FailoverTrial.SAFE, db).run().assertValid())
        .hasMessageContaining("pass only options");
  }

  @Test
  void a_synchronous_standby_has_each_commit(Trial trial) {
    var db = Service.postgres("db").replicated(SYNCHRONOUS);
    assertPasses(FailoverTrial.postgres(trial, FailoverTrial.SAFE, db));
  }

  private static void assertPasses(Trial trial) {
    Run run = ExperimentSelection.only(KILL, trial::run).assertValid();
    assertThat(run.experiments())
        .filteredOn(one -> one.name().equals(KILL))
        .extracting(ExperimentResult::status)
        .containsExactly(ExperimentResult.Status.PASSED);
    assertThat(run.history().stream().map(op -> String.valueOf(op.value())))
        .anyMatch(event -> event.contains("work-done"));
  }
}

package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.internal.capabilities.Leaders;
import dev.ordeal.harness.cluster.processes.SshHosts;
import dev.ordeal.harness.internal.supervision.Supervision;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the declarations from which a replicated dependency is built. */
@Tag("ci")
class ReplicatedServiceTest {
  @TempDir private Path folder;

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void the_connection_string_names_each_node() {
    assertThat(Service.postgres("db").connectionString())
        .isEqualTo("jdbc:postgresql://${db.address}/postgres?user=postgres");
    assertThat(Service.postgres("db").replicated().connectionString())
        .isEqualTo(
            "jdbc:postgresql://${db-1.address},${db-2.address}/postgres?user=postgres"
                + "&targetServerType=primary");
    assertThat(Service.redis("r").replicas(2).replicated().connectionString())
        .isEqualTo("redis-sentinel://${r-1.sentinel.address},${r-2.sentinel.address}#r");
    assertThat(Service.rabbitmq("mq").replicated().replicas(2).connectionString())
        .isEqualTo("${mq-1.address},${mq-2.address}");
  }

  @Test
  void a_container_keeps_its_options_in_its_topology() {
    var db =
        Service.container("db", "valkey/valkey:9").replicas(5).startTimeout(Duration.ofHours(1));
    assertThat(db.replicated().connectionString()).endsWith("${db-5.sentinel.address}#db");
    assertThat(db.replicated().spec().nodes().startTimeout()).hasHours(1);
    assertThat(Service.container("mq", "apache/kafka:4.1.0").replicated().connectionString())
        .isEqualTo("${mq-1.address},${mq-2.address},${mq-3.address}");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void a_topology_that_does_not_exist_is_rejected() {
    assertThatThrownBy(() -> Service.container("db", "cassandra:5").replicated())
        .hasMessageContainingAll("needs a built-in server", "leaderWhen");
    assertThatThrownBy(() -> Service.container("db", "mariadb:12").replicated())
        .hasMessageContaining("failsOver()");
    assertThatThrownBy(() -> Stack.of(Service.container("db", "mongo:8").replicated()).packets())
        .hasMessageContaining("Run all services as processes");
    assertThatThrownBy(() -> Service.mysql("db").replicated()).hasMessageContaining("failsOver()");
    assertThatThrownBy(() -> Service.mongodb("db").replicated(Replication.SHARDED))
        .hasMessageContaining("SHARDED applies only to Service.redis");
    assertThatThrownBy(() -> Service.redis("db").replicated(Replication.SYNCHRONOUS))
        .hasMessageContaining("SYNCHRONOUS applies only to Service.postgres");
    assertThatThrownBy(() -> Service.redis("db").replicated().replicated())
        .hasMessage("db is replicated already");
    var three = Service.postgres("db").replicated().replicas(3);
    assertThatThrownBy(() -> Callers.open(Stack.of(three), folder))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("db has replicas(3), but its topology needs 2");
    var two = Service.redis("db").replicated().replicas(2);
    assertThatThrownBy(() -> Callers.open(Stack.of(two), folder))
        .hasMessageContaining("db has replicas(2), but its topology needs at least 3");
  }

  @Test
  void admin_access_is_rejected_where_it_would_be_ignored() {
    assertThatThrownBy(() -> Service.mongodb("db").withAdminAccess())
        .hasMessageContaining("have all rights already");
    assertThatThrownBy(() -> Service.container("db", "postgres:18").withAdminAccess())
        .hasMessageContainingAll("withAdminAccess() needs a built-in server", "replicated()");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void only_a_replicated_server_may_run_on_hosts() {
    var hosts = SshHosts.of("h1", "h2");
    assertThat(Stack.of(Service.postgres("db").replicated()).on(hosts).describe()).contains("h1");
    assertThatThrownBy(() -> Stack.of(Service.postgres("db")).on(hosts))
        .hasMessageContaining("cannot run on hosts");
  }

  @Test
  void a_controller_runs_once_until_the_stack_closes() throws Exception {
    var seen = new CopyOnWriteArrayList<String>();
    var interrupted = new CountDownLatch(1);
    var db =
        Callers.process("db")
            .replicas(2)
            .controller(nodes -> {
              nodes.forEach(node -> seen.add(Caller.request(node.hostPort(), "name")));
              try {
                new CountDownLatch(1).await();
              } finally {
                interrupted.countDown();
              }
            })
            .readyWhen(_ -> seen.size() == 2);
    try (var cluster = Callers.open(Stack.of(db), folder)) {
      Callers.restart(cluster, "db-1");
      assertThat(interrupted.getCount()).isOne();
    }
    assertThat(interrupted.await(1, TimeUnit.MINUTES)).isTrue();
    assertThat(seen).containsExactly("db-1", "db-2");
  }

  @Test
  void a_controller_that_throws_ends_the_start_before_its_timeout() {
    var db =
        Callers.process("db")
            .controller(_ -> {
              throw new IOException("wrong password");
            })
            .readyWhen(_ -> false)
            .startTimeout(Duration.ofHours(1));
    assertThatThrownBy(() -> Callers.open(Stack.of(db), folder))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("the controller of db failed: java.io.IOException: wrong password");
  }

  @Test
  void a_readiness_check_may_throw_a_checked_exception() throws IOException {
    var calls = new AtomicInteger();
    var late =
        Callers.process("db")
            .readyWhen(_ -> {
              if (calls.incrementAndGet() < 3) {
                throw new IOException("not yet");
              }
              return true;
            });
    Callers.open(Stack.of(late), folder).close();
    assertThat(calls).hasValue(3);
  }

  @Test
  void a_check_waits_until_a_cluster_that_fails_over_is_ready_again() throws IOException {
    var failuresLeft = new AtomicInteger();
    var db =
        Callers.process("db")
            .replicas(2)
            .failsOver()
            .readyWhen(node -> node.name().equals("db-1") || failuresLeft.decrementAndGet() < 0);
    try (var cluster = Callers.open(Stack.of(db), folder)) {
      failuresLeft.set(3);
      assertThat(cluster.capability(Supervision.class).orElseThrow().restoreNodes()).isTrue();
      assertThat(failuresLeft).hasValue(-1);
    }
  }

  @Test
  void each_cluster_that_fails_over_has_its_own_leaders() throws Exception {
    var db =
        Callers.process("db")
            .replicas(2)
            .leaderOf(node -> node.name().equals("db-2") ? Set.of("a", "b") : Set.of())
            .failsOver();
    var app = Callers.process("app").dependsOn(db).leaderWhen(_ -> true);
    try (var cluster = Callers.open(Stack.of(app), folder)) {
      assertThat(Callers.node(cluster, "db-1").awaitLeader().name()).isEqualTo("db-2");
      assertThat(Callers.node(cluster, "app").awaitLeader().name()).isEqualTo("app");
      Leaders leaders = Leaders.of(cluster);
      assertThat(leaders.among(List.of("db-1", "db-2")).orElseThrow().get())
          .extracting(Node::name)
          .containsExactly("db-2");
      assertThat(leaders.shardsOf("db-2")).containsExactlyInAnyOrder("a", "b");
      assertThat(leaders.shardsOf("app")).isEmpty();
    }
  }
}

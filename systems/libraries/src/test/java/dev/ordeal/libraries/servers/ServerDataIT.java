package dev.ordeal.libraries.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.internal.disks.FuseSupport;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/**
 * Checks that the local servers create their data as configured, and keep what they acknowledge.
 */
@Tag("ci")
class ServerDataIT {
  private static final String POSTGRESQL = "jdbc:postgresql://%s/postgres?user=postgres";
  private static final String MYSQL = "jdbc:mariadb://%s/test?user=root";

  @TempDir private Path folder;

  private Cluster open(Service server) throws IOException {
    return Clusters.open(Stack.of(server.startTimeout(Duration.ofMinutes(3))), folder);
  }

  private static Jedis redis(Cluster cluster) {
    var at = cluster.nodes().get(0).hostPort();
    return new Jedis(at.host(), at.port(), 60_000);
  }

  private static void assumeFuse() {
    var problem = FuseSupport.problem();
    assumeTrue(problem.isEmpty(), problem::orElseThrow);
  }

  private static void losePower(Cluster cluster) {
    Node node = cluster.nodes().get(0);
    cluster.capability(Disks.class).orElseThrow().losePowerTogether(List.of(node));
    cluster.capability(Processes.class).orElseThrow().start(node);
  }

  /** Runs statements, and returns the first value of the last, which is a query. */
  private static String query(Cluster cluster, String url, String... sql) throws SQLException {
    try (var connection =
            DriverManager.getConnection(url.formatted(cluster.nodes().get(0).hostPort()));
        var statement = connection.createStatement()) {
      for (String one : sql) {
        statement.execute(one);
      }
      try (var rows = statement.getResultSet()) {
        assertThat(rows.next()).isTrue();
        return rows.getString(1);
      }
    }
  }

  @Test
  void redis_syncs_each_write_unless_an_argument_overrides_that() throws IOException {
    Clusters.assumeInstalled("redis-server");
    var lax = Service.redis("lax").arguments("--appendfsync", "no");
    try (var cluster = Clusters.open(Stack.of(Service.redis("db"), lax), folder)) {
      for (Node node : cluster.nodes()) {
        var at = node.direct(node.name());
        try (var redis = new Jedis(at.host(), at.port(), 60_000)) {
          assertThat(redis.configGet("appendfsync"))
              .containsValue(node.name().equals("db") ? "always" : "no");
        }
      }
    }
  }

  @Test
  @Tag("benchmark")
  void redis_keeps_its_writes_at_a_kill_on_a_slow_disk_and_in_a_power_loss() throws IOException {
    Clusters.assumeInstalled("redis-server");
    assumeFuse();
    try (var cluster = open(Service.redis("db").withDisks())) {
      var disks = cluster.capability(Disks.class).orElseThrow();
      disks.slowSync(cluster.nodes().get(0), Duration.ofMillis(1_500));
      long acknowledged = 0;
      long end = System.nanoTime() + Duration.ofSeconds(3).toNanos();
      try (var redis = redis(cluster)) {
        while (System.nanoTime() - end < 0) {
          acknowledged = redis.incr("n");
        }
      }
      Clusters.restart(cluster, "db");
      try (var redis = redis(cluster)) {
        assertThat(redis.incr("n")).isEqualTo(acknowledged + 1);
      }
      losePower(cluster);
      try (var redis = redis(cluster)) {
        assertThat(redis.incr("n")).isEqualTo(acknowledged + 2);
      }
    }
  }

  @Test
  @Tag("benchmark")
  void postgresql_keeps_its_data_in_a_power_loss() throws Exception {
    Clusters.assumePostgresql();
    assertSurvivesPowerLoss(Service.postgres("db"), POSTGRESQL);
  }

  @Test
  @Tag("benchmark")
  void mysql_keeps_its_data_in_a_power_loss() throws Exception {
    Clusters.assumeInstalled("mysqld");
    assertSurvivesPowerLoss(Service.mysql("db"), MYSQL);
  }

  private void assertSurvivesPowerLoss(Service server, String url) throws Exception {
    assumeFuse();
    try (var cluster = open(server.withDisks())) {
      query(cluster, url, "create table t (n int)", "insert into t values (7)", "select 1");
      losePower(cluster);
      assertThat(query(cluster, url, "select n from t")).isEqualTo("7");
    }
  }

  @Test
  @Tag("benchmark")
  void mysql_creates_its_data_with_the_options_that_are_fixed_in_it() throws Exception {
    Clusters.assumeInstalled("mysqld");
    var server =
        Service.mysql("db")
            .arguments("--lower-case-table-names=1", "--innodb_page_size=8192")
            .arguments("--init-connect=SET NAMES utf8mb4");
    try (var cluster = open(server)) {
      String settings = "select concat(@@lower_case_table_names, ' ', @@innodb_page_size)";
      assertThat(query(cluster, MYSQL, settings)).isEqualTo("1 8192");
    }
  }
}

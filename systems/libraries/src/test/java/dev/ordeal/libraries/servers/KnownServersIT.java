package dev.ordeal.libraries.servers;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Runs the local servers and the built-in probes against the real programs. */
@Tag("ci")
class KnownServersIT {
  static final String MARIADB =
      """
      PATH=$PATH:/usr/sbin
      exec mariadbd --no-defaults --user="$(id -un)" --datadir="$PWD" --socket= \\
        --skip-grant-tables --skip-innodb --default-storage-engine=MyISAM \\
        --bind-address=${host} --port=${port}
      """;

  @TempDir private Path folder;

  @Test
  void postgresql_accepts_queries_once_it_is_ready_and_keeps_its_data() throws Exception {
    Clusters.assumePostgresql();
    var postgres = Service.postgres("db").arguments("-c", "cluster_name=orders");
    try (var cluster = Clusters.open(Stack.of(postgres), folder)) {
      try (var connection = connect(cluster)) {
        connection
            .createStatement()
            .execute(
                "create table t as select current_setting('cluster_name') from generate_series(1,"
                    + " 200000)");
      }
      Clusters.restart(cluster, "db");
      try (var connection = connect(cluster);
          var rows =
              connection
                  .createStatement()
                  .executeQuery("select count(*) from t where current_setting = 'orders'")) {
        assertThat(rows.next()).isTrue();
        assertThat(rows.getInt(1)).isEqualTo(200_000);
      }
    }
  }

  @Test
  void postgresql_and_redis_stop_by_themselves_although_a_client_is_connected() throws Exception {
    Clusters.assumePostgresql();
    Clusters.assumeInstalled("redis-server");
    try (var cluster =
            Clusters.open(Stack.of(Service.postgres("db"), Service.redis("cache")), folder);
        var connection = connect(cluster)) {
      connection.createStatement().execute("create table t (id int)");
      var processes = cluster.capability(Processes.class).orElseThrow();
      for (var node : cluster.nodes()) {
        assertThat(processes.stop(node, Duration.ofSeconds(60)))
            .isEqualTo(Processes.Ending.BY_ITSELF);
      }
      assertThat(folder.resolve("db.log")).content().contains("fast shutdown");
      assertThat(connection.isValid(60)).isFalse();
    }
  }

  private static Connection connect(Cluster cluster) throws SQLException {
    var url = "jdbc:postgresql://" + cluster.nodes().get(0).hostPort() + "/postgres?user=postgres";
    return DriverManager.getConnection(url);
  }

  @Test
  void redis_is_not_ready_while_it_loads_its_data() throws IOException {
    Clusters.assumeInstalled("redis-server");
    var slow = Service.redis("cache").arguments("--key-load-delay", "500");
    try (var cluster = Clusters.open(Stack.of(slow), folder)) {
      var at = cluster.nodes().get(0).hostPort();
      try (var redis = new Jedis(at.host(), at.port(), 60_000)) {
        for (int key = 0; key < 2_000; key++) {
          redis.set("" + key, "value");
        }
      }
      Clusters.restart(cluster, "cache");
      try (var redis = new Jedis(at.host(), at.port(), 60_000)) {
        assertThat(redis.dbSize()).isEqualTo(2_000);
      }
    }
  }

  @Test
  void mariadb_understands_its_probe() throws IOException {
    Clusters.assumeInstalled("mariadbd");
    var greetingAndOk = "(?s).*mysql_native_password\\x00.\\x00\\x00\\x02\\x00.*";
    assertThat(response(Service.process("db", "sh", "-c", MARIADB), Question.mariadb()))
        .matches(greetingAndOk);
  }

  @Test
  @Tag("benchmark")
  void mongodb_understands_its_probe() throws IOException {
    Clusters.assumeInstalled("mongod");
    assertThat(response(Service.mongodb("db"), Question.mongodb())).contains("maxWireVersion");
  }

  private String response(Service server, Question probe) throws IOException {
    try (var cluster =
        Clusters.open(Stack.of(server.startTimeout(Duration.ofMinutes(2))), folder)) {
      var at = cluster.nodes().get(0).direct("db");
      try (var socket = new Socket(at.host(), at.port())) {
        socket.getOutputStream().write(probe.says().getBytes(ISO_8859_1));
        var response = new StringBuilder().append((char) socket.getInputStream().read());
        socket.shutdownOutput();
        return response
            .append(new String(socket.getInputStream().readAllBytes(), ISO_8859_1))
            .toString();
      }
    }
  }
}

package dev.ordeal.libraries.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import java.io.StringReader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** Tests {@code failover db read-only} with real servers and their client libraries. */
@Tag("benchmark")
class ReadOnlyFailoverIT {
  private static final String FAILOVER = "failover db read-only";
  private static final String LARGE = "x".repeat(300_000);

  @TempDir private Path folder;

  private static String postgresUrl(Cluster cluster) {
    return "jdbc:postgresql://" + cluster.nodes().get(0).hostPort() + "/postgres?user=postgres";
  }

  private static String query(Connection connection, String sql) throws SQLException {
    try (var statement = connection.createStatement();
        var rows = statement.executeQuery(sql)) {
      assertThat(rows.next()).isTrue();
      return rows.getString(rows.getMetaData().getColumnCount());
    }
  }

  private static void insert(HikariDataSource pool) throws SQLException {
    try (var connection = pool.getConnection()) {
      connection.createStatement().execute("insert into t values ('pooled')");
    }
  }

  private static HikariDataSource pool(Cluster cluster) {
    var pool = new HikariDataSource();
    pool.setJdbcUrl(postgresUrl(cluster));
    pool.setMaximumPoolSize(1);
    return pool;
  }

  @Test
  void an_old_postgresql_session_finishes_its_transaction_and_then_only_reads() throws Exception {
    Clusters.assumePostgresql();
    try (var cluster = Clusters.open(Stack.of(Service.postgres("db")), folder);
        var old = DriverManager.getConnection(postgresUrl(cluster) + "&prepareThreshold=1");
        var plain = pool(cluster);
        var checking = pool(cluster)) {
      old.createStatement().execute("create table t (v text)");
      old.unwrap(PGConnection.class)
          .getCopyAPI()
          .copyIn("copy t from stdin", new StringReader(LARGE));
      checking.setConnectionTestQuery("select 1 / (not pg_is_in_recovery())::int");
      insert(plain);
      insert(checking);
      var prepared = old.prepareStatement("insert into t values (?)");
      prepared.setString(1, LARGE);
      old.setAutoCommit(false);
      prepared.execute();

      var heal = Clusters.inject(cluster, FAILOVER);
      prepared.execute();
      old.commit();
      old.setAutoCommit(true);

      assertThatThrownBy(prepared::execute).extracting("SQLState").isEqualTo("25006");
      assertThat(heal.call())
          .contains("bit=true", "writes rejected or roles reported: 1 on clients->db");
      old.createStatement().execute("reset all");
      assertThatThrownBy(prepared::execute).extracting("SQLState").isEqualTo("25006");
      assertThat(query(old, "select v from t order by length(v) desc")).isEqualTo(LARGE);
      assertThat(query(old, "select pg_catalog.pg_is_in_recovery()")).isEqualTo("t");
      assertThat(query(old, "select * from pg_is_in_recovery()")).isEqualTo("t");
      // HikariCP validates a connection that has been idle for 500 ms.
      await()
          .pollInterval(Duration.ofSeconds(1))
          .ignoreExceptions()
          .untilAsserted(() -> insert(checking));
      assertThatThrownBy(() -> insert(plain)).hasMessageContaining("read-only transaction");
      try (var fresh = DriverManager.getConnection(postgresUrl(cluster))) {
        assertThat(query(fresh, "select count(*) from t")).isEqualTo("6");
        assertThat(query(fresh, "select pg_is_in_recovery()")).isEqualTo("f");
      }
    }
  }

  @Test
  void an_old_redis_connection_responds_as_a_real_replica_does() throws Exception {
    Clusters.assumeInstalled("redis-server");
    try (var cluster = Clusters.open(Stack.of(Service.redis("db")), folder)) {
      var at = cluster.nodes().get(0).hostPort();
      try (var old = new Jedis(at.host(), at.port(), 60_000)) {
        old.set("key", LARGE);
        var heal = Clusters.inject(cluster, FAILOVER);
        var demoted = responses(old);
        assertThat(heal.call()).contains("bit=true");

        try (var fresh = new Jedis(at.host(), at.port(), 60_000)) {
          assertThat(fresh.incr("count")).isEqualTo(1);
          fresh.del("count");
          // The server becomes a real replica, of a port of this test that it cannot sync from.
          fresh.replicaof(at.host(), at.port());
          assertThat(demoted).isEqualTo(responses(fresh)).anyMatch(one -> one.contains("READONLY"));
        }
      }
    }
  }

  private static List<String> responses(Jedis redis) {
    var pipeline = redis.pipelined();
    pipeline.set("key", LARGE + "y");
    pipeline.strlen("key");
    pipeline.incr("count");
    pipeline.get("count");
    var pipelined = pipeline.syncAndReturnAll().toString();
    var transaction = redis.multi();
    transaction.get("count");
    transaction.incr("count");
    return List.of(
        pipelined,
        error(transaction::exec),
        error(() -> redis.eval("return redis.call('incr', KEYS[1])", 1, "count")).substring(0, 40),
        "" + redis.get("key").equals(LARGE),
        "" + redis.role().get(0),
        "" + redis.info("replication").contains("role:slave"));
  }

  private static String error(Runnable call) {
    try {
      call.run();
      return "no error";
    } catch (JedisDataException error) {
      return error.getMessage();
    }
  }
}

package dev.ordeal.findings;

import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Sets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A trial of three PostgreSQL servers under Patroni 3.0.2, with one etcd. Replication is
 * asynchronous, so a failover loses commits. Standbys serve stale reads, so the workload checks
 * only durability.
 */
@Tag("benchmark")
@Requires(program = "patroni", debian = "patroni python3-etcd postgresql etcd-server")
@Needs({Need.LINUX, Need.ROOT})
@ExtendWith(OrdealExtension.class)
class PatroniTrial {
  private static final String READ_ONLY = "25006";

  private static final String START =
      """
      chown postgres . && PATH=$(echo /usr/lib/postgresql/*/bin | tr ' ' :):$PATH &&
      exec setpriv --reuid=postgres --regid=postgres --clear-groups patroni patroni.yml
      """;

  private static final String SETTINGS =
      """
      scope: trial
      name: ${name}
      restapi: {listen: "${api.address}", connect_address: "${api.advertised.address}"}
      etcd3: {hosts: "${etcd.address}", use_proxies: true}
      watchdog: {mode: "off"}
      bootstrap:
        initdb: [no-sync, data-checksums, wal-segsize: "1"]
        pg_hba: [host all all 127.0.0.0/8 trust, host replication all 127.0.0.0/8 trust]
        dcs:
          ttl: 8
          loop_wait: 1
          retry_timeout: 3
          postgresql: {use_pg_rewind: true, parameters: {wal_keep_size: 64MB}}
      postgresql:
        listen: "${address}"
        connect_address: "${advertised.address}"
        data_dir: ${data}/pg
        pgpass: ${data}/pgpass
        basebackup: [checkpoint: fast, no-sync]
        use_unix_socket: true
        use_unix_socket_repl: true
        parameters: {unix_socket_directories: /run/postgresql, shared_buffers: 16MB}
        authentication:
          superuser: {username: postgres}
          replication: {username: replicator}
      """;

  private static final Service ETCD =
      Service.process("etcd", "etcd", "--data-dir=${data}")
          .port("peer", 2380)
          .arguments(
              "--listen-client-urls=http://${address}",
              "--advertise-client-urls=http://${advertised.address}",
              "--listen-peer-urls=http://${peer.address}")
          .readyAt("/health")
          .probe(Question.http("/version"));

  private static Connection connect(Object address) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://" + address + "/postgres?user=postgres&sslmode=disable&socketTimeout=5");
  }

  private static List<Long> numbers(Connection db, String query) throws SQLException {
    try (var statement = db.createStatement();
        var rows = statement.executeQuery(query)) {
      var numbers = new ArrayList<Long>();
      while (rows.next()) {
        numbers.add(rows.getLong(1));
      }
      return numbers;
    }
  }

  private static boolean leads(Node node) throws SQLException {
    try (var db = connect(node.direct(node.name()))) {
      return numbers(db, "select 1 where pg_is_in_recovery()").isEmpty();
    }
  }

  private static void createTable(List<Node> nodes) throws Exception {
    var leader = nodes.get(nodes.size() - 1).awaitLeader();
    try (var db = connect(leader.direct(leader.name()));
        var statement = db.createStatement()) {
      statement.execute("create table elements (element bigint)");
    }
  }

  private static Client client(Node node) throws SQLException {
    var db = connect(node.hostPort());
    return Client.on("read", op -> op.ok(numbers(db, "select element from elements")))
        .on(
            "add",
            op -> {
              try (var statement = db.createStatement()) {
                statement.execute("insert into elements values (" + op.value() + ")");
                return op.ok();
              } catch (SQLException failure) {
                if (READ_ONLY.equals(failure.getSQLState())) {
                  return op.fail("standby");
                }
                throw failure;
              }
            })
        .closing(db);
  }

  private static Trial list(Trial trial) {
    var patroni =
        Service.process("pg", "sh", "-c", START)
            .replicas(3)
            .dependsOn(ETCD)
            .port("api", 8008)
            .file("patroni.yml", SETTINGS)
            .readyWhenLogged("no action\\. I am")
            .startTimeout(ofSeconds(90))
            .probe(Question.postgresql())
            .leaderWhen(PatroniTrial::leads);
    var clients = Outcomes.standard().within(ofSeconds(3)).reads("read");
    return trial
        .on(Stack.of(patroni))
        .setup(PatroniTrial::createTable)
        .workload(Sets.durable(clients.connector(PatroniTrial::client)))
        .concurrency(6)
        .pace(0.2)
        // Only the node's own Patroni uses the Unix socket of a server.
        .waive("link-unverified:pg->pg")
        .allExperiments();
  }

  @Test
  void the_list_finds_the_loss_of_asynchronous_mode(Trial trial) {
    list(trial).failFast().run().assertAnomaly("lost-element");
  }
}

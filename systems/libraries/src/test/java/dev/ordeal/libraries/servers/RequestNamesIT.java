package dev.ordeal.libraries.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the names of the requests of real SQL drivers, and faults on both sides of a commit. */
@Tag("benchmark")
class RequestNamesIT {
  private static final String COMMIT = "\"COMMIT after INSERT orders\"";

  @TempDir private Path folder;

  @Test
  void postgresql_has_the_same_names_in_every_mode() throws Exception {
    Clusters.assumePostgresql();
    String url = "jdbc:postgresql://%s/postgres?user=postgres&";
    check(Service.postgres("db"), url, url + "prepareThreshold=1", url + "preferQueryMode=simple");
  }

  @Test
  void mysql_has_the_same_names_with_every_connector() throws Exception {
    Clusters.assumeInstalled("mariadbd");
    String rest = "://%s/d?user=root&createDatabaseIfNotExist=true&useServerPrepStmts=";
    check(
        MysqlFailoverIT.server(),
        "jdbc:mariadb" + rest + "false",
        "jdbc:mariadb" + rest + "true",
        "jdbc:mysql" + rest + "false&sslMode=DISABLED",
        "jdbc:mysql" + rest + "true&sslMode=DISABLED");
  }

  @Test
  void a_call_of_pgjdbc_may_write() throws Exception {
    Clusters.assumePostgresql();
    try (var cluster = Clusters.open(Stack.of(Service.postgres("db")), folder);
        var db =
            DriverManager.getConnection(
                "jdbc:postgresql://%s/postgres?user=postgres"
                    .formatted(cluster.nodes().get(0).hostPort()))) {
      db.createStatement()
          .execute(
              "create table orders (id int); create function place(int) returns void as 'insert"
                  + " into orders values ($1)' language sql");
      var call = db.prepareCall("{call place(?)}");
      call.setInt(1, 7);
      call.execute();
      db.getMetaData().getColumns(null, null, "orders", null).close();

      assertThat(cluster.capability(LinkRequests.class).orElseThrow().seen())
          .filteredOn(one -> one.role() == LinkRequests.Role.COMMIT)
          .extracting(LinkRequests.Request::name)
          .containsExactly("CREATE", "SELECT place");
    }
  }

  @Test
  void an_unreadable_connection_has_its_protocol() throws Exception {
    Clusters.assumeInstalled("mariadbd");
    try (var cluster = Clusters.open(Stack.of(MysqlFailoverIT.server()), folder);
        var db =
            DriverManager.getConnection(
                "jdbc:mysql://%s/?user=root&useCompression=true"
                    .formatted(cluster.nodes().get(0).hostPort()))) {
      assertThat(db.isValid(60)).isTrue();

      assertThat(cluster.capability(LinkRequests.class).orElseThrow().seen())
          .filteredOn(one -> one.role() == LinkRequests.Role.OPAQUE)
          .extracting(LinkRequests.Request::unreadable)
          .containsExactly("mysql");
    }
  }

  private void check(Service server, String... urls) throws Exception {
    try (var cluster = Clusters.open(Stack.of(server), folder)) {
      for (String url : urls) {
        surroundCommit(cluster, url.formatted(cluster.nodes().get(0).hostPort()));
      }
      // Connector/J also creates its database, and rolls back when it closes.
      assertThat(cluster.capability(LinkRequests.class).orElseThrow().seen())
          .filteredOn(one ->
              one.role().compareTo(LinkRequests.Role.UPKEEP) > 0
                  && !one.name().matches("CREATE|ROLLBACK"))
          .extracting(
              one -> one.name() + ": " + one.role() + " " + (double) one.count() / urls.length)
          .containsExactly(
              "DELETE orders: COMMIT 1.0",
              "INSERT orders: WRITE 16.0",
              "COMMIT after INSERT orders: COMMIT 2.0",
              "SELECT orders: READ 2.0",
              "COMMIT: READ 2.0");
    }
  }

  private static void surroundCommit(Cluster cluster, String url) throws Exception {
    try (var reader = DriverManager.getConnection(url)) {
      reader.createStatement().execute("create table if not exists orders (v text)");
      reader.createStatement().execute("/* select */ delete from orders");
      assertThat(reader.isValid(60)).isTrue();
      reader.setAutoCommit(false);
      for (String fault :
          List.of("disconnect clients->db ", "lose-responses clients->db 1 reset ")) {
        var heal = Clusters.inject(cluster, fault + COMMIT);
        insert(DriverManager.getConnection(url));
        assertThat(heal.call()).contains("1 on clients->db");
        try (var rows = reader.createStatement().executeQuery("select count(*) from orders")) {
          assertThat(rows.next()).isTrue();
          assertThat(rows.getInt(1)).as(url).isEqualTo(fault.startsWith("lose") ? 8 : 0);
        }
        reader.commit();
      }
    }
  }

  private static void insert(Connection writer) throws SQLException {
    try (writer) {
      writer.setAutoCommit(false);
      var insert = writer.prepareStatement("insert into orders values (?)");
      for (int row = 0; row < 8; row++) {
        insert.setString(1, "'; commit; ".repeat(row * 800));
        insert.execute();
      }
      assertThatThrownBy(writer::commit).isInstanceOf(SQLException.class);
    }
  }
}

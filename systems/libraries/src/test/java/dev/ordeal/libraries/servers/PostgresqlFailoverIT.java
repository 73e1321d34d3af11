package dev.ordeal.libraries.servers;

import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.cluster.services.TlsCertificate;
import java.io.StringReader;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

/** Tests pgjdbc against PostgreSQL. */
@Tag("ci")
class PostgresqlFailoverIT extends SqlFailoverMatrix {
  @BeforeAll
  void open(@TempDir Path folder) throws Exception {
    Clusters.assumePostgresql();
    cluster = Clusters.open(Stack.of(Service.postgres("db").withAdminAccess()), folder);
    var certificate = TlsCertificate.generate();
    try (var connection = connect("")) {
      text(
              "create table t (v text)",
              "create procedure put() language sql as $$" + INSERT + "$$",
              // The server accepts only a key file that it owns.
              "copy (select unnest(string_to_array('%s', E'\\n'))) to program '%s'"
                  .formatted(
                      certificate.certificatePem() + certificate.privateKeyPem(),
                      "umask 077; tee server.crt > server.key"),
              "alter system set ssl = on",
              "alter system set synchronous_commit = off")
          .on(connection);
    }
    Clusters.restart(cluster, "db");
  }

  @Override
  String url(String settings) {
    return "jdbc:postgresql://%s/postgres?user=postgres&socketTimeout=60&sslmode=disable&%s"
        .formatted(cluster.nodes().get(0).hostPort(), settings);
  }

  @Override
  List<String> settings() {
    return List.of(
        "",
        "prepareThreshold=0",
        "prepareThreshold=1&reWriteBatchedInserts=true",
        "preferQueryMode=simple",
        "readOnlyMode=always&autosave=conservative&targetServerType=primary");
  }

  @Override
  Map<String, String> unreadableSettings() {
    return Map.of("sslmode=prefer", "sslmode=disable");
  }

  @Override
  Map<String, Work> ownWrites() {
    return Map.of(
        "WITH",
        text("with w as (" + INSERT + " returning v) select * from w"),
        "COPY",
        connection ->
            connection
                .unwrap(PGConnection.class)
                .getCopyAPI()
                .copyIn("copy t from stdin", new StringReader("x")));
  }

  @Override
  List<String> roleQueries() {
    return List.of("select pg_is_in_recovery()", "show transaction_read_only");
  }

  @Override
  boolean isRejection(SQLException error) {
    return "25006".equals(error.getSQLState());
  }

  @Test
  void a_cancel_request_is_not_unreadable_traffic() throws Exception {
    try (var connection = connect("");
        var other = connect("")) {
      assertRejected(
          same -> {
            other.unwrap(PGConnection.class).cancelQuery();
            text(INSERT).on(same);
          },
          connection);
    }
  }
}

package dev.ordeal.libraries.servers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.cluster.services.TlsCertificate;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the connectors of MySQL and MariaDB against MariaDB. {@code -Dtests.mysqld=PATH} runs that
 * MySQL server instead.
 */
@Tag("ci")
class MysqlFailoverIT extends SqlFailoverMatrix {
  private static final String MYSQL = "mysql:sslMode=DISABLED";
  private static final String PREPARED = "&useServerPrepStmts=true&cachePrepStmts=true";

  /** What HikariCP recommends. */
  private static final String TUNED =
      PREPARED
          + "&useLocalSessionState=true&rewriteBatchedStatements=true&elideSetAutoCommits=true"
          + "&cacheResultSetMetadata=true&cacheServerConfiguration=true";

  @BeforeAll
  void open(@TempDir Path folder) throws Exception {
    Clusters.assumeInstalled("mariadbd");
    cluster = Clusters.open(Stack.of(server()), folder);
    try (var connection = connect("mariadb:")) {
      text("create table t (v text)", "create procedure put() " + INSERT).on(connection);
    }
  }

  static Service server() {
    String mysqld = System.getProperty("tests.mysqld");
    var certificate = TlsCertificate.generate();
    return Service.process(
            "db",
            "sh",
            "-ec",
            """
            PATH=$PATH:/usr/sbin
            echo "$PEM" > tls.pem
            set -- --no-defaults --user="$(id -un)" --datadir="$PWD/db" \\
              --innodb-flush-log-at-trx-commit=2
            %s "$@" --socket= --bind-address=${host} --port=${port} --local-infile=1 \\
              --max-allowed-packet=64M --ssl-cert="$PWD/tls.pem" --ssl-key="$PWD/tls.pem"
            """
                .formatted(
                    mysqld == null
                        ? "[ -d db ] || mariadb-install-db \"$@\""
                            + " --auth-root-authentication-method=normal; exec mariadbd"
                        : ("[ -d db ] || %1$s \"$@\" --initialize-insecure;"
                                + " set -- \"$@\" --mysqlx=0; exec %1$s")
                            .formatted(mysqld)))
        .environment("PEM", certificate.certificatePem() + certificate.privateKeyPem())
        .probe(Question.mariadb())
        .startTimeout(Duration.ofMinutes(3));
  }

  @Override
  String url(String settings) {
    return "jdbc:"
        + settings.replaceFirst(
            ":",
            "://"
                + cluster.nodes().get(0).hostPort()
                + "/d?user=root&createDatabaseIfNotExist=true&allowMultiQueries=true"
                + "&allowLoadLocalInfile=true&socketTimeout=60000&");
  }

  @Override
  List<String> settings() {
    return List.of(
        MYSQL,
        MYSQL + PREPARED,
        MYSQL + TUNED,
        MYSQL + "&useCursorFetch=true&defaultFetchSize=2",
        "mariadb:",
        "mariadb:" + PREPARED,
        "mariadb:useBulkStmts=true" + PREPARED);
  }

  @Override
  Map<String, String> unreadableSettings() {
    return Map.of(
        "mysql:",
        "sslMode=DISABLED",
        "mariadb:sslMode=trust",
        "is encrypted",
        MYSQL + "&useCompression=true",
        "useCompression=false",
        "mariadb:useCompression=true",
        "useCompression=false");
  }

  @Override
  Map<String, Work> ownWrites() {
    return Map.of(
        "streamed parameter",
        connection -> {
          try (var insert = connection.prepareStatement("insert into t values (?)")) {
            insert.setCharacterStream(1, new StringReader("x".repeat(20_000)));
            insert.execute();
          }
        });
  }

  @Override
  List<String> roleQueries() {
    return List.of(
        "select @@global.read_only",
        "SELECT @@innodb_read_only AS r",
        "show variables like 'read_only'",
        "show global variables where variable_name = 'read_only'");
  }

  @Override
  boolean isRejection(SQLException error) {
    return error.getErrorCode() == 1290 && error.getSQLState().equals("HY000");
  }

  @Test
  void a_message_of_several_packets_is_followed() throws Exception {
    try (var connection = connect(MYSQL)) {
      assertRejected(prepared(17_000_000), connection);
      assertThat(query(connection, "select repeat('x', 17000000)").length()).isEqualTo(17_000_000);
    }
  }

  @Test
  void a_file_is_rejected(@TempDir Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("rows"), "a\nb\n");
    var load = text("load data local infile '" + file + "' into table t");
    try (var connection = connect(MYSQL)) {
      load.on(connection);
      assertRejected(load, connection);
    }
  }

  @Test
  void a_check_of_the_role_that_cannot_be_edited_is_reported() throws Exception {
    try (var connection = connect(MYSQL + PREPARED)) {
      query(connection, "select not @@read_only");
      var heal = Clusters.inject(cluster, FAILOVER);
      text(INSERT).on(connection);

      assertThat(heal.call()).contains("bit=false", "use SELECT @@read_only");
    }
  }

  @Test
  void a_reset_leaves_the_session_read_only() throws Exception {
    try (var connection = connect(MYSQL)) {
      assertRejected(
          same -> {
            same.unwrap(com.mysql.cj.jdbc.JdbcConnection.class).resetServerState();
            text(INSERT).on(same);
          },
          connection);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"mariadb:", "mariadb:" + PREPARED})
  void the_outcome_of_the_last_write_survives_the_demotion(String settings) throws Exception {
    try (var connection = connect(settings)) {
      query(connection, "select row_count()");
      text(INSERT).on(connection);
      Clusters.inject(cluster, FAILOVER).call();

      assertThat(query(connection, "select row_count()")).isEqualTo("1");
    }
  }
}

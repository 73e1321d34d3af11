package dev.ordeal.libraries.servers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.servers.PostgresAdmin;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests what another user of the machine can do with a built-in server, as {@code nobody} with the
 * server's own client.
 */
@Tag("ci")
class ServerAccessIT {
  @TempDir private Path folder;

  /** A folder in which any server could write. */
  @TempDir private Path outside;

  private interface Client {
    String run(String request) throws IOException;
  }

  @BeforeEach
  void openFolders() throws IOException {
    assumeTrue(Platform.current().isRoot(), "needs root on Linux, to become another user");
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.setPosixFilePermissions(outside, PosixFilePermissions.fromString("rwxrwxrwx"));
  }

  private Cluster open(Service server) throws IOException {
    return Clusters.open(Stack.of(server.startTimeout(Duration.ofMinutes(5))), folder);
  }

  private static String asOther(String... command) throws IOException {
    var words = new ArrayList<>(List.of("setpriv", "--reuid=65534", "--regid=65534"));
    words.addAll(List.of("--clear-groups", "--reset-env"));
    words.addAll(List.of(command));
    var process = new ProcessBuilder(words).directory(new File("/")).redirectErrorStream(true);
    try (var output = process.start().getInputStream()) {
      return new String(output.readAllBytes(), UTF_8).strip();
    }
  }

  private static Client psql(HostPort at, String user) {
    String url = "postgresql://%s@%s/postgres".formatted(user, at);
    return sql -> asOther("psql", "-XAtqw", url, "-c", sql);
  }

  private static Client mariadb(HostPort at) {
    return sql ->
        asOther(
            "mariadb", "--no-defaults", "-Nuroot", "-h" + at.host(), "-P" + at.port(), "-e", sql);
  }

  private static Client redis(HostPort at) {
    return command -> asOther(("redis-cli -u redis://" + at + " " + command).split(" "));
  }

  private static HostPort first(Cluster cluster) {
    return cluster.nodes().getFirst().hostPort();
  }

  /** Sends each line, in which {@code OUT} is the folder outside, and expects an error. */
  private void assertRejects(Client client, String error, String requests) throws IOException {
    for (String request : requests.replace("OUT", outside.toString()).lines().toList()) {
      assertThat(client.run(request)).as(request).containsPattern(error);
    }
    assertThat(outside).isEmptyDirectory();
  }

  private void assertHidden(String secret) throws IOException {
    assertThat(asOther("grep", "-rlsF", "-e", secret, folder.toString())).isEmpty();
    assertThat(ProcessHandle.allProcesses().flatMap(each -> each.info().commandLine().stream()))
        .noneMatch(line -> line.contains(secret));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void postgresql_serves_an_application_but_not_the_machine(boolean isReplicated)
      throws IOException {
    Clusters.assumePostgresql();
    var db = Service.postgres("db");
    try (var cluster = open(isReplicated ? db.replicated() : db)) {
      Client client = psql(first(cluster), "postgres");
      assertThat(client.run("create role app login createdb; grant app to postgres"))
          .doesNotContain("ERROR");
      assertThat(client.run("create database shop owner app")).isEmpty();
      String work =
          """
          drop schema public; create schema public; create extension pgcrypto;
          create table t (n int primary key); create publication p for table t;
          insert into t values (7); listen news; select n from t where pg_try_advisory_lock(1)
          """;
      assertThat(client.run(work)).endsWith("7");
      assertThat(psql(first(cluster), "app").run("select current_user")).isEqualTo("app");

      assertRejects(
          client,
          "permission denied|must be (a )?superuser|is not allowed",
          """
          copy t to program 'touch OUT/program'
          copy t to 'OUT/file'
          copy t from '/etc/hostname'
          select pg_read_file('/etc/hostname')
          select lo_export(lo_create(0), 'OUT/object')
          load 'auto_explain'
          create function f() returns int language c as 'pgcrypto', 'pg_random_uuid'
          create extension file_fdw
          create tablespace s location 'OUT'
          alter system set archive_command = 'touch OUT/archive'
          alter role postgres superuser
          create role other superuser
          grant pg_execute_server_program to postgres
          create role other in role pg_write_server_files
          grant pg_read_server_files to app
          update pg_authid set rolsuper = true
          set role ordeal_admin
          grant ordeal_admin to postgres
          alter role ordeal_admin password 'known'
          """);
      String replicatesIfPluginsAreListed =
          """
          select rolreplication = (current_setting('output_plugin_libraries', true) is not null)
          from pg_roles where rolname = current_user
          """;
      assertThat(client.run(replicatesIfPluginsAreListed)).isEqualTo("t");
      for (Node node : cluster.nodes()) {
        assertThat(psql(node.hostPort(), PostgresAdmin.USER).run("select 1"))
            .contains("no password supplied");
      }
      assertHidden(PostgresAdmin.PASSWORD);
    }
  }

  @Test
  void the_superuser_calls_no_function_of_a_client() throws IOException {
    Clusters.assumePostgresql();
    try (var cluster = open(Service.postgres("db"))) {
      Client client = psql(first(cluster), "postgres");
      String shadow =
          """
          create view pg_roles as select 1 / 0 as rolsuper, 'pg_execute_server_program' as rolname;
          alter database postgres set search_path = public, pg_catalog
          """;
      assertThat(client.run(shadow)).isEmpty();
      assertThat(client.run("select * from pg_roles")).contains("division by zero");
      Clusters.restart(cluster, "db");
      assertThat(folder.resolve("db.log")).content().containsOnlyOnce("division by zero");
    }
  }

  @Test
  void mysql_serves_an_application_but_not_the_machine() throws IOException {
    Clusters.assumeInstalled("mariadbd");
    try (var cluster = open(Service.mysql("db").arguments("--log-bin=binlog"))) {
      Clusters.restart(cluster, "db");
      Client client = mariadb(first(cluster));
      String work =
          """
          create database shop; use shop; create table t (n int);
          create trigger twice before insert on t for each row set new.n = 2 * new.n;
          create procedure put() insert into t values (7); call put();
          select n from t where get_lock('a', 0)
          """;
      assertThat(client.run(work)).isEqualTo("14");
      assertThat(client.run("select host from mysql.user where user = 'root'")).isEqualTo("%");

      assertRejects(
          client,
          "denied|not allowed",
          """
          select 1 into outfile 'OUT/file'
          load data infile '/etc/hostname' into table shop.t
          set global general_log_file = 'OUT/log'
          set global slow_query_log_file = 'OUT/log'
          install plugin p soname 'ha_blackhole.so'
          create function f returns integer soname 'ha_blackhole.so'
          grant file on *.* to root
          grant all on `m%`.* to root
          revoke select on mysql.* from root
          create user other
          delete from mysql.db
          drop database sys
          create definer = other procedure shop.p() select 1
          """);
      // MySQL rejects these, and MariaDB ignores their folders.
      for (String engine : List.of("InnoDB", "MyISAM", "Aria")) {
        String table = "create table shop.%1$s%2$s (n int) engine %1$s ";
        String place = "data directory '" + outside + "'";
        client.run(table.formatted(engine, "") + place);
        client.run(
            table.formatted(engine, "_parts")
                + "partition by hash (n) (partition p "
                + place
                + ")");
      }
      assertThat(outside).isEmptyDirectory();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void redis_and_its_sentinels_do_not_serve_the_machine(boolean isReplicated) throws IOException {
    Clusters.assumeInstalled("redis-server");
    var db = Service.redis("db");
    try (var cluster = open(isReplicated ? db.replicated() : db)) {
      Node node = cluster.nodes().getLast();
      Clusters.restart(cluster, node.name());
      Client client = redis(node.hostPort());
      assertThat(client.run("config set notify-keyspace-events Ex")).isEqualTo("OK");
      assertRejects(
          client,
          "can't set (protected|immutable) config|command not allowed",
          """
          config set dir OUT
          config set dbfilename other
          config set logfile OUT/log
          config set enable-protected-configs yes
          module load OUT/module.so
          debug reload
          """);
      if (isReplicated) {
        assertRejects(
            redis(node.direct(node.name(), "sentinel")),
            "NOPERM|WRONGPASS",
            """
            sentinel set db notification-script /bin/true
            sentinel config set sentinel-user other
            sentinel monitor other 127.0.0.1 1 1
            acl setuser default +@all
            auth ordeal unknown
            """);
      }
    }
  }

  @Test
  void a_test_can_declare_all_rights() throws IOException {
    Clusters.assumePostgresql();
    Clusters.assumeInstalled("mariadbd");
    Clusters.assumeInstalled("redis-server");
    var stack =
        Stack.of(
            Service.postgres("pg").withAdminAccess().replicated(),
            Service.mysql("my").withAdminAccess(),
            Service.redis("redis").replicated().withAdminAccess());
    try (var cluster = Clusters.open(stack, folder)) {
      Node node = cluster.nodes().getFirst();
      String copy = "copy (select) to program 'cat >%s/program'".formatted(outside);
      assertThat(psql(node.direct("pg-1"), "postgres").run(copy)).isEmpty();
      String log = "set global slow_query_log_file = '%s/file', global slow_query_log = on";
      assertThat(mariadb(node.direct("my")).run(log.formatted(outside))).isEmpty();
      assertThat(outside.toFile().list()).containsExactlyInAnyOrder("program", "file");
      assertThat(redis(node.direct("redis-1")).run("config set dbfilename other")).isEqualTo("OK");
      assertThat(redis(node.direct("redis-1", "sentinel")).run("sentinel set redis quorum 2"))
          .isEqualTo("OK");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("benchmark")
  void the_cookie_of_rabbitmq_is_private(boolean isReplicated) throws IOException {
    Clusters.assumeInstalled("rabbitmq-server");
    var mq = Service.rabbitmq("mq");
    try (var cluster = open(isReplicated ? mq.replicated() : mq)) {
      Path data = folder.resolve("data").resolve(cluster.nodes().getFirst().name());
      String cookie = Files.readString(data.resolve(".erlang.cookie"));
      assertThat(cookie).hasSizeGreaterThan(30);
      assertHidden(cookie);
      assertThat(ProcessHandle.current().descendants().map(ProcessHandle::info))
          .noneMatch(info -> info.commandLine().orElse("").contains("-setcookie"));
    }
  }
}

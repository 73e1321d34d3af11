package dev.ordeal.findings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClients;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.RequiresContainers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs two copies of each local server, and uses its driver with the default settings. */
@EnabledOnOs(OS.LINUX)
class LocalServersTrial {
  private static final int WRITES = 20;

  @TempDir private Path folder;

  private interface Scenario {
    void run(Cluster cluster, Node node) throws Exception;
  }

  @Test
  @Tag("ci")
  @Requires(program = "mariadbd", debian = "mariadb-server-core")
  void mysql_keeps_commits() throws Exception {
    check(
        Service.mysql("db"),
        (cluster, node) -> {
          String url = "jdbc:mariadb://" + node.hostPort() + "/test";
          try (var connection = DriverManager.getConnection(url, "root", "")) {
            connection.createStatement().execute("create table t (v text)");
            connection.createStatement().execute("insert into t values ('日本')");
            restart(cluster, node);
          }
          try (var connection = DriverManager.getConnection(url, "root", "");
              var rows = connection.createStatement().executeQuery("select v from t")) {
            assertThat(rows.next()).isTrue();
            assertThat(rows.getString(1)).isEqualTo("日本");
          }
        });
  }

  @Test
  @Tag("benchmark")
  void mongodb_keeps_writes_and_is_discovered_behind_its_link() throws Exception {
    assumeTrue(Programs.find("mongod").isPresent(), "needs mongod");
    check(
        Service.mongodb("db"),
        (cluster, node) -> {
          try (var client =
                  MongoClients.create("mongodb://" + node.hostPort() + "/?replicaSet=rs0");
              var session = client.startSession()) {
            var rows = client.getDatabase("test").getCollection("t");
            session.withTransaction(() -> rows.insertOne(session, new Document()));
            for (int i = 1; i < WRITES; i++) {
              rows.insertOne(new Document());
            }
            restart(cluster, node);
            assertThat(rows.countDocuments()).isEqualTo(WRITES);

            var link = Grudge.oneWay(List.of("db"), List.of(Network.CLIENTS));
            var cut = cluster.capability(Network.class).orElseThrow().cut(link, Network.Cut.REFUSE);
            assertThatThrownBy(rows.withTimeout(2, TimeUnit.SECONDS)::countDocuments)
                .isInstanceOf(MongoException.class);
            cut.lift();
          }
        });
  }

  @Test
  @Tag("benchmark")
  @Requires(program = "rabbitmq-server", debian = "rabbitmq-server")
  void rabbitmq_keeps_confirmed_messages() throws Exception {
    check(
        Service.rabbitmq("mq").file("rabbitmq.conf", "channel_max = 77\n"),
        (cluster, node) -> {
          var factory = new ConnectionFactory();
          factory.setUri("amqp://guest:guest@" + node.hostPort());
          var publisher = factory.newConnection();
          try {
            var channel = publisher.createChannel();
            channel.confirmSelect();
            channel.queueDeclare("jobs", true, false, false, Map.of());
            for (int i = 0; i < WRITES; i++) {
              channel.basicPublish("", "jobs", MessageProperties.PERSISTENT_BASIC, new byte[1]);
            }
            channel.waitForConfirmsOrDie();
            // Mnesia may log that a declaration has committed only after the broker has synced the
            // log, and a kill then undoes it. The next declaration syncs the log again.
            channel.queueDeclare("later", true, false, false, Map.of());
            restart(cluster, node);
          } finally {
            publisher.abort();
          }
          try (var connection = factory.newConnection()) {
            assertThat(connection.getChannelMax()).isEqualTo(77);
            assertThat(connection.createChannel().messageCount("jobs")).isEqualTo(WRITES);
          }
        });
  }

  @Test
  @Tag("benchmark")
  @Requires(program = "rabbitmq-server", debian = "rabbitmq-server")
  void a_replicated_rabbitmq_gets_its_arguments() throws Exception {
    var single = Service.rabbitmq("mq").arguments("-rabbit", "channel_max", "77");
    try (var cluster = open(single.replicated().arguments("-rabbit", "heartbeat", "33"), "mq")) {
      var factory = new ConnectionFactory();
      factory.setUri("amqp://guest:guest@" + cluster.nodes().get(0).hostPort());
      try (var connection = factory.newConnection()) {
        assertThat(connection.getChannelMax()).isEqualTo(77);
        assertThat(connection.getHeartbeat()).isEqualTo(33);
      }
    }
  }

  @Test
  @Tag("benchmark")
  @Requires(program = "mongod", conda = "mongodb")
  void a_client_of_mongodb_cannot_choose_where_it_writes() throws Exception {
    try (var cluster = open(Service.mongodb("db"), "db");
        var client = MongoClients.create("mongodb://" + cluster.nodes().getFirst().hostPort())) {
      String outside = folder.resolve("outside").toString();
      for (Document command :
          List.of(
              new Document("setParameter", 1)
                  .append("diagnosticDataCollectionDirectoryPath", outside),
              new Document("startTrafficRecording", 1).append("destination", outside),
              new Document("eval", "1"))) {
        assertThatThrownBy(() -> client.getDatabase("admin").runCommand(command), "%s", command)
            .isInstanceOf(MongoException.class);
      }
    }
  }

  /** The stand-in has no modules. A server that tries to load this one names it, and exits. */
  @Test
  @Tag("ci")
  @RequiresContainers
  @Requires(program = "redis-server", debian = "redis-server")
  void a_replicated_redis_loads_the_modules_of_its_image() {
    String module = "/usr/local/lib/redis/modules/search.so";
    var db = Server.REDIS.container("db").file(module, "no library").replicated();
    assertThatThrownBy(() -> open(db, "db").close())
        .hasMessageContaining("Can't load module from " + module);
  }

  @Test
  @Tag("benchmark")
  @RequiresContainers
  @Requires(program = "rabbitmq-server", debian = "rabbitmq-server")
  void a_replicated_rabbitmq_has_the_plugins_of_its_image() throws Exception {
    var mq =
        Server.RABBITMQ
            .container("mq")
            .file("/etc/rabbitmq/enabled_plugins", "[rabbitmq_consistent_hash_exchange].");
    try (var cluster = open(mq.replicated(), "mq")) {
      var factory = new ConnectionFactory();
      factory.setUri("amqp://guest:guest@" + cluster.nodes().getFirst().hostPort());
      try (var connection = factory.newConnection()) {
        assertThat(connection.createChannel().exchangeDeclare("jobs", "x-consistent-hash"))
            .isNotNull();
      }
    }
  }

  private void check(Service server, Scenario scenario) throws Exception {
    try (var first = open(server, "first");
        var second = open(server, "second copy")) {
      scenario.run(second, second.nodes().get(0));
      assertThat(second.capability(Traffic.class).orElseThrow().pastTheNetwork()).isEmpty();
      assertThat(listeners())
          .isNotEmpty()
          .allMatch(address -> address.matches("(127\\.[\\d.]+|\\[::1]):\\d+"));
      var processes = first.capability(Processes.class).orElseThrow();
      assertThat(processes.stop(first.nodes().get(0), Duration.ofMinutes(1)))
          .isEqualTo(Processes.Ending.BY_ITSELF);
    }
    assertThat(pids()).isEmpty();
  }

  private Cluster open(Service server, String name) throws IOException {
    Path run = folder.resolve(name);
    return Stack.of(server).open(new Site(1, run, Files.createDirectories(run.resolve("data"))));
  }

  private static void restart(Cluster cluster, Node node) {
    var processes = cluster.capability(Processes.class).orElseThrow();
    processes.kill(node);
    processes.start(node);
  }

  private List<String> listeners() throws IOException {
    var pids = pids();
    try (var table = new ProcessBuilder("ss", "-Hltnp").start().inputReader(UTF_8)) {
      return table
          .lines()
          .filter(line -> pids.stream().anyMatch(pid -> line.contains("pid=" + pid + ",")))
          .map(line -> line.split(" +", -1)[3])
          .toList();
    }
  }

  private List<Long> pids() {
    return ProcessHandle.allProcesses()
        .map(ProcessHandle::pid)
        .filter(this::worksInFolder)
        .toList();
  }

  private boolean worksInFolder(long pid) {
    try {
      return Files.readSymbolicLink(Path.of("/proc/" + pid + "/cwd"))
          .startsWith(folder.toRealPath());
    } catch (IOException endedOrForeign) {
      return false;
    }
  }
}

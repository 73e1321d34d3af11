package dev.ordeal.benchmark;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.workloads.HttpJson;
import dev.ordeal.workloads.Observer;
import dev.ordeal.workloads.jdbc.Sql;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import redis.clients.jedis.Jedis;

/** The servers and observers that cases share. Each run has its own fixture. */
public final class Fixture implements AutoCloseable {
  /** Observes the database of {@link #postgres}. */
  public static final Sql SQL = Sql.at("jdbc:postgresql://${db.address}/postgres?user=postgres");

  /** The artifacts of {@code app.Db}. */
  @SuppressWarnings("MutablePublicArray") // It is passed as variable arguments.
  public static final String[] JDBC = {
    "com.zaxxer:HikariCP:7.0.2",
    "org.postgresql:postgresql:42.7.13",
    "org.slf4j:slf4j-api:2.0.17",
    "org.slf4j:slf4j-simple:2.0.17"
  };

  /** Makes a library log to the console. */
  @SuppressWarnings("MutablePublicArray") // It is passed as variable arguments.
  public static final String[] LOGGING = {
    "org.slf4j:slf4j-api:2.0.17", "org.slf4j:slf4j-simple:2.0.17"
  };

  private static final List<String> ZOOKEEPER =
      List.of(
          LOGGING[0],
          LOGGING[1],
          "org.apache.zookeeper:zookeeper:3.9.6",
          "io.dropwizard.metrics:metrics-core:4.2.30",
          "org.xerial.snappy:snappy-java:1.1.10.7");

  private static final String ZOOKEEPER_SETTINGS =
      """
      dataDir=${data}
      clientPortAddress=${host}
      clientPort=${port}
      tickTime=1000
      preAllocSize=1024
      admin.enableServer=false
      4lw.commands.whitelist=ruok
      """;

  final Path ledger;
  private HttpServer stub;

  Fixture() throws IOException {
    ledger = Files.createTempFile("ordeal-benchmark", ".ledger");
  }

  /** Returns a JVM that starts quickly and uses little CPU, so that many trials run at once. */
  public static JavaCommand java(String mainClass, String classPath) {
    return new JavaCommand(mainClass, classPath, List.of(), place -> List.of(), false)
        .flags("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData")
        .flags("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote")
        .flags("-Dorg.slf4j.simpleLogger.showDateTime=true")
        .flags("-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS");
  }

  /** Returns PostgreSQL. It ends abandoned transactions, whose locks would block all others. */
  public Service postgres() {
    return Service.postgres("db")
        .arguments("-c", "idle_in_transaction_session_timeout=5s")
        .startTimeout(Duration.ofMinutes(2));
  }

  public Service redis() {
    return Service.redis("redis");
  }

  public Service etcd() {
    return Service.process("etcd", "etcd", "--data-dir=data", "--election-timeout=500")
        .arguments("--listen-client-urls=http://${address}")
        .arguments("--advertise-client-urls=http://${address}")
        .arguments("--listen-peer-urls=http://${peer.address}")
        .port(2379)
        .port("peer", 2380)
        .http()
        .probe(Question.http("/version"))
        .readyWhenLogged("serving insecure client requests");
  }

  public Service zooKeeper() {
    var server =
        java("org.apache.zookeeper.server.ZooKeeperServerMain", Libraries.resolve(ZOOKEEPER))
            .flags("-Dorg.slf4j.simpleLogger.defaultLogLevel=warn");
    return Service.java("zookeeper", server)
        .arguments("zoo.cfg")
        .file("zoo.cfg", ZOOKEEPER_SETTINGS)
        .port(2181)
        .probe(Question.saying("ruok").answered("imok"))
        .startTimeout(Duration.ofSeconds(60));
  }

  /** Returns an HTTP stub in this JVM, which records the id of each {@code POST /charges/{id}}. */
  public Service api() {
    try {
      stub = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    stub.createContext(
        "/charges/",
        exchange -> {
          try (exchange) {
            exchange.getRequestBody().readAllBytes();
            String id = exchange.getRequestURI().getPath().substring("/charges/".length());
            Files.writeString(ledger, "api " + id + ";\n", StandardOpenOption.APPEND);
            exchange.sendResponseHeaders(204, -1);
          }
        });
    stub.start();
    return Service.running("api", stub::getAddress).http();
  }

  public Service nats() {
    return Service.process("nats", "nats-server", "-a", "${host}", "-p", "${port}")
        .arguments("-js", "-sd", "data")
        .port(4222)
        .probe(Question.saying("PING\r\n"))
        .readyWhenLogged("Server is ready");
  }

  /** Returns Mosquitto. It logs each packet, and keeps nothing across a restart. */
  public Service mosquitto() {
    return Service.process("mqtt", "mosquitto", "-v", "-c", "mosquitto.conf")
        .file("mosquitto.conf", "listener ${port} ${host}\nallow_anonymous true\n")
        .port(1883)
        .probe(Question.saying("\u0010\u000c\0\u0004MQTT\u0004\u0002\0\u0005\0\0"))
        .readyWhenLogged("mosquitto version .* running");
  }

  /** Observes the ids that applications passed to {@code App.record} under a name. */
  public Observer recorded(String name) {
    return Observer.named(
        name,
        node ->
            Files.readString(ledger)
                .lines()
                .filter(line -> line.startsWith(name + " ") && line.endsWith(";"))
                .map(line -> line.substring(name.length() + 1, line.length() - 1))
                .toList());
  }

  /** Observes the table that {@code app.Db} creates for effects. */
  public Observer rows() {
    return SQL.ids("select id from done");
  }

  /** Observes the members of a set in Redis. */
  public Observer members(String key) {
    return Observer.named(
        key,
        node -> {
          var at = node.direct("redis");
          try (var redis = new Jedis(at.host(), at.port())) {
            return redis.smembers(key);
          }
        });
  }

  /** Observes the ids in an application's embedded store. */
  public Observer stored() {
    return HttpJson.at("http://${app.address}/stored").fields("id");
  }

  @Override
  public void close() throws IOException {
    if (stub != null) {
      stub.stop(0);
    }
    Files.delete(ledger);
  }
}

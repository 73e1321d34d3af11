package dev.ordeal.harness.cluster.services;

import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.internal.classpath.HelperJvm;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.services.KnownServer;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs common dependencies as processes, from programs that are installed on this machine. */
final class LocalServers {
  /**
   * The first argument is the folder of the programs. PostgreSQL does not run as root, and its own
   * user reaches the data folder through a descriptor, because a parent folder may be private.
   */
  private static final String POSTGRESQL =
      """
      set -e
      bin=$1 data=pg as=; shift
      if [ "$(id -u)" = 0 ]; then
        chown postgres .
        exec 9<.
        cd /
        data=/dev/fd/9/pg as="setpriv --reuid=postgres --regid=postgres --clear-groups"
      fi
      [ -d $data ] || $as "$bin/initdb" $data -U postgres --auth=trust --no-sync --no-locale -E UTF8
      exec $as "$bin/postgres" -D $data -k '' "$@"
      """;

  /** The first argument is the {@code java} program, and the others go to the broker. */
  private static final String KAFKA =
      """
      set -e
      java=$1; shift
      run() { exec "$java" -Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 "$@"; }
      [ -f log/meta.properties ] ||
        (run kafka.tools.StorageTool format -t b3JkZWFsLWxvY2FsLWthZg -c server.properties)
      run kafka.Kafka server.properties "$@"
      """;

  /** The broker uses the test's logging library. Logback would log every request by default. */
  private static final String LOGBACK =
      """
      <configuration>
        <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
          <encoder><pattern>%d %level %logger{0}: %msg%n</pattern></encoder>
        </appender>
        <root level="INFO"><appender-ref ref="out"/></root>
      </configuration>
      """;

  private static final String DEBIAN_POSTGRESQL = "/usr/lib/postgresql";
  private static final String BROKER_CLASS = "kafka.Kafka";

  private LocalServers() {}

  static Service postgres(String name) {
    var service =
        Service.process(name, place -> List.of("sh", "-c", POSTGRESQL, name, postgresFolder()))
            .arguments("-h", "${host}", "-p", "${port}");
    return known(KnownServer.POSTGRESQL, service.port(5432));
  }

  /** Debian keeps the programs out of the {@code PATH}, in one folder for each version. */
  private static String postgresFolder() {
    var versions = Objects.requireNonNullElse(new File(DEBIAN_POSTGRESQL).list(), new String[0]);
    var newestFirst = Comparator.comparingInt(String::length).thenComparing(one -> one).reversed();
    var debian =
        Stream.of(versions).sorted(newestFirst).map(one -> Path.of(DEBIAN_POSTGRESQL, one, "bin"));
    var platform = Platform.current();
    var path = Stream.concat(platform.path().stream(), debian).toList();
    return String.valueOf(program(platform.withPath(path), "initdb", "PostgreSQL").getParent());
  }

  static Service redis(String name) {
    var service =
        Service.process(
                name,
                place -> List.of(program(Platform.current(), "redis-server", "Redis").toString()))
            .arguments("--bind", "${host}", "--port", "${port}", "--appendonly", "yes");
    return known(KnownServer.REDIS, service.port(6379));
  }

  private static Path program(Platform platform, String name, String server) {
    var problem = "%s is not on the PATH: install %s, or use Service.container";
    return platform
        .program(name)
        .orElseThrow(() -> new SetupFailure(problem.formatted(name, server)))
        .toAbsolutePath();
  }

  static Service kafka(String name) {
    var loader = Thread.currentThread().getContextClassLoader();
    if (loader.getResource(BROKER_CLASS.replace('.', '/') + ".class") == null) {
      throw new SetupFailure(
          "the Kafka broker is not on the class path: add the test dependency"
              + " org.apache.kafka:kafka_2.13, or use Service.container");
    }
    var java = HelperJvm.JAVA;
    var classPath = "." + File.pathSeparator + JavaCommand.of(BROKER_CLASS).classPath();
    var service =
        Service.process(name, place -> List.of("sh", "-c", KAFKA, name, java))
            .port(9092)
            .port("controller", 9093)
            .startTimeout(Duration.ofSeconds(90));
    var spec =
        service
            .spec()
            .withEnvironment(place -> Map.of("CLASSPATH", classPath))
            .withFiles(
                place ->
                    Map.of(
                        "server.properties", brokerSettings(place), "logback-test.xml", LOGBACK));
    return known(KnownServer.KAFKA, service.with(spec));
  }

  private static String brokerSettings(NodePlace place) {
    var nodes = new ArrayList<>(place.all().keySet());
    var voters =
        place.all("controller").entrySet().stream()
            .map(node -> (nodes.indexOf(node.getKey()) + 1) + "@" + node.getValue())
            .collect(Collectors.joining(","));
    int replicas = Math.min(3, nodes.size());
    return place.fill(
        """
        process.roles=broker,controller
        node.id=%1$d
        controller.quorum.voters=%2$s
        listeners=PLAINTEXT://${address},CONTROLLER://${controller.address}
        advertised.listeners=PLAINTEXT://${advertised.address}
        controller.listener.names=CONTROLLER
        log.dirs=log
        default.replication.factor=%3$d
        offsets.topic.replication.factor=%3$d
        transaction.state.log.replication.factor=%3$d
        min.insync.replicas=%4$d
        transaction.state.log.min.isr=%4$d
        offsets.topic.num.partitions=3
        transaction.state.log.num.partitions=3
        log.cleaner.dedupe.buffer.size=8388608
        group.initial.rebalance.delay.ms=0
        """
            .formatted(nodes.indexOf(place.name()) + 1, voters, replicas, replicas / 2 + 1));
  }

  private static Service known(KnownServer server, Service service) {
    return service.with(server.appliedTo(service.spec()));
  }
}

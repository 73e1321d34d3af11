package dev.ordeal.harness.cluster.services;

import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.internal.ProcessRunner;
import dev.ordeal.harness.internal.classpath.ClassPathEntries;
import dev.ordeal.harness.internal.classpath.ClassPathWords;
import dev.ordeal.harness.internal.classpath.HelperJvm;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.servers.KafkaLauncher;
import dev.ordeal.harness.internal.servers.MongoAdmin;
import dev.ordeal.harness.internal.services.KnownServer;
import dev.ordeal.harness.internal.services.LaunchSteps;
import dev.ordeal.harness.internal.services.ServiceSpec;
import java.io.File;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs common dependencies as processes, from programs that are installed on this machine. */
final class LocalServers {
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

  static final String RABBITMQ_SERVER = "rabbitmq-server";

  private static final Duration SLOW_START = Duration.ofSeconds(90);
  static final String CLUSTER_ID = "b3JkZWFsLWxvY2FsLWthZg";
  private static final String BROKER_CLASS = "kafka.Kafka";
  static final List<String> BROKER_FLAGS =
      List.of(
          "-Xmx512m",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-Dlogback.configurationFile=logback-test.xml");

  /**
   * Gives RabbitMQ its cookie, with which a client of the distribution port can run any code.
   * Erlang would derive one from the time. It is not in a given file, which other users may be able
   * to read.
   */
  static final String WRITE_COOKIE =
      """
      rm -f .erlang.cookie && (umask 077; printf %s "$ORDEAL_COOKIE_SECRET" >.erlang.cookie) || exit
      """;

  private static final String COOKIE = UUID.randomUUID().toString();

  /** Runs a private port mapper for as long as the broker. Erlang would leave a shared daemon. */
  private static final String WITH_EPMD =
      """
      trap : TERM
      "$0" &
      "$@"
      status=$?
      kill $! 2>/dev/null
      wait
      exit $status
      """;

  /** These also apply to the short-lived VMs by which the broker tries to start a port mapper. */
  static final String ERLANG_FLAGS =
      "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}"
          + " +S 2:2 +sbwt none +sbwtdcpu none +sbwtdio none";

  /**
   * The monitor connects to the port mapper every minute, which would look like traffic past the
   * links. The connections are too short for a sample to show their owner, and the kernel reports
   * none for a closed socket.
   */
  static final String WITHOUT_EPMD_MONITOR =
      "-eval catch(supervisor:terminate_child(rabbit_sup,rabbit_epmd_monitor_sup))";

  private LocalServers() {}

  static Service postgres(String name) {
    var steps = new PostgresLaunchSteps(Platform.current());
    var service =
        installed(name, new InstalledServer("postgres", InstalledPrograms::postgres, steps))
            .arguments("-h", "${host}", "-p", "${port}")
            .port(5432);
    return known(
        KnownServer.POSTGRESQL,
        PostgresAccess.withFiles(service),
        "jdbc:postgresql://%s/postgres?user=postgres");
  }

  static Service mysql(String name) {
    var programs = InstalledPrograms.local();
    var service =
        Service.process(name, place -> List.of(programs.mysql().toString()))
            .arguments("--bind-address=${host}", "--port=${port}", "--socket=")
            .arguments("--character-set-server=utf8mb4", "--init-file=${data}/ordeal.sql")
            // With a binary log, only an administrator could otherwise create a trigger.
            .arguments("--loose-log-bin-trust-function-creators=1")
            .file(MysqlLaunchSteps.RESTRICTION_FILE, MysqlLaunchSteps.RESTRICTION)
            .file("ordeal.sql", "CREATE DATABASE IF NOT EXISTS test;\n")
            .port(3306)
            .startTimeout(SLOW_START);
    var spec = service.spec().withLaunchSteps(new MysqlLaunchSteps(programs, true));
    return known(KnownServer.MARIADB, service.with(spec), "jdbc:mysql://%s/test?user=root");
  }

  static Service mongodb(String name) {
    var steps = new InstalledServer("mongod", InstalledPrograms::mongodb, new MongoReplicaSet());
    var service =
        installed(name, steps)
            .arguments("--config", MongoReplicaSet.SETTINGS_FILE)
            .arguments("--replSet", MongoAdmin.SET, "--nounixsocket")
            .arguments("--bind_ip", "${host}", "--port", "${port}", "--dbpath", "${data}")
            .file(MongoReplicaSet.SETTINGS_FILE, MongoReplicaSet.SETTINGS)
            .port(27_017)
            .startTimeout(SLOW_START);
    return known(KnownServer.MONGODB, service, "mongodb://%s/test?replicaSet=" + MongoAdmin.SET);
  }

  static Service rabbitmq(String name) {
    var mapper = new InstalledServer("epmd", InstalledPrograms::epmd, LaunchSteps.PLAIN);
    var steps = new InstalledServer(RABBITMQ_SERVER, InstalledPrograms::rabbitmq, mapper);
    var service =
        Service.process(
                name, "/bin/sh", "-c", WRITE_COOKIE + WITH_EPMD, mapper.program(), steps.program())
            .port(5672)
            .port("epmd", 4369)
            .port("distribution", 25_672)
            .environment("HOME", "${data}")
            .environment("ORDEAL_COOKIE_SECRET", COOKIE)
            // The archives of a run omit a given file.
            .file(".erlang.cookie", "")
            .environment("ERL_AFLAGS", ERLANG_FLAGS)
            .environment("ERL_EPMD_ADDRESS", "${host}")
            .environment("ERL_EPMD_PORT", "${epmd.port}")
            .environment("RABBITMQ_NODENAME", "rabbit@localhost")
            .environment("RABBITMQ_NODE_IP_ADDRESS", "${host}")
            .environment("RABBITMQ_NODE_PORT", "${port}")
            .environment("RABBITMQ_DIST_PORT", "${distribution.port}")
            // By default, all copies would bind their schedulers to the same processors.
            .environment("RABBITMQ_SCHEDULER_BIND_TYPE", "u")
            .environment("RABBITMQ_CONF_ENV_FILE", "${data}/rabbitmq-env.conf")
            .environment("RABBITMQ_CONFIG_FILE", "${data}/rabbitmq")
            .environment("RABBITMQ_CONFIG_FILES", "${data}/conf.d")
            .environment("RABBITMQ_ADVANCED_CONFIG_FILE", "${data}/advanced.config")
            .environment("RABBITMQ_ENABLED_PLUGINS_FILE", "${data}/enabled_plugins")
            .environment("RABBITMQ_MNESIA_BASE", "${data}/mnesia")
            .environment("RABBITMQ_LOG_BASE", "${data}")
            .environment("RABBITMQ_LOGS", "-")
            .environment("RABBITMQ_SERVER_START_ARGS", WITHOUT_EPMD_MONITOR)
            .startTimeout(SLOW_START);
    return known(KnownServer.RABBITMQ, service.with(service.spec().withLaunchSteps(steps)), "%s");
  }

  static Service redis(String name) {
    var steps = new InstalledServer("redis-server", InstalledPrograms::redis, LaunchSteps.PLAIN);
    var service =
        installed(name, steps)
            .arguments("--bind", "${host}", "--port", "${port}", "--appendonly", "yes")
            // By default, Redis postpones its writes for up to 2 s while a slow sync is in flight.
            .arguments("--appendfsync", "always")
            // This is the default. Redis 6 lets any client write files, and rejects the option.
            .arguments("--enable-protected-configs", "no")
            // With packets(), other nodes do not connect from loopback.
            .arguments("--protected-mode", "no");
    return known(KnownServer.REDIS, service.port(6379), "redis://%s");
  }

  static Service kafka(String name) {
    if (!isOnClassPath(BROKER_CLASS)) {
      throw new SetupFailure(
          "the Kafka broker is not on the class path: add the test dependency"
              + " org.apache.kafka:kafka_2.13, or use Service.container");
    }
    // Only the classes of jars that precede all folders can be archived.
    var entries = ClassPathEntries.of(JavaCommand.of(BROKER_CLASS).classPath());
    var classPath =
        ClassPathEntries.join(
            entries.stream()
                .sorted(Comparator.comparing(one -> !Files.isRegularFile(one)))
                .toList());
    var broker = new JavaCommand(BROKER_CLASS, classPath, BROKER_FLAGS, place -> List.of(), false);
    var service =
        Service.process(
            name, place -> java(classPath, BROKER_CLASS, KafkaLaunchSteps.SETTINGS_FILE));
    boolean advertisesController = isOnClassPath("org.apache.kafka.raft.Endpoints");
    var spec =
        service
            .spec()
            .withLaunchSteps(formatting(classPath))
            .withFiles(place ->
                Map.of(
                    KafkaLaunchSteps.SETTINGS_FILE,
                    brokerSettings(place, advertisesController),
                    "logback-test.xml",
                    LOGBACK));
    return asKafka(service.with(ProcessRunner.sharingClasses(spec, broker)));
  }

  /** Implements {@link Service#withAdminAccess}. */
  static Service withAdminAccess(Service service, KnownServer server) {
    return switch (server) {
      case POSTGRESQL -> service.arguments("-c", PostgresAccess.ADMIN_ACCESS + "=on");
      case MARIADB ->
          service.with(
              service
                  .spec()
                  .withLaunchSteps(new MysqlLaunchSteps(InstalledPrograms.local(), false)));
      case REDIS ->
          service
              .environment("ORDEAL_ADMIN_ACCESS", "yes")
              .arguments("--enable-protected-configs", "yes")
              .arguments("--enable-debug-command", "yes", "--enable-module-command", "yes");
      case KAFKA, MONGODB, RABBITMQ ->
          throw new IllegalArgumentException(
              "the clients of %s have all rights already: remove withAdminAccess()"
                  .formatted(service.name()));
    };
  }

  /** Returns a copy of a broker's service that has its ports. */
  static Service asKafka(Service broker) {
    var service = broker.port(9092).port("controller", 9093).startTimeout(SLOW_START);
    return known(KnownServer.KAFKA, service, "%s");
  }

  /** A host runs no launch steps, so its broker formats the storage itself. */
  static ServiceSpec remoteKafka(ServiceSpec local) {
    var classPath = ClassPathWords.of(JavaCommand.of(BROKER_CLASS).classPath());
    var launcher = List.of(KafkaLauncher.class.getName(), CLUSTER_ID);
    return local.withCommand(place -> {
      List<String> words = local.command().apply(place);
      var arguments = words.subList(words.indexOf(BROKER_CLASS) + 1, words.size());
      return Stream.of(List.of(HelperJvm.JAVA), BROKER_FLAGS, classPath, launcher, arguments)
          .flatMap(List::stream)
          .toList();
    });
  }

  private static boolean isOnClassPath(String type) {
    var loader = Thread.currentThread().getContextClassLoader();
    return loader.getResource(type.replace('.', '/') + ".class") != null;
  }

  private static LaunchSteps formatting(String classPath) {
    String tool = "kafka.tools.StorageTool";
    return new KafkaLaunchSteps(java(classPath, tool, "format", "-t", CLUSTER_ID, "-c"));
  }

  private static List<String> java(String classPath, String... arguments) {
    return Stream.of(
            List.of(HelperJvm.JAVA),
            BROKER_FLAGS,
            ClassPathWords.of(classPath + File.pathSeparator + "."),
            List.of(arguments))
        .flatMap(List::stream)
        .toList();
  }

  /**
   * Returns a broker's file of settings.
   *
   * @param advertisesController true since Kafka 3.9, whose voters learn the leader's address from
   *     it. Older versions reject the entry.
   */
  static String brokerSettings(NodePlace place, boolean advertisesController) {
    var nodes = new ArrayList<>(place.all().keySet());
    // A broker calls its own controller too, with one short connection after another while it is
    // isolated. Only at an advertised address can those be told from a peer's bypass.
    var controllers = new TreeMap<String, Object>(place.all("controller"));
    controllers.put(place.name(), "${controller.advertised.address}");
    var voters =
        nodes.stream()
            .map(node -> (nodes.indexOf(node) + 1) + "@" + controllers.get(node))
            .collect(Collectors.joining(","));
    String controller =
        advertisesController ? ",CONTROLLER://${controller.advertised.address}" : "";
    int replicas = Math.min(3, nodes.size());
    return place.fill(
        """
        process.roles=broker,controller
        node.id=%1$d
        controller.quorum.voters=%2$s
        listeners=PLAINTEXT://${address},CONTROLLER://${controller.address}
        advertised.listeners=PLAINTEXT://${advertised.address}%5$s
        controller.listener.names=CONTROLLER
        log.dirs=log
        default.replication.factor=%3$d
        offsets.topic.replication.factor=%3$d
        transaction.state.log.replication.factor=%3$d
        share.coordinator.state.topic.replication.factor=%3$d
        min.insync.replicas=%4$d
        share.coordinator.state.topic.min.isr=%4$d
        transaction.state.log.min.isr=%4$d
        offsets.topic.num.partitions=3
        transaction.state.log.num.partitions=3
        share.coordinator.state.topic.num.partitions=3
        log.cleaner.dedupe.buffer.size=8388608
        group.initial.rebalance.delay.ms=0
        """
            .formatted(
                nodes.indexOf(place.name()) + 1, voters, replicas, replicas / 2 + 1, controller));
  }

  private static Service installed(String name, InstalledServer server) {
    var service = Service.process(name, server.program());
    return service.with(service.spec().withLaunchSteps(server));
  }

  private static Service known(KnownServer server, Service service, String connectionString) {
    return service
        .with(server.appliedTo(service.spec()).withDeclarations(List.of()))
        .connectedBy(new ConnectionString(connectionString, ""));
  }
}

package dev.ordeal.harness.cluster.services;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.containers.nodes.ContainerRunner;
import dev.ordeal.harness.internal.services.Declaration;
import dev.ordeal.harness.internal.services.KnownServer;
import dev.ordeal.harness.internal.services.ServiceSpec;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Runs a built-in server with the programs of its makers' image, as {@link LocalServers} does with
 * those of this machine. An image's entrypoint can start only a single server, and so is not used.
 */
final class ContainerServers {
  /** Before 3.9, Kafka rejects an advertised address of its controller. */
  private static final String KAFKA =
      """
      libs=/opt/kafka/libs
      [ -d $libs ] || { echo "replicated() needs the image apache/kafka, which has $libs"; exit 1; }
      for jar in $libs/kafka-raft-3.[0-8].*; do
        [ ! -e "$jar" ] || sed -i '/^advertised/s/,CONTROLLER:.*//' server.properties
      done
      java="java %s -Dlog4j2.level=INFO -Dlog4j.configuration=file:log4j.properties -cp $libs/*:."
      set -f
      [ -e log/meta.properties ] ||
        $java kafka.tools.StorageTool format -t %s -c server.properties || exit
      exec $java kafka.Kafka server.properties "$@"
      """
          .formatted(String.join(" ", LocalServers.BROKER_FLAGS), LocalServers.CLUSTER_ID);

  /** For Kafka 3. Its successor logs to the console by default. */
  private static final String LOG4J =
      """
      log4j.rootLogger=INFO, out
      log4j.appender.out=org.apache.log4j.ConsoleAppender
      log4j.appender.out.layout=org.apache.log4j.TTCCLayout
      """;

  /** The modules that the entrypoints of {@code redis} and of Redis Stack load. */
  private static final String REDIS_MODULES =
      "/usr/local/lib/redis/modules/*.so"
          + " /opt/redis-stack/lib/redisearch.so /opt/redis-stack/lib/rejson.so"
          + " /opt/redis-stack/lib/redistimeseries.so /opt/redis-stack/lib/redisbloom.so";

  private static final String RABBITMQ_PLUGINS = "/etc/rabbitmq/enabled_plugins";

  private ContainerServers() {}

  /** Returns a copy of a container's service that runs the server, and keeps its other options. */
  static Service of(Service container, ContainerRunner runner, KnownServer server) {
    String name = container.name();
    Service local =
        switch (server) {
          case POSTGRESQL -> LocalServers.postgres(name);
          case REDIS -> LocalServers.redis(name).environment("ORDEAL_MODULES", REDIS_MODULES);
          case MONGODB -> LocalServers.mongodb(name);
          case RABBITMQ ->
              LocalServers.rabbitmq(name).environment("ORDEAL_PLUGINS", RABBITMQ_PLUGINS);
          case KAFKA -> kafka(name);
          case MARIADB -> throw new IllegalArgumentException(ReplicatedServers.NO_MYSQL);
        };
    ServiceSpec own = container.spec();
    boolean hasFolder = own.declarations().contains(Declaration.DATA);
    ServiceSpec spec =
        own.withCommand(place -> options(name, own.command().apply(place)))
            .with(hasFolder ? runner.plain().withData(runner.data()) : runner.plain())
            .extending(local.spec());
    var timeouts = List.of(spec.nodes().startTimeout(), local.spec().nodes().startTimeout());
    return container
        .with(server.appliedTo(spec))
        .startTimeout(Collections.max(timeouts))
        .connectedBy(local.builtIn("replicated()"));
  }

  /** An image's usual arguments may begin with its program, or with a file of settings. */
  private static List<String> options(String name, List<String> arguments) {
    if (!arguments.isEmpty() && !arguments.getFirst().startsWith("-")) {
      throw new SetupFailure(
          ("the arguments of %s begin with '%s', but replicated() appends them to its own command"
                  + " of the server: pass only options, such as --include FILE for Redis")
              .formatted(name, arguments.getFirst()));
    }
    return arguments;
  }

  private static Service kafka(String name) {
    var script = Service.process(name, _ -> List.of("/bin/sh", "-c", KAFKA, "kafka"));
    return LocalServers.asKafka(
        script.with(
            script
                .spec()
                .withFiles(place ->
                    Map.of(
                        KafkaLaunchSteps.SETTINGS_FILE,
                        LocalServers.brokerSettings(place, true),
                        "log4j.properties",
                        LOG4J))));
  }
}

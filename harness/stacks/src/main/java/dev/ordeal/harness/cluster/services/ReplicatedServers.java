package dev.ordeal.harness.cluster.services;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.nodes.ReadyQuestion;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.services.KnownServer;
import dev.ordeal.harness.internal.services.Runner;
import dev.ordeal.harness.internal.services.ServiceSpec;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns a built-in server into its usual production topology, and has what those share. */
final class ReplicatedServers {
  static final String NO_MYSQL =
      "Service.mysql has no built-in replication: failsOver() imitates a failover";

  private static final String SCRIPT = "start.sh";
  private static final int QUORUM = 3;
  private static final int POLL_MILLIS = 200;

  private ReplicatedServers() {}

  /** Implements {@link Service#replicated}. */
  static Service of(Service single, KnownServer server, Set<Replication> options) {
    String name = single.name();
    require(!single.spec().isReplicated(), name + " is replicated already");
    require(
        server == KnownServer.POSTGRESQL || !options.contains(Replication.SYNCHRONOUS),
        "SYNCHRONOUS applies only to Service.postgres; with %s, the client chooses what to wait for"
            .formatted(name));
    require(
        server == KnownServer.REDIS || !options.contains(Replication.SHARDED),
        "SHARDED applies only to Service.redis, but %s is another server".formatted(name));
    boolean isQuick = !options.contains(Replication.DEFAULT_TIMEOUTS);
    Service cluster =
        switch (server) {
          case MONGODB -> MongoCluster.of(single, isQuick);
          case REDIS ->
              options.contains(Replication.SHARDED)
                  ? RedisShards.of(single, isQuick)
                  : RedisSentinels.of(single, isQuick);
          case RABBITMQ -> RabbitCluster.of(single, isQuick);
          case POSTGRESQL ->
              PostgresPair.of(single, options.contains(Replication.SYNCHRONOUS), isQuick);
          case KAFKA -> KafkaCluster.of(single, isQuick);
          case MARIADB -> throw new IllegalArgumentException(NO_MYSQL);
        };
    ServiceSpec spec = cluster.spec();
    return cluster
        .with(spec.isReplicated() ? spec : spec.replicated(UnaryOperator.identity()))
        .failsOver();
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalArgumentException(problem);
    }
  }

  /** Returns a copy whose command, including later arguments, is passed to a shell script. */
  static Service wrapped(Service service, String script) {
    if (Platform.current().isWindows() && service.spec().kind() == Runner.Kind.PROCESSES) {
      throw new SetupFailure(
          "replicated() needs a POSIX shell for %s: use Service.container, or run the test in WSL"
              .formatted(service.name()));
    }
    // The shell's own variables are no placeholders.
    ServiceSpec spec = service.file(SCRIPT, script.replace("${", "$${")).spec();
    return service.with(
        spec.withCommand(place ->
            Stream.concat(Stream.of("/bin/sh", SCRIPT), spec.command().apply(place).stream())
                .toList()));
  }

  /** Returns a copy with at least three nodes, of which a majority can replace a lost one. */
  static Service withQuorum(Service single) {
    return withNodes(single, QUORUM, count -> count >= QUORUM, "at least 3");
  }

  /**
   * Returns a copy with the usual number of nodes, unless the user has chosen several. It fails to
   * start if their final number breaks a rule.
   */
  static Service withNodes(Service single, int usual, IntPredicate isValid, String rule) {
    ServiceSpec spec = (single.spec().nodes().count() > 1 ? single : single.replicas(usual)).spec();
    return single.with(
        spec.withCommand(place -> {
          int count = place.all().size();
          if (!isValid.test(count)) {
            throw new SetupFailure(
                "%s has replicas(%d), but its topology needs %s"
                    .formatted(single.name(), count, rule));
          }
          return spec.command().apply(place);
        }));
  }

  /** Returns the names of all nodes of a node's service. */
  static List<String> members(Node node) {
    String prefix = node.name().replaceFirst("\\d+$", "");
    long count = node.fill("${addresses}").chars().filter(letter -> letter == ',').count() + 1;
    return IntStream.rangeClosed(1, (int) count).mapToObj(number -> prefix + number).toList();
  }

  /** Polls a condition. It does not hold while its server does not respond. */
  static void await(BooleanSupplier condition) throws InterruptedException {
    while (!holds(condition)) {
      pause();
    }
  }

  /** Returns whether a condition holds, and false if its server does not respond. */
  static boolean holds(BooleanSupplier condition) {
    try {
      return condition.getAsBoolean();
    } catch (UncheckedIOException down) {
      return false;
    }
  }

  static void pause() throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
  }

  /** Returns true, or else ends a readiness check with the reason. */
  static boolean ready(boolean condition, String otherwise) {
    if (!condition) {
      throw new ReadyQuestion.NotYet(otherwise);
    }
    return true;
  }
}

package dev.ordeal.harness.internal.services;

import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.internal.links.LinkLayout;
import dev.ordeal.harness.internal.nodes.Handshake;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The common dependencies, and the defaults of a service that runs one of them. */
public enum KnownServer {
  POSTGRESQL(
      "PostgreSQL",
      "postgres|postgresql|postgis|pgvector|timescaledb(-ha)?",
      Set.of(5432),
      Question.postgresql(),
      Thresholds.LONGEST_TIMEOUT),
  MARIADB(
      "MariaDB",
      "mariadb|mysql|mysql-server",
      Set.of(3306),
      Question.mariadb(),
      Thresholds.LONGEST_TIMEOUT),
  REDIS(
      "Redis",
      "redis|valkey|redis-stack|redis-stack-server",
      Set.of(6379),
      Question.redis(),
      Thresholds.LONGEST_TIMEOUT),
  /** A consumer waits 305 s for the response to a JoinGroup request, and then joins again. */
  KAFKA(
      "Kafka",
      "kafka|kafka-native|cp-kafka|cp-server|confluentkafka|redpanda",
      Set.of(9092, 9093, 9094, 19_092, 29_092),
      Question.kafka(),
      Duration.ofSeconds(330)),
  /** The Java client gives up after 135 s without a heartbeat, and reconnects 5 s later. */
  RABBITMQ("RabbitMQ", "rabbitmq", Set.of(5672), Question.amqp(), Duration.ofSeconds(150)),
  /** The drivers retry a transaction for 120 s. */
  MONGODB(
      "MongoDB",
      "mongo|mongodb|mongodb-(community|enterprise)-server",
      Set.of(27_017),
      Question.mongodb(),
      Duration.ofSeconds(130));

  private static final String POSTGRESQL_STARTUP =
      "\0\0\0\u0017" + "\0\3\0\0" + "user\0postgres\0\0";
  private static final String CANNOT_CONNECT_NOW = "57P03";

  private final String title;
  private final String names;

  @SuppressWarnings("ImmutableEnumChecker") // Set.of is unmodifiable.
  private final Set<Integer> ports;

  @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
  private final Question probe;

  private final Duration clientTimeout;

  KnownServer(
      String title, String names, Set<Integer> ports, Question probe, Duration clientTimeout) {
    this.title = title;
    this.names = names;
    this.ports = ports;
    this.probe = probe;
    this.clientTimeout = clientTimeout;
  }

  /** Returns the server that an image such as {@code docker.io/bitnami/kafka:4} is named after. */
  public static Optional<KnownServer> ofImage(String image) {
    return named(image.replaceFirst("@.*", "").replaceFirst(".*/", "").replaceFirst(":.*", ""));
  }

  /** Returns the server that a class such as {@code KafkaContainer}, or a superclass, runs. */
  public static Optional<KnownServer> ofClass(Class<?> container) {
    return Stream.<Class<?>>iterate(container, type -> type != Object.class, Class::getSuperclass)
        .flatMap(type -> named(type.getSimpleName().replaceFirst("Container$", "")).stream())
        .findFirst();
  }

  private static Optional<KnownServer> named(String name) {
    return Stream.of(values()).filter(one -> name.matches("(?i)" + one.names)).findFirst();
  }

  /** Returns whether the server's clients commonly connect to this port. */
  public boolean isClientPort(int port) {
    return ports.contains(port);
  }

  /** Returns whether the server makes its clients connect to an address that it chooses. */
  public boolean advertisesItself() {
    return this == KAFKA;
  }

  /**
   * Returns whether a service is, by its image or its probe, a server whose sessions the proxies
   * follow.
   */
  static boolean canBeDemoted(ServiceSpec spec) {
    return Stream.of(POSTGRESQL, MARIADB, REDIS)
        .anyMatch(one ->
            spec.server().equals(Optional.of(one)) || one.probe.equals(spec.nodes().probe()));
  }

  /** Returns the signal for a prompt shutdown, if SIGTERM makes the server wait for its clients. */
  public Optional<String> stopSignal() {
    return this == POSTGRESQL ? Optional.of("INT") : Optional.empty();
  }

  /** Returns how long its client libraries may take to recover, with their default settings. */
  Duration clientTimeout() {
    return clientTimeout;
  }

  /**
   * Returns a service with this server's defaults, unless its main port is one of another protocol.
   * A probe or readiness check that it has already stays.
   */
  public ServiceSpec appliedTo(ServiceSpec spec) {
    if (!spec.isNamed() || spec.ports().stream().map(spec::number).noneMatch(ports::contains)) {
      return spec;
    }
    var nodes = spec.nodes();
    if (isClientPort(spec.number(LinkLayout.FIRST))) {
      nodes = nodes.probe().equals(Question.ours()) ? nodes.withProbe(probe) : nodes;
      nodes = nodes.hasReadinessCheck() ? nodes : nodes.withReadyWhen(handshake());
    }
    return spec.with(nodes).with(this);
  }

  private Handshake handshake() {
    return switch (this) {
      case POSTGRESQL -> new Handshake(title, POSTGRESQL_STARTUP, Optional.of(CANNOT_CONNECT_NOW));
      case REDIS -> new Handshake(title, probe.says(), Optional.of("-LOADING"));
      default -> new Handshake(title, probe.says(), Optional.empty());
    };
  }
}

package dev.ordeal.harness.internal.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.processes.internal.ProcessRunner;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.links.LinkLayout;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownServerTest {
  private static class ConfluentKafkaContainer {}

  private static final class OurBroker extends ConfluentKafkaContainer {}

  @ParameterizedTest
  @CsvSource({
    "postgres, POSTGRESQL",
    "localhost:5000/team/postgres:17-alpine, POSTGRESQL",
    "mariadb:11@sha256:0a1b, MARIADB",
    "valkey/valkey:8, REDIS",
    "confluentinc/cp-kafka:7.8.0, KAFKA",
    "rabbitmq:4-management, RABBITMQ",
    "mongo:8, MONGODB",
    "mongo-express,",
    "provectuslabs/kafka-ui:latest,",
    "postgres/exporter,"
  })
  void the_last_part_of_an_image_name_identifies_the_server(String image, KnownServer expected) {
    assertThat(KnownServer.ofImage(image).orElse(null)).isEqualTo(expected);
  }

  @Test
  void a_container_class_or_its_superclass_identifies_the_server() {
    assertThat(KnownServer.ofClass(OurBroker.class)).contains(KnownServer.KAFKA);
    assertThat(KnownServer.ofClass(String.class)).isEmpty();
  }

  @Test
  void defaults_replace_neither_the_users_settings_nor_those_of_another_port() {
    var plain = KnownServer.RABBITMQ.appliedTo(service(5672)).nodes();
    assertThat(plain.probe()).isEqualTo(Question.amqp());
    assertThat(plain.hasReadinessCheck()).isTrue();

    var own = service(5672).nodes().withProbe(Question.none()).withReadyWhen(node -> false);
    assertThat(KnownServer.RABBITMQ.appliedTo(service(5672).with(own)).nodes()).isEqualTo(own);

    var management = service(15_672).withPort("amqp", 5672);
    assertThat(KnownServer.RABBITMQ.appliedTo(management).nodes()).isEqualTo(management.nodes());
  }

  @Test
  void the_slowest_client_library_decides_the_timeout_of_a_cluster() {
    var db = KnownServer.POSTGRESQL.appliedTo(service(5432));
    var broker = KnownServer.KAFKA.appliedTo(service(9092).named("broker"));

    assertThat(new Topology(List.of(db, broker)).clientTimeout().orElseThrow().longest())
        .isGreaterThan(Duration.ofSeconds(305));
    assertThat(new Topology(List.of(service(9092))).clientTimeout()).isEmpty();
  }

  @Test
  void a_broker_on_a_remote_engine_must_not_restart() {
    var app = service(8080).named("app").dependingOn(List.of("db"));
    var broker = KnownServer.KAFKA.appliedTo(service(9092));
    var database = KnownServer.POSTGRESQL.appliedTo(service(5432));

    assertThat(objection(app, broker.onEngine(Engine.isLocal("192.0.2.1")))).isPresent();
    assertThat(objection(app, broker.onEngine(Engine.isLocal("127.0.0.1")))).isEmpty();
    assertThat(objection(app, database.onEngine(Engine.isLocal("192.0.2.1")))).isEmpty();
  }

  private static Optional<String> objection(ServiceSpec app, ServiceSpec db) {
    return new Topology(List.of(app, db)).restartObjection("db");
  }

  private static ServiceSpec service(int port) {
    return ProcessRunner.service(1, place -> List.of())
        .named("db")
        .withPort(LinkLayout.FIRST, port);
  }
}

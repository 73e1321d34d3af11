package dev.ordeal.libraries.servers;

import dev.ordeal.harness.cluster.services.Compose;
import dev.ordeal.harness.cluster.services.FaultLink;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.RequiresContainers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.utility.DockerImageName;

@RequiresContainers
@Tag("benchmark")
class KafkaContainersIT {
  /** The usual two listeners: one for the host, which is published, and one for containers. */
  private static final String COMPOSE =
      """
      services:
        kafka:
          image: %1$s
          ports: ["9092:9092"]
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_LISTENERS: INTERNAL://kafka:29092,CONTROLLER://kafka:29093,HOST://0.0.0.0:9092
            KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka:29092,HOST://localhost:9092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP:
              CONTROLLER:PLAINTEXT,INTERNAL:PLAINTEXT,HOST:PLAINTEXT
            KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:29093
        app:
          image: %1$s
          depends_on: [kafka]
          ports: ["8080:8080"]
          command: java %2$s 0.0.0.0 8080 kafka:29092
      """;

  /** On a busy machine, a broker needs more than the default of a minute. */
  private static final Duration START = Duration.ofMinutes(5);

  private static String image = "";

  @TempDir private Path folder;

  @BeforeAll
  static void buildImage() throws IOException {
    image = KafkaImage.build();
  }

  private static KafkaContainer container() {
    var name = DockerImageName.parse(image).asCompatibleSubstituteFor("apache/kafka");
    return new KafkaContainer(name).withStartupTimeout(START);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_testcontainers_object_is_behind_the_link_of_a_process(boolean isRunning) throws Exception {
    try (var kafka = container()) {
      if (isRunning) {
        kafka.start();
      }
      var app =
          Service.java("app", Publisher.class)
              .dependsOn(Service.container("kafka", kafka))
              .arguments("${host}", "${port}", "${kafka.address}");
      try (var cluster = Clusters.open(Stack.of(app), folder)) {
        Clusters.assertKafkaIsBehindLink(cluster, "app");
      }
    }
  }

  @Test
  void a_testcontainers_object_is_behind_the_link_of_an_application_in_this_jvm() throws Exception {
    try (var kafka = container();
        var link = FaultLink.between("app", Service.container("kafka", kafka))) {
      kafka.start();
      try (var app = new Publisher("127.0.0.1", 0, link.address().toString());
          var cluster =
              Clusters.open(
                  Stack.of(Service.running("app", app::address).dependsOn(link)), folder)) {
        Clusters.assertKafkaIsBehindLink(cluster, "app");
      }
    }
  }

  @Test
  void a_compose_service_is_behind_the_link_of_a_container() throws Exception {
    var file = folder.resolve("compose.yaml");
    Files.writeString(file, COMPOSE.formatted(image, Publisher.class.getName()));
    var stack = Compose.file(file).stack("app").with("kafka", one -> one.startTimeout(START));
    try (var cluster = Clusters.open(stack, folder)) {
      Clusters.assertKafkaIsBehindLink(cluster, "app");
    }
  }
}

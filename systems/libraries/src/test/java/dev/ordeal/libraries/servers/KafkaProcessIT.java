package dev.ordeal.libraries.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests;
import dev.ordeal.harness.cluster.services.RemoteForms;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.workloads.internal.RowList;
import dev.ordeal.workloads.kafka.Topic;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class KafkaProcessIT {
  @TempDir private Path folder;

  private static Stack stack(Service kafka) {
    return Stack.of(
        Service.java("app", Publisher.class)
            .dependsOn(kafka)
            .arguments("${host}", "${port}", "${kafka.addresses}"));
  }

  @Test
  @Tag("benchmark")
  void a_local_broker_is_behind_the_link_of_its_sender() throws Exception {
    try (var cluster = Clusters.open(stack(Service.kafka("kafka")), folder)) {
      Clusters.assertKafkaIsBehindLink(cluster, "app");
      assertThat(cluster.capability(LinkRequests.class).orElseThrow().seen())
          .filteredOn(one -> one.link().from().equals("app") && one.hasResponse())
          .extracting(one -> one.name() + " " + one.role())
          .contains("ApiVersions HANDSHAKE", "Metadata UPKEEP", "Produce COMMIT");

      var broker = Clusters.node(cluster, "kafka");
      assertThat(cluster.capability(Probes.class).orElseThrow().node(broker).answer())
          .isEqualTo(Probes.Answer.ANSWERED);
      var second = Topic.of("kafka", Publisher.TOPIC).where("id", 2);
      assertThat(List.<Object>copyOf(second.fields("id").observe(broker))).containsExactly(2L);
      assertThat(List.<Object>copyOf(second.keys().observe(broker))).containsExactly("2");
      assertThatThrownBy(() -> Topic.of("kafka", "event").keys().observe(broker))
          .hasMessageContainingAll("the topic event does not exist", "[events]");
    }
  }

  /** Each internal topic has three replicas by default, and cannot be created on one broker. */
  @Test
  void a_single_broker_serves_a_share_consumer() throws Exception {
    try (var cluster = Clusters.open(Stack.of(Service.kafka("kafka")), folder)) {
      assertServesNewProtocols(cluster.nodes().getFirst().hostPort());
    }
  }

  /** Runs the command of a host on this machine, where it needs only its files and ports. */
  @Test
  @Tag("benchmark")
  void a_broker_on_a_host_has_the_features_of_its_version() throws Exception {
    var broker = Service.kafka("kafka").replicated();
    try (var cluster = Clusters.open(Stack.of(RemoteForms.of(broker)), folder)) {
      Clusters.restart(cluster, "kafka-1");
      assertServesNewProtocols(cluster.nodes().getFirst().hostPort());
    }
  }

  private static void assertServesNewProtocols(HostPort broker) throws Exception {
    Map<String, Object> settings =
        Map.of("bootstrap.servers", broker.toString(), "group.id", "workers");
    var text = new StringDeserializer();
    try (var admin = Admin.create(settings);
        var producer =
            new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        var consumer = new KafkaShareConsumer<>(settings, text, text)) {
      assertThat(admin.describeFeatures().featureMetadata().get().finalizedFeatures())
          .containsKeys("group.version", "transaction.version", "share.version");
      consumer.subscribe(List.of("jobs"));
      // A new share group begins at the end of its topic.
      long end = System.nanoTime() + Duration.ofMinutes(3).toNanos();
      do {
        assertThat(end - System.nanoTime()).as("time left for a record").isPositive();
        producer.send(new ProducerRecord<>("jobs", "job")).get();
      } while (consumer.poll(Duration.ofSeconds(1)).isEmpty());
    }
  }

  @Test
  @Tag("benchmark")
  void events_of_one_key_in_several_partitions_have_no_order() throws Exception {
    var kafka = Service.kafka("kafka").arguments("--override", "num.partitions=4");
    try (var cluster = Clusters.open(stack(kafka), folder)) {
      var app = Clusters.node(cluster, "app");
      for (int key = 1; key <= 8; key++) {
        assertThat(Clusters.publish(app, key, 120)).isTrue();
      }
      var topic = Topic.of("kafka", Publisher.TOPIC);

      var oneKey = (RowList) topic.messages(message -> List.of("a", 1)).observe(app);
      assertThat(oneKey.whyUnordered().orElseThrow()).contains("key a are in the partitions");
      assertThat(((RowList) topic.fields("id", "id").observe(app)).whyUnordered()).isEmpty();
    }
  }

  @Test
  @Tag("benchmark")
  void a_broker_starts_with_log_folders_of_the_tests_choice() throws Exception {
    var kafka =
        Service.kafka("kafka")
            .arguments("--override", "log.dirs=k/a,k/b", "--override", "metadata.log.dir=k/m");
    try (var cluster = Clusters.open(stack(kafka), folder)) {
      assertThat(Clusters.publish(Clusters.node(cluster, "app"), 1, 120)).isTrue();
    }
  }

  @Test
  @Tag("benchmark")
  void replicas_form_a_cluster_whose_traffic_passes_through_the_links() throws Exception {
    try (var cluster = Clusters.open(stack(Service.kafka("kafka").replicas(3)), folder)) {
      var app = Clusters.node(cluster, "app");
      assertThat(Clusters.publish(app, 1, 120)).isTrue();

      Clusters.assertNoBypass(cluster);
      assertBrokersCallThemselvesThroughRoutedAddresses();
      assertThat(Topic.of("kafka-3", Publisher.TOPIC).keys().observe(app)).hasSize(1);
    }
  }

  private void assertBrokersCallThemselvesThroughRoutedAddresses() throws IOException {
    try (var files = Files.walk(folder, 4)) {
      assertThat(files.filter(file -> file.endsWith("server.properties")))
          .isNotEmpty()
          .allSatisfy(file -> {
            var settings = new Properties();
            settings.load(new StringReader(Files.readString(file)));
            String own = settings.getProperty("listeners").replaceFirst(".*//", "@");
            assertThat(settings.getProperty("controller.quorum.voters").split(","))
                .hasSize(3)
                .noneMatch(voter -> voter.endsWith(own));
          });
    }
  }
}

package dev.ordeal.workloads.kafka;

import dev.ordeal.harness.cluster.HostPort;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.LongDeserializer;

/** Creates topics of one partition. */
final class KafkaTopics {
  private KafkaTopics() {}

  /** Creates the topics that are missing, and returns once a leader serves each. */
  static void create(HostPort broker, List<String> topics, Map<String, Object> ofTopics)
      throws InterruptedException, ExecutionException {
    var settings = Map.<String, Object>of("bootstrap.servers", broker.toString());
    var configs = new HashMap<String, String>();
    ofTopics.forEach((key, value) -> configs.put(key, value.toString()));
    try (Admin admin = Admin.create(settings)) {
      var all =
          topics.stream()
              .map(name -> new NewTopic(name, Optional.of(1), Optional.empty()).configs(configs));
      for (var creation : admin.createTopics(all.toList()).values().values()) {
        try {
          creation.get();
        } catch (ExecutionException failure) {
          if (!(failure.getCause() instanceof TopicExistsException)) {
            throw failure;
          }
        }
      }
    }
    try (var consumer =
        new KafkaConsumer<>(settings, new LongDeserializer(), new LongDeserializer())) {
      consumer.endOffsets(topics.stream().map(name -> new TopicPartition(name, 0)).toList());
    }
  }
}

package dev.ordeal.workloads.kafka;

/** Checks for the Kafka client, which is an optional dependency. */
final class KafkaLibrary {
  private static final String CONSUMER = "org/apache/kafka/clients/consumer/KafkaConsumer.class";

  private KafkaLibrary() {}

  /** Throws an {@link IllegalStateException} that names a purpose if the client is missing. */
  static void require(String purpose) {
    if (KafkaLibrary.class.getClassLoader().getResource(CONSUMER) == null) {
      throw new IllegalStateException(
          purpose + " needs the test dependency org.apache.kafka:kafka-clients");
    }
  }
}

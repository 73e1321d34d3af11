package dev.ordeal.workloads.kafka;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.workloads.Observer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Creates {@linkplain Observer observers} of a Kafka topic. Each observation returns one item for
 * each committed message, from the first offset, in the order of each partition. It bypasses the
 * faults, joins no consumer group and creates no topic. An observer is named after its topic.
 */
public final class Topic {
  private final String service;
  private final String name;
  private final Map<String, Object> settings;
  private final Predicate<ConsumerRecord<byte[], byte[]>> filter;
  private final ReaderPool readers;

  private Topic(
      String service,
      String name,
      Map<String, Object> settings,
      Predicate<ConsumerRecord<byte[], byte[]>> filter) {
    this.service = service;
    this.name = name;
    this.settings = Map.copyOf(settings);
    this.filter = filter;
    this.readers = new ReaderPool(this.settings);
  }

  /** Returns the topic with the given name on a service or node, such as {@code "kafka"}. */
  public static Topic of(String service, String name) {
    return new Topic(
        Objects.requireNonNull(service, "service"),
        Objects.requireNonNull(name, "name"),
        Map.of(),
        message -> true);
  }

  /** Returns a copy whose consumers have one more setting, such as {@code security.protocol}. */
  public Topic setting(String key, Object value) {
    var more = new HashMap<>(settings);
    more.put(key, value);
    return new Topic(service, name, more, filter);
  }

  /** Returns a copy that observes only the messages that match. */
  public Topic where(Predicate<? super ConsumerRecord<byte[], byte[]>> condition) {
    return new Topic(service, name, settings, filter.and(condition));
  }

  /** Returns an observer of the messages' keys, as UTF-8 text. */
  public Observer keys() {
    return messages(message -> text(message.key(), "key", message));
  }

  /** Returns an observer of one item for each message, for formats such as Avro or Protobuf. */
  public Observer messages(Function<? super ConsumerRecord<byte[], byte[]>, ?> item) {
    return new Messages(this, item);
  }

  private static String text(byte[] bytes, String part, ConsumerRecord<?, ?> message) {
    if (bytes == null) {
      throw new IllegalStateException(
          "the message at offset %d of partition %d has no %s: exclude it with where(...)"
              .formatted(message.offset(), message.partition(), part));
    }
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private record Messages(Topic topic, Function<? super ConsumerRecord<byte[], byte[]>, ?> item)
      implements Observer {
    @Override
    public String name() {
      return topic.name;
    }

    @Override
    public Collection<?> observe(Node node) throws IOException {
      var all = topic.readers.read(node.direct(topic.service), topic.name);
      return all.stream().filter(topic.filter).map(item).toList();
    }
  }
}

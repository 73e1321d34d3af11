package dev.ordeal.workloads.kafka;

import dev.ordeal.checkers.actions.internal.ObservedRows;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.workloads.Observer;
import dev.ordeal.workloads.internal.RowList;
import dev.ordeal.workloads.internal.actions.JsonFields;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Creates {@linkplain Observer observers} of a Kafka topic. Each observation returns one item for
 * each committed message, from the first offset, in the order of each partition. It bypasses the
 * faults, joins no consumer group and creates no topic. An observer is named after its topic.
 *
 * <p>A single broker is reached whatever address it advertises. With several brokers or TLS, the
 * test must reach the advertised addresses. Kafka orders only the messages of one partition, so
 * under {@code Actions.inOrder} an observer fails if a key has events in several.
 */
public final class Topic {
  private final String service;
  private final String name;
  private final Map<String, Object> settings;
  private final Predicate<ConsumerRecord<byte[], byte[]>> filter;
  private final JsonFields selection;
  private final ReaderPool readers;

  private Topic(
      String service,
      String name,
      Map<String, Object> settings,
      Predicate<ConsumerRecord<byte[], byte[]>> filter,
      JsonFields selection) {
    this.service = service;
    this.name = name;
    this.settings = Map.copyOf(settings);
    this.filter = filter;
    this.selection = selection;
    this.readers = new ReaderPool(this.settings);
  }

  /**
   * Returns the topic with the given name on a service or node, such as {@code "kafka"}.
   *
   * @throws IllegalStateException if the Kafka client is not on the class path
   */
  public static Topic of(String service, String name) {
    KafkaLibrary.require("observing a topic");
    return new Topic(
        Objects.requireNonNull(service, "service"),
        Objects.requireNonNull(name, "name"),
        Map.of(),
        message -> true,
        JsonFields.ALL);
  }

  /** Returns a copy whose consumers have one more setting, such as {@code security.protocol}. */
  public Topic setting(String key, Object value) {
    var more = new HashMap<>(settings);
    more.put(key, value);
    return new Topic(service, name, more, filter, selection);
  }

  /**
   * Returns a copy that keeps only the messages that match, for example by a header. {@link
   * #where(String, Object)} selects by a JSON field.
   */
  public Topic where(Predicate<? super ConsumerRecord<byte[], byte[]>> condition) {
    return new Topic(service, name, settings, filter.and(condition), selection);
  }

  /** Returns a copy that keeps only the JSON messages in which a field has a value. */
  public Topic where(String field, Object value) {
    return new Topic(service, name, settings, filter, selection.where(field, value));
  }

  /**
   * Returns an observer with one row for each JSON message: the value of one field, or a list of
   * the values of several. A field is a name or a JSON Pointer, and the empty field is the message.
   *
   * @throws IllegalArgumentException if there is no field
   */
  public Observer fields(String... fields) {
    var columns = List.of(fields);
    if (columns.isEmpty()) {
      throw new IllegalArgumentException("fields must name at least one field, such as \"id\"");
    }
    return Observer.named(
        name,
        node -> {
          var messages = read(node).toList();
          var items = messages.stream().map(Topic::value).map(JsonFields::parsed).toList();
          var selected =
              IntStream.range(0, items.size())
                  .filter(i -> selection.matches(items.get(i)))
                  .mapToObj(messages::get)
                  .toList();
          var rows = selection.rows(items, columns);
          return rows.unordered(scattered(selected, rows));
        });
  }

  /** Returns a reason if the rows of one key come from several partitions. */
  private static Optional<String> scattered(
      List<ConsumerRecord<byte[], byte[]>> messages, List<?> rows) {
    var partitions = new HashMap<String, Integer>();
    for (int i = 0; i < rows.size(); i++) {
      var key = String.valueOf(ObservedRows.cell(rows.get(i), 0));
      int partition = messages.get(i).partition();
      int first = partitions.computeIfAbsent(key, any -> partition);
      if (first != partition) {
        return Optional.of(
            ("the events of key %s are in the partitions %d and %d, between which Kafka keeps no"
                    + " order. Send them with the same message key")
                .formatted(key, first, partition));
      }
    }
    return Optional.empty();
  }

  /** Returns an observer of the messages' keys, as UTF-8 text. */
  public Observer keys() {
    return messages(message -> text(message.key(), "key", message));
  }

  /** Returns an observer of one item for each message, for formats such as Avro or Protobuf. */
  public Observer messages(Function<? super ConsumerRecord<byte[], byte[]>, ?> item) {
    return Observer.named(
        name,
        node -> {
          var selected = read(node).filter(this::isSelected).toList();
          var items = selected.stream().map(item).toList();
          int width = items.stream().mapToInt(ObservedRows::width).max().orElse(0);
          if (width < 2) {
            return items;
          }
          var rows = new RowList(width);
          items.forEach(row -> rows.addRow(new ArrayList<>((List<?>) row)));
          return rows.unordered(scattered(selected, rows));
        });
  }

  private Stream<ConsumerRecord<byte[], byte[]>> read(Node node) throws IOException {
    return readers.read(node.direct(service), name).stream().filter(filter);
  }

  private boolean isSelected(ConsumerRecord<byte[], byte[]> message) {
    return selection.equals(JsonFields.ALL) || selection.matches(value(message));
  }

  private static String value(ConsumerRecord<byte[], byte[]> message) {
    return text(message.value(), "value", message);
  }

  private static String text(byte[] bytes, String part, ConsumerRecord<?, ?> message) {
    if (bytes == null) {
      throw new IllegalStateException(
          "the message at offset %d of partition %d has no %s: exclude it with where(...)"
              .formatted(message.offset(), message.partition(), part));
    }
    return new String(bytes, StandardCharsets.UTF_8);
  }
}

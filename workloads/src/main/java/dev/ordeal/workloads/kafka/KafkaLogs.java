package dev.ordeal.workloads.kafka;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.workloads.Clients;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Opens Kafka clients for {@link dev.ordeal.workloads.OffsetLogs}, with groups and transactions.
 * Each key is partition 0 of a topic, such as {@code ordeal-k0}, which the brokers must create
 * automatically unless {@link #createTopics} does. A node is its clients' bootstrap server.
 *
 * <p>Producers are idempotent and wait for all in-sync replicas. Consumers read only committed
 * records, and never commit by themselves. A request times out after 3 s, and a transaction or a
 * silent member of the group after 6 s; with {@code group.protocol=consumer}, the brokers decide
 * the latter. Each record has a unique Kafka key, so a compacted topic must keep it. A setting that
 * Kafka's client rejects aborts the trial. This class is immutable.
 */
public final class KafkaLogs implements Client.Connector {
  private static final Outcomes OUTCOMES =
      Outcomes.standard().reads("poll", "seek", "subscribe", "committed");

  private final String prefix;
  private final Map<String, Object> producer;
  private final Map<String, Object> consumer;
  private final Map<String, Object> topic;

  private KafkaLogs(
      String prefix,
      Map<String, Object> producer,
      Map<String, Object> consumer,
      Map<String, Object> topic) {
    this.prefix = prefix;
    this.producer = producer;
    this.consumer = consumer;
    this.topic = topic;
  }

  /**
   * Returns a connector with the default settings.
   *
   * @throws IllegalStateException if the Kafka client is not on the class path
   */
  public static KafkaLogs connector() {
    KafkaLibrary.require("testing Kafka's logs");
    return new KafkaLogs("ordeal-", Map.of(), Map.of(), Map.of());
  }

  /**
   * Returns a copy whose topics and group have names that begin with this text; by default {@code
   * ordeal-}. On brokers that outlive a trial, each run needs a new one.
   */
  public KafkaLogs prefix(String text) {
    return new KafkaLogs(text, producer, consumer, topic);
  }

  /** Returns a copy whose producers have one more setting, such as {@code acks}. */
  public KafkaLogs producer(String key, Object value) {
    return new KafkaLogs(prefix, with(producer, key, value), consumer, topic);
  }

  /** Returns a copy whose consumers have one more setting, such as {@code isolation.level}. */
  public KafkaLogs consumer(String key, Object value) {
    return new KafkaLogs(prefix, producer, with(consumer, key, value), topic);
  }

  /**
   * Returns a copy whose {@link #createTopics} gives the topics one more setting, such as {@code
   * cleanup.policy}.
   */
  public KafkaLogs topic(String key, Object value) {
    return new KafkaLogs(prefix, producer, consumer, with(topic, key, value));
  }

  /**
   * Returns a setup hook that creates the topics of some keys, with the brokers' default number of
   * replicas, and waits until they are served. Otherwise the first sends create them, which can
   * take until after the first fault.
   *
   * @param service the name of the brokers' service
   * @param keys as in {@link dev.ordeal.workloads.OffsetLogs#keys}
   */
  public Trial.SetupHook createTopics(String service, int keys) {
    var topics = IntStream.range(0, keys).mapToObj(i -> prefix + "k" + i).toList();
    return nodes -> KafkaTopics.create(nodes.get(0).direct(service), topics, topic);
  }

  private static Map<String, Object> with(Map<String, Object> settings, String key, Object value) {
    var all = new HashMap<>(settings);
    all.put(key, value);
    return Map.copyOf(all);
  }

  @Override
  public Client connect(Node node) throws Exception {
    return OUTCOMES
        .connector(any ->
            Clients.offsetLog(new KafkaLogClient(node.hostPort(), prefix, producer, consumer)))
        .connect(node);
  }
}

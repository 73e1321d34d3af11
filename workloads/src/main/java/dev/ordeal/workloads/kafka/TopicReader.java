package dev.ordeal.workloads.kafka;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.workloads.internal.actions.ObserverContext;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Reads whole topics from the cluster of a broker, with a consumer that belongs to no group. */
final class TopicReader implements AutoCloseable {
  private static final Duration POLL = Duration.ofMillis(100);

  /** In a cluster, another broker can take the place of one that is silent for this long. */
  private static final int CLUSTER_TIMEOUT_MS = 3_000;

  private final HostPort broker;
  private final BrokerRelay relay;
  private final KafkaConsumer<byte[], byte[]> consumer;

  TopicReader(HostPort broker, Map<String, Object> settings) throws IOException {
    this.broker = broker;
    this.relay = new BrokerRelay(broker);
    boolean isEncrypted = String.valueOf(settings.get("security.protocol")).endsWith("SSL");
    var all = new HashMap<String, Object>();
    var bootstrap = new ArrayList<String>();
    bootstrap.add((isEncrypted ? broker : relay.address()).toString());
    if (replicas().size() > 1) {
      bootstrap.addAll(replicas());
      all.put("request.timeout.ms", CLUSTER_TIMEOUT_MS);
    }
    all.put("bootstrap.servers", bootstrap);
    all.put("isolation.level", "read_committed");
    all.put("allow.auto.create.topics", false);
    all.put("auto.offset.reset", "none");
    all.put("fetch.max.wait.ms", 0);
    all.put("max.poll.records", Integer.MAX_VALUE);
    all.put("enable.metrics.push", false);
    all.putAll(settings);
    try {
      consumer = new KafkaConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    } catch (RuntimeException failure) {
      relay.close();
      throw failure;
    }
  }

  /**
   * Returns the addresses of the brokers that have had the observer's topic in this run. A new
   * consumer needs them if the first broker is down.
   */
  private static Set<String> replicas() {
    return ObserverContext.current()
        .remembered(
            Replicas.class, Replicas.class, () -> new Replicas(ConcurrentHashMap.newKeySet()))
        .addresses();
  }

  private record Replicas(Set<String> addresses) {}

  HostPort broker() {
    return broker;
  }

  /**
   * Returns the committed messages, partition by partition. It always starts at the first offset,
   * so that a message that the broker has lost is missing.
   */
  List<ConsumerRecord<byte[], byte[]>> read(String topic) throws IOException {
    var topics = consumer.listTopics();
    var known = topics.get(topic);
    if (known == null) {
      throw new IOException(
          ("the topic %s does not exist; the broker has %s. Correct the name, or create the topic"
                  + " in a setup hook")
              .formatted(topic, new TreeSet<>(topics.keySet())));
    }
    known.stream()
        .flatMap(one -> Stream.of(one.replicas()))
        .filter(replica -> !replica.isEmpty())
        .forEach(
            replica -> replicas().add(new HostPort(replica.host(), replica.port()).toString()));
    var partitions = known.stream().map(one -> new TopicPartition(topic, one.partition())).toList();
    consumer.assign(partitions);
    try {
      var ends = consumer.endOffsets(partitions);
      consumer.seekToBeginning(partitions);
      var messages = new TreeMap<Integer, List<ConsumerRecord<byte[], byte[]>>>();
      while (ends.entrySet().stream()
          .anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
        for (var message : consumer.poll(POLL)) {
          messages.computeIfAbsent(message.partition(), any -> new ArrayList<>()).add(message);
        }
      }
      return messages.values().stream().flatMap(List::stream).toList();
    } finally {
      consumer.unsubscribe();
    }
  }

  @Override
  public void close() throws IOException {
    try (relay) {
      consumer.close();
    }
  }
}

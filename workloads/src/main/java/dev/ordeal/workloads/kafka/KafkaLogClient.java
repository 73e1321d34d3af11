package dev.ordeal.workloads.kafka;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.internal.interpreter.ClientContractException;
import dev.ordeal.workloads.LogClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.RoundRobinAssignor;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.jspecify.annotations.Nullable;

/**
 * The Kafka clients of one process, each of which is opened when it is first needed. The methods
 * are synchronised, because a consumer cannot be closed during a call.
 */
final class KafkaLogClient implements LogClient {
  private static final Duration POLL = Duration.ofMillis(100);
  private static final int TIMEOUT_MS = 3_000;
  private static final int HEARTBEAT_MS = 500;

  /** The shortest session that a broker accepts by default. */
  private static final int SESSION_MS = 6_000;

  private final HostPort broker;
  private final String prefix;
  private final Map<String, Object> producerSettings;
  private final Map<String, Object> consumerSettings;
  private @Nullable KafkaProducer<Long, Long> plain;
  private @Nullable KafkaProducer<Long, Long> transactional;
  private @Nullable KafkaConsumer<Long, Long> seeker;
  private @Nullable KafkaConsumer<Long, Long> member;
  private boolean isSubscribed;

  KafkaLogClient(
      HostPort broker,
      String prefix,
      Map<String, Object> producerSettings,
      Map<String, Object> consumerSettings) {
    this.broker = broker;
    this.prefix = prefix;
    this.producerSettings = producerSettings;
    this.consumerSettings = consumerSettings;
  }

  private Map<String, Object> settings(Map<String, Object> own) {
    var all = new HashMap<>(own);
    all.put("bootstrap.servers", broker.toString());
    all.put("request.timeout.ms", TIMEOUT_MS);
    all.put("enable.metrics.push", false);
    return all;
  }

  private KafkaProducer<Long, Long> producer(Map<String, Object> own) {
    var all = settings(own);
    all.put("max.block.ms", TIMEOUT_MS);
    all.put("linger.ms", 0);
    all.putAll(producerSettings);
    return opened(
        "producer", () -> new KafkaProducer<>(all, new LongSerializer(), new LongSerializer()));
  }

  private KafkaConsumer<Long, Long> consumer(Map<String, Object> own) {
    var all = settings(own);
    all.put("default.api.timeout.ms", TIMEOUT_MS);
    all.put("isolation.level", "read_committed");
    all.put("enable.auto.commit", false);
    // A new position takes effect only when the fetch in flight has returned.
    all.put("fetch.max.wait.ms", (int) POLL.toMillis());
    all.putAll(consumerSettings);
    return opened(
        "consumer", () -> new KafkaConsumer<>(all, new LongDeserializer(), new LongDeserializer()));
  }

  /** Opening a client contacts no broker, so only its settings or this machine can be at fault. */
  private static <T> T opened(String kind, Supplier<T> constructor) {
    try {
      return constructor.get();
    } catch (KafkaException failure) {
      Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
      var rejected =
          new ClientContractException(
              "cannot create a Kafka %s: %s. Check the settings in KafkaLogs.%s(...)"
                  .formatted(
                      kind, String.valueOf(cause.getMessage()).replaceFirst("\\.$", ""), kind));
      rejected.initCause(failure);
      throw rejected;
    }
  }

  /** A deposed leader may not know an offset. That must fail the poll, and not rewind it. */
  private KafkaConsumer<Long, Long> seeker() {
    if (seeker == null) {
      seeker = consumer(Map.of("auto.offset.reset", "none"));
    }
    return seeker;
  }

  private KafkaConsumer<Long, Long> member() {
    if (member == null) {
      var own = new HashMap<String, Object>();
      own.put("group.id", prefix + "group");
      own.put("auto.offset.reset", "earliest");
      own.put("max.poll.interval.ms", SESSION_MS);
      // In the newer protocol, these are settings of the broker, and the client rejects them.
      if (!"consumer".equalsIgnoreCase(String.valueOf(consumerSettings.get("group.protocol")))) {
        // The default assignor would give partition 0 of every topic to the same member.
        own.put("partition.assignment.strategy", RoundRobinAssignor.class.getName());
        own.put("heartbeat.interval.ms", HEARTBEAT_MS);
        own.put("session.timeout.ms", SESSION_MS);
      }
      member = consumer(own);
    }
    return member;
  }

  private TopicPartition partition(String key) {
    return new TopicPartition(prefix + key, 0);
  }

  private String key(String topic) {
    return topic.substring(prefix.length());
  }

  /** A compacted topic needs a key. Each record has its own, so compaction must keep them all. */
  private ProducerRecord<Long, Long> record(String key, long value) {
    return new ProducerRecord<>(prefix + key, 0, value, value);
  }

  @Override
  public synchronized long send(String key, long value) throws Exception {
    if (plain == null) {
      plain = producer(Map.of());
    }
    return plain.send(record(key, value)).get(TIMEOUT_MS, MILLISECONDS).offset();
  }

  @Override
  public synchronized List<Long> transact(List<Message> messages, boolean commits)
      throws Exception {
    if (transactional == null) {
      transactional =
          producer(
              Map.of(
                  "transactional.id",
                  prefix + UUID.randomUUID(),
                  "transaction.timeout.ms",
                  SESSION_MS));
      transactional.initTransactions();
    }
    transactional.beginTransaction();
    var sends = new ArrayList<Future<RecordMetadata>>();
    for (Message message : messages) {
      sends.add(transactional.send(record(message.key(), message.value())));
    }
    var offsets = new ArrayList<Long>();
    for (Future<RecordMetadata> send : sends) {
      offsets.add(send.get(TIMEOUT_MS, MILLISECONDS).offset());
    }
    if (commits) {
      transactional.commitTransaction();
    } else {
      transactional.abortTransaction();
    }
    return offsets;
  }

  @Override
  public synchronized void seek(Map<String, Long> offsets) {
    if (isSubscribed) {
      isSubscribed = false;
      member().unsubscribe();
    }
    var consumer = seeker();
    consumer.assign(offsets.keySet().stream().map(this::partition).toList());
    offsets.forEach((key, offset) -> {
      if (offset == 0) {
        consumer.seekToBeginning(List.of(partition(key)));
      } else {
        consumer.seek(partition(key), offset);
      }
    });
  }

  @Override
  public synchronized void subscribe(List<String> keys) {
    member().subscribe(keys.stream().map(key -> prefix + key).toList());
    isSubscribed = true;
  }

  @Override
  public synchronized List<Entry> poll() {
    var entries = new ArrayList<Entry>();
    for (var record : (isSubscribed ? member() : seeker()).poll(POLL)) {
      entries.add(new Entry(key(record.topic()), record.offset(), record.value()));
    }
    return entries;
  }

  @Override
  public synchronized boolean commit(Map<String, Long> offsets) {
    var all = new HashMap<TopicPartition, OffsetAndMetadata>();
    offsets.forEach((key, offset) -> all.put(partition(key), new OffsetAndMetadata(offset)));
    try {
      member().commitSync(all);
      return true;
    } catch (CommitFailedException | RebalanceInProgressException rebalancing) {
      return false;
    }
  }

  @Override
  public synchronized Map<String, Long> committed(List<String> keys) {
    var offsets = new HashMap<String, Long>();
    member()
        .committed(new HashSet<>(keys.stream().map(this::partition).toList()))
        .forEach((partition, offset) -> {
          if (offset != null) {
            offsets.put(key(partition.topic()), offset.offset());
          }
        });
    return offsets;
  }

  @Override
  public synchronized void close() {
    if (plain != null) {
      plain.close(Duration.ZERO);
    }
    if (transactional != null) {
      transactional.close(Duration.ZERO);
    }
    try {
      if (member != null) {
        member.close();
      }
    } finally {
      if (seeker != null) {
        seeker.close();
      }
    }
  }
}

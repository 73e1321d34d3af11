package dev.ordeal.workloads.kafka;

import dev.ordeal.harness.cluster.HostPort;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Reuses readers, because each new consumer logs all its settings. An observer is not closed after
 * a run, so a reader closes itself when it has been idle for a while.
 */
final class ReaderPool {
  private static final Duration IDLE = Duration.ofSeconds(30);

  private final Map<String, Object> settings;
  private final ConcurrentLinkedDeque<Idle> idle = new ConcurrentLinkedDeque<>();

  private record Idle(TopicReader reader, long since) {}

  ReaderPool(Map<String, Object> settings) {
    this.settings = settings;
  }

  List<ConsumerRecord<byte[], byte[]>> read(HostPort broker, String topic) throws IOException {
    var reader = take(broker);
    try {
      var messages = reader.read(topic);
      var returned = new Idle(reader, System.nanoTime());
      idle.push(returned);
      CompletableFuture.delayedExecutor(IDLE.toMillis(), TimeUnit.MILLISECONDS)
          .execute(() -> expire(returned));
      return messages;
    } catch (IOException | RuntimeException failure) {
      // An abandoned observation is interrupted, which would abort the closing.
      CompletableFuture.delayedExecutor(0, TimeUnit.SECONDS).execute(() -> close(reader));
      throw failure;
    }
  }

  private TopicReader take(HostPort broker) throws IOException {
    for (Idle one : idle) {
      if (one.reader().broker().equals(broker) && idle.remove(one)) {
        return one.reader();
      }
    }
    return new TopicReader(broker, settings);
  }

  private void expire(Idle one) {
    if (idle.remove(one)) {
      close(one.reader());
    }
  }

  private static void close(TopicReader reader) {
    try {
      reader.close();
    } catch (IOException | RuntimeException failure) {
      System.getLogger(ReaderPool.class.getName())
          .log(System.Logger.Level.DEBUG, "cannot close a Kafka consumer", failure);
    }
  }
}

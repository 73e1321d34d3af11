package dev.ordeal.libraries.servers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A service with a default Kafka producer. A request is a line with a key and a timeout in seconds.
 * The response is {@code true} if the broker has acknowledged the message in time.
 */
public final class Publisher implements AutoCloseable {
  static final String TOPIC = "events";

  private final ServerSocket server;
  private final KafkaProducer<String, String> producer;

  Publisher(String host, int port, String brokers) throws IOException {
    server = new ServerSocket(port, 0, InetAddress.getByName(host));
    var text = new StringSerializer();
    producer = new KafkaProducer<>(Map.of("bootstrap.servers", brokers), text, text);
    new Thread(this::serve).start();
  }

  /**
   * Takes its own host and port, the address of a broker, and optionally the milliseconds between
   * two health checks.
   */
  public static void main(String[] args) throws IOException {
    var _ = new Publisher(args[0], Integer.parseInt(args[1]), args[2]);
    if (args.length > 3) {
      checkHealth(args[2], Duration.ofMillis(Long.parseLong(args[3])));
    }
  }

  /** Each producer connects to the advertised address in the background, just as it is closed. */
  private static void checkHealth(String brokers, Duration pause) {
    var text = new StringSerializer();
    while (true) {
      try (var brief = new KafkaProducer<>(Map.of("bootstrap.servers", brokers), text, text)) {
        brief.partitionsFor(TOPIC);
        brief.close(Duration.ZERO);
      } catch (KafkaException unhealthy) {
        System.out.println("unhealthy: " + unhealthy);
      }
      LockSupport.parkNanos(pause.toNanos());
    }
  }

  String address() {
    return "127.0.0.1:" + server.getLocalPort();
  }

  private void serve() {
    while (!server.isClosed()) {
      try (Socket socket = server.accept()) {
        var line =
            new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
        if (line != null) {
          socket.getOutputStream().write((publish(line.split(" ", -1)) + "\n").getBytes(UTF_8));
        }
      } catch (IOException closed) {
        // The client sees its connection end.
      }
    }
  }

  private boolean publish(String[] words) {
    if (words.length != 2) {
      return false;
    }
    var message = new ProducerRecord<>(TOPIC, words[0], "{\"id\": " + words[0] + "}");
    try {
      producer.send(message).get(Long.parseLong(words[1]), TimeUnit.SECONDS);
      return true;
    } catch (InterruptedException | ExecutionException | TimeoutException failure) {
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    producer.close();
  }
}

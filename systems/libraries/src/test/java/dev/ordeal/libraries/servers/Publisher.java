package dev.ordeal.libraries.servers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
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

  /** Takes its own host and port, and the address of a broker. */
  public static void main(String[] args) throws IOException {
    var unused = new Publisher(args[0], Integer.parseInt(args[1]), args[2]);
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

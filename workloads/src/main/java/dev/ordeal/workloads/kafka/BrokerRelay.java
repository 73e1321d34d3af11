package dev.ordeal.workloads.kafka;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.results.internal.environment.Daemons;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Relays a consumer's requests to a broker, and replaces the advertised address of a single broker
 * with its own. The advertised address may be a name that only containers resolve, or a port such
 * as {@code localhost:9092} on which a different broker listens.
 *
 * @see <a href="https://kafka.apache.org/protocol">The Kafka protocol</a>
 */
final class BrokerRelay implements AutoCloseable {
  private static final String HOST = "127.0.0.1";
  private static final short METADATA = 3;

  /** The first version of Metadata with compact strings, from Kafka 2.4. */
  private static final short COMPACT_VERSION = 9;

  /** A fetch response has at most 55 MiB by default. */
  private static final int MAX_FRAME_BYTES = 128 << 20;

  private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getByName(HOST));
  private final HostPort broker;

  BrokerRelay(HostPort broker) throws IOException {
    this.broker = broker;
    start(this::accept);
  }

  private static void start(Runnable task) {
    Daemons.startVirtual("ordeal-kafka-relay", task);
  }

  HostPort address() {
    return new HostPort(HOST, listener.getLocalPort());
  }

  private void accept() {
    try {
      while (true) {
        var consumer = listener.accept();
        start(() -> relay(consumer));
      }
    } catch (IOException closed) {
      // The relay has been closed.
    }
  }

  /** Each request of a consumer has one response, and a broker responds in order. */
  private void relay(Socket consumer) {
    try (consumer;
        var server = new Socket(broker.host(), broker.port())) {
      var requests = new DataInputStream(new BufferedInputStream(consumer.getInputStream()));
      var responses = new DataInputStream(new BufferedInputStream(server.getInputStream()));
      while (true) {
        var request = read(requests);
        write(server, request);
        var response = read(responses);
        boolean isMetadata =
            request.getShort(0) == METADATA && request.getShort(Short.BYTES) >= COMPACT_VERSION;
        write(consumer, isMetadata ? redirected(response) : response);
      }
    } catch (IOException closed) {
      // The consumer sees its connection end, and connects again if it is still open.
    }
  }

  private static ByteBuffer read(DataInputStream in) throws IOException {
    int size = in.readInt();
    if (size < Integer.BYTES || size > MAX_FRAME_BYTES) {
      throw new IOException("not the Kafka protocol");
    }
    var frame = new byte[size];
    in.readFully(frame);
    return ByteBuffer.wrap(frame);
  }

  private static void write(Socket to, ByteBuffer frame) throws IOException {
    var sized = ByteBuffer.allocate(Integer.BYTES + frame.remaining());
    to.getOutputStream().write(sized.putInt(frame.remaining()).put(frame.duplicate()).array());
  }

  /**
   * The response begins with the correlation id, no tags, the throttle time, the number of brokers
   * plus one, and the first broker's id, host and port.
   */
  private ByteBuffer redirected(ByteBuffer response) {
    int count = Integer.BYTES + 1 + Integer.BYTES;
    int host = count + 1 + Integer.BYTES;
    if (response.get(Integer.BYTES) != 0 || response.get(count) != 2 || response.get(host) < 0) {
      return response;
    }
    int rest = host + response.get(host) + Integer.BYTES;
    var name = HOST.getBytes(StandardCharsets.US_ASCII);
    return ByteBuffer.allocate(response.limit() + 1 + name.length)
        .put(response.slice(0, host))
        .put((byte) (name.length + 1))
        .put(name)
        .putInt(listener.getLocalPort())
        .put(response.slice(rest, response.limit() - rest))
        .flip();
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}

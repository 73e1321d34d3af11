package dev.ordeal.harness.internal.links;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Question;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Handles the greeting that some servers send as soon as a client connects. A greeting arrives even
 * if the link delays or drops everything that the client sends, so it does not count as a response
 * to a probe.
 */
final class Greeting {
  private static final int TIMEOUT_MILLIS = 1_000;

  /** How much later than on a newer connection the greeting may arrive. */
  private static final int GRACE_MILLIS = 50;

  private Greeting() {}

  /**
   * Returns whether the server sends a greeting and then responds to the probe request. If there is
   * a greeting, an idle connection has received it by the time a newer connection receives any
   * data. The result is empty if the server was too slow to show that, as a cold JVM is.
   */
  static Optional<Boolean> precedesResponse(HostPort server, Question question) {
    boolean wasPrompt = false;
    try (var idle = connect(server);
        var connection = connect(server)) {
      long start = System.nanoTime();
      send(connection, question);
      skip(connection, TIMEOUT_MILLIS);
      int took = (int) TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
      wasPrompt = took < GRACE_MILLIS;
      if (!skip(idle, GRACE_MILLIS + took)) {
        return Optional.of(false);
      }
      send(idle, question);
      skip(idle, TIMEOUT_MILLIS);
      return Optional.of(true);
    } catch (SocketTimeoutException silent) {
      return wasPrompt ? Optional.of(false) : Optional.empty();
    } catch (IOException reset) {
      return Optional.of(false);
    }
  }

  /** Waits for bytes and discards all that have arrived. Returns false at the end of the stream. */
  static boolean skip(Socket socket, int timeoutMillis) throws IOException {
    socket.setSoTimeout(timeoutMillis);
    var in = socket.getInputStream();
    if (in.read() < 0) {
      return false;
    }
    in.skipNBytes(in.available());
    return true;
  }

  private static void send(Socket socket, Question question) throws IOException {
    socket.getOutputStream().write(question.says().getBytes(StandardCharsets.ISO_8859_1));
  }

  private static Socket connect(HostPort server) throws IOException {
    var socket = new Socket();
    socket.connect(new InetSocketAddress(server.host(), server.port()), TIMEOUT_MILLIS);
    return socket;
  }
}

package dev.ordeal.harness.cluster;

import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.harness.cluster.Network.Disturbance;
import dev.ordeal.harness.cluster.Network.Disturbance.Resetting;
import dev.ordeal.harness.cluster.Network.Disturbance.Severed;
import java.util.Optional;

/**
 * The request that a probe sends to a node, and the response that it expects. Probes confirm that a
 * fault has taken effect by testing whether the node is reachable.
 *
 * <pre>{@code
 * ProcessBackend.of(3, place -> List.of("redis-server", ...))
 *     .probe(Question.redis())
 * }</pre>
 *
 * <p>The default request is one line of JSON, to which nodes that support {@link Node#rpc} respond.
 * Any other server also counts as reachable if it sends any data or closes the connection, but it
 * may log an error about the request.
 *
 * <p>The greeting that servers such as NATS and MariaDB send to a new client does not count as a
 * response to a probe through a link.
 *
 * <p>Only {@link #ours}, {@link #http2} and probes with an expected response, such as {@link #http}
 * and {@link #redis}, can confirm a bandwidth limit. For that, a probe with an expected response is
 * repeated on one connection, and the node must respond each time. The probes {@link #postgresql},
 * {@link #mariadb}, {@link #mongodb}, {@link #kafka} and {@link #amqp}, and {@link #saying} without
 * {@link #answered}, confirm all other faults of nodes and links.
 *
 * @param says the bytes to send, one per character; may be empty
 * @param answer the bytes that the response must contain; if absent, any byte or the end of the
 *     connection counts as a response
 */
public record Question(String says, Optional<String> answer) {
  private static final Question OURS =
      new Question("{\"src\":\"ordeal\",\"body\":{\"type\":\"probe\"}}\r\n\r\n", Optional.empty());

  /**
   * Creates a probe request.
   *
   * @throws IllegalArgumentException if {@code says} has a character above 255, or {@code answer}
   *     is an empty string
   */
  public Question {
    if (says.chars().anyMatch(c -> c > 0xff)) {
      throw new IllegalArgumentException(
          "a probe request is sent as one byte per character, so it must not contain a character"
              + " above U+00FF");
    }
    if (answer.filter(String::isEmpty).isPresent()) {
      throw new IllegalArgumentException(
          "the expected response must not be empty: omit it to accept any response");
    }
  }

  /** Returns the default probe, which sends one line of JSON and accepts any response. */
  public static Question ours() {
    return OURS;
  }

  /**
   * Returns a probe that sends these bytes, one per character, and accepts any response.
   *
   * @throws IllegalArgumentException if the string is empty, or has a character above 255
   */
  public static Question saying(String bytes) {
    if (bytes.isEmpty()) {
      throw new IllegalArgumentException(
          "bytes must not be empty: use Question.none() for a probe that sends nothing");
    }
    return new Question(bytes, Optional.empty());
  }

  /**
   * Returns a probe that sends no data. The probe connects to the node and closes its own side of
   * the connection. The node counts as reachable if it then closes the connection too. Most servers
   * do not log this.
   *
   * <p>This probe detects nodes that are down or paused, and links that refuse or reset
   * connections. It cannot detect links that drop data, add latency or limit bandwidth, so a trial
   * that combines this probe with such faults does not start.
   */
  public static Question none() {
    return new Question("", Optional.empty());
  }

  /**
   * Returns a probe that sends an HTTP GET for the path, and accepts a response with any status.
   */
  public static Question http(String path) {
    return saying("GET " + path + " HTTP/1.1\r\nHost: node\r\n\r\n").answered("HTTP/1.");
  }

  /**
   * Returns a probe that opens an HTTP/2 connection without TLS, which a gRPC server does not log.
   * It accepts any response, such as the error of an HTTP/1.1 server, but not the frames that an
   * HTTP/2 server sends unprompted.
   */
  public static Question http2() {
    return saying("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + "\0\0\0\4\0\0\0\0\0");
  }

  /**
   * Returns a probe that sends PING to Redis, Valkey or Sentinel. It accepts any reply, such as the
   * error of a server that requires a password.
   */
  public static Question redis() {
    return saying("PING\r\n").answered("\r\n");
  }

  /**
   * Returns a probe that sends an SSLRequest to PostgreSQL. The server responds with one byte and
   * logs nothing.
   *
   * @see <a href="https://www.postgresql.org/docs/current/protocol-message-formats.html">SSLRequest
   *     </a>
   */
  public static Question postgresql() {
    return saying("\0\0\0\b\u0004\u00d2\u0016/");
  }

  /** Returns a probe that sends the AMQP 0-9-1 header, to which RabbitMQ responds with a frame. */
  public static Question amqp() {
    return saying("AMQP\0\0\t\1");
  }

  /** Returns a probe that sends an ApiVersions request to a Kafka broker. */
  public static Question kafka() {
    return saying("\0\0\0\n" + "\0\u0012\0\0" + "\0\0\0\1" + "\0\0");
  }

  /**
   * Returns a probe that logs in to MariaDB or MySQL as the user {@code ordeal}. The server may
   * deny that. Unlike an incomplete handshake, a denial does not make it block the host.
   */
  public static Question mariadb() {
    return saying("(\0\0\1" + "\0\u0082\0\0" + "\0\0\0\1" + "!" + "\0".repeat(23) + "ordeal\0\0");
  }

  /** Returns a probe that sends the {@code isMaster} handshake to MongoDB. */
  public static Question mongodb() {
    var header = ":\0\0\0" + "\1\0\0\0" + "\0\0\0\0" + "\u00d4\7\0\0";
    var query = "\0\0\0\0" + "admin.$cmd\0" + "\0\0\0\0" + "\1\0\0\0";
    return saying(header + query + "\u0013\0\0\0" + "\u0010isMaster\0\1\0\0\0" + "\0");
  }

  /**
   * Returns a copy of this probe that accepts only a response that contains these bytes.
   *
   * @throws IllegalArgumentException if the string is empty
   */
  public Question answered(String bytes) {
    return new Question(says, Optional.of(bytes));
  }

  /** Returns why this probe cannot detect the given network fault, or empty if it can. */
  public Optional<String> objection(Disturbance disturbance) {
    boolean isSeenWithoutBytes =
        disturbance instanceof Resetting
            || disturbance instanceof Severed cut && cut.style() == Cut.REFUSE;
    return !equals(none()) || isSeenWithoutBytes
        ? Optional.empty()
        : Optional.of(
            "its probe, Question.none(), sends no data that could be lost or delayed, so every run"
                + " would be inconclusive. Use a probe that gets a response,"
                + " .probe(Question.saying(...).answered(...)), or a fault that refuses or resets"
                + " connections");
  }
}

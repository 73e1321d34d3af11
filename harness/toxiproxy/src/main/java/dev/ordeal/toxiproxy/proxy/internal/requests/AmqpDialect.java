package dev.ordeal.toxiproxy.proxy.internal.requests;

import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Role;
import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Wait;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;

/**
 * AMQP 0-9-1. A channel has one synchronous method at a time. Of its unconfirmed publications, only
 * the oldest is paired with a confirmation.
 */
final class AmqpDialect extends FramedDialect {
  static final String HEADER = "AMQP\0\0\11\1";

  private final Set<Character> confirming = new HashSet<>();

  AmqpDialect() {
    super("amqp");
  }

  @Override
  long length(ByteBuffer buffer, boolean isOfClient) {
    return buffer.get(0) == 'A' ? HEADER.length() : prefixed(buffer, 3, 8);
  }

  /** Returns the ids of the class and the method, or "" for another kind of frame. */
  private static String method(ByteBuffer frame) {
    return frame.get(0) == 1 ? frame.getShort(7) + "." + frame.getShort(9) : "";
  }

  @Override
  void request(ByteBuffer frame) {
    char channel = frame.getChar(1);
    switch (frame.get(0) == 'A' ? HEADER : method(frame)) {
      case HEADER -> send(shared("protocol header", Role.HANDSHAKE), '\0');
      case "10.11" -> send(shared("connection.start-ok", Role.HANDSHAKE), channel);
      case "10.40" -> send(shared("connection.open", Role.HANDSHAKE), channel);
      case "20.10" -> {
        confirming.remove(channel);
        send(shared("channel.open", Role.HANDSHAKE), channel);
      }
      case "85.10" -> confirming.add(channel);
      case "50.10" -> send(shared("queue.declare", Role.HANDSHAKE), channel);
      case "60.20" -> send(shared("basic.consume", Role.HANDSHAKE), channel);
      case "60.40" ->
          send(
              new Call(
                  "basic.publish",
                  Role.COMMIT,
                  confirming.contains(channel) ? Wait.SHARED : Wait.NONE),
              "confirm" + channel);
      case "40.20" -> send(shared("exchange.delete", Role.COMMIT), channel);
      case "50.30" -> send(shared("queue.purge", Role.COMMIT), channel);
      case "50.40" -> send(shared("queue.delete", Role.COMMIT), channel);
      case "60.70" ->
          send(shared("basic.get", isAutoAck(frame) ? Role.COMMIT : Role.READ), channel);
      case "60.80" -> send(oneWay("basic.ack", Role.COMMIT));
      case "60.90", "60.120" -> send(oneWay("basic.nack", Role.COMMIT));
      case "90.20" -> send(shared("tx.commit", Role.COMMIT), channel);
      default -> {}
    }
  }

  /** Returns whether a {@code basic.get} removes its message. The flag is its last argument. */
  private static boolean isAutoAck(ByteBuffer frame) {
    return (frame.get(frame.limit() - 2) & 1) != 0;
  }

  @Override
  void response(ByteBuffer frame) {
    switch (method(frame)) {
      // Content, heartbeats, returns and deliveries.
      case "", "60.50", "60.60" -> {}
      case "60.80", "60.120" -> respond("confirm" + frame.getChar(1));
      default -> respond(frame.getChar(1));
    }
  }
}

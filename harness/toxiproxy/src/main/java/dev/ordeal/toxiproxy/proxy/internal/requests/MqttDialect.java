package dev.ordeal.toxiproxy.proxy.internal.requests;

import static dev.ordeal.toxiproxy.proxy.internal.sessions.MessageStream.FOREIGN;
import static dev.ordeal.toxiproxy.proxy.internal.sessions.MessageStream.INCOMPLETE;

import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Role;
import java.nio.ByteBuffer;

/** MQTT 3 and 5. An acknowledgement repeats the packet id of its request. */
final class MqttDialect extends FramedDialect {
  MqttDialect() {
    super("mqtt");
  }

  @Override
  long length(ByteBuffer buffer, boolean isOfClient) {
    long rest = 0;
    for (int at = 1; at <= 4; at++) {
      if (at == buffer.limit()) {
        return INCOMPLETE;
      }
      rest |= (buffer.get(at) & 0x7fL) << (7 * (at - 1));
      if (buffer.get(at) >= 0) {
        return at + 1 + rest;
      }
    }
    return FOREIGN;
  }

  /** Returns the type, and moves past the fixed header. */
  private static int type(ByteBuffer packet) {
    int at = 1;
    while (packet.get(at) < 0) {
      at++;
    }
    return (packet.position(at + 1).get(0) & 0xff) >> 4;
  }

  @Override
  void request(ByteBuffer packet) {
    switch (type(packet)) {
      case 1 -> send(shared("CONNECT", Role.HANDSHAKE), "CONNACK");
      case 3 -> {
        if ((packet.get(0) & 6) == 0) {
          send(oneWay("PUBLISH", Role.COMMIT));
        } else {
          int topic = packet.getChar();
          send(shared("PUBLISH", Role.COMMIT), packet.getChar(packet.position() + topic));
        }
      }
      case 4 -> send(oneWay("PUBACK", Role.COMMIT));
      case 5 -> send(shared("PUBREC", Role.COMMIT), "PUBREL" + packet.getChar());
      case 6 -> send(shared("PUBREL", Role.COMMIT), packet.getChar());
      case 7 -> send(oneWay("PUBCOMP", Role.COMMIT));
      case 8 -> send(shared("SUBSCRIBE", Role.HANDSHAKE), packet.getChar());
      case 10 -> send(shared("UNSUBSCRIBE", Role.UPKEEP), packet.getChar());
      case 12 -> send(shared("PINGREQ", Role.UPKEEP), "PINGRESP");
      default -> {}
    }
  }

  @Override
  void response(ByteBuffer packet) {
    switch (type(packet)) {
      case 2 -> respond("CONNACK");
      case 4, 5, 7, 9, 11 -> respond(packet.getChar());
      case 6 -> respond("PUBREL" + packet.getChar());
      case 13 -> respond("PINGRESP");
      default -> {}
    }
  }
}

package dev.ordeal.toxiproxy.proxy.internal.requests;

import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Role;
import java.nio.ByteBuffer;

/** ZooKeeper. After the first exchange, a response repeats the xid of its request. */
final class ZooKeeperDialect extends FramedDialect {
  private static final int CONNECT_BYTES = 44;

  ZooKeeperDialect() {
    super("zookeeper");
  }

  /** A ConnectRequest has the version 0, and ends with a password of 16 bytes and maybe a flag. */
  static boolean begins(ByteBuffer first) {
    return first.limit() >= 48
        && (first.getInt(0) == CONNECT_BYTES || first.getInt(0) == CONNECT_BYTES + 1)
        && first.getInt(4) == 0
        && first.getInt(28) == 16;
  }

  @Override
  long length(ByteBuffer buffer, boolean isOfClient) {
    return prefixed(buffer, 0, Integer.BYTES);
  }

  @Override
  void request(ByteBuffer message) {
    // Both first messages have their version in place of an xid.
    send(
        client.message == 0 ? shared("connect", Role.HANDSHAKE) : call(message.getInt(8)),
        message.getInt(4));
  }

  private static Call call(int type) {
    return switch (type) {
      case 1, 15, 19, 21 -> shared("create", Role.COMMIT);
      case 2 -> shared("delete", Role.COMMIT);
      case 3 -> shared("exists", Role.READ);
      case 4 -> shared("getData", Role.READ);
      case 5 -> shared("setData", Role.COMMIT);
      case 8, 12 -> shared("getChildren", Role.READ);
      case 9 -> shared("sync", Role.READ);
      case 11 -> shared("ping", Role.UPKEEP);
      case 14 -> shared("multi", Role.COMMIT);
      case 100, 102 -> shared("auth", Role.HANDSHAKE);
      case 101, 105, 106 -> shared("setWatches", Role.HANDSHAKE);
      // These read, remove watches, or end the session.
      case 6, 13, 17, 18, 22, 103, 104, 107, -11 -> shared("other request", Role.UPKEEP);
      default -> shared("other change", Role.COMMIT);
    };
  }

  @Override
  void response(ByteBuffer message) {
    respond(message.getInt(4));
  }
}

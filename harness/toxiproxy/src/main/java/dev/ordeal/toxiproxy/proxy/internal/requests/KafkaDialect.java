package dev.ordeal.toxiproxy.proxy.internal.requests;

import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Role;
import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Wait;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Set;

/** Kafka. A response repeats the correlation id of its request. */
final class KafkaDialect extends FramedDialect {
  private static final int CLIENT_ID = 12;

  KafkaDialect() {
    super("kafka");
  }

  /** Clients begin with ApiVersions, or else with Metadata or SaslHandshake. */
  static boolean begins(ByteBuffer first) {
    return first.limit() >= CLIENT_ID + 2
        && first.getShort(0) == 0
        && first.get(6) == 0
        && Set.of(3, 17, 18).contains((int) first.getShort(4))
        && first.getShort(CLIENT_ID) >= -1
        && first.getShort(CLIENT_ID) + 10 <= first.getInt(0);
  }

  @Override
  long length(ByteBuffer buffer, boolean isOfClient) {
    return prefixed(buffer, 0, Integer.BYTES);
  }

  @Override
  void request(ByteBuffer message) {
    int key = Objects.checkIndex(message.getShort(4), 256);
    send(key == 0 ? produce(message) : call(key), message.getInt(8));
  }

  private static Call call(int key) {
    return switch (key) {
      case 1 -> shared("Fetch", Role.READ);
      case 2 -> shared("ListOffsets", Role.HANDSHAKE);
      case 3 -> shared("Metadata", Role.UPKEEP);
      case 8 -> shared("OffsetCommit", Role.COMMIT);
      case 9 -> shared("OffsetFetch", Role.HANDSHAKE);
      case 10 -> shared("FindCoordinator", Role.HANDSHAKE);
      case 11 -> new Call("JoinGroup", Role.HANDSHAKE, Wait.BLOCKING);
      case 12, 68, 76 -> shared("Heartbeat", Role.UPKEEP);
      case 13 -> shared("LeaveGroup", Role.UPKEEP);
      case 14 -> shared("SyncGroup", Role.HANDSHAKE);
      case 17 -> shared("SaslHandshake", Role.HANDSHAKE);
      case 18 -> shared("ApiVersions", Role.HANDSHAKE);
      case 19 -> shared("CreateTopics", Role.COMMIT);
      case 22 -> shared("InitProducerId", Role.HANDSHAKE);
      case 24 -> shared("AddPartitionsToTxn", Role.WRITE);
      case 25 -> shared("AddOffsetsToTxn", Role.WRITE);
      case 26 -> shared("EndTxn", Role.COMMIT);
      case 28 -> shared("TxnOffsetCommit", Role.WRITE);
      case 36 -> shared("SaslAuthenticate", Role.HANDSHAKE);
      case 78 -> shared("ShareFetch", Role.COMMIT);
      case 79 -> shared("ShareAcknowledge", Role.COMMIT);
      // These describe or list something, or carry telemetry or heartbeats.
      case 15,
          16,
          23,
          29,
          32,
          35,
          46,
          48,
          50,
          55,
          60,
          61,
          65,
          66,
          69,
          71,
          72,
          74,
          75,
          77,
          88,
          89,
          90 ->
          shared("API " + key, Role.UPKEEP);
      default -> shared("API " + key, Role.COMMIT);
    };
  }

  /** The transactional id, from version 3, precedes {@code acks}. Version 9 made it compact. */
  private static Call produce(ByteBuffer message) {
    int version = message.getShort(6);
    message.position(CLIENT_ID + 2 + Math.max(0, message.getShort(CLIENT_ID)));
    boolean isTransactional = version >= 3 && message.getShort() != (version >= 9 ? 0 : -1);
    return isTransactional
        ? shared("Produce", Role.WRITE)
        : new Call("Produce", Role.COMMIT, message.getShort() == 0 ? Wait.NONE : Wait.SHARED);
  }

  @Override
  void response(ByteBuffer message) {
    respond(message.getInt(4));
  }
}

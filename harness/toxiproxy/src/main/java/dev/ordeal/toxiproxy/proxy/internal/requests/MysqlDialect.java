package dev.ordeal.toxiproxy.proxy.internal.requests;

import static dev.ordeal.toxiproxy.proxy.internal.sessions.MessageStream.FOREIGN;
import static dev.ordeal.toxiproxy.proxy.internal.sessions.MessageStream.INCOMPLETE;

import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Role;
import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Wait;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;

/** MySQL and MariaDB. A response counts at its first packet. */
final class MysqlDialect extends FramedDialect {
  private static final int HEADER = 4;
  private static final int TLS_OR_COMPRESSION = 0x800 | 0x20 | 1 << 26;
  private static final int LAST_SEQUENCE = 0xff;
  private static final int MOST_PIPELINED = 1024;

  /** MariaDB's id for the statement that the previous command has prepared. */
  private static final int JUST_PREPARED = -1;

  private static final Call PREPARE = new Call("PREPARE", Role.UPKEEP, Wait.EXCLUSIVE);

  private final Queue<List<SqlStatement>> preparing = new ArrayDeque<>();
  private SqlSession session = new SqlSession();
  private boolean hasLoggedIn;
  private boolean hasCommands;
  private boolean isOpaque;
  private int requestSequence;
  private int responseSequence;

  MysqlDialect() {
    super("mysql");
  }

  @Override
  Wait whenOpaque() {
    return isOpaque ? Wait.EXCLUSIVE : Wait.UNKNOWN;
  }

  @Override
  long length(ByteBuffer buffer, boolean isOfClient) {
    if (isOpaque) {
      return FOREIGN;
    }
    return buffer.limit() < HEADER ? INCOMPLETE : HEADER + (littleEndian(buffer, 0) & 0xff_ffffL);
  }

  @Override
  void request(ByteBuffer packet) {
    boolean isWrapping = requestSequence == LAST_SEQUENCE;
    requestSequence = packet.get(HEADER - 1) & 0xff;
    if (requestSequence == 0 && !isWrapping && packet.limit() > HEADER) {
      hasCommands = true;
      send(command(packet));
    } else if (!hasCommands) {
      isOpaque = !hasLoggedIn && (littleEndian(packet, HEADER) & TLS_OR_COMPRESSION) != 0;
      hasLoggedIn = true;
      if (!isOpaque) {
        send(new Call("authentication", Role.HANDSHAKE, Wait.EXCLUSIVE));
      }
    }
  }

  private Call command(ByteBuffer packet) {
    return switch (packet.get(HEADER) & 0xff) {
      case 0x01 -> new Call("QUIT", Role.UPKEEP, Wait.NONE);
      case 0x02 -> new Call("USE", Role.HANDSHAKE, Wait.EXCLUSIVE);
      case 0x03 -> hasAttributes(packet) ? unseenQuery() : session.execute(statements(packet));
      case 0x0e -> new Call("PING", Role.UPKEEP, Wait.EXCLUSIVE);
      case 0x11, 0x1f -> {
        session = new SqlSession();
        yield new Call("RESET", Role.UPKEEP, Wait.EXCLUSIVE);
      }
      case 0x12, 0x1e -> new Call("BINLOG_DUMP", Role.HANDSHAKE, Wait.BLOCKING);
      case 0x16 -> {
        Objects.checkIndex(preparing.size(), MOST_PIPELINED);
        session.prepare(JUST_PREPARED, statements(packet));
        preparing.add(session.prepared(JUST_PREPARED));
        yield PREPARE;
      }
      case 0x17, 0xfa -> session.execute(session.prepared(littleEndian(packet, HEADER + 1)));
      case 0x18 -> new Call("SEND_LONG_DATA", Role.UPKEEP, Wait.NONE);
      case 0x19 -> new Call("CLOSE", Role.UPKEEP, Wait.NONE);
      case 0x1c -> new Call("FETCH", Role.READ, Wait.EXCLUSIVE);
      case 0x04, 0x09, 0x15, 0x1a, 0x1b -> new Call("other command", Role.UPKEEP, Wait.EXCLUSIVE);
      default -> new Call("unknown command", Role.COMMIT, Wait.EXCLUSIVE);
    };
  }

  /** It may commit, or write in a transaction whose commit is then a change. */
  private Call unseenQuery() {
    session.execute(List.of(SqlStatement.plain("QUERY", Role.WRITE)));
    return new Call("QUERY", Role.COMMIT, Wait.EXCLUSIVE);
  }

  /** Returns whether the values of query attributes precede the text. */
  private static boolean hasAttributes(ByteBuffer packet) {
    return packet.limit() > HEADER + 2
        && packet.get(HEADER + 1) != 0
        && packet.get(HEADER + 2) == 1;
  }

  private static List<SqlStatement> statements(ByteBuffer packet) {
    return SqlStatement.parse(text(packet, HEADER + 1, packet.limit()), true);
  }

  @Override
  void response(ByteBuffer packet) {
    // The sequence number wraps in a long response. The end of one is a short packet.
    int sequence = packet.get(HEADER - 1) & 0xff;
    boolean isFirst = sequence == 1 && responseSequence != 0;
    boolean isEnd =
        packet.limit() > HEADER && packet.get(HEADER) == (byte) 0xfe && packet.limit() < 16;
    responseSequence = isEnd ? 1 : sequence;
    if (isFirst && oldest().filter(PREPARE::equals).isPresent()) {
      var statements = preparing.remove();
      if (packet.get(HEADER) == 0) {
        session.prepare(littleEndian(packet, HEADER + 1), statements);
      }
    }
    if (isFirst && packet.limit() > HEADER + 1 && packet.getShort(HEADER) == 0) {
      // An OK packet begins with the number of affected rows.
      oldest().ifPresent(call -> session.affectedNoRow(call.verb()));
    }
    if (isFirst || !hasCommands) {
      respond();
    }
  }
}

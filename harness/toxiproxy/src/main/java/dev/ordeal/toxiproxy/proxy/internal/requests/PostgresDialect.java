package dev.ordeal.toxiproxy.proxy.internal.requests;

import static dev.ordeal.toxiproxy.proxy.internal.sessions.MessageStream.FOREIGN;

import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Role;
import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Wait;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * PostgreSQL. A request is a query, or the messages up to an Execute. Its response counts at the
 * next ReadyForQuery, because only then is an autocommitted statement committed.
 */
final class PostgresDialect extends FramedDialect {
  private static final int HEADER = 5;
  private static final int VERSION = 3;
  private static final int NEGOTIATION = 1234;
  private static final int CANCEL = 5678;
  private static final int SSL = 5679;
  private static final int SASL_FINAL = 12;
  private static final int LONGEST_BATCH = 64;
  private static final Call PREPARE = new Call("PREPARE", Role.UPKEEP, Wait.EXCLUSIVE);

  private final SqlSession session = new SqlSession();
  private final Set<Call> batch = new LinkedHashSet<>();
  private List<SqlStatement> bound = session.prepared("");

  /** Names a batch that executes nothing else. */
  private Call filler = PREPARE;

  private boolean isStarted;
  private boolean isEncrypted;

  PostgresDialect() {
    super("postgresql");
  }

  static boolean begins(ByteBuffer first) {
    return first.limit() >= 8
        && first.getShort(0) == 0
        && (first.getShort(4) == NEGOTIATION
            || (first.getShort(4) == VERSION && text(first, 8, first.limit()).contains("user\0")));
  }

  @Override
  Wait whenOpaque() {
    return isEncrypted ? Wait.EXCLUSIVE : Wait.UNKNOWN;
  }

  @Override
  long length(ByteBuffer buffer, boolean isOfClient) {
    if (isEncrypted) {
      return FOREIGN;
    }
    return isStarted ? prefixed(buffer, 1, 1) : isOfClient ? prefixed(buffer, 0, 0) : 1;
  }

  @Override
  void request(ByteBuffer message) {
    if (!isStarted) {
      start(message);
      return;
    }
    client.mark();
    switch (message.get(0)) {
      case 'Q' -> query(session.execute(SqlStatement.parse(strings(message)[0], false)));
      case 'P' -> {
        String[] strings = strings(message);
        session.prepare(strings[0], SqlStatement.parse(strings[1], false));
      }
      case 'B' -> bound = session.prepared(strings(message)[1]);
      case 'E' -> execute(session.execute(bound));
      case 'S' -> sync();
      case 'F' -> send(session.execute(List.of(SqlStatement.plain("function call", Role.WRITE))));
      case 'p' -> send(new Call("authentication", Role.HANDSHAKE, Wait.EXCLUSIVE));
      default -> {}
    }
  }

  private void start(ByteBuffer message) {
    isStarted = message.getShort(4) == VERSION;
    String name =
        isStarted ? "startup" : message.getShort(6) == SSL ? "SSLRequest" : "GSSENCRequest";
    send(
        message.getShort(6) == CANCEL
            ? new Call("CancelRequest", Role.UPKEEP, Wait.NONE)
            : new Call(name, Role.HANDSHAKE, Wait.EXCLUSIVE));
  }

  private static String[] strings(ByteBuffer message) {
    return text(message, HEADER, message.limit()).split("\0", 3);
  }

  /** A pipelined BEGIN has a response of its own, but is a part of the next request. */
  private void query(Call call) {
    if (call.verb().equals("BEGIN") && isFollowed()) {
      expect(List.of());
    } else {
      send(call);
    }
  }

  private void execute(Call call) {
    if (call.verb().equals("BEGIN")) {
      filler = call;
      return;
    }
    client.report(List.of(call));
    if (batch.size() < LONGEST_BATCH) {
      batch.add(call);
    }
  }

  private void sync() {
    if (batch.isEmpty()) {
      query(filler);
    } else {
      expect(List.copyOf(batch));
      client.unmark();
    }
    batch.clear();
    filler = PREPARE;
  }

  @Override
  void response(ByteBuffer message) {
    byte type = message.get(0);
    server.mark();
    if (!isStarted) {
      isEncrypted = type != 'N';
      respond();
    } else if (type == 'R' && message.getInt(HEADER) != 0 && message.getInt(HEADER) != SASL_FINAL) {
      respond();
    } else if (type == 'C' && strings(message)[0].endsWith(" 0")) {
      session.affectedNoRow(strings(message)[0].split(" ", 2)[0]);
    } else if (type == 'Z') {
      respond();
      if (message.get(HEADER) == 'I'
          && oldest().isEmpty()
          && batch.isEmpty()
          && filler.equals(PREPARE)) {
        session.endTransaction();
      }
    }
  }
}

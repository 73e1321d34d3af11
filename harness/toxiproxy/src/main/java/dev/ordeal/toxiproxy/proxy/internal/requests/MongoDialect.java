package dev.ordeal.toxiproxy.proxy.internal.requests;

import static dev.ordeal.toxiproxy.proxy.internal.sessions.MessageStream.INCOMPLETE;

import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Role;
import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Wait;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.regex.Pattern;

/** MongoDB. The first field of a request is its command, and usually names its collection. */
final class MongoDialect extends FramedDialect {
  private static final int OP_QUERY = 2004;
  private static final int OP_MSG = 2013;
  private static final int MORE_TO_COME = 2;
  private static final int SECTIONS = 20;
  private static final Pattern HANDSHAKE =
      Pattern.compile("(?i)(?:ismaster|hello|saslStart|saslContinue|buildInfo)\\x00");
  private static final Set<String> READS =
      Subjects.words(
          """
          abortTransaction collStats connectionStatus currentOp dbStats explain getLastError getLog
          getMore getParameter hostInfo listCollections listDatabases listIndexes refreshSessions
          replSetGetConfig replSetGetStatus serverStatus whatsmyuri
          """);

  MongoDialect() {
    super("mongodb");
  }

  static boolean begins(ByteBuffer first) {
    return first.limit() > SECTIONS
        && littleEndian(first, 8) == 0
        && (littleEndian(first, 12) == OP_QUERY || littleEndian(first, 12) == OP_MSG);
  }

  @Override
  long length(ByteBuffer buffer, boolean isOfClient) {
    return buffer.limit() < Integer.BYTES ? INCOMPLETE : littleEndian(buffer, 0);
  }

  @Override
  void request(ByteBuffer message) {
    Call call = new Call(Call.ANY, Role.OPAQUE, Wait.UNKNOWN);
    if (littleEndian(message, 12) == OP_QUERY) {
      // Drivers of old servers send all commands in this form.
      boolean isHandshake = HANDSHAKE.matcher(text(message, SECTIONS, message.limit())).find();
      call = isHandshake ? new Call("handshake", Role.HANDSHAKE, Wait.EXCLUSIVE) : call;
    } else if (littleEndian(message, 12) == OP_MSG && message.get(SECTIONS) == 0) {
      Wait waiting = (littleEndian(message, 16) & MORE_TO_COME) == 0 ? Wait.EXCLUSIVE : Wait.NONE;
      call =
          command(
              text(message, SECTIONS + 6, message.limit()),
              waiting,
              littleEndian(message, 0) == message.limit());
    }
    send(call, littleEndian(message, 4));
  }

  private static Call command(String fields, Wait waiting, boolean isWhole) {
    String verb = Subjects.ofIdentifier(fields.substring(0, fields.indexOf('\0')));
    Role change = fields.contains("\bautocommit\0") ? Role.WRITE : Role.COMMIT;
    return switch (verb) {
      case "insert", "update", "delete", "findAndModify" ->
          new Call(verb, collection(fields), change, waiting);
      // The stage that writes is the last, so the examined part of a long pipeline lacks it.
      case "aggregate" ->
          isWhole && !fields.contains("$out\0") && !fields.contains("$merge\0")
              ? new Call(verb, Role.READ, waiting)
              : new Call("aggregate and write", change, waiting);
      case "find", "count", "distinct" -> new Call(verb, collection(fields), Role.READ, waiting);
      case "commitTransaction", "bulkWrite" -> new Call(verb, Role.COMMIT, waiting);
      case "saslStart", "saslContinue", "buildInfo" -> new Call(verb, Role.HANDSHAKE, waiting);
      case "hello", "isMaster", "ismaster" -> new Call(verb, Role.UPKEEP, Wait.BLOCKING);
      case "ping", "endSessions", "killCursors" -> new Call(verb, Role.UPKEEP, waiting);
      default ->
          new Call(
              verb,
              READS.contains(verb) ? Role.READ : change,
              verb.equals("getMore") ? Wait.BLOCKING : waiting);
    };
  }

  private static String collection(String fields) {
    int from = fields.indexOf('\0') + 1 + Integer.BYTES;
    return Subjects.ofIdentifier(fields.substring(from, fields.indexOf('\0', from)));
  }

  @Override
  void response(ByteBuffer message) {
    respond(littleEndian(message, 8));
  }
}

package dev.ordeal.toxiproxy.proxy.internal.sessions;

import static dev.ordeal.toxiproxy.proxy.internal.sessions.MessageStream.FOREIGN;
import static dev.ordeal.toxiproxy.proxy.internal.sessions.MessageStream.INCOMPLETE;

import dev.ordeal.toxiproxy.internal.model.Passed;
import dev.ordeal.toxiproxy.proxy.internal.sessions.MessageStream.Edit;
import dev.ordeal.toxiproxy.proxy.internal.sessions.MessageStream.Message;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A MySQL or MariaDB session. The proxy makes a demoted session read-only, so that the server
 * itself rejects writes however they are sent, and turns its error 1792 into a replica's 1290.
 *
 * <p>Clients pipeline commands, and responses have no common end. The proxy therefore precedes its
 * own command with a syntax error that it recognises, and hides that error and the next packet.
 */
public final class Mysql implements Protocol {
  private static final int HEADER = 4;
  private static final int PROTOCOL_VERSION = 10;
  private static final int LONGEST_PACKET = 0xff_ffff;
  private static final int LAST_SEQUENCE = 0xff;

  private static final int TLS = 0x800;
  private static final int ZLIB_OR_ZSTD = 0x20 | 1 << 26;
  private static final int QUERY_ATTRIBUTES = 1 << 27;

  /**
   * The distance in a greeting from the end of the version to the last byte of the capabilities.
   */
  private static final int TOP_CAPABILITIES = 20;

  private static final char QUERY = 0x03;
  private static final char CHANGE_USER = 0x11;
  private static final char PREPARE = 0x16;
  private static final char EXECUTE = 0x17;
  private static final char CLOSE = 0x19;
  private static final char FETCH = 0x1c;
  private static final char RESET = 0x1f;
  private static final char BULK_EXECUTE = 0xfa;

  /** MariaDB's id for the statement that the previous command has prepared. */
  private static final int JUST_PREPARED = -1;

  private static final char OK = 0;
  private static final char ERROR = 0xff;
  private static final int PREPARED_LENGTH = 12;

  /** Statements about a session are short, so longer ones are not searched before a demotion. */
  private static final int SHORT_COMMAND = 256;

  private static final String MARKER = "ORDEAL_READ_ONLY";
  private static final String READ_ONLY_TRANSACTION = error(1792);
  private static final String READ_ONLY_SERVER =
      error(1290)
          + "#HY000The server is running with the --read-only option so it cannot execute this"
          + " statement";

  /** Binary rows with one integer. */
  private static final String ZERO = "\0".repeat(10);

  private static final String ONE = "\0\0\1" + "\0".repeat(7);

  /** What a statement asks for. */
  private enum Query {
    ROLE,
    ROLE_EXPRESSION,
    DIAGNOSTICS,
    OTHER
  }

  private final Map<Integer, Query> prepared = new HashMap<>();
  private Query preparing = Query.OTHER;
  private Query executing = Query.OTHER;

  private boolean hasGreeted;
  private boolean hasResponded;
  private boolean hasAttributes;
  private @Nullable Passed opacity;
  private boolean isRequestWrapping;
  private boolean isResponseContinued;
  private boolean isFetching;
  private int responseSequence;

  private boolean hasClientSetReadOnly;
  private boolean isReadOnly;
  private boolean hidesNext;

  /** Returns whether a server's first bytes are the greeting of this protocol. */
  public static boolean isGreeting(ByteBuffer bytes) {
    return bytes.remaining() > HEADER
        && bytes.getShort(2) == 0
        && bytes.get(HEADER) == PROTOCOL_VERSION;
  }

  /** Returns the integer at an index, or 0 if the buffer is too short. */
  private static int littleEndian(ByteBuffer buffer, int at) {
    return buffer.remaining() < at + Integer.BYTES ? 0 : Integer.reverseBytes(buffer.getInt(at));
  }

  private static int length(ByteBuffer packet) {
    return littleEndian(packet, 0) & LONGEST_PACKET;
  }

  private static char at(ByteBuffer packet, int index) {
    return (char) (packet.get(index) & 0xff);
  }

  private static String twoBytes(int number) {
    return "" + (char) (number & 0xff) + (char) (number >> 8);
  }

  private static String error(int code) {
    return ERROR + twoBytes(code);
  }

  private static String packet(int sequence, String payload) {
    return twoBytes(payload.length()) + '\0' + (char) sequence + payload;
  }

  private String query(String sql) {
    return packet(0, QUERY + (hasAttributes ? "\0\1" : "") + sql);
  }

  @Override
  public long requestLength(ByteBuffer buffer) {
    if (opacity != null) {
      return FOREIGN;
    }
    return buffer.remaining() < HEADER ? INCOMPLETE : HEADER + length(buffer);
  }

  @Override
  public long responseLength(ByteBuffer buffer) {
    return requestLength(buffer);
  }

  @Override
  public @Nullable Edit request(Message message, @Nullable Effects demotion) {
    ByteBuffer packet = message.start();
    if (!hasResponded) {
      hasResponded = true;
      int flags = littleEndian(packet, HEADER);
      hasAttributes &= (flags & QUERY_ATTRIBUTES) != 0;
      opacity =
          (flags & TLS) != 0
              ? Passed.ENCRYPTED
              : (flags & ZLIB_OR_ZSTD) != 0 ? Passed.COMPRESSED : null;
      return null;
    }
    // A command has the sequence number 0, and so has every 256th packet of a file.
    boolean isCommand = at(packet, HEADER - 1) == 0 && !isRequestWrapping && length(packet) > 0;
    isRequestWrapping = at(packet, HEADER - 1) == LAST_SEQUENCE && length(packet) > 0;
    return isCommand ? command(message, demotion) : null;
  }

  private @Nullable Edit command(Message message, @Nullable Effects demotion) {
    int id = littleEndian(message.start(), HEADER + 1);
    isFetching = at(message.start(), HEADER) == FETCH;
    switch (at(message.start(), HEADER)) {
      case QUERY, PREPARE -> {
        return statement(message, demotion);
      }
      case EXECUTE, BULK_EXECUTE -> {
        executing = id == JUST_PREPARED ? preparing : prepared.getOrDefault(id, Query.OTHER);
        return demotion == null || id == JUST_PREPARED
            ? null
            : new Edit(before(executing, demotion), true);
      }
      case CLOSE -> prepared.remove(id);
      case RESET, CHANGE_USER -> {
        prepared.clear();
        isReadOnly = false;
        hasClientSetReadOnly = false;
      }
      default -> {}
    }
    return null;
  }

  private @Nullable Edit statement(Message message, @Nullable Effects demotion) {
    executing = Query.OTHER;
    preparing = Query.OTHER;
    if (demotion == null && length(message.start()) > SHORT_COMMAND) {
      return null;
    }
    String sql = message.text().substring(HEADER);
    Query query = classify(sql, demotion != null);
    executing = query;
    preparing = sql.charAt(0) == PREPARE ? query : Query.OTHER;
    String before = demotion == null ? "" : before(query, demotion);
    var mode = MysqlText.SET_MODE.matcher(sql);
    if (mode.find()) {
      hasClientSetReadOnly = mode.group(1) != null;
      isReadOnly = false;
    }
    if (demotion == null || !message.isWhole() || SqlText.mayCarryData(sql)) {
      return new Edit(before, true);
    }
    String asReplica = MysqlText.asReplica(sql);
    if (!asReplica.equals(sql)) {
      demotion.count();
    }
    String edited = SqlText.withoutReadWrite(MysqlText.withMode(asReplica, hasClientSetReadOnly));
    return Edit.replacement(before + packet(0, edited));
  }

  private static Query classify(String sql, boolean isEdited) {
    if (MysqlText.ROLE_QUERY.matcher(sql).find()) {
      return Query.ROLE;
    } else if (!isEdited && MysqlText.ROLE.matcher(sql).find()) {
      return Query.ROLE_EXPRESSION;
    }
    return MysqlText.DIAGNOSTICS.matcher(sql).find() ? Query.DIAGNOSTICS : Query.OTHER;
  }

  /** Returns the commands that must precede a statement on a demoted session. */
  private String before(Query query, Effects demotion) {
    if (query == Query.DIAGNOSTICS) {
      return "";
    } else if (prepared.containsValue(Query.ROLE_EXPRESSION)) {
      // A correct pool would keep a connection that rejects writes and claims to be the primary.
      demotion.passed(Passed.ROLE_CHECK);
      return "";
    }
    demotion.passed(Passed.READS);
    String commands = isReadOnly ? "" : query(MARKER) + query("SET SESSION TRANSACTION READ ONLY");
    isReadOnly = true;
    return commands;
  }

  @Override
  public @Nullable Edit response(Message message, @Nullable Effects demotion) {
    ByteBuffer packet = message.start();
    if (!hasGreeted) {
      hasGreeted = true;
      int top = message.text().indexOf('\0', HEADER) + TOP_CAPABILITIES;
      hasAttributes = top < packet.remaining() && (at(packet, top) << 24 & QUERY_ATTRIBUTES) != 0;
      return null;
    }
    // After the sequence number 0, and in the rows of a cursor, the same response continues.
    boolean isFirst = at(packet, HEADER - 1) == 1 && responseSequence != 0 && !isFetching;
    boolean isContinuation = isResponseContinued;
    responseSequence = at(packet, HEADER - 1);
    isResponseContinued = length(packet) == LONGEST_PACKET;
    if (isContinuation || length(packet) < 2 || !message.isWhole()) {
      return null;
    }
    boolean isOk = at(packet, HEADER) == OK;
    if (hidesNext && demotion != null) {
      hidesNext = false;
      demotion.passed(isOk ? Passed.READS : Passed.UNPARSED);
      return Edit.replacement("");
    } else if (isFirst && isOk) {
      succeeded(packet, demotion);
      return null;
    }
    return demotion == null ? null : onReplica(message.text().substring(HEADER), demotion);
  }

  /** Reads the id of a prepared statement, or the number of affected rows. */
  private void succeeded(ByteBuffer packet, @Nullable Effects demotion) {
    if (length(packet) == PREPARED_LENGTH) {
      if (preparing != Query.OTHER) {
        prepared.put(littleEndian(packet, HEADER + 1), preparing);
      }
    } else if (demotion != null && at(packet, HEADER + 1) != 0) {
      demotion.passed(Passed.WRITES);
    }
  }

  /** Edits an error, or a row with the role, whose statement may have been prepared earlier. */
  private @Nullable Edit onReplica(String payload, Effects demotion) {
    String edited;
    if (payload.charAt(0) == ERROR && payload.contains("'" + MARKER + "'")) {
      hidesNext = true;
      return Edit.replacement("");
    } else if (payload.startsWith(READ_ONLY_TRANSACTION)) {
      edited = READ_ONLY_SERVER;
    } else if (executing == Query.ROLE && payload.equals(ZERO)) {
      edited = ONE;
    } else if (executing == Query.ROLE && MysqlText.SHOWN_ROLE.matcher(payload).matches()) {
      edited = payload.replace("\3OFF", "\2ON");
    } else {
      return null;
    }
    demotion.count();
    return Edit.replacement(packet(responseSequence, edited));
  }

  @Override
  public @Nullable Passed opacity() {
    return opacity;
  }
}

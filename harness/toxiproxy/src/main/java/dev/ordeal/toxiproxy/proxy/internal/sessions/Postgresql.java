package dev.ordeal.toxiproxy.proxy.internal.sessions;

import static dev.ordeal.toxiproxy.proxy.internal.sessions.MessageStream.FOREIGN;
import static dev.ordeal.toxiproxy.proxy.internal.sessions.MessageStream.INCOMPLETE;

import dev.ordeal.toxiproxy.internal.model.Passed;
import dev.ordeal.toxiproxy.proxy.internal.sessions.MessageStream.Edit;
import dev.ordeal.toxiproxy.proxy.internal.sessions.MessageStream.Message;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A PostgreSQL session. Before each transaction of a demoted session, the proxy makes the session
 * read-only and hides the response, so that the server itself rejects writes with SQLSTATE 25006.
 */
final class Postgresql implements Protocol {
  private static final int CANCEL_REQUEST = 80_877_102;
  private static final int SSL_REQUEST = 80_877_103;
  private static final int GSS_REQUEST = 80_877_104;
  private static final int MAJOR_VERSION = 3;
  private static final int HEADER = 5;

  /** A named statement, because a simple query would destroy the client's unnamed one. */
  private static final String SET_READ_ONLY =
      message('P', "ordeal\0SET default_transaction_read_only = on\0\0\0")
          + message('B', "ordeal\0ordeal\0\0\0\0\0\0\0")
          + message('E', "ordeal\0\0\0\0\0")
          + message('C', "Sordeal\0");

  private static final Pattern ROLE =
      Pattern.compile("(?i)(from\\s+)?(?:pg_catalog\\.)?pg_is_in_recovery\\s*\\(\\s*\\)");

  /** The server itself reports the role in this setting. */
  private static final Pattern MODE =
      Pattern.compile(
          "(?i)(?:show\\s+|current_setting\\s*\\(\\s*')(?:default_)?transaction_read_only");

  private static final Pattern WRITE_TAG = Pattern.compile("INSERT|UPDATE|DELETE|MERGE");
  private static final String READ_ONLY_TRANSACTION = "\0C25006\0";

  /** The named statements that check the role. */
  private final Set<String> roleChecks = new HashSet<>();

  /** The edited Parse messages of the named statements that were prepared before the demotion. */
  private final Map<String, String> stale = new HashMap<>();

  private boolean isStarted;
  private boolean awaitsEncryptionResponse;
  private boolean isOpaque;

  /** The ReadyForQuery messages that the client awaits. */
  private int awaited = 1;

  private boolean isWithinBatch;
  private boolean isWithinTransaction;
  private boolean hidesResponse;
  private boolean isReadOnly;
  private boolean checksRole;

  private static String message(char type, String body) {
    byte[] length = ByteBuffer.allocate(Integer.BYTES).putInt(body.length() + 4).array();
    return type + new String(length, StandardCharsets.ISO_8859_1) + body;
  }

  @Override
  public long requestLength(ByteBuffer buffer) {
    if (isStarted || isOpaque) {
      return typedLength(buffer);
    } else if (buffer.remaining() < 8) {
      return INCOMPLETE;
    }
    int code = buffer.getInt(4);
    boolean isKnown =
        code == CANCEL_REQUEST
            || code == SSL_REQUEST
            || code == GSS_REQUEST
            || code >> 16 == MAJOR_VERSION;
    return isKnown && buffer.getInt(0) >= 8 ? buffer.getInt(0) : FOREIGN;
  }

  @Override
  public long responseLength(ByteBuffer buffer) {
    return awaitsEncryptionResponse ? 1 : isStarted ? typedLength(buffer) : FOREIGN;
  }

  private long typedLength(ByteBuffer buffer) {
    if (isOpaque) {
      return FOREIGN;
    } else if (buffer.remaining() < HEADER) {
      return INCOMPLETE;
    }
    return buffer.getInt(1) < 4 ? FOREIGN : buffer.getInt(1) + 1L;
  }

  @Override
  public @Nullable Edit request(Message message, @Nullable Effects demotion) {
    if (!isStarted) {
      isStarted = message.start().getInt(4) >> 16 == MAJOR_VERSION;
      awaitsEncryptionResponse = !isStarted;
      return null;
    }
    char type = (char) message.start().get(0);
    boolean beginsTransaction = awaited == 0 && !isWithinBatch && !isWithinTransaction;
    if ("QSF".indexOf(type) >= 0) {
      awaited++;
      isWithinBatch = false;
    } else if ("PBEDCH".indexOf(type) >= 0) {
      isWithinBatch = true;
    } else {
      return null;
    }
    // A statement that this message closes or replaces must not be prepared again.
    String edited = message.isWhole() ? statement(type, message, demotion) : null;
    if (demotion == null) {
      return null;
    }
    hidesResponse |= beginsTransaction;
    String before = beginsTransaction ? demotion() : "";
    return edited == null ? new Edit(before, true) : Edit.replacement(before + edited);
  }

  /**
   * Returns the messages that make the session read-only, and prepare its stale statements again.
   */
  private String demotion() {
    var messages = new StringBuilder(SET_READ_ONLY);
    stale.forEach((name, parse) -> messages.append(message('C', "S" + name + "\0")).append(parse));
    stale.clear();
    return messages + message('S', "");
  }

  /** Follows the statements, and returns what a demoted session sends for one, if that differs. */
  private @Nullable String statement(char type, Message message, @Nullable Effects demotion) {
    boolean isNamed =
        type == 'P' && message.start().remaining() > HEADER && message.start().get(HEADER) != 0;
    if (demotion == null && !isNamed && type != 'C') {
      return null;
    }
    String body = message.text().substring(HEADER);
    String[] names = (body + "\0").split("\0", 3);
    if (isNamed) {
      forget(names[0]);
    }
    if (type == 'C' && body.startsWith("S")) {
      forget(names[0].substring(1));
    } else if (type == 'B' && demotion != null) {
      checksRole |= roleChecks.contains(names[1]);
    } else if ((type == 'Q' || type == 'P') && !SqlText.mayCarryData(body)) {
      boolean isCheck = ROLE.matcher(body).find() || MODE.matcher(body).find();
      String edited = SqlText.withoutReadWrite(inRecovery(body));
      checksRole |= isCheck && demotion != null;
      if (isNamed && isCheck) {
        roleChecks.add(names[0]);
      }
      if (isNamed && demotion == null && !edited.equals(body)) {
        stale.put(names[0], message(type, edited));
      }
      return message(type, edited);
    }
    return null;
  }

  private void forget(String name) {
    roleChecks.remove(name);
    stale.remove(name);
  }

  /** Pools detect a demoted primary with this function. */
  private static String inRecovery(String sql) {
    return ROLE.matcher(sql)
        .replaceAll(call ->
            call.group(1) == null
                ? "(SELECT true AS pg_is_in_recovery)"
                : "FROM bool(1) AS pg_is_in_recovery");
  }

  @Override
  public @Nullable Edit response(Message message, @Nullable Effects demotion) {
    char type = (char) message.start().get(0);
    if (awaitsEncryptionResponse) {
      awaitsEncryptionResponse = false;
      isOpaque = type != 'N';
      return null;
    } else if (hidesResponse) {
      isReadOnly = type == 'C' || (isReadOnly && type != 'E');
      hidesResponse = type != 'Z';
      // Notifications and changed parameters may arrive at any time.
      return type == 'A' || type == 'S' ? null : Edit.replacement("");
    } else if (type == 'Z' && message.start().remaining() > HEADER) {
      awaited--;
      isWithinTransaction = message.start().get(HEADER) != 'I';
      checksRole &= awaited > 0;
    } else if (type == 'C' && !stale.isEmpty() && message.text().endsWith(" ALL\0")) {
      // DISCARD ALL or DEALLOCATE ALL has closed the statements.
      stale.clear();
    } else if (demotion != null) {
      report(type, message, demotion);
    }
    return null;
  }

  private void report(char type, Message response, Effects demotion) {
    if (type == 'C' && WRITE_TAG.matcher(response.text()).find()) {
      demotion.passed(Passed.WRITES);
    } else if (isReadOnly && type == 'C') {
      demotion.passed(Passed.READS);
    } else if (isReadOnly
        && ((checksRole && (type == 'D' || type == 'E'))
            || (type == 'E' && response.text().contains(READ_ONLY_TRANSACTION)))) {
      checksRole = false;
      demotion.count();
    }
  }

  @Override
  public @Nullable Passed opacity() {
    return isOpaque ? Passed.ENCRYPTED : null;
  }
}

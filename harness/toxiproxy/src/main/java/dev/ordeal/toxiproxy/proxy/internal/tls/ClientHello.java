package dev.ordeal.toxiproxy.proxy.internal.tls;

import dev.ordeal.toxiproxy.proxy.internal.ByteQueue;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;

/**
 * What a TLS client asks of the server (RFC 8446, section 4.1.2). An {@code SSLEngine} reveals this
 * only when it must respond, whereas the proxy has to ask the real server first.
 *
 * @param protocols the application protocols that it offers (ALPN)
 * @param serverNames the name of the server that it expects (SNI), if any
 */
public record ClientHello(List<String> protocols, List<SNIServerName> serverNames) {
  static final ClientHello EMPTY = new ClientHello(List.of(), List.of());

  private static final byte HANDSHAKE_RECORD = 22;
  private static final byte MAJOR_VERSION = 3;
  private static final int TYPE_AND_VERSION_BYTES = 3;
  private static final int VERSION_AND_RANDOM_BYTES = 34;
  private static final int MAX_BYTES = 1 << 16;
  private static final int SNI = 0;
  private static final int ALPN = 16;

  /** Returns whether the first bytes of a connection begin a TLS handshake. */
  public static boolean begins(ByteBuffer first) {
    return first.get(first.position()) == HANDSHAKE_RECORD
        && (first.remaining() == 1 || first.get(first.position() + 1) == MAJOR_VERSION);
  }

  /**
   * Reads the first bytes of a connection, and returns empty if the message is incomplete. A
   * malformed message asks for nothing; the TLS engine rejects it later.
   */
  public static Optional<ClientHello> parse(ByteBuffer records) {
    var message = new ByteQueue();
    try {
      while (records.position() < MAX_BYTES) {
        take(records, TYPE_AND_VERSION_BYTES);
        message.add(vector(records, 2));
        ByteBuffer all = message.content().slice();
        if (all.limit() >= Integer.BYTES
            && all.limit() >= Integer.BYTES + (all.getInt() & 0xffffff)) {
          return Optional.of(of(all));
        }
      }
      return Optional.of(EMPTY);
    } catch (BufferUnderflowException incomplete) {
      return Optional.empty();
    }
  }

  private static ClientHello of(ByteBuffer body) {
    var hello = new ClientHello(new ArrayList<>(), new ArrayList<>());
    try {
      take(body, VERSION_AND_RANDOM_BYTES);
      vector(body, 1); // the session id
      vector(body, 2); // the cipher suites
      vector(body, 1); // the compression methods
      for (ByteBuffer extensions = vector(body, 2); extensions.hasRemaining(); ) {
        hello.add(extensions.getShort(), vector(extensions, 2));
      }
      return hello;
    } catch (BufferUnderflowException | IllegalArgumentException malformed) {
      return EMPTY;
    }
  }

  private void add(int extension, ByteBuffer content) {
    if (extension == ALPN) {
      for (ByteBuffer names = vector(content, 2); names.hasRemaining(); ) {
        Optional.of(text(vector(names, 1)))
            .filter(name -> !name.isEmpty())
            .ifPresent(protocols::add);
      }
    } else if (extension == SNI && serverNames.isEmpty()) {
      ByteBuffer names = vector(content, 2);
      take(names, 1); // the type of the name
      serverNames.add(new SNIHostName(text(vector(names, 2))));
    }
  }

  private static String text(ByteBuffer bytes) {
    return StandardCharsets.ISO_8859_1.decode(bytes).toString();
  }

  /** Removes a length of one or two bytes and then that many bytes, which it returns. */
  private static ByteBuffer vector(ByteBuffer from, int lengthBytes) {
    return take(from, lengthBytes == 1 ? from.get() & 0xff : from.getShort() & 0xffff);
  }

  private static ByteBuffer take(ByteBuffer from, int count) {
    byte[] bytes = new byte[count];
    from.get(bytes);
    return ByteBuffer.wrap(bytes);
  }
}

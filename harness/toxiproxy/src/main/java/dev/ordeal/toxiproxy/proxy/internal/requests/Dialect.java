package dev.ordeal.toxiproxy.proxy.internal.requests;

import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Wait;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Reads one connection in one protocol. It must report a request no later than at the read that
 * completes it, so that the server cannot have acted on it. It may throw on malformed data.
 */
abstract class Dialect {
  /** The responses of older requests are not recognised. */
  private static final int MOST_AWAITED = 4096;

  /** The position in one direction of the connection. */
  static final class Cursor {
    private final List<Boundary> found = new ArrayList<>();
    private long marked = -1;

    /** The offset of the current read. */
    long read;

    /** The offset of the current message. */
    long message;

    /** Makes the current message a part of the next request or response that is reported. */
    void mark() {
      marked = marked < 0 ? message : marked;
    }

    void unmark() {
      marked = -1;
    }

    void report(List<Call> calls) {
      mark();
      calls.forEach(call -> found.add(new Boundary((int) Math.max(0, marked - read), call)));
      unmark();
    }

    List<Boundary> endRead(int length) {
      read += length;
      var all = List.copyOf(found);
      found.clear();
      return all;
    }
  }

  final Cursor client = new Cursor();
  final Cursor server = new Cursor();
  private final Map<Object, List<Call>> awaited = new LinkedHashMap<>();
  private final String protocol;
  private long sent;
  private long responded;

  Dialect(String protocol) {
    this.protocol = protocol;
  }

  final String protocol() {
    return protocol;
  }

  /** Reads the client's bytes, and returns whether they belong to the protocol. */
  abstract boolean fromClient(ByteBuffer bytes);

  /** Reads the server's bytes, and returns whether they belong to the protocol. */
  abstract boolean fromServer(ByteBuffer bytes);

  /** Returns how the client waits once the connection cannot be read any more. */
  Wait whenOpaque() {
    return Wait.UNKNOWN;
  }

  /** Reports a request of a protocol whose responses keep their order. */
  final void send(Call call) {
    client.report(List.of(call));
    if (call.waiting() != Wait.NONE) {
      expect(List.of(call));
    }
  }

  /** Reports a request whose response repeats a key. */
  final void send(Call call, Object key) {
    client.report(List.of(call));
    if (call.waiting() != Wait.NONE) {
      expect(List.of(call), key);
    }
  }

  /** Expects one response, in order, for requests that were reported. */
  final void expect(List<Call> calls) {
    expect(calls, sent++);
  }

  private void expect(List<Call> calls, Object key) {
    awaited.putIfAbsent(key, calls);
    if (awaited.size() > MOST_AWAITED) {
      awaited.remove(awaited.keySet().iterator().next());
    }
  }

  /** Reports the response to the oldest request. */
  final void respond() {
    respond(responded < sent ? responded++ : -1L);
  }

  final void respond(Object key) {
    server.report(Objects.requireNonNullElse(awaited.remove(key), List.of()));
  }

  /** Returns the oldest request that awaits its response. */
  final Optional<Call> oldest() {
    return awaited.values().stream().flatMap(List::stream).findFirst();
  }

  /** Returns some bytes, as far as they exist, with one character for each. */
  static String text(ByteBuffer bytes, int from, int most) {
    var copy = new byte[Math.min(most, bytes.limit() - from)];
    bytes.get(from, copy);
    return new String(copy, StandardCharsets.ISO_8859_1);
  }
}

package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.proxy.internal.http2.Frame;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * Learns which gRPC methods of one proxy are unary, because a request does not show it. A streaming
 * call needs no deadline, and keep-alive pings cannot detect that a single stream has gone silent.
 */
final class GrpcMethods {
  private enum Type {
    UNKNOWN,
    UNARY,
    STREAMING
  }

  /** The methods that were called without a deadline, by path. */
  private final Map<String, Type> types = new HashMap<>();

  /** Begins to follow a call that has no deadline. */
  Call follow(String path) {
    types.putIfAbsent(path, Type.UNKNOWN);
    return new Call(path);
  }

  /** Returns whether any call without a deadline may have been a streaming call. */
  boolean mayHaveStreams() {
    return types.values().stream().anyMatch(type -> type != Type.UNARY);
  }

  /** One call without a deadline. */
  final class Call {
    private final String path;
    private final MessageCount requests = new MessageCount();
    private final MessageCount responses = new MessageCount();

    private Call(String path) {
      this.path = path;
    }

    /** Returns false only if the method has succeeded, and never had a second message. */
    boolean mayStream() {
      return types.get(path) != Type.UNARY;
    }

    void fromClient(Frame frame) {
      count(requests, frame);
    }

    void fromServer(Frame frame) {
      count(responses, frame);
      if (frame.field("grpc-status").equals("0") && requests.count == 1 && responses.count == 1) {
        types.replace(path, Type.UNKNOWN, Type.UNARY);
      }
    }

    private void count(MessageCount messages, Frame frame) {
      messages.add(frame.data());
      if (messages.count > 1) {
        types.put(path, Type.STREAMING);
      }
    }
  }

  /** Counts messages, each of which begins with a flag byte and four bytes of length. */
  private static final class MessageCount {
    private static final int PREFIX_BYTES = 5;

    private long count;
    private int prefixRead;
    private long unread;

    void add(ByteBuffer data) {
      while (data.hasRemaining()) {
        if (prefixRead == PREFIX_BYTES) {
          int skipped = (int) Math.min(unread, data.remaining());
          data.position(data.position() + skipped);
          unread -= skipped;
        } else if (prefixRead++ == 0) {
          data.get();
          count++;
        } else {
          unread = (unread << Byte.SIZE) | (data.get() & 0xff);
        }
        if (prefixRead == PREFIX_BYTES && unread == 0) {
          prefixRead = 0;
        }
      }
    }
  }
}

package dev.ordeal.toxiproxy.proxy.internal.http2;

import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.List;

/** The header compression (RFC 7541) of one direction of a connection. */
public interface Hpack {
  /** A header field. Each character stands for one byte. */
  record Field(String name, String value) {}

  /** Decodes the sender's next header block. No block may be skipped. */
  List<Field> decode(ByteBuffer block) throws ProtocolException;

  /**
   * Encodes a header block for the receiver. The first one empties the receiver's dynamic table, so
   * none of the sender's own blocks may follow.
   */
  ByteBuffer encode(List<Field> fields);
}

package dev.ordeal.toxiproxy.proxy.internal.http2;

import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.hc.core5.http2.hpack.HPackDecoder;
import org.apache.hc.core5.http2.hpack.HPackEncoder;
import org.apache.hc.core5.http2.hpack.HPackException;
import org.apache.hc.core5.util.ByteArrayBuffer;

/** HPACK by Apache HttpCore. Only the {@link HpackLoader} can load this class. */
public final class HttpCoreHpack implements Hpack {
  private static final int INITIAL_TABLE_BYTES = 4096;

  /** The real receiver enforces its own, lower limits. */
  private static final int MAX_BYTES = 4 << 20;

  // With this charset, HttpCore maps each byte to one character, including those above 127.
  private final HPackDecoder decoder =
      new HPackDecoder(INITIAL_TABLE_BYTES, StandardCharsets.US_ASCII);

  // With US-ASCII, the encoder replaces control characters, including bytes of UTF-8 text, by '?'.
  private final HPackEncoder encoder =
      new HPackEncoder(INITIAL_TABLE_BYTES, StandardCharsets.ISO_8859_1);

  public HttpCoreHpack() {
    decoder.setMaxTableSize(MAX_BYTES);
    decoder.setMaxListSize(MAX_BYTES);
    // An empty table is within every limit that the receiver may announce.
    encoder.setMaxTableSize(0);
  }

  @Override
  public List<Field> decode(ByteBuffer block) throws ProtocolException {
    try {
      return decoder.decodeHeaders(block).stream()
          .map(header -> new Field(header.getName(), header.getValue()))
          .toList();
    } catch (HPackException | IllegalArgumentException malformed) {
      throw new ProtocolException("malformed header block: " + malformed.getMessage());
    }
  }

  @Override
  public ByteBuffer encode(List<Field> fields) {
    var block = new ByteArrayBuffer(256);
    try {
      for (Field field : fields) {
        encoder.encodeHeader(block, field.name(), field.value(), /* sensitive= */ true);
      }
    } catch (CharacterCodingException impossible) {
      throw new IllegalStateException(impossible);
    }
    return ByteBuffer.wrap(block.toByteArray());
  }
}

package dev.ordeal.history.formats;

import dev.ordeal.history.MalformedHistoryException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.zip.GZIPInputStream;

/**
 * Decodes the bytes of a file, which may be compressed with gzip. The encoding is UTF-8, unless a
 * byte order mark specifies another or every second byte is zero, which indicates UTF-16. The mark
 * is removed.
 *
 * <p>Other encodings cannot be detected reliably. They are rejected with a message that names the
 * line and the first invalid byte.
 */
final class DecodedText extends Reader {
  /** The number of bytes that are read at a time. */
  static final int BLOCK = 1 << 16;

  /** The number of leading bytes from which the encoding is detected. */
  private static final int HEAD = 64;

  /** The position of "ustar" in a tar archive. */
  private static final int TAR_MAGIC = 257;

  private final InputStream in;
  private final Charset charset;
  private final CharsetDecoder decoder;
  private final ByteBuffer bytes = ByteBuffer.allocate(BLOCK);
  private boolean ended;
  private boolean flushed;
  private int line = 1;

  private DecodedText(InputStream in) throws IOException {
    this.in = in;
    bytes.limit(in.readNBytes(bytes.array(), 0, BLOCK));
    ended = bytes.limit() < BLOCK;
    charset = charset();
    decoder = charset.newDecoder();
  }

  /** Reads the first block of a stream. Closing the result does not close the stream. */
  static DecodedText of(InputStream in) throws IOException {
    var text = new DecodedText(in);
    if (text.begins(0x1f, 0x8b)) {
      text = new DecodedText(new GZIPInputStream(text.unread(), BLOCK));
    }
    text.refusePacked();
    return text;
  }

  /** Returns the text of the first block without consuming it. */
  String head() {
    return charset.decode(bytes.duplicate()).toString();
  }

  /** Returns the text as UTF-8, without decoding it if it is UTF-8 already. */
  InputStream utf8() {
    return charset.equals(StandardCharsets.UTF_8) ? unread() : new Utf8Bytes(this);
  }

  private InputStream unread() {
    return new FilterInputStream(in) {
      @Override
      public int read(byte[] into, int from, int length) throws IOException {
        if (!bytes.hasRemaining()) {
          return ended ? -1 : super.read(into, from, length);
        }
        int count = Math.min(length, bytes.remaining());
        bytes.get(into, from, count);
        return count;
      }

      @Override
      public int read() throws IOException {
        return bytes.hasRemaining() ? bytes.get() & 0xff : ended ? -1 : super.read();
      }

      /** Makes a gzip stream try to read another member, even from a pipe that is empty now. */
      @Override
      public int available() {
        return 1;
      }
    };
  }

  private int at(int index) {
    return index < bytes.limit() ? bytes.get(index) & 0xff : -1;
  }

  private boolean begins(int... head) {
    for (int i = 0; i < head.length; i++) {
      if (at(i) != head[i]) {
        return false;
      }
    }
    return true;
  }

  private void refusePacked() {
    if (begins('J', 'E', 'P', 'S', 'E', 'N')) {
      throw new MalformedHistoryException(
          "this is Jepsen's binary test file: use the history.edn or history.txt next to it");
    }
    if (begins(0x1f, 0x8b) || begins('P', 'K', 3, 4) || isTar()) {
      throw new MalformedHistoryException(
          "this is an archive or a workbook: extract the history, or save the sheet as CSV");
    }
  }

  private boolean isTar() {
    return at(TAR_MAGIC - 1) == 0 && at(TAR_MAGIC) == 'u' && at(TAR_MAGIC + 1) == 's';
  }

  private Charset charset() {
    if (begins(0xff, 0xfe, 0, 0) || begins(0, 0, 0xfe, 0xff)) {
      bytes.position(4);
      return Charset.forName(at(0) == 0 ? "UTF-32BE" : "UTF-32LE");
    }
    if (begins(0xff, 0xfe) || begins(0xfe, 0xff)) {
      bytes.position(2);
      return at(0) == 0xff ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_16BE;
    }
    if (begins(0xef, 0xbb, 0xbf)) {
      bytes.position(3);
      return StandardCharsets.UTF_8;
    }
    if (hasZeros(1)) {
      return StandardCharsets.UTF_16LE;
    }
    return hasZeros(0) ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8;
  }

  /** Returns whether every second leading byte is zero, as for ASCII text in UTF-16. */
  private boolean hasZeros(int from) {
    int end = Math.min(bytes.limit(), HEAD) & ~1;
    for (int at = 0; at < end; at++) {
      if (at(at) == 0 != (at % 2 == from)) {
        return false;
      }
    }
    return end > 0;
  }

  @Override
  public int read(char[] into, int from, int length) throws IOException {
    CharBuffer out = CharBuffer.wrap(into, from, length).slice();
    while (out.position() == 0 && !flushed) {
      CoderResult result = decoder.decode(bytes, out, ended);
      if (result.isError()) {
        throw wrong(out);
      }
      if (result.isUnderflow()) {
        more(out);
      }
    }
    int read = out.position();
    countLines(into, from, read);
    return read == 0 && flushed ? -1 : read;
  }

  private void more(CharBuffer out) throws IOException {
    if (ended) {
      flushed = decoder.flush(out).isUnderflow();
      return;
    }
    bytes.compact();
    int read = in.read(bytes.array(), bytes.position(), bytes.remaining());
    ended = read < 0;
    bytes.position(bytes.position() + Math.max(0, read)).flip();
  }

  private void countLines(char[] chars, int from, int length) {
    for (int at = from; at < from + length; at++) {
      if (chars[at] == '\n') {
        line++;
      }
    }
  }

  private MalformedHistoryException wrong(CharBuffer out) {
    int read = out.position();
    countLines(out.array(), out.arrayOffset(), read);
    return invalidByte(line, charset, bytes.get(bytes.position()) & 0xff);
  }

  static MalformedHistoryException invalidByte(int line, Charset charset, int invalid) {
    return new MalformedHistoryException(
        String.format(
            Locale.ROOT,
            "line %d: the text is not %s: byte 0x%02x is invalid. Save the file as UTF-8",
            line,
            charset.name().toUpperCase(Locale.ROOT),
            invalid));
  }

  @Override
  public void close() {
    // The caller closes the stream.
  }
}

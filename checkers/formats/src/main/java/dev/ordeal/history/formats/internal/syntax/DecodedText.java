package dev.ordeal.history.formats.internal.syntax;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.history.MalformedHistoryException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.nio.charset.Charset;
import java.util.stream.IntStream;

/**
 * The text of a file, which may be compressed with gzip. Its encoding is UTF-8, unless a byte order
 * mark specifies another or every second byte is zero, which indicates UTF-16. Other encodings
 * cannot be detected reliably.
 *
 * @param utf8 the text without the mark. If the file is UTF-8, it has not been validated yet
 * @param head the beginning of the text
 */
public record DecodedText(InputStream utf8, String head) {
  /** The number of bytes that are read at a time. */
  static final int BLOCK = 1 << 16;

  /** The number of leading bytes from which the encoding is detected. */
  private static final int HEAD = 64;

  /** The position of the zero before "ustar" in a tar archive. */
  private static final int TAR_MAGIC = 256;

  private static final String GZIP = "\037\213";

  /** Reads the first block of a stream. Does not close the stream. */
  public static DecodedText of(InputStream in) throws IOException {
    return of(in, true);
  }

  private static DecodedText of(InputStream in, boolean mayBeCompressed) throws IOException {
    var all = new PushbackInputStream(in, BLOCK);
    byte[] block = in.readNBytes(BLOCK);
    all.unread(block);
    String bytes = new String(block, ISO_8859_1);
    if (bytes.startsWith(GZIP) && mayBeCompressed) {
      return of(WholeGzipStream.of(all), false);
    } else if (bytes.startsWith("JEPSEN")) {
      throw new MalformedHistoryException(
          "this is Jepsen's binary test file: use the history.edn or history.txt next to it");
    } else if (bytes.startsWith(GZIP)
        || bytes.startsWith("PK\3\4")
        || bytes.startsWith("\0ustar", TAR_MAGIC)) {
      throw new MalformedHistoryException(
          "this is an archive or a workbook: extract the history, or save the sheet as CSV");
    }
    Charset charset = charset(bytes);
    String mark = new String("\ufeff".getBytes(charset), ISO_8859_1);
    int from = bytes.startsWith(mark) ? mark.length() : 0;
    all.skipNBytes(from);
    return new DecodedText(
        charset.equals(UTF_8)
            ? all
            : new Utf8Bytes(new InputStreamReader(all, charset.newDecoder())),
        new String(block, from, block.length - from, charset));
  }

  private static Charset charset(String bytes) {
    if (bytes.startsWith("\377\376\0\0") || bytes.startsWith("\0\0\376\377")) {
      return Charset.forName(bytes.charAt(0) == 0 ? "UTF-32BE" : "UTF-32LE");
    } else if (bytes.startsWith("\377\376") || hasZeros(bytes, 1)) {
      return UTF_16LE;
    }
    return bytes.startsWith("\376\377") || hasZeros(bytes, 0) ? UTF_16BE : UTF_8;
  }

  /** Returns whether every second leading byte is zero, as for ASCII text in UTF-16. */
  private static boolean hasZeros(String bytes, int from) {
    int end = Math.min(bytes.length(), HEAD) & ~1;
    return end > 0
        && IntStream.range(0, end).allMatch(at -> (bytes.charAt(at) == 0) == (at % 2 == from));
  }
}

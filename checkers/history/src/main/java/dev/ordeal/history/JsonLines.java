package dev.ordeal.history;

import dev.ordeal.history.internal.JsonLineEncoder;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Reads and writes histories as JSON Lines, with one object per op. Stored runs use this format.
 *
 * <pre>
 * {"index":7,"time":4012000000,"process":3,"type":"ok","f":"acquire","value":{"token":17}}
 * </pre>
 *
 * Times are in nanoseconds, process -1 is the nemesis, and a null value or error is omitted. A
 * stored run may have a long result as a {@code delta} from the previous one, which this class
 * reads but never writes. The input may be untrusted, so parsing is strict and bounded by {@link
 * Limits}.
 */
public final class JsonLines {

  private JsonLines() {}

  /**
   * The size limits beyond which a reader rejects its input.
   *
   * @param lineBytes the maximum length of a line, in bytes
   * @param ops the maximum number of ops
   */
  public record Limits(int lineBytes, int ops) {

    /**
     * Returns the default limits: 16 MiB per line and 50 million ops. Nesting is always limited to
     * {@link PlainData#MAX_DEPTH}.
     */
    public static Limits standard() {
      return new Limits(16 << 20, 50_000_000);
    }
  }

  /** How to handle a last line that was truncated while it was being written. */
  public enum TornLine {
    /** Reject the input, as for any other malformed line. */
    REFUSE,
    /**
     * Skip the truncated line and report it. The history file of a killed run may end with such a
     * line.
     */
    LEAVE_OUT
  }

  /**
   * The result of reading a history.
   *
   * @param history the ops of all complete lines; operations without a completion stay pending
   * @param torn a sentence about the truncated last line, if one was skipped
   */
  public record Reading(History history, Optional<String> torn) {}

  /** Returns one op as a line of JSON, including its line feed. */
  public static String encode(Op op) {
    ByteBuffer line = new JsonLineEncoder().encode(op);
    return StandardCharsets.UTF_8.decode(line).toString();
  }

  /** Writes a history with one op per line. Does not close the stream. */
  public static void write(History history, OutputStream out) throws IOException {
    var encoder = new JsonLineEncoder();
    for (Op op : history) {
      ByteBuffer line = encoder.encode(op);
      out.write(line.array(), line.arrayOffset(), line.limit());
    }
  }

  /**
   * Reads a history with the default limits, and rejects a truncated last line. Reads to the end of
   * the stream, but does not close it.
   *
   * @throws MalformedHistoryException if a line is not an op or the history is not well-formed; the
   *     message names the line
   */
  public static History read(InputStream in) throws IOException {
    return read(in, Limits.standard(), TornLine.REFUSE).history();
  }

  /**
   * Reads a history to the end of a stream. Does not close the stream.
   *
   * @throws MalformedHistoryException if a line is not an op, the history is not well-formed, or a
   *     limit is exceeded; the message names the line
   */
  public static Reading read(InputStream in, Limits limits, TornLine torn) throws IOException {
    return new JsonLineReader(in, limits, torn).read();
  }
}

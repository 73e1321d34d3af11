package dev.ordeal.history.formats.internal.syntax;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.PlainData;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Splits UTF-8 bytes into the tokens of EDN or JSON, counts lines, and limits the size of a value.
 * Plain ASCII tokens are read in place, and recurring ones are not allocated again. ANSI colour
 * sequences count as blanks. This class is mutable.
 */
final class EdnScanner {
  static final int END = -1;

  private static final int ESCAPE = 0x1b;

  /** A sign, the 19 digits of a long, and the byte after them. */
  private static final int NUMBER_BYTES = 21;

  private static final boolean[] ENDS_EDN_TOKEN = endsToken(false);
  private static final boolean[] ENDS_JSON_TOKEN = endsToken(true);

  private final InputStream in;
  private final int valueBytes;
  private final boolean[] endsToken;
  private final SharedStrings seen;
  private byte[] bytes;
  private int at;
  private int end;
  private boolean hasEnded;
  private int line = 1;

  /** The number of bytes before those in the buffer. */
  private long discarded;

  private long mark;

  /** How the error for an exceeded limit names the text between two marks. */
  private final String limited;

  /** Creates a scanner that rejects more than {@code valueBytes} bytes between two marks. */
  EdnScanner(InputStream in, int valueBytes, boolean isJson, int bufferBytes) {
    this(in, "a value", valueBytes, isJson, bufferBytes);
  }

  private EdnScanner(
      InputStream in, String limited, int valueBytes, boolean isJson, int bufferBytes) {
    this.in = in;
    this.limited = limited;
    this.valueBytes = valueBytes;
    endsToken = isJson ? ENDS_JSON_TOKEN : ENDS_EDN_TOKEN;
    bytes = new byte[bufferBytes];
    seen = new SharedStrings(bufferBytes >> 4);
  }

  /** Returns a scanner for whole lines, each of which lies between two marks. */
  static EdnScanner ofLines(InputStream in, int lineBytes) {
    return new EdnScanner(in, "the line", lineBytes, false, DecodedText.BLOCK);
  }

  private static boolean[] endsToken(boolean isJson) {
    var ends = new boolean[0x80];
    for (int c = 0; c < ends.length; c++) {
      ends[c] = EdnAtoms.endsToken(c) || c == ESCAPE || (isJson && c == ':');
    }
    return ends;
  }

  /** Replaces the input by a text that begins in the given line of a file. */
  void restart(String text, int firstLine) {
    bytes = text.getBytes(UTF_8);
    at = 0;
    end = bytes.length;
    hasEnded = true;
    discarded = 0;
    mark = 0;
    line = firstLine;
  }

  /** Returns the line number of the next byte, from 1. */
  int line() {
    return line;
  }

  /** Checks the size of what was read since the last mark, and begins to count anew. */
  void mark() {
    checkSize();
    mark = position();
  }

  private void checkSize() {
    if (position() - mark > valueBytes) {
      throw wrong(limited + " exceeds the limit of " + valueBytes + " bytes");
    }
  }

  /** Returns the next byte without consuming it, or {@link #END}. */
  int peek() throws IOException {
    return at < end || has(1) ? bytes[at] & 0xff : END;
  }

  /** Returns the byte after the next without consuming it, or {@link #END}. */
  int peekSecond() throws IOException {
    return has(2) ? bytes[at + 1] & 0xff : END;
  }

  /** Consumes the byte that was peeked at, which is no line break. */
  void advance() {
    at++;
  }

  /** Returns whether this many bytes are left, which are then in the buffer. */
  private boolean has(int wanted) throws IOException {
    while (end - at < wanted && !hasEnded) {
      checkSize();
      System.arraycopy(bytes, at, bytes, 0, end - at);
      discarded += at;
      end -= at;
      at = 0;
      int read = in.read(bytes, end, bytes.length - end);
      hasEnded = read < 0;
      end += Math.max(0, read);
    }
    return end - at >= wanted;
  }

  /** Skips blanks and commas, and returns the next byte without consuming it. */
  int skipBlanks() throws IOException {
    while (at < end) {
      int c = bytes[at];
      if (c == ' ' || c == ',') {
        at++;
      } else if (c > ' ') {
        return c;
      } else if (c == '\n') {
        at++;
        line++;
      } else {
        break;
      }
    }
    return skipRareBlanks();
  }

  private int skipRareBlanks() throws IOException {
    for (int c = peek(); c != END; c = peek()) {
      if (c == ESCAPE) {
        skipColour();
      } else if (EdnAtoms.isBlank(peekCodePoint())) {
        nextCodePoint();
      } else {
        return c;
      }
    }
    return END;
  }

  /** Skips ESC, a bracket, numbers and a letter. */
  private void skipColour() throws IOException {
    at++;
    if (peek() == '[') {
      do {
        at++;
      } while (peek() >= ' ' && peek() < '@');
      at += peek() >= '@' && peek() < 0x80 ? 1 : 0;
    }
  }

  /**
   * Besides {@code ;}, accepts {@code #} before a blank, two slashes, and a Markdown code fence.
   */
  boolean beginsComment(int c) throws IOException {
    return switch (c) {
      case ';' -> true;
      case '/', '`' -> peekSecond() == c;
      case '#' -> peekSecond() == '!' || EdnAtoms.isBlank(peekSecond());
      default -> false;
    };
  }

  /** Reads up to the next line break. */
  String restOfLine() throws IOException {
    int from = at;
    while (at < end && bytes[at] >= 0 && bytes[at] != '\n' && bytes[at] != '\r') {
      at++;
    }
    var out = new StringBuilder(new String(bytes, from, at - from, UTF_8));
    while (peek() != '\n' && peek() != '\r' && peek() != END) {
      out.appendCodePoint(nextCodePoint());
    }
    return out.toString();
  }

  private int peekCodePoint() throws IOException {
    int c = peek();
    if (c < 0x80) {
      return c;
    }
    int length = length(c);
    String text = has(length) ? new String(bytes, at, length, UTF_8) : "";
    byte[] again = text.getBytes(UTF_8);
    if (text.isEmpty() || !Arrays.equals(again, 0, again.length, bytes, at, at + length)) {
      throw wrong(
          "the text is not UTF-8: byte 0x%02x is invalid. Save the file as UTF-8".formatted(c));
    }
    return text.codePointAt(0);
  }

  private static int length(int firstByte) {
    return firstByte < 0x80 ? 1 : firstByte < 0xe0 ? 2 : firstByte < 0xf0 ? 3 : 4;
  }

  /** Consumes a character, and returns it with any line ending as LF, or {@link #END}. */
  int nextCodePoint() throws IOException {
    int c = peekCodePoint();
    if (c == END) {
      return END;
    }
    at += length(peek());
    if (c != '\r' && c != '\n') {
      return c;
    }
    line++;
    if (c == '\r' && peek() == '\n') {
      at++;
    }
    return '\n';
  }

  /** Returns the number of bytes that have been consumed. */
  long position() {
    return discarded + at;
  }

  /** Returns the bytes that were consumed from a position on, unless the buffer has lost them. */
  byte @Nullable [] since(long position) {
    return position < discarded
        ? null
        : Arrays.copyOfRange(bytes, (int) (position - discarded), at);
  }

  /** Consumes and returns the successor of a spelling that is next in the buffer, if any is. */
  <T> @Nullable Spellings<T> consume(Spellings<T> last) {
    Spellings<T> next = last.find(bytes, at, end);
    at += next == null ? 0 : next.bytes.length;
    return next;
  }

  /** Consumes a record in the buffer that has a template, and stores its numbers in an array. */
  @Nullable Template consume(Spellings<Template> templates, long[] numbers) {
    byte[] all = bytes;
    int i = at;
    int count = 0;
    for (var part = templates.find(all, i, end); part != null; part = part.find(all, i, end)) {
      i += part.bytes.length;
      if (part.meaning != null) {
        at = i;
        return part.meaning;
      }
      int first = i;
      long number = 0;
      for (int digit; i < end && (digit = all[i] - '0') >= 0 && digit <= 9; i++) {
        number = 10 * number + digit;
      }
      if (i == first || i - first > 19 || number < 0) {
        break;
      }
      numbers[count++] = number;
    }
    return null;
  }

  /** Adds the next token to a tape if it is a plain long, and returns whether it was. */
  boolean readLong(Tape tape) throws IOException {
    if (end - at < NUMBER_BYTES) {
      has(NUMBER_BYTES);
    }
    byte[] all = bytes;
    int first = all[at] == '-' ? at + 1 : at;
    int limit = Math.min(end, first + 19);
    int i = first;
    long number = 0;
    for (int digit; i < limit && (digit = all[i] - '0') >= 0 && digit <= 9; i++) {
      number = 10 * number + digit;
    }
    if (i == first || number < 0 || (i < end && (all[i] < 0 || !endsToken[all[i]]))) {
      return false;
    }
    tape.addLong(first == at ? number : -number);
    at = i;
    return true;
  }

  /**
   * Adds the short natural numbers at the beginning of a list to a tape, and returns their count.
   * It stops before anything else, and at the end of the buffer.
   */
  int readLongs(Tape tape) {
    byte[] all = bytes;
    int count = 0;
    int begin = at;
    long number = 0;
    for (int i = at; i < end; i++) {
      int c = all[i];
      if (c >= '0' && c <= '9') {
        number = 10 * number + c - '0';
      } else if ((c != ' ' && c != ',' && c != ']') || i - begin > 18) {
        break;
      } else {
        if (i > begin) {
          tape.addLong(number);
          count++;
        }
        begin = c == ']' ? i : i + 1;
        number = 0;
        if (c == ']') {
          break;
        }
      }
    }
    at = begin;
    return count;
  }

  /** Reads characters up to the next blank, bracket, quote or comment. */
  String token() throws IOException {
    byte[] all = bytes;
    long hash = 0;
    for (int i = at, c; i < end && (c = all[i]) >= 0; i++) {
      if (endsToken[c]) {
        String token = seen.get(all, at, i, hash);
        at = i;
        return token;
      }
      hash = SharedStrings.BASE * hash + c;
    }
    return restOfToken(new StringBuilder());
  }

  /** Reads a token whose first two characters, a backslash and any other, cannot end it. */
  String characterLiteral() throws IOException {
    at++;
    var out = new StringBuilder("\\");
    return restOfToken(peek() == END ? out : out.appendCodePoint(nextCodePoint()));
  }

  private String restOfToken(StringBuilder out) throws IOException {
    for (int c = peekCodePoint(); c != END; c = peekCodePoint()) {
      if (c < 0x80 ? endsToken[c] : EdnAtoms.isBlank(c)) {
        break;
      }
      out.appendCodePoint(nextCodePoint());
    }
    return out.toString();
  }

  /** Reads a string, from its opening quote. */
  String string() throws IOException {
    byte[] all = bytes;
    int quote = all[at++];
    long hash = 0;
    for (int i = at, c; i < end && (c = all[i]) >= ' ' && c != '\\'; i++) {
      if (c == quote) {
        String string = seen.get(all, at, i, hash);
        at = i + 1;
        return string;
      }
      hash = SharedStrings.BASE * hash + c;
    }
    return restOfString(quote);
  }

  private String restOfString(int quote) throws IOException {
    int opened = line;
    var out = new StringBuilder();
    for (int c = peek(); c != quote; c = peek()) {
      if (c == END) {
        throw wrong(
            "the string that begins in line "
                + opened
                + " has no closing quote: is the file truncated?");
      } else if (c == ESCAPE) {
        skipColour();
      } else {
        out.appendCodePoint(c == '\\' ? escaped() : nextCodePoint());
      }
    }
    at++;
    return String.valueOf(PlainData.of(out.toString()));
  }

  private int escaped() throws IOException {
    at++;
    int c = nextCodePoint();
    return switch (c) {
      case '"', '\\', '/', '\'' -> c;
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'u' -> {
        var hex = new StringBuilder();
        while (hex.length() < 4 && peek() != '"' && peek() != END) {
          hex.appendCodePoint(nextCodePoint());
        }
        yield EdnAtoms.unicode(hex.toString(), line);
      }
      case END -> throw wrong("the text ends after a backslash: is the file truncated?");
      default -> throw wrong("\\" + Character.toString(c) + " is not a valid escape sequence");
    };
  }

  /** Returns the unread part of the text that {@link #restart} was given. */
  String rest() {
    return new String(bytes, at, end - at, UTF_8);
  }

  MalformedHistoryException wrong(String what) {
    return new MalformedHistoryException("line " + line + ": " + what);
  }
}

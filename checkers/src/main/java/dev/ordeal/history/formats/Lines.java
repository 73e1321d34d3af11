package dev.ordeal.history.formats;

import dev.ordeal.history.MalformedHistoryException;
import java.io.IOException;
import java.io.Reader;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the lines of a history file, counts them and limits their length. A line may end with LF,
 * CR or CRLF. ANSI colour sequences are removed.
 */
final class Lines {
  private static final Pattern COLOUR = Pattern.compile("\u001b(?:\\[[ -?]*+[@-~]?)?");

  private final Reader in;
  private final int lineChars;
  private final char[] block = new char[1 << 13];
  private int at;
  private int end;
  private boolean isAfterReturn;
  private int number;

  Lines(Reader in, int lineChars) {
    this.in = in;
    this.lineChars = lineChars;
  }

  /** Returns a text with LF as its line ending, and without colour sequences. */
  static String clean(String text) {
    return withoutColours(text).replace("\r\n", "\n").replace('\r', '\n');
  }

  private static String withoutColours(String text) {
    return text.indexOf('\u001b') < 0 ? text : COLOUR.matcher(text).replaceAll("");
  }

  /** Returns the number of the line that was read last, from 1. */
  int number() {
    return number;
  }

  /** Returns the next line without its terminator, or null at the end of the text. */
  @Nullable String next() throws IOException {
    if (isAfterReturn && hasMore() && block[at] == '\n') {
      at++;
    }
    isAfterReturn = false;
    if (!hasMore()) {
      return null;
    }
    number++;
    var line = new StringBuilder();
    while (hasMore()) {
      int from = at;
      while (at < end && block[at] != '\n' && block[at] != '\r') {
        at++;
      }
      if (line.append(block, from, at - from).length() > lineChars) {
        throw new MalformedHistoryException(
            "line " + number + " exceeds the limit of " + lineChars + " characters");
      }
      if (at < end) {
        isAfterReturn = block[at++] == '\r';
        break;
      }
    }
    return withoutColours(line.toString());
  }

  private boolean hasMore() throws IOException {
    if (at == end) {
      at = 0;
      end = Math.max(0, in.read(block));
    }
    return at < end;
  }
}

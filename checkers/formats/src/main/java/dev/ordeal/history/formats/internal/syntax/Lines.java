package dev.ordeal.history.formats.internal.syntax;

import dev.ordeal.history.JsonLines.Limits;
import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the lines of a history file in UTF-8, counts them and limits their length. A line may end
 * with LF, CR or CRLF. ANSI colour sequences are removed.
 */
public final class Lines {
  private static final Pattern COLOUR = Pattern.compile("\u001b(?:\\[[ -?]*+[@-~]?)?");

  /** Programs write files in blocks, so a smaller one was not cut off by their end. */
  private static final int PAGE = 4096;

  private final EdnScanner in;
  private int number;

  public Lines(InputStream in, Limits limits) {
    this.in = EdnScanner.ofLines(in, limits.lineBytes());
  }

  /** Returns a text with LF as its line ending, and without colour sequences. */
  public static String clean(String text) {
    return withoutColours(text).replace("\r\n", "\n").replace('\r', '\n');
  }

  private static String withoutColours(String text) {
    return text.indexOf('\u001b') < 0 ? text : COLOUR.matcher(text).replaceAll("");
  }

  /** Returns the number of the line that was read last, from 1. */
  public int number() {
    return number;
  }

  /** Returns the next line without its terminator, or null at the end of the text. */
  public @Nullable String next() throws IOException {
    if (in.peek() == EdnScanner.END) {
      return null;
    }
    number = in.line();
    in.mark();
    String line = in.restOfLine();
    in.mark();
    in.nextCodePoint();
    return withoutColours(line);
  }

  /** Returns whether the last line has no ending, and may have been written only in part. */
  public boolean mayBeTruncated(boolean looksPartial) {
    return in.line() == number && (looksPartial || in.position() >= PAGE);
  }
}

package dev.ordeal.history.formats;

import dev.ordeal.history.MalformedHistoryException;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the characters of an imported history file with a lookahead of two, counts lines, and
 * enforces size limits.
 *
 * <p>The size limit applies to each top-level value. A line may hold many such values, and may be
 * four times as long as the limit.
 *
 * <p>Line endings (LF, CR and CRLF) are normalised to LF, and ANSI colour sequences are removed.
 */
final class CharSource {
  static final int END = -1;
  private static final int FORMS_A_LINE = 4;
  private static final char ESCAPE = '\u001b';

  /** The state within an ANSI colour sequence, which consists of ESC, [, numbers and a letter. */
  private enum Colour {
    NONE,
    BEGUN,
    NUMBERS
  }

  private final Reader in;
  private final int formChars;
  private final char[] block = new char[1 << 13];
  private int at;
  private int end;
  private boolean ended;
  private boolean isAfterReturn;
  private Colour colour = Colour.NONE;
  private int line;
  private int sinceMark;
  private long sinceLine;

  /**
   * Creates a source whose first character is in the given line of a file. It rejects more than
   * {@code formChars} characters between two {@linkplain #mark marks}.
   */
  CharSource(Reader in, int formChars, int line) {
    this.in = in;
    this.line = line;
    this.formChars = formChars;
  }

  /** Returns a text with normalised line endings and without colour sequences. */
  static String clean(String text) {
    var source = new CharSource(new StringReader(text), text.length(), 1);
    try {
      return source.rest();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** Returns the line number of the next character, from 1. */
  int line() {
    return line;
  }

  /** Begins a new form, and resets the count towards the limit. */
  void mark() {
    sinceMark = 0;
  }

  /** Returns the next character without consuming it, or {@link #END}. */
  int peek() throws IOException {
    return hasRoom(1) ? block[at] : END;
  }

  /** Returns the character after the next without consuming it, or {@link #END}. */
  int peekSecond() throws IOException {
    return hasRoom(2) ? block[at + 1] : END;
  }

  /** Consumes and returns the next character, or {@link #END}. */
  int next() throws IOException {
    int c = peek();
    if (c == END) {
      return END;
    }
    at++;
    if (++sinceMark > formChars) {
      throw new MalformedHistoryException(
          "line " + line + ": a value exceeds the limit of " + formChars + " characters");
    }
    if (++sinceLine > (long) FORMS_A_LINE * formChars) {
      throw new MalformedHistoryException(
          "line "
              + line
              + " exceeds the limit of "
              + (sinceLine - 1)
              + " characters: write one op per line");
    }
    if (c == '\n') {
      line++;
      sinceLine = 0;
    }
    return c;
  }

  /** Returns the rest of the line without its terminator, or null at the end of the text. */
  @Nullable String nextLine() throws IOException {
    mark();
    if (peek() == END) {
      return null;
    }
    var text = new StringBuilder();
    for (int c = next(); c != '\n' && c != END; c = next()) {
      text.append((char) c);
    }
    return text.toString();
  }

  /** Returns the rest of the text. */
  String rest() throws IOException {
    var text = new StringBuilder();
    for (int c = next(); c != END; c = next()) {
      text.append((char) c);
    }
    return text.toString();
  }

  private boolean hasRoom(int wanted) throws IOException {
    while (end - at < wanted && !ended) {
      System.arraycopy(block, at, block, 0, end - at);
      end -= at;
      at = 0;
      int read = in.read(block, end, block.length - end);
      ended = read < 0;
      end = clean(end, end + Math.max(0, read));
    }
    return end - at >= wanted;
  }

  /** Normalises line endings and removes colours in a part of the block; returns the new end. */
  private int clean(int from, int to) {
    int kept = from;
    for (int i = from; i < to; i++) {
      char c = block[i];
      if (!isOfColour(c) && !(c == '\n' && isAfterReturn)) {
        block[kept++] = c == '\r' ? '\n' : c;
      }
      isAfterReturn = c == '\r';
    }
    return kept;
  }

  private boolean isOfColour(char c) {
    if (colour == Colour.NONE && c != ESCAPE) {
      return false;
    }
    boolean goesOn = colour == Colour.BEGUN ? c == '[' : c < '@';
    colour = c == ESCAPE ? Colour.BEGUN : goesOn ? Colour.NUMBERS : Colour.NONE;
    return true;
  }
}

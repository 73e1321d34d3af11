package dev.ordeal.nemesis.internal.text;

import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.internal.literals.Quotes;
import dev.ordeal.nemesis.internal.literals.TimeText;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.regex.Pattern;

/** Splits plan text into tokens, and creates syntax errors that show the position. */
final class PlanScanner {
  private static final BigDecimal MOST = BigDecimal.valueOf(Plan.FOREVER.toNanos());

  private static final Pattern TIME = Pattern.compile("(\\d{1,18}(?:\\.\\d{1,9})?)([a-z]*)");

  private static final String SIGNS = ",;:()[]=";
  private static final int AROUND = 40;

  private final String text;
  private int position;

  PlanScanner(String text) {
    this.text = text;
  }

  enum Kind {
    WORD,
    STRING,
    SIGN,
    END
  }

  /**
   * A token of plan text.
   *
   * @param text a word, a punctuation sign, or the content of a quoted string
   * @param at the index of its first character
   * @param end the index after its last character
   */
  record Token(Kind kind, String text, int at, int end) {
    boolean is(String wanted) {
      return kind != Kind.STRING && kind != Kind.END && text.equals(wanted);
    }

    /** Returns whether this token is a word or a string, and so can be a user-defined name. */
    boolean isText() {
      return kind == Kind.WORD || kind == Kind.STRING;
    }
  }

  Token peek() {
    return tokenAt(position);
  }

  /** Returns the token after the next one, without consuming anything. */
  Token second() {
    return tokenAt(peek().end);
  }

  Token take() {
    var token = peek();
    position = token.end;
    return token;
  }

  /** Consumes the next token if it is this word or sign, and returns whether it did. */
  boolean takeIf(String wanted) {
    if (!peek().is(wanted)) {
      return false;
    }
    take();
    return true;
  }

  /** Consumes these words and signs, or throws a syntax error. */
  void expect(String... wanted) {
    for (String one : wanted) {
      if (!takeIf(one)) {
        throw unexpected("'" + one + "'");
      }
    }
  }

  /** Consumes the rest of the line with its line break, and returns it without the break. */
  String takeLine() {
    int end = text.indexOf('\n', position);
    int stop = end < 0 ? text.length() : end;
    var line = text.substring(position, stop);
    position = end < 0 ? stop : end + 1;
    return line;
  }

  boolean isAtEnd() {
    return position >= text.length();
  }

  IllegalArgumentException unexpected(String wanted) {
    var found = peek();
    return failure(
        found.at,
        "expected "
            + wanted
            + ", but found "
            + (found.kind == Kind.END ? "the end of the text" : "'" + found.text + "'"));
  }

  /** Returns a syntax error that gives the position and shows the surrounding text. */
  IllegalArgumentException failure(int at, String what) {
    int from = Math.max(text.lastIndexOf('\n', Math.max(0, at - 1)) + 1, at - AROUND);
    int lineEnd = text.indexOf('\n', at);
    int to = Math.min(lineEnd < 0 ? text.length() : lineEnd, at + AROUND);
    return new PlanTextException(
        "cannot parse the plan at character %d: %s%n  %s%n  %s^"
            .formatted(
                at + 1, what, text.substring(from, Math.max(from, to)), " ".repeat(at - from)));
  }

  /** A syntax error whose message already contains the position. */
  static final class PlanTextException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    PlanTextException(String message) {
      super(message);
    }
  }

  private Token tokenAt(int from) {
    int at = from;
    while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
      at++;
    }
    if (at == text.length()) {
      return new Token(Kind.END, "", at, at);
    }
    char first = text.charAt(at);
    if (first == '"') {
      return string(at);
    }
    if (SIGNS.indexOf(first) >= 0) {
      return new Token(Kind.SIGN, String.valueOf(first), at, at + 1);
    }
    int end = wordEnd(at);
    if (end == at) {
      throw failure(at, "'" + first + "' is not allowed here");
    }
    return new Token(Kind.WORD, text.substring(at, end), at, end);
  }

  /** A comma within a word, as in {@code n1,n2}, belongs to it. */
  private int wordEnd(int at) {
    int end = at;
    while (end < text.length()
        && (isWord(end) || text.charAt(end) == ',' && end > at && isWord(end + 1))) {
      end++;
    }
    return end;
  }

  private boolean isWord(int at) {
    return at < text.length() && Quotes.isWordCharacter(text.charAt(at));
  }

  private Token string(int at) {
    var content = new StringBuilder();
    for (int i = at + 1; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '"') {
        return new Token(Kind.STRING, content.toString(), at, i + 1);
      }
      char next = i + 1 < text.length() ? text.charAt(i + 1) : ' ';
      if (c == '\\' && "\"\\nr".indexOf(next) >= 0) {
        content.append(next == 'n' ? '\n' : next == 'r' ? '\r' : next);
        i++;
      } else {
        content.append(c);
      }
    }
    throw failure(at, "the closing quote is missing");
  }

  /** Parses a number and a time unit, with or without a space between them. */
  Duration time() {
    var token = peek();
    var matcher = TIME.matcher(token.text());
    if (token.kind() != Kind.WORD || !matcher.matches()) {
      throw unexpected("a duration such as 1200 ms or 2 s");
    }
    take();
    var unit = matcher.group(2);
    if (unit.isEmpty()) {
      unit = peek().kind() == Kind.WORD ? peek().text() : "";
    }
    var factor = TimeText.nanosPer(unit).orElse(null);
    if (factor == null) {
      throw unexpected("a time unit (ns, us, ms, s, min or h)");
    }
    if (matcher.group(2).isEmpty()) {
      take();
    }
    var nanos = new BigDecimal(matcher.group(1)).multiply(BigDecimal.valueOf(factor));
    if (nanos.compareTo(MOST) > 0) {
      throw failure(token.at(), "a duration must not exceed one year");
    }
    return Duration.ofNanos(nanos.longValue());
  }
}

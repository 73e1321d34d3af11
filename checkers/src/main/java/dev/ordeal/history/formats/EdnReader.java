package dev.ordeal.history.formats;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.PlainData;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parses EDN (github.com/edn-format/edn) or JSON to plain data, one form (top-level value) at a
 * time, so that a long history is never in memory as a tree.
 *
 * <p>Types that plain data lacks are converted to the nearest one. Keywords (without the colon),
 * symbols and characters become strings, sets become lists, and tags are dropped. Numbers that do
 * not fit into 64 bits, ratios, {@code ##NaN} and map keys of other types become their text.
 * Discarded forms and comments are skipped.
 *
 * <p>The parser is lenient towards common program output. It accepts {@code null}, {@code None} and
 * {@code True}, and in JSON also single quotes, unquoted names, trailing commas and comments.
 *
 * <p>The input may be untrusted, so the length and the nesting depth of a form are limited.
 */
final class EdnReader {
  private static final int SHARED_STRINGS_MAX = 1 << 12;
  private static final int SHARED_CHARS_MAX = 64;

  /** The syntax of the input. */
  enum Dialect {
    EDN,
    JSON
  }

  private final CharSource source;
  private final Dialect dialect;

  /** Interns strings, because the same names recur. */
  private final Map<String, String> shared = new HashMap<>();

  EdnReader(Reader in, int formChars) {
    this(in, formChars, 1, Dialect.EDN);
  }

  EdnReader(Reader in, int formChars, Dialect dialect) {
    this(in, formChars, 1, dialect);
  }

  /** Creates a reader whose input begins in the given line of a file. */
  EdnReader(Reader in, int formChars, int line, Dialect dialect) {
    source = new CharSource(in, formChars, line);
    this.dialect = dialect;
  }

  /** Returns the current line number, from 1. */
  int line() {
    return source.line();
  }

  /** Skips to the next form, and returns whether there is one. */
  boolean hasNext() throws IOException {
    source.mark();
    skip(0);
    return source.peek() != CharSource.END;
  }

  /** Enters the next form if it is a vector or a list, so that its items are the next forms. */
  boolean enter() throws IOException {
    source.mark();
    skip(0);
    skipTags(0);
    boolean enters = source.peek() == '[' || source.peek() == '(';
    if (enters) {
      source.next();
    }
    return enters;
  }

  /** Leaves the entered collection if it ends here, and returns whether it did. */
  boolean leave() throws IOException {
    if (!hasNext()) {
      throw wrong("the text ends inside a collection: is the file truncated?");
    }
    boolean leaves = source.peek() == ']' || source.peek() == ')';
    if (leaves) {
      source.next();
    }
    return leaves;
  }

  /** Skips to the next form, and returns whether it is an untagged scalar. */
  boolean isAtom() throws IOException {
    skip(0);
    return "[({#".indexOf(source.peek()) < 0;
  }

  /** Skips to the next form, and returns whether it begins with this character. */
  boolean nextIs(char first) throws IOException {
    skip(0);
    return source.peek() == first;
  }

  /** Parses and returns the next form. */
  @Nullable Object next() throws IOException {
    source.mark();
    return form(0);
  }

  /** Returns the rest of the text unparsed. */
  String rest() throws IOException {
    return source.rest();
  }

  private @Nullable Object form(int depth) throws IOException {
    if (depth > PlainData.MAX_DEPTH) {
      throw wrong(
          "a value is nested deeper than " + PlainData.MAX_DEPTH + " collections: flatten it");
    }
    skip(depth);
    skipTags(depth);
    int c = source.peek();
    switch (c) {
      case CharSource.END:
        throw wrong("the text ends where a value is expected: is the file truncated?");
      case '"':
        return string();
      case '\\':
        return EdnAtoms.character(token(), source.line());
      case '[', '(':
        return items(c == '[' ? ']' : ')', depth);
      case '{':
        return entries(depth);
      case ']', ')', '}':
        throw wrong("\"" + (char) c + "\" has no matching opening bracket");
      case '\'':
        if (dialect == Dialect.JSON) {
          return string();
        }
        throw code(c);
      case '^', '@', '`', '~':
        throw code(c);
      case '#':
        source.next();
        return dispatched(depth);
      default:
        return atom();
    }
  }

  private MalformedHistoryException code(int c) {
    return wrong("\"" + (char) c + "\" cannot begin an EDN value: this is Clojure code, not data");
  }

  private @Nullable Object atom() throws IOException {
    String token = token();
    if (token.isEmpty()) {
      throw wrong("\"" + (char) source.peek() + "\" was found where a value is expected");
    }
    if (token.equalsIgnoreCase("null") || token.equals("None")) {
      return null;
    }
    Object atom = EdnAtoms.atom(token, source.line());
    if (atom instanceof Double && dialect == Dialect.JSON) {
      // JSON has only one number type, so programs that have only doubles write 3 as 3.0.
      Long whole = WholeNumbers.whole(atom);
      return whole == null ? atom : whole;
    }
    return atom instanceof String text ? shared(text) : atom;
  }

  private String shared(String text) {
    if (shared.size() >= SHARED_STRINGS_MAX) {
      return shared.getOrDefault(text, text);
    }
    return shared.computeIfAbsent(text, same -> same);
  }

  /** Parses a form after a {@code #} that is neither a tag nor a discard, such as a set. */
  private @Nullable Object dispatched(int depth) throws IOException {
    int c = source.peek();
    if (c == '{') {
      return items('}', depth);
    }
    if (c == '#') {
      source.next();
      return "##" + token();
    }
    if (c == '"') {
      return string();
    }
    throw wrong("\"#\" must be followed by a tag, a set, # or _");
  }

  /** Skips blanks, commas, comments and discarded forms. */
  private void skip(int depth) throws IOException {
    while (true) {
      int c = source.peek();
      if (beginsComment(c)) {
        while (source.peek() != '\n' && source.peek() != CharSource.END) {
          source.next();
        }
      } else if (c == '#' && source.peekSecond() == '_') {
        source.next();
        source.next();
        form(depth + 1);
      } else if (c != CharSource.END && EdnAtoms.isBlank(c)) {
        source.next();
      } else {
        return;
      }
    }
  }

  /**
   * Besides {@code ;}, accepts {@code #} before a blank, two slashes, and a Markdown code fence.
   */
  private boolean beginsComment(int c) throws IOException {
    return switch (c) {
      case ';' -> true;
      case '/', '`' -> source.peekSecond() == c;
      case '#' -> source.peekSecond() == '!' || EdnAtoms.isBlank(source.peekSecond());
      default -> false;
    };
  }

  /** Skips tags. Only the tagged value is kept. */
  private void skipTags(int depth) throws IOException {
    while (source.peek() == '#' && EdnAtoms.beginsTag(source.peekSecond())) {
      source.next();
      token();
      skip(depth);
    }
  }

  private List<@Nullable Object> items(char bracket, int depth) throws IOException {
    int opened = source.line();
    source.next();
    var items = new ArrayList<@Nullable Object>();
    while (!closed(bracket, opened, depth)) {
      items.add(form(depth + 1));
    }
    return items;
  }

  private Map<String, @Nullable Object> entries(int depth) throws IOException {
    int opened = source.line();
    source.next();
    var entries = new LinkedHashMap<String, @Nullable Object>();
    while (!closed('}', opened, depth)) {
      String key = shared(EdnAtoms.key(form(depth + 1)));
      skip(depth);
      if (dialect == Dialect.JSON && source.peek() == ':') {
        source.next();
      }
      if (closed('}', opened, depth)) {
        throw wrong("key " + key + " of a map has no value");
      }
      if (entries.containsKey(key)) {
        throw wrong("key " + key + " occurs twice in a map");
      }
      entries.put(key, form(depth + 1));
    }
    return entries;
  }

  private boolean closed(char bracket, int opened, int depth) throws IOException {
    skip(depth);
    int c = source.peek();
    if (c == CharSource.END) {
      throw wrong(
          "the text ends before the \""
              + bracket
              + "\" of the collection that begins in line "
              + opened
              + ": is the file truncated?");
    }
    if (c == bracket) {
      source.next();
      return true;
    }
    if (c == ']' || c == ')' || c == '}') {
      throw wrong("\"" + (char) c + "\" was found where \"" + bracket + "\" is expected");
    }
    return false;
  }

  private String string() throws IOException {
    int opened = source.line();
    int quote = source.next();
    var out = new StringBuilder();
    for (int c = source.next(); c != quote; c = source.next()) {
      if (c == CharSource.END) {
        throw wrong(
            "the string that begins in line "
                + opened
                + " has no closing quote: is the file truncated?");
      }
      out.append(c == '\\' ? escaped() : (char) c);
    }
    return out.length() > SHARED_CHARS_MAX ? out.toString() : shared(out.toString());
  }

  private char escaped() throws IOException {
    int c = source.next();
    return switch (c) {
      case '"', '\\', '/', '\'' -> (char) c;
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'u' -> {
        var hex = new StringBuilder();
        while (hex.length() < 4 && source.peek() != '"' && source.peek() != CharSource.END) {
          hex.append((char) source.next());
        }
        yield EdnAtoms.unicode(hex.toString(), source.line());
      }
      default -> throw wrong("\\" + (char) c + " is not a valid escape sequence");
    };
  }

  /** Reads characters up to the next blank, bracket, quote or comment. */
  private String token() throws IOException {
    var out = new StringBuilder();
    if (source.peek() == '\\') {
      out.append((char) source.next());
      int second = source.next();
      out.append(second == CharSource.END ? "" : String.valueOf((char) second));
    }
    while (source.peek() != CharSource.END && !endsToken(source.peek())) {
      out.append((char) source.next());
    }
    return out.toString();
  }

  private boolean endsToken(int c) {
    return EdnAtoms.endsToken(c) || c == ':' && dialect == Dialect.JSON;
  }

  private MalformedHistoryException wrong(String what) {
    return new MalformedHistoryException("line " + source.line() + ": " + what);
  }
}

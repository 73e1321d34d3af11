package dev.ordeal.history.formats.internal.syntax;

import static dev.ordeal.history.formats.internal.syntax.EdnScanner.END;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.PlainData;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Parses EDN (github.com/edn-format/edn) or JSON onto a {@link Tape}, one form (top-level value) at
 * a time.
 *
 * <p>Types that plain data lacks are converted to the nearest one. Keywords (without the colon),
 * symbols and characters become strings, sets become sorted lists, and tags are dropped. Numbers
 * that do not fit into 64 bits, ratios, {@code ##NaN} and map keys of other types become their
 * text. Discarded forms and comments are skipped.
 *
 * <p>The parser is lenient towards common program output. It accepts {@code null}, {@code None} and
 * {@code True}, and in JSON also single quotes, unquoted names, trailing commas and comments.
 *
 * <p>The input may be untrusted, so the length and the nesting depth of a form are limited.
 */
public final class EdnReader {
  /** Limits the keys and the records whose spellings are kept. */
  private static final int MOST_LEARNED = 256;

  /** The syntax of the input. */
  public enum Dialect {
    EDN,
    JSON
  }

  /** Takes the items of a list in a field of a top-level map, which may be too long for a tape. */
  public interface Items {
    /** Takes the item at a position of the tape. */
    void add(int line, int item) throws IOException;

    /** Returns whether it takes the list in this field, given the position of the first item. */
    boolean takes(String field, int first);
  }

  private final EdnScanner in;
  private final boolean isJson;
  private final Tape tape;
  private Spellings<String> keys = new Spellings<>();
  private final Spellings<Template> templates = new Spellings<>();
  private final long[] numbers = new long[Template.MOST_NUMBERS];
  private int learnedKeys;
  private int learnedRecords;
  private long start;
  private @Nullable Items taker;
  private boolean isCell;

  /** Creates a reader of UTF-8 bytes that rejects a form of more than {@code formBytes}. */
  public EdnReader(InputStream in, int formBytes, Dialect dialect, Tape tape) {
    this(new EdnScanner(in, formBytes, dialect == Dialect.JSON, DecodedText.BLOCK), dialect, tape);
  }

  /** Creates a reader for the texts that {@link #of} is given. */
  public EdnReader(Dialect dialect, Tape tape) {
    this(
        new EdnScanner(
            InputStream.nullInputStream(), Integer.MAX_VALUE, dialect == Dialect.JSON, 1 << 12),
        dialect,
        tape);
  }

  private EdnReader(EdnScanner in, Dialect dialect, Tape tape) {
    this.in = in;
    this.isJson = dialect == Dialect.JSON;
    this.tape = tape;
  }

  /** Replaces the input by a text that begins in the given line of a file, and returns this. */
  public EdnReader of(String text, int line) {
    in.restart(text, line);
    return this;
  }

  /** Offers the lists of maps in the fields of top-level maps. A list that is taken stays empty. */
  public void offerItems(@Nullable Items newTaker) {
    taker = newTaker;
  }

  /** Types each unquoted token as {@link Cells} does. */
  void readAsCells() {
    isCell = true;
  }

  /** Returns the current line number, from 1. */
  public int line() {
    return in.line();
  }

  /** Skips to the next form, and returns whether there is one. */
  public boolean hasNext() throws IOException {
    in.mark();
    return skip(0) != END;
  }

  /** Enters the next form if it is a vector or a list, so that its items are the next forms. */
  public boolean enter() throws IOException {
    int c = skipTags(0);
    boolean enters = c == '[' || c == '(';
    if (enters) {
      in.advance();
    }
    return enters;
  }

  /** Leaves the entered collection if it ends here, and returns whether it did. */
  public boolean leave() throws IOException {
    if (!hasNext()) {
      throw in.wrong("the text ends inside a collection: is the file truncated?");
    }
    boolean leaves = in.peek() == ']' || in.peek() == ')';
    if (leaves) {
      in.advance();
    }
    return leaves;
  }

  /** Skips to the next form, and returns whether it is an untagged scalar. */
  public boolean isAtom() throws IOException {
    return "[({#".indexOf(skip(0)) < 0;
  }

  /** Skips to the next form, and returns whether it begins with this character. */
  public boolean nextIs(char first) throws IOException {
    return skip(0) == first;
  }

  /** Adds the next form to the tape, and returns its position. */
  public int next() throws IOException {
    int at = tape.size();
    in.mark();
    start = in.position();
    form(0);
    in.mark();
    return at;
  }

  /** Makes the form that was read last a template if possible. It must then stay on the tape. */
  public boolean keep(int form) {
    byte[] text =
        learnedRecords < MOST_LEARNED && tape.kind(form) == Tape.MAP ? in.since(start) : null;
    learnedRecords += text == null ? 0 : 1;
    return text != null && Template.learn(templates, text, tape, form);
  }

  /** Reads the next form into its template and returns that, or else returns null. */
  public @Nullable Template nextKnown() throws IOException {
    in.skipBlanks();
    in.mark();
    Template known = in.consume(templates, numbers);
    if (known != null) {
      tape.setNumbers(known.numbers, numbers);
    }
    in.mark();
    return known;
  }

  /** Returns the unparsed part of the text that {@link #of} was given. */
  public String rest() {
    return in.rest();
  }

  private void form(int depth) throws IOException {
    int c = in.peek();
    if (c != '"' && (c < '0' || c == ';' || c == '`' || c > '~')) {
      c = skipTags(depth);
    }
    if (c == '"') {
      tape.addText(in.string());
    } else if (c == ':' && !isJson) {
      keyword();
    } else if (c == '[') {
      items(']', depth);
    } else if (c == '{') {
      entries(depth);
    } else if (c > '9' || (c < '0' && c != '-') || isCell || !in.readLong(tape)) {
      other(c, depth);
    }
  }

  private void keyword() throws IOException {
    in.advance();
    if (in.peek() == ':') {
      in.advance();
    }
    String name = in.token();
    if (name.isEmpty()) {
      throw in.wrong("\":\" is a keyword without a name");
    }
    tape.addText(name);
  }

  private void other(int c, int depth) throws IOException {
    switch (c) {
      case END -> throw in.wrong("the text ends where a value is expected: is the file truncated?");
      case '(' -> items(')', depth);
      case '\\' -> tape.add(PlainData.of(EdnAtoms.character(in.characterLiteral(), in.line())));
      case ']', ')', '}' -> throw in.wrong("\"" + (char) c + "\" has no matching opening bracket");
      case '\'', '^', '@', '`', '~' -> {
        if (c != '\'' || !isJson) {
          throw in.wrong(
              "\"" + (char) c + "\" cannot begin an EDN value: this is Clojure code, not data");
        }
        tape.addText(in.string());
      }
      case '#' -> dispatched(depth);
      default -> {
        String token = in.token();
        if (token.isEmpty()) {
          throw in.wrong("\"" + (char) c + "\" was found where a value is expected");
        }
        tape.add(isCell ? Cells.scalar(token, in.line()) : EdnAtoms.atom(token, in.line()));
      }
    }
  }

  /** Parses a form with a {@code #} that is neither a tag nor a discard, such as a set. */
  private void dispatched(int depth) throws IOException {
    in.advance();
    switch (in.peek()) {
      case '{' -> tape.sort(items('}', depth));
      case '#' -> tape.addText("#" + in.token());
      case '"' -> tape.addText(in.string());
      default -> throw in.wrong("\"#\" must be followed by a tag, a set, # or _");
    }
  }

  /** Skips blanks, commas, comments and discarded forms, and returns the next byte. */
  private int skip(int depth) throws IOException {
    int c = in.skipBlanks();
    return c == '#' || c == ';' || c == '/' || c == '`' ? skipComments(c, depth) : c;
  }

  private int skipComments(int first, int depth) throws IOException {
    for (int c = first; ; c = in.skipBlanks()) {
      if (in.beginsComment(c)) {
        in.restOfLine();
      } else if (c == '#' && in.peekSecond() == '_') {
        checkDepth(depth);
        in.advance();
        in.advance();
        int at = tape.size();
        form(depth + 1);
        tape.truncate(at);
      } else {
        return c;
      }
    }
  }

  /** Skips to the next form and past its tags, and returns the next byte. */
  private int skipTags(int depth) throws IOException {
    int c = skip(depth);
    while (c == '#' && EdnAtoms.beginsTag(in.peekSecond())) {
      in.advance();
      in.token();
      c = skip(depth);
    }
    return c;
  }

  private void checkDepth(int depth) {
    if (depth > PlainData.MAX_DEPTH) {
      throw in.wrong(
          "a value is nested deeper than " + PlainData.MAX_DEPTH + " collections: flatten it");
    }
  }

  private int items(char bracket, int depth) throws IOException {
    checkDepth(depth);
    int opened = in.line();
    in.advance();
    int list = tape.open(Tape.LIST);
    int count = isCell ? 0 : in.readLongs(tape);
    for (; !closed(bracket, opened, depth); count++) {
      form(depth + 1);
    }
    tape.close(list, count);
    return list;
  }

  private void entries(int depth) throws IOException {
    checkDepth(depth);
    int opened = in.line();
    in.advance();
    int map = tape.open(Tape.MAP);
    int count = 0;
    // A known sequence of keys has no duplicates.
    Spellings<String> last = depth == 0 && taker == null ? keys : null;
    for (Spellings<String> key; last != null && (key = in.consume(last)) != null; last = key) {
      tape.addText(Objects.requireNonNull(key.meaning));
      form(1);
      count++;
    }
    int known = count;
    for (long from = in.position(); !closed('}', opened, depth); from = in.position()) {
      String key = key(depth);

      last = last != null && in.line() == opened ? learn(last, key, from) : null;
      count++;
      if (depth == 0 && taker != null) {
        offer(key, taker);
      } else {
        form(depth + 1);
      }
    }
    tape.close(map, count);
    if (count > known) {
      checkKeysDiffer(map);
    }
  }

  private @Nullable Spellings<String> learn(Spellings<String> last, String key, long from) {
    byte[] spelling = learnedKeys < MOST_LEARNED ? in.since(from) : null;
    // Without a separator at its end, it could also be the beginning of a longer key.
    if (spelling == null || (isJson ? " :" : " ").indexOf(spelling[spelling.length - 1]) < 0) {
      return null;
    }
    Spellings<String> next = last.followedBy(spelling);
    learnedKeys += next.meaning == null ? 1 : 0;
    next.meaning = key;
    return next;
  }

  /** Reads a key and what separates it from its value. */
  private String key(int depth) throws IOException {
    int at = tape.size();
    form(depth + 1);
    if (tape.kind(at) != Tape.STRING) {
      String text = EdnAtoms.key(tape.object(at));
      tape.truncate(at);
      tape.addText(text);
    }
    int c = skip(depth);
    if (isJson) {
      if (c == ':') {
        in.advance();
        c = skip(depth);
      } else if (c != END) {
        throw in.wrong("key " + EdnPrinter.shown(tape.text(at)) + " must be followed by a colon");
      }
    }
    if (c == '}') {
      throw in.wrong("key " + EdnPrinter.shown(tape.text(at)) + " of a map has no value");
    }
    return tape.text(at);
  }

  private void checkKeysDiffer(int map) {
    Set<String> seen = new HashSet<>();
    for (int at = map + 1; at < tape.size(); at = tape.next(at + 1)) {
      if (!seen.add(tape.text(at))) {
        // The trie has just learned this sequence.
        keys = new Spellings<>();
        throw in.wrong("key " + EdnPrinter.shown(tape.text(at)) + " occurs twice in a map");
      }
    }
  }

  private void offer(String field, Items items) throws IOException {
    int c = skipTags(1);
    if (c != '[' && c != '(') {
      form(1);
      return;
    }
    int opened = in.line();
    in.advance();
    int list = tape.open(Tape.LIST);
    int count = 0;
    boolean isTaken = false;
    while (!closed(c == '[' ? ']' : ')', opened, 1)) {
      int line = in.line();
      form(2);
      isTaken |= count == 0 && items.takes(field, list + 1);
      if (isTaken) {
        in.mark();
        items.add(line, list + 1);
        tape.truncate(list + 1);
      }
      count++;
    }
    tape.close(list, isTaken ? 0 : count);
  }

  private boolean closed(char bracket, int opened, int depth) throws IOException {
    int c = in.peek() == bracket ? bracket : skip(depth);
    if (c == bracket) {
      in.advance();
      return true;
    } else if (c == END || c == ']' || c == ')' || c == '}') {
      throw unclosed(c, bracket, opened);
    }
    return false;
  }

  private MalformedHistoryException unclosed(int found, char bracket, int opened) {
    return in.wrong(
        found == END
            ? "the text ends before the \""
                + bracket
                + "\" of the collection that begins in line "
                + opened
                + ": is the file truncated?"
            : "\"" + (char) found + "\" was found where \"" + bracket + "\" is expected");
  }
}

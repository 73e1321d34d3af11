package dev.ordeal.history.formats.internal.syntax;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.PlainData;
import dev.ordeal.history.formats.internal.syntax.EdnReader.Dialect;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Gives types to unquoted texts: a table's cells, a log's {@code name=value} pairs, the items of
 * the lists in them, and the values in options.
 */
public final class Cells {
  private static final Set<String> NULLS =
      Set.of("", "NULL", "null", "nil", "\\N", "None", "NaN", "<nil>");

  /** Numbers such as 007 and 1.10 stay text, because they may differ from 7 and 1.1. */
  private static final Pattern NUMBER =
      Pattern.compile(
          "-?(0|[1-9][0-9]{0,30})"
              + "(\\.(0{1,30}|[0-9]{0,30}[1-9])|(\\.[0-9]{1,30})?[eE][-+]?[0-9]{1,3})?");

  private static final Pattern WORD = Pattern.compile("[A-Za-z]++");

  private final Tape tape;
  private final EdnReader edn;
  private final EdnReader json;
  private final Map<Integer, String> ambiguous = new HashMap<>();

  public Cells(Tape tape) {
    this.tape = tape;
    edn = new EdnReader(Dialect.EDN, tape);
    json = new EdnReader(Dialect.JSON, tape);
    edn.readAsCells();
    json.readAsCells();
  }

  /** Returns the value of an option: a keyword, a text in double quotes, or else a cell. */
  public static @Nullable Object ofOption(String text) {
    if (text.matches(":[^\\s]+|\".*\"")) {
      return text.substring(1, text.length() - (text.startsWith(":") ? 0 : 1));
    }
    var tape = new Tape();
    try {
      return tape.object(new Cells(tape).add(Map.of("", text), Set.of(), 1) + 2);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /**
   * Adds a record to the tape, and returns its position. Quotes make a text of a word for nil, such
   * as {@code None}, unless the writer had to add them or adds them to every text.
   *
   * @param quoted the names of the cells that were in quotes
   */
  public int add(Map<String, String> cells, Set<String> quoted, int line) throws IOException {
    ambiguous.clear();
    int row = tape.open(Tape.MAP);
    for (var cell : cells.entrySet()) {
      String text = cell.getValue();
      tape.addText(cell.getKey());
      if (quoted.contains(cell.getKey()) && NULLS.contains(text)) {
        boolean isDeliberate = hasBareWord(cells, quoted, line);
        boolean isText = isDeliberate && WORD.matcher(text).matches();
        if (!isText && (isDeliberate || !text.isEmpty())) {
          ambiguous.put(tape.size(), text);
        }
        tape.add(isText ? text : null);
      } else if (!addCollection(text, line)) {
        tape.add(scalar(text, line));
      }
    }
    tape.close(row, cells.size());
    tape.roundWholeNumbers(row);
    return row;
  }

  private static boolean hasBareWord(Map<String, String> cells, Set<String> quoted, int line) {
    return cells.entrySet().stream()
        .filter(cell -> !quoted.contains(cell.getKey()))
        .map(Map.Entry::getValue)
        .anyMatch(text -> WORD.matcher(text).lookingAt() && scalar(text, line) instanceof String);
  }

  /** Returns the cells of the last record that became nil but may be texts, by their positions. */
  public Map<Integer, String> ambiguous() {
    return ambiguous;
  }

  static @Nullable Object scalar(String text, int line) {
    if (NULLS.contains(text)) {
      return null;
    } else if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) {
      return text.equalsIgnoreCase("true");
    }
    return NUMBER.matcher(text).matches() ? EdnAtoms.atom(text, line) : text;
  }

  /** Adds a cell that holds JSON, EDN or an array of PostgreSQL, and returns whether it does. */
  private boolean addCollection(String cell, int line) throws IOException {
    if (!cell.startsWith("[") && !cell.startsWith("{") && !cell.startsWith("#{")) {
      return false;
    }
    boolean isArray = cell.startsWith("{") && cell.indexOf(':') < 0;
    String text = isArray ? cell.replace('{', '[').replace('}', ']') : cell;
    int at = tape.size();
    for (EdnReader reader : List.of(json, edn)) {
      try {
        reader.of(text, line).next();
        if (!reader.hasNext() && tape.depth(at) <= PlainData.MAX_DEPTH) {
          return true;
        }
      } catch (MalformedHistoryException e) {
        // It is in the other syntax, or it is text.
      }
      tape.truncate(at);
    }
    return false;
  }
}

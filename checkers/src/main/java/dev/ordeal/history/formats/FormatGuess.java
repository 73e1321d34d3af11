package dev.ordeal.history.formats;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.formats.EdnReader.Dialect;
import java.io.IOException;
import java.io.StringReader;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Detects the format of a history from its first significant line. */
final class FormatGuess {
  /** Matches a brace or a bracket, optionally after a tag. */
  private static final Pattern DATA =
      Pattern.compile("(#[A-Za-z][^\\s\\[({]*\\s*)?([\\[({]|#_).*", Pattern.DOTALL);

  /** Matches a field name followed by a colon, which only JSON has. */
  private static final Pattern JSON =
      Pattern.compile("[\\[\\s]*\\{\\s*(\"[^\"]*\"\\s*:|'[^']*'\\s*:|\\w+:\\s).*", Pattern.DOTALL);

  /** Matches a tuple whose type is a string, where EDN would have a keyword. */
  private static final Pattern JSON_TUPLE =
      Pattern.compile("[\\[\\s]*(-?\\d+|\"[^\"]*\")\\s*,\\s*\"[a-zA-Z]+\".*", Pattern.DOTALL);

  private static final Pattern NOTATION =
      Pattern.compile(
          "([0-9.]+s\\s+)?((p[0-9]+|nemesis)\\s+(invoke|ok|fail|info)(\\s.*)?"
              + "|[^\\s\":]+\\s+invoke\\s+\\S.*)",
          Pattern.CASE_INSENSITIVE);

  /** Matches the beginning of a log line: a level or a date. */
  private static final Pattern LOG =
      Pattern.compile(
          ".{0,60}?\\b(TRACE|DEBUG|INFO|WARN|ERROR)\\b.*|[0-9]{4}-[0-9]{2}-[0-9]{2}[ T].*");

  /** Matches a log line with bracketed fields before the level or the name of a Jepsen logger. */
  private static final Pattern BRACKETED_LOG =
      Pattern.compile(
          "(\\[[^\\]\"{:]*\\]\\s*)+(TRACE|DEBUG|INFO|WARN|ERROR)\\b.*"
              + "|\\[[0-9]{4}-[0-9]{2}-[0-9]{2}[ T].*"
              + "|\\[[^\"{:]*\\bjepsen\\.[a-z.]+\\s*[-:]?\\s.*");

  private static final Pattern COMMENT = Pattern.compile("(;|//|#|```).*");

  private static final Pattern JOURNAL =
      Pattern.compile(
          "\\{\"index\":[0-9]+,\"time\":[0-9]+,\"process\":-?[0-9]+,\"type\":\"[a-z]+\",\"f\":\"");

  private static final int JOURNAL_LINES = 100;
  private static final Set<String> OWN_FIELDS =
      Set.of("index", "time", "process", "type", "f", "value", "error");

  private FormatGuess() {}

  /**
   * Returns the format of a text that begins with {@code head}, skipping comments and blank lines.
   */
  static Optional<HistoryFormat> of(String head) {
    int at = head.startsWith("\ufeff") ? 1 : 0;
    while (at < head.length()) {
      int end = head.indexOf('\n', at);
      String line = head.substring(at, end < 0 ? head.length() : end).strip();
      Optional<HistoryFormat> format = line.isEmpty() ? Optional.empty() : ofLine(line, head, at);
      if (format.isPresent()) {
        return format;
      }
      at = end < 0 ? head.length() : end + 1;
    }
    return Optional.empty();
  }

  private static Optional<HistoryFormat> ofLine(String line, String head, int at) {
    if (BRACKETED_LOG.matcher(line).matches()) {
      return Optional.of(HistoryFormat.JEPSEN_LOG);
    }
    if ("{[(#".indexOf(line.charAt(0)) >= 0) {
      String rest = head.substring(at).stripLeading();
      if (DATA.matcher(rest).matches()) {
        return Optional.of(ofData(rest));
      }
    }
    if (COMMENT.matcher(line).matches()) {
      return Optional.empty();
    }
    if (NOTATION.matcher(line).matches()) {
      return Optional.of(HistoryFormat.NOTATION);
    }
    return LOG.matcher(line).matches() || LogLine.isOp(line)
        ? Optional.of(HistoryFormat.JEPSEN_LOG)
        : Optional.empty();
  }

  private static HistoryFormat ofData(String text) {
    if (JSON.matcher(text).matches() || JSON_TUPLE.matcher(text).matches()) {
      return HistoryFormat.JSON_LINES;
    }
    return isKeyValue(text) ? HistoryFormat.PORCUPINE_KV : HistoryFormat.EDN;
  }

  private static boolean isKeyValue(String text) {
    try {
      var edn = new EdnReader(new StringReader(text), text.length());
      return edn.hasNext()
          && edn.next() instanceof Map<?, ?> fields
          && fields.containsKey("key")
          && PorcupineKv.FUNCTIONS.contains(fields.get("f"));
    } catch (IOException | MalformedHistoryException e) {
      return false;
    }
  }

  /**
   * Returns whether Ordeal wrote these JSON lines, so that they can be streamed. Similar files of
   * other tools have additional fields, and several concatenated journals must be sorted first.
   */
  static boolean isJournal(String head) {
    return JOURNAL.matcher(head).lookingAt()
        && (head.indexOf('\r') < 0 || head.contains("\r\n"))
        && head.indexOf("{\"index\":0,", 1) < 0
        && head.substring(0, head.lastIndexOf('\n') + 1)
            .lines()
            .limit(JOURNAL_LINES)
            .allMatch(FormatGuess::hasOwnFields);
  }

  private static boolean hasOwnFields(String line) {
    try {
      var json = new EdnReader(new StringReader(line), line.length(), Dialect.JSON);
      return !json.hasNext()
          || json.next() instanceof Map<?, ?> fields && OWN_FIELDS.containsAll(fields.keySet());
    } catch (IOException | MalformedHistoryException e) {
      return true;
    }
  }
}

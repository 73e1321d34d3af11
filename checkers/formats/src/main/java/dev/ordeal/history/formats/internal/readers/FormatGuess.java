package dev.ordeal.history.formats.internal.readers;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.formats.HistoryFormat;
import dev.ordeal.history.formats.ImportOptions;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Detects the format of a history from the first significant line of its beginning. */
public record FormatGuess(String head, ImportOptions options) {
  /** Only this many characters of a line are examined. */
  private static final int EXAMINED = 2_000;

  /** Matches a brace or a bracket, optionally after a tag. */
  private static final Pattern DATA = Pattern.compile("(#[A-Za-z][^\\s\\[({]*\\s*)?([\\[({]|#_)");

  /**
   * Matches what only JSON has: a field name followed by a colon, or a tuple whose type is a string
   * where EDN would have a keyword.
   */
  private static final Pattern JSON =
      Pattern.compile(
          "[\\[\\s]*+(\\{\\s*(\"[^\"]*\"\\s*:|'[^']*'\\s*:|\\w+:\\s)"
              + "|(-?\\d+|\"[^\"]*\")\\s*,\\s*\"[a-zA-Z]+\")");

  /** The patterns that a file of maps does not need. */
  private static final class Logs {
    /** Matches the beginning of a log line: a level or a date. */
    static final Pattern LOG =
        Pattern.compile(
            ".{0,60}?\\b(TRACE|DEBUG|INFO|WARN|ERROR)\\b|[0-9]{4}-[0-9]{2}-[0-9]{2}[ T]");

    /** Matches bracketed fields before the level or the name of a Jepsen logger. */
    static final Pattern BRACKETED =
        Pattern.compile(
            "(\\[[^\\]\"{:]*\\]\\s*){1,9}(TRACE|DEBUG|INFO|WARN|ERROR)\\b"
                + "|\\[[0-9]{4}-[0-9]{2}-[0-9]{2}[ T]"
                + "|\\[[^\"{:]*\\bjepsen\\.[a-z.]++\\s*[-:]?\\s");

    /**
     * Matches a label in brackets that is no op, such as {@code [7]} or {@code (client 3)}: it has
     * no keyword or string, and it is too short for a tuple, or other text follows it.
     */
    static final Pattern LABEL =
        Pattern.compile(
            "[\\[({](?![^\\])}]*(?<![^\\s,\\[({]):\\p{Alpha})"
                + "(\\s*+[^\\s\\[\\](){}\"',]++[\\s,]*+[^\\s\\[\\](){}\"',]*+\\s*+[\\])}]"
                + "|[^\\[\\](){}\"']++[\\])}][\\s,]*+[^\\[({;#])");

    static final Pattern COMMENT = Pattern.compile(";|//|#|```");
  }

  /** Returns the format, skipping comments and blank lines. */
  public Optional<HistoryFormat> format() {
    Optional<HistoryFormat> format = Optional.empty();
    int at = head.startsWith("\ufeff") ? 1 : 0;
    for (int number = 1; at < head.length() && format.isEmpty(); number++) {
      int end = head.indexOf('\n', at);
      end = end < 0 ? head.length() : end;
      String line = head.substring(at, Math.min(end, at + EXAMINED)).strip();
      if (!line.isEmpty()) {
        String rest = head.substring(at, Math.min(head.length(), at + EXAMINED)).stripLeading();
        format = ofLine(line, number, rest);
      }
      at = end + 1;
    }
    if (format.filter(HistoryFormat.JEPSEN_LOG::equals).isPresent()) {
      // The title of a table may begin with a date, but a table has no op as a log has it.
      boolean hasOps = head.lines().anyMatch(line -> line.contains("{") || LogLine.isOp(line));
      boolean isTable = headers().anyMatch(one -> one.line() == 1 || one.hasMeaning(options));
      return !hasOps && isTable ? Optional.of(HistoryFormat.CSV) : format;
    } else if (format.isPresent() || headers().findAny().isPresent()) {
      return Optional.of(format.orElse(HistoryFormat.CSV));
    }
    return head.lines().anyMatch(LogLine::hasFields)
        ? Optional.of(HistoryFormat.JEPSEN_LOG)
        : format;
  }

  /** Returns the header of a table. */
  public TableHeader header() {
    return headers()
        .filter(one -> one.hasMeaning(options))
        .findFirst()
        .or(() -> headers().findFirst())
        .orElseThrow(() ->
            new MalformedHistoryException(
                "the table has no header: begin it with a row of column names, such as"
                    + " process,type,f,value"));
  }

  private Stream<TableHeader> headers() {
    List<String> lines = head.lines().toList();
    return IntStream.range(0, lines.size())
        .boxed()
        .flatMap(at -> TableHeader.of(lines.get(at), at + 1).stream());
  }

  private Optional<HistoryFormat> ofLine(String line, int number, String rest) {
    boolean isLabelled =
        !line.startsWith("{:") && !line.startsWith("{\"") && Logs.LABEL.matcher(line).lookingAt();
    if (line.charAt(0) == '{' && !isLabelled) {
      return Optional.of(ofData(rest));
    } else if (LogLine.STAMP.matcher(line + " ").lookingAt()
        || Logs.BRACKETED.matcher(line).lookingAt()) {
      return Optional.of(HistoryFormat.JEPSEN_LOG);
    } else if (!isLabelled && DATA.matcher(rest).lookingAt()) {
      return Optional.of(ofData(rest));
    } else if (Logs.COMMENT.matcher(line).lookingAt()) {
      return Optional.empty();
    } else if (TableHeader.of(line, number)
        .filter(one -> one.hasMeaning(options) || isRuled(rest))
        .isPresent()) {
      return Optional.of(HistoryFormat.CSV);
    } else if (NotationLines.isOp(line) || NotationLines.isNamedInvocation(line)) {
      return Optional.of(HistoryFormat.NOTATION);
    }
    return Logs.LOG.matcher(line).lookingAt() || LogLine.isOp(line)
        ? Optional.of(HistoryFormat.JEPSEN_LOG)
        : Optional.empty();
  }

  /** Returns whether a rule follows the first line, as SQL clients print one below a header. */
  private static boolean isRuled(String text) {
    return text.lines()
        .skip(1)
        .limit(1)
        .anyMatch(line -> line.contains("--") && Table.FRAME.matcher(line).matches());
  }

  private static HistoryFormat ofData(String text) {
    return JSON.matcher(text).lookingAt() ? HistoryFormat.JSON_LINES : HistoryFormat.EDN;
  }
}

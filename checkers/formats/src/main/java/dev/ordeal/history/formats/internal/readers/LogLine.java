package dev.ordeal.history.formats.internal.readers;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.formats.internal.mapping.Meaning;
import dev.ordeal.history.formats.internal.syntax.Cells;
import dev.ordeal.history.formats.internal.syntax.EdnReader;
import dev.ordeal.history.formats.internal.syntax.EdnReader.Dialect;
import dev.ordeal.history.formats.internal.syntax.Tape;
import dev.ordeal.history.formats.internal.syntax.Timestamps;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the op in a line of a log, behind the prefixes of loggers and CI servers. The op is in the
 * form that Jepsen prints, a map in EDN or JSON, or in the notation. This class is mutable.
 */
public final class LogLine {
  /** The noncharacter that replaces bytes that are not UTF-8. */
  public static final String INVALID = "\uffff";

  /** An op begins within this many characters, which bounds the work for a long line. */
  private static final int PREFIX = 1_000;

  /** Matches the name of a Jepsen logger, and the time that some forks print after it. */
  private static final Pattern LOGGER =
      Pattern.compile("\\bjepsen\\.([a-z]++)[\\w.-]*+\\s*[-:]?\\s+(?:\\[[ 0-9]++]\\s++)?");

  /** The Jepsen loggers that show that Jepsen itself wrote a log. */
  private static final Set<String> FRAMEWORK = Set.of("cli", "core", "db", "os");

  /** The Jepsen loggers that log ops. The messages of others may only mention ops. */
  private static final Set<String> LOG_OPS = Set.of("util", "print");

  /** Matches the beginning of an op, even a malformed one. The process may be a name. */
  private static final Pattern OP =
      Pattern.compile(
          "([0-9]++|:nemesis|nil)\\s++:[A-Za-z]"
              + "|(\"[^\"]{1,99}\"|:?[\\w./-]{1,99})(\\s++:|\\t)(invoke|ok|fail|info)(\\s|$)",
          Pattern.CASE_INSENSITIVE);

  /** Matches an op after the prefix of any other logger. */
  private static final Pattern LOGGED =
      Pattern.compile(
          "(?<=[-:\\]>|\\s])([0-9]++|:nemesis|nil)\\s++:(invoke|ok|fail|info)\\s++[:\\[\"]",
          Pattern.CASE_INSENSITIVE);

  /** Matches the timestamps that a CI server puts before each line. */
  static final Pattern STAMP =
      Pattern.compile(
          "(?:\\[?(?:[0-9]{4}[-/.][0-9]{2}[-/.][0-9]{2}[ T_])?[0-9]{1,2}:[0-9]{2}:[0-9]{2}"
              + "(?:[.,][0-9]{1,9})?(?: ?(?:Z|UTC|[-+][0-9]{2}:?[0-9]{2}))?]?:?\\s+){1,3}");

  private static final Pattern JSON = Pattern.compile("\\{\\s*+(\"[^\"]*+\"|'[^']*+'|\\w++)\\s*+:");

  /** Matches the type of an op in a map, which must then not be skipped. */
  private static final Pattern TYPED =
      Pattern.compile("[:\"']type[\"']?[:\\s]++[\"']?(invoke|ok|fail|info)\\b");

  private static final Pattern PAIR =
      Pattern.compile(
          "(?<![^\\s,{(\\[])([A-Za-z_][\\w.-]{0,63}+)="
              + "(?:\"((?:[^\"\\\\]++|\\\\.){0,999}+)\"|(\\[[^\\]]{0,99999}+]|\\S*+))");
  private static final Pattern THREAD = Pattern.compile("\\[([A-Za-z][^\\]]{0,99}[0-9])]");
  private static final int FEWEST_PAIRS = 3;

  /** Matches a string, or the end of a collection that Clojure has abbreviated. */
  private static final Pattern ELLIPSIS =
      Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|( \\.{3}[\\])}])");

  /** Matches an error with a name and a text, whose quotes {@code history.txt} omits. */
  private static final Pattern NAMED_ERROR = Pattern.compile("\\[:(\\S++) ((?!nil])\\w.*?)]?");

  private final JepsenRun run = new JepsenRun();
  private final Cells cells;
  private final OpRecords records;
  private final Tape tape;
  private final EdnReader edn;
  private final EdnReader json;

  private boolean hasLoggedOps;

  /** Whether the last op ends before its value, which Jepsen always prints. */
  public boolean lacksValue;

  public LogLine(OpRecords records) {
    this.records = records;
    tape = records.tape;
    cells = new Cells(tape);
    edn = new EdnReader(Dialect.EDN, tape);
    json = new EdnReader(Dialect.JSON, tape);
  }

  /** Returns whether a line contains an op as Jepsen prints it, even a malformed one. */
  static boolean isOp(String line) {
    return opAt(line.strip()) >= 0;
  }

  private static Matcher inPrefix(Pattern pattern, String text, int from) {
    return pattern.matcher(text).region(from, Math.min(text.length(), from + PREFIX));
  }

  private static int afterStamps(String text) {
    Matcher stamps = inPrefix(STAMP, text, 0);
    return stamps.lookingAt() ? stamps.end() : 0;
  }

  /** Returns where an op begins, or -1. What follows that place never decides it. */
  private static int opAt(String text) {
    int begin = afterStamps(text);
    Matcher logger = inPrefix(LOGGER, text, begin);
    Matcher logged = inPrefix(LOGGED, text, begin);
    int op = logged.find() ? logged.start() : -1;
    boolean hasLogger = logger.find();
    if (inPrefix(OP, text, begin).lookingAt()) {
      return begin;
    } else if (hasLogger && (op < 0 || logger.start() < op)) {
      boolean isOp =
          LOG_OPS.contains(logger.group(1)) && inPrefix(OP, text, logger.end()).lookingAt();
      return isOp ? logger.end() : -1;
    }
    return op;
  }

  /** Returns whether a line has a JSON object or several pairs {@code name=value}. */
  static boolean hasFields(String line) {
    return inPrefix(JSON, line, 0).find()
        || inPrefix(PAIR, line, 0).results().count() >= FEWEST_PAIRS;
  }

  /** Adds the op in a line, or counts the line as skipped. */
  public void add(int number, String line) throws IOException {
    String text = line.strip();
    int start = tape.size();
    try {
      int op = opAt(text);
      Matcher logger = inPrefix(LOGGER, text, 0);
      String name =
          logger.find() && text.lastIndexOf('"', logger.start()) < 0 ? logger.group(1) : "";
      boolean logsOps = LOG_OPS.contains(name);
      if (op < 0 && FRAMEWORK.contains(name)) {
        run.message(number, text.substring(logger.end()));
      }
      boolean isQuoted = run.hasSetup && (hasLoggedOps || (op > 0 && text.indexOf('\t', op) < 0));
      if (op >= 0 && (logsOps || !isQuoted)) {
        run.op();
        hasLoggedOps = logsOps && run.hasSetup;
        addPrinted(number, text.substring(op), date(text, op));
      } else if (run.hasOps || (run.hasSetup && !(logsOps && text.startsWith("{", logger.end())))) {
        // The settings of a test, its exceptions and its results all quote ops.
        records.skip(number, Tape.ABSENT);
      } else if (NotationLines.isOp(decoded(text).substring(afterStamps(text)))) {
        NotationLines.add(number, text.substring(afterStamps(text)), records);
      } else {
        addFields(number, text);
      }
    } catch (IllegalArgumentException e) {
      throw OpRecords.inLine(number, e);
    } finally {
      tape.truncate(start);
    }
  }

  /** Ends the log, and reports what it lacks. */
  public void finish() {
    run.finish(records.importer());
    if (!records.fields.has(Meaning.TIME) && !records.fields.has(Meaning.START)) {
      records.importer().allowJitter();
    }
  }

  private static String decoded(String text) {
    if (text.contains(INVALID)) {
      throw new MalformedHistoryException("the text is not UTF-8. Save the file as UTF-8");
    }
    return text;
  }

  /** Returns the last date before an op, because a CI server's comes before the logger's. */
  private static @Nullable Number date(String text, int op) {
    Matcher date = Timestamps.DATE.matcher(text).region(0, op);
    Number time = null;
    while (date.find()) {
      time = Timestamps.ofDate(date);
    }
    return time;
  }

  /** Tries each map of a line, and then its pairs. The largest that is no op is kept for advice. */
  private void addFields(int number, String text) throws IOException {
    int largest = Tape.ABSENT;
    int brace = text.indexOf('{');
    while (true) {
      boolean isMap = brace >= 0 && brace < PREFIX;
      int map = isMap ? map(number, text, brace) : pairs(number, text);
      if (records.current.looksLikeOp(map)) {
        if (isMap) {
          records.addMap(number, map, date(text, brace));
        } else {
          records.addCells(number, map, date(text, text.indexOf('=')), cells);
        }
        return;
      } else if (map != Tape.ABSENT
          && (largest == Tape.ABSENT || tape.count(map) > tape.count(largest))) {
        largest = map;
      }
      if (!isMap) {
        records.skip(number, largest);
        return;
      }
      int end =
          map == Tape.ABSENT ? brace + 1 : text.length() - parser(text, brace).rest().length();
      brace = text.indexOf('{', end);
    }
  }

  private EdnReader parser(String text, int brace) {
    return inPrefix(JSON, text, brace).lookingAt() ? json : edn;
  }

  /** Parses the map at a brace, unless that begins other text. A damaged op is rejected. */
  private int map(int number, String text, int brace) throws IOException {
    boolean isJson = parser(text, brace) == json;
    int start = tape.size();
    try {
      int map = parser(text, brace).of(text.substring(brace), number).next();
      if (isJson) {
        tape.roundWholeNumbers(map);
      }
      return map;
    } catch (MalformedHistoryException e) {
      boolean isLast = text.indexOf('{', brace + 1) < 0;
      String function = '"' + records.fields.nameOf(Meaning.F) + '"';
      if ((isJson || isLast) && (TYPED.matcher(text).find() || text.indexOf(function, brace) > 0)) {
        throw e;
      }
      tape.truncate(start);
      return Tape.ABSENT;
    }
  }

  /**
   * Parses the pairs {@code name=value} of a line. The thread and the other words are fields too.
   */
  private int pairs(int number, String text) throws IOException {
    var pairs = new LinkedHashMap<String, String>();
    // The words around the pairs do not show how the logger quotes.
    var quoted = new HashSet<>(Set.of("logger_thread", "text", "rest"));
    var rest = new StringBuilder();
    int end = -1;
    for (Matcher pair = PAIR.matcher(text); pair.find(); end = pair.end()) {
      rest.append(text, end < 0 ? pair.start() : end, pair.start());
      if (pairs.isEmpty()) {
        String before =
            text.substring(0, pair.start())
                .replaceAll("\\S*[0-9.\\[\\]]\\S*|\\b(TRACE|DEBUG|INFO|WARN|ERROR)\\b", "");
        Matcher thread = THREAD.matcher(text).region(0, pair.start());
        if (thread.find()) {
          pairs.put("logger_thread", thread.group(1));
        }
        pairs.put("text", String.join(" ", before.replaceAll("[-:|]", " ").strip().split("\\s+")));
      }
      if (pair.group(2) != null) {
        quoted.add(pair.group(1));
      }
      pairs.put(
          pair.group(1),
          pair.group(2) != null
              ? pair.group(2).replace("\\\"", "\"")
              : pair.group(3).replaceFirst("[,;]$", ""));
    }
    pairs.remove("text", "");
    String words =
        rest.append(text, end < 0 ? text.length() : end, text.length()).toString().strip();
    if (words.chars().anyMatch(Character::isLetter)) {
      pairs.putIfAbsent("rest", words);
    }
    return pairs.size() < FEWEST_PAIRS ? Tape.ABSENT : cells.add(pairs, quoted, number);
  }

  private void addPrinted(int line, String text, @Nullable Number time) throws IOException {
    edn.of(text, line);
    int tuple = tape.open(Tape.LIST);
    int process = field("process");
    int type = field("type");
    field("function");
    lacksValue = !edn.hasNext();
    boolean isKeyword = edn.nextIs(':');
    int value = tape.size();
    Object error = error(value(text).strip().replace(INVALID, "?"));
    boolean isFailure =
        List.of("fail", "info").contains(("" + tape.object(type)).toLowerCase(Locale.ROOT));
    for (Object input : isKeyword && isFailure ? records.pendingInput(process) : List.of()) {
      if (!tape.text(value).equals(input)) {
        // The keyword stands in place of the value, and is the error.
        error = error == null ? tape.object(value) : tape.object(value) + " " + error;
        tape.truncate(value);
        tape.add(input);
      }
    }
    tape.add(error);
    tape.close(tuple, 5);
    records.addTuple(line, tuple, time);
  }

  /** Adds the value of an op, and returns the text after it. The nemesis may print any object. */
  private String value(String op) throws IOException {
    int value = tape.size();
    try {
      if (edn.hasNext()) {
        edn.next();
      } else {
        tape.addNil();
      }
      String rest = edn.rest();
      String read = decoded(op.substring(0, op.length() - rest.length()));
      if (read.contains("...")
          && ELLIPSIS.matcher(read).results().anyMatch(one -> one.start(1) >= 0)) {
        throw new MalformedHistoryException("the log lacks the items of this value after \"...\"");
      }
      return rest;
    } catch (MalformedHistoryException e) {
      if (!op.startsWith(":nemesis")) {
        throw e;
      }
      tape.truncate(value);
      tape.add(op.substring(op.lastIndexOf('\t') + 1));
      return "";
    }
  }

  private int field(String name) throws IOException {
    if (!edn.hasNext()) {
      throw new MalformedHistoryException(
          "the "
              + name
              + " is missing: a line must have a process, a type, a function and a value");
    }
    return edn.next();
  }

  /** Parses the error after the value, which is EDN or the text of an exception. */
  private @Nullable Object error(String rest) throws IOException {
    Matcher named = NAMED_ERROR.matcher(rest);
    if (named.matches() && named.group(2).chars().anyMatch(Character::isLetter)) {
      return List.of(named.group(1), named.group(2));
    }
    int at = tape.size();
    try {
      Object error = rest.isEmpty() ? null : tape.object(edn.of(rest, 1).next());
      return edn.hasNext() ? rest : error;
    } catch (MalformedHistoryException e) {
      return rest;
    } finally {
      tape.truncate(at);
    }
  }
}

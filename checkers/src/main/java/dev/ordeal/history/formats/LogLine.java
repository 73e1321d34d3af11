package dev.ordeal.history.formats;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.formats.EdnReader.Dialect;
import java.io.IOException;
import java.io.StringReader;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses the ops in the lines of a log, and tracks the pending invocation of each process. Mutable.
 */
final class LogLine {
  /** Matches the name of a Jepsen logger. */
  private static final Pattern LOGGER =
      Pattern.compile("\\bjepsen\\.([a-z]+)[\\w.-]*\\s*[-:]?\\s+");

  /** The Jepsen loggers that log ops. The messages of others may only mention ops. */
  private static final Set<String> LOG_OPS = Set.of("util", "print");

  /** Matches the beginning of an op, even a malformed one. */
  private static final Pattern OP =
      Pattern.compile("([0-9]+|:nemesis|nil)\\s+:[A-Za-z].*", Pattern.CASE_INSENSITIVE);

  /** Matches an op at the start of a line, as in history.txt. The process may be a name. */
  private static final Pattern PLAIN =
      Pattern.compile(
          "(\"[^\"]{1,99}\"|:?[\\w./-]{1,99})(\\s+:|\\t)(invoke|ok|fail|info)(\\s.*)?",
          Pattern.CASE_INSENSITIVE);

  /** Matches an op after the prefix of any other logger. */
  private static final Pattern LOGGED =
      Pattern.compile(
          "(?<=[-:\\]>|\\s])([0-9]+|:nemesis|nil)\\s+:(invoke|ok|fail|info)\\s+[:\\[\"].*",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern DATE =
      Pattern.compile("([0-9]{4}-[0-9]{2}-[0-9]{2})[ T]([0-9:]{8})[.,]([0-9]{3,9})");
  private static final int DATE_ENDS = 80;

  private final Clients clients;
  private final Map<Integer, RecordedOp> open = new HashMap<>();

  LogLine(Clients clients) {
    this.clients = clients;
  }

  /** Returns whether a line contains an op, even a malformed one. */
  static boolean isOp(String line) {
    return !opOf(line).isEmpty();
  }

  private static String opOf(String line) {
    String text = line.strip();
    Matcher logger = LOGGER.matcher(text);
    if (logger.find()) {
      String said = text.substring(logger.end());
      boolean isOp = OP.matcher(said).matches() || PLAIN.matcher(said).matches();
      return isOp && LOG_OPS.contains(logger.group(1)) ? said : "";
    }
    if (OP.matcher(text).matches() || PLAIN.matcher(text).matches()) {
      return text;
    }
    Matcher logged = LOGGED.matcher(text);
    return logged.find() ? logged.group() : "";
  }

  /** Returns the op in a line; empty if the line contains none. */
  Optional<RecordedOp> op(int number, String line) throws IOException {
    String text = opOf(line);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(parse(number, date(line), text));
    } catch (IllegalArgumentException e) {
      String because = String.valueOf(e.getMessage());
      throw new MalformedHistoryException(
          because.startsWith("line ") ? because : "line " + number + ": " + because, e);
    }
  }

  private static @Nullable Number date(String line) {
    Matcher date = DATE.matcher(line.substring(0, Math.min(line.length(), DATE_ENDS)));
    return date.find()
        ? Clock.read(date.group(1) + "T" + date.group(2) + "." + date.group(3))
        : null;
  }

  private RecordedOp parse(int line, @Nullable Number time, String text) throws IOException {
    var edn = new EdnReader(new StringReader(text), text.length(), line, Dialect.EDN);
    int process = clients.of(field(edn, "process"));
    Type type = RecordedOp.typeOf(field(edn, "type"));
    String f = OpFields.function(field(edn, "function"));
    boolean isKeyword = edn.hasNext() && edn.nextIs(':');
    Object value = edn.hasNext() ? edn.next() : null;
    String rest = edn.rest().strip();
    Object error = rest.isEmpty() ? null : error(rest);
    if (type != Type.INVOKE) {
      RecordedOp begun = Clients.isClient(process) ? open.remove(process) : null;
      if (begun != null && isKeyword && type != Type.OK) {
        error = error == null ? value : value + " " + error;
        value = begun.value();
      }
    }
    var op = new RecordedOp(line, RecordedOp.NONE, time, false, process, type, f, value, error);
    if (type == Type.INVOKE) {
      open.put(process, op);
    }
    return op;
  }

  private static @Nullable Object field(EdnReader edn, String name) throws IOException {
    if (!edn.hasNext()) {
      throw new MalformedHistoryException(
          "the "
              + name
              + " is missing: a line must have a process, a type, a function and a value");
    }
    return edn.next();
  }

  /** Parses the error after the value, which is EDN or the text of an exception. */
  private static @Nullable Object error(String rest) throws IOException {
    try {
      var edn = new EdnReader(new StringReader(rest), rest.length());
      Object error = edn.next();
      return edn.hasNext() ? rest : error;
    } catch (MalformedHistoryException e) {
      return rest;
    }
  }
}

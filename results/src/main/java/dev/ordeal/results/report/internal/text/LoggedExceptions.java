package dev.ordeal.results.report.internal.text;

import dev.ordeal.results.run.internal.NodeLines;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the exceptions in one node's log that may explain why it stopped working. */
final class LoggedExceptions {
  private static final Pattern EXCEPTION =
      Pattern.compile("(?<![\\w.$])(?:[a-z][\\w.]*\\.)?[A-Z][\\w$]*(?:Exception|Error)(?:: .*|$)");
  private static final Pattern UNCAUGHT = Pattern.compile("Exception in thread (\"[^\"]*\") ?(.*)");

  /** The line that the harness adds to the log when it starts the node. */
  private static final Pattern START = Pattern.compile("start \\d+ of ");

  /** A word with a digit, such as an id or a port, which differs between repetitions. */
  private static final Pattern VARYING = Pattern.compile("(?<![\\w-])[a-zA-Z_-]*+\\d[\\w-]*");

  private static final int MOST_KNOWN = 10_000;
  private static final int MOST_UNCAUGHT = 10;

  private final long since;
  private final long until;
  private final Set<String> known = new HashSet<>();
  private final List<String> uncaught = new ArrayList<>();
  private Optional<NodeLines.Line> firstNew = Optional.empty();

  /**
   * Creates a search for exceptions that the node first logged between two times of the history.
   */
  LoggedExceptions(long since, long until) {
    this.since = since;
    this.until = until;
  }

  void read(NodeLines.Line line) {
    String text = line.text().strip();
    if (START.matcher(text).lookingAt()) {
      uncaught.clear();
    }
    if (line.nanos() > until || (!text.contains("Exception") && !text.contains("Error"))) {
      return;
    }
    Matcher ended = UNCAUGHT.matcher(text);
    if (ended.find() && uncaught.size() < MOST_UNCAUGHT) {
      uncaught.add(ended.group(1) + " at " + OpLines.seconds(line.nanos()) + ": " + ended.group(2));
    }
    Matcher thrown = EXCEPTION.matcher(text);
    if (firstNew.isEmpty() && thrown.find()) {
      String kind = VARYING.matcher(thrown.group()).replaceAll("");
      if (line.nanos() >= since && !known.contains(kind)) {
        firstNew = Optional.of(new NodeLines.Line(line.nanos(), line.number(), thrown.group()));
      } else if (known.size() < MOST_KNOWN) {
        known.add(kind);
      }
    }
  }

  /** Returns the class and the message of the first new exception. */
  Optional<NodeLines.Line> firstNew() {
    return firstNew;
  }

  /** Describes the threads of the last incarnation that an exception ended, by quoted name. */
  List<String> uncaught() {
    return uncaught;
  }
}

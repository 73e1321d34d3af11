package dev.ordeal.harness.cluster.internal.capabilities;

import java.util.List;
import java.util.regex.Pattern;

/** Formats the message for a node that died unexpectedly, including the end of its log. */
public final class LastWords {
  /** The number of lines to read from the end of a log. */
  public static final int TAIL_LINES = 100;

  private static final int LINES = 3;
  private static final int LINE_LENGTH = 2_000;
  private static final Pattern NOISE =
      Pattern.compile("^\\s+(at |\\.\\.\\. \\d+ )|^Picked up JAVA_TOOL_OPTIONS");

  private LastWords() {}

  /**
   * Returns a one-line message about a node that died unexpectedly.
   *
   * @param how how the node ended, such as "ended with exit code 3"
   * @param lines the last lines of its log
   */
  public static String of(String node, String how, List<String> lines) {
    var words =
        lines.isEmpty() ? "its log is empty" : "its log ends: " + String.join(" | ", brief(lines));
    return node + " died unexpectedly: it " + how + "; " + words;
  }

  /**
   * Returns the last {@code count} lines of a node's log. Stack trace frames are skipped, because
   * they would crowd out the error message.
   */
  public static List<String> last(int count, List<String> lines) {
    var words = lines.stream().filter(line -> !NOISE.matcher(line).find()).toList();
    return words.subList(Math.max(0, words.size() - count), words.size());
  }

  private static List<String> brief(List<String> lines) {
    return last(LINES, lines).stream()
        .map(String::strip)
        .map(line -> line.length() <= LINE_LENGTH ? line : line.substring(0, LINE_LENGTH) + " ...")
        .toList();
  }
}

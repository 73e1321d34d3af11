package dev.ordeal.results.report.internal.page;

import dev.ordeal.results.run.internal.NodeLines.Line;
import java.util.HashMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/**
 * Removes from log excerpts the thread dumps that JVMs print into their logs. A dump has hundreds
 * of lines with one time, and the report shows its threads elsewhere. Its first line stays.
 */
final class ThreadDumps {
  private static final String FIRST_LINE = "Full thread dump ";
  private static final String LAST_LINE = "JNI global ref";

  /** The lines of a dump, among which the node may print its own. */
  private static final Pattern OF_DUMP =
      Pattern.compile(
          "|[\"\\s}].*|0x\\p{XDigit}+.*|Threads class SMR.*|_\\w+_list.*|Heap|JNI global ref.*");

  private ThreadDumps() {}

  /** Returns a consumer of the lines of nodes that passes on those outside dumps. */
  static BiConsumer<String, Line> without(BiConsumer<String, Line> lines) {
    // Whether the last line of its dump has come, for each node that is in one.
    var dumping = new HashMap<String, Boolean>();
    return (node, line) -> {
      if (dumping.containsKey(node) && OF_DUMP.matcher(line.text()).matches()) {
        dumping.merge(node, line.text().startsWith(LAST_LINE), Boolean::logicalOr);
        return;
      }
      dumping.remove(node, true);
      if (line.text().startsWith(FIRST_LINE)) {
        dumping.put(node, false);
      }
      lines.accept(node, line);
    };
  }
}

package dev.ordeal.bench.histories;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes a history in a text format that takes only a few lines of any language to parse, so that
 * other checkers can be timed on exactly the same input.
 *
 * <p>Each operation is one line: process, call time, return time, function, input and output. Times
 * are in nanoseconds. An indeterminate operation has the return time -1 and the output {@code ?}.
 * Null is written as {@code -}. List items are separated by {@code :}, as are the values of a map,
 * in key order. Failed operations are omitted because they did not take effect.
 */
public final class RunnerLines {

  private RunnerLines() {}

  /** Writes a history to a file. */
  public static void write(History history, Path file) throws IOException {
    try (BufferedWriter out = Files.newBufferedWriter(file)) {
      var line = new StringBuilder();
      for (int at = 0; at < history.size(); at++) {
        if (history.type(at) == Op.Type.INVOKE && history.process(at) != Op.NEMESIS) {
          line.setLength(0);
          append(line, history, at, history.partner(at));
          out.append(line);
        }
      }
    }
  }

  private static void append(StringBuilder line, History history, int begin, int end) {
    Op.Type outcome = end < 0 ? Op.Type.INFO : history.type(end);
    if (outcome == Op.Type.FAIL) {
      return;
    }
    boolean seen = outcome == Op.Type.OK;
    line.append(history.process(begin)).append(' ');
    line.append(history.time(begin)).append(' ');
    line.append(seen ? history.time(end) : -1).append(' ');
    line.append(history.f(begin)).append(' ');
    append(line, history.value(begin));
    line.append(' ');
    if (seen) {
      append(line, history.value(end));
    } else {
      line.append('?');
    }
    line.append('\n');
  }

  private static void append(StringBuilder line, @Nullable Object value) {
    if (value == null) {
      line.append('-');
    } else if (value instanceof List<?> items) {
      for (int i = 0; i < items.size(); i++) {
        line.append(i == 0 ? "" : ":");
        append(line, items.get(i));
      }
    } else if (value instanceof Map<?, ?> map) {
      append(line, new ArrayList<>(new TreeMap<>(map).values()));
    } else {
      line.append(value);
    }
  }
}

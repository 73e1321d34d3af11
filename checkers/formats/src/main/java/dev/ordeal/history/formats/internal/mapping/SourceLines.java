package dev.ordeal.history.formats.internal.mapping;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Numbers the lines of several files consecutively, and names them. This class is mutable. */
public final class SourceLines {
  /** The name of each file, by the number before that of its first line. */
  private final TreeMap<Integer, String> files = new TreeMap<>(Map.of(0, ""));

  private int base;
  private int last;

  /** Begins the next file. The only one has an empty name. */
  public void beginFile(String name) {
    base = last;
    files.put(base, name);
  }

  public String file() {
    return files.lastEntry().getValue();
  }

  public boolean hasSeveralFiles() {
    return !file().isEmpty();
  }

  /** Returns the number of a line of the current file. */
  public int number(int line) {
    last = Math.max(last, base + line);
    return base + line;
  }

  /** Returns a text such as "line 4 of a.csv" for a number. */
  public String place(int number) {
    var file = Objects.requireNonNull(files.floorEntry(Math.max(0, number - 1)));
    return "line "
        + (number - file.getKey())
        + (file.getValue().isEmpty() ? "" : " of " + file.getValue());
  }

  boolean isInEarlierFile(int number, int later) {
    return number > 0 && !files.subMap(number, later).isEmpty();
  }

  /** Returns the place of each position of a history, given the position and line of each row. */
  IntFunction<String> places(int[] positions, int[] lines) {
    return at ->
        IntStream.range(0, lines.length)
            .filter(row -> positions[row] == at)
            .mapToObj(row -> place(lines[row]))
            .findFirst()
            .orElse("");
  }
}

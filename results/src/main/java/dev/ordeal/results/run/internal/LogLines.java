package dev.ordeal.results.run.internal;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.ObjLongConsumer;
import java.util.regex.Pattern;

/**
 * Reads node logs line by line, with size limits. It skips lines that are too long, and everything
 * after the first {@value #BYTES} bytes of a log.
 */
public final class LogLines {
  static final int BYTES = 256 << 20;
  static final int LINE_BYTES = 1_000;

  private static final Pattern NODE = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]{0,99}");

  private LogLines() {}

  /** Passes each log line of the given nodes to the consumer, together with the node's name. */
  public static void read(Path run, List<String> nodes, BiConsumer<String, String> lines) {
    for (String node : nodes) {
      readWithOffsets(run, node, ".log", (line, offset) -> lines.accept(node, line));
    }
  }

  /** Passes each line of one of a node's files to the consumer, with its offset in bytes. */
  static void readWithOffsets(Path run, String node, String suffix, ObjLongConsumer<String> lines) {
    if (NODE.matcher(node).matches() && Files.isRegularFile(run.resolve(node + suffix))) {
      read(run.resolve(node + suffix), lines);
    }
  }

  /** An unreadable log only causes a warning, because the verdict does not depend on it. */
  private static void read(Path file, ObjLongConsumer<String> lines) {
    try (var in = new BufferedInputStream(Files.newInputStream(file), 1 << 16)) {
      var line = new byte[LINE_BYTES];
      long left = BYTES;
      while (left > 0) {
        OptionalInt length = readLine(in, line);
        if (length.isEmpty()) {
          return;
        }
        long offset = BYTES - left;
        left -= length.getAsInt() + 1;
        if (length.getAsInt() <= line.length) {
          lines.accept(new String(line, 0, length.getAsInt(), StandardCharsets.ISO_8859_1), offset);
        }
      }
    } catch (IOException unreadable) {
      System.getLogger(LogLines.class.getName())
          .log(System.Logger.Level.WARNING, "cannot read the node log " + file + ": " + unreadable);
    }
  }

  /** Fills the buffer and returns the full length of the line, or empty at the end of the input. */
  private static OptionalInt readLine(InputStream in, byte[] line) throws IOException {
    int length = 0;
    int next = in.read();
    if (next < 0) {
      return OptionalInt.empty();
    }
    for (; next >= 0 && next != '\n' && length < BYTES; next = in.read()) {
      if (length < line.length) {
        line[length] = (byte) next;
      }
      length++;
    }
    return OptionalInt.of(length);
  }
}

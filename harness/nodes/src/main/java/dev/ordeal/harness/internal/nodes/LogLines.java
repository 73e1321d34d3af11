package dev.ordeal.harness.internal.nodes;

import dev.ordeal.harness.cluster.internal.capabilities.WholeLogs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the complete lines of a growing log file. Very long lines are truncated. */
final class LogLines implements AutoCloseable {
  private static final int LONGEST_LINE = 64 * 1024;

  /**
   * Matches the markers that the harness writes into a node's log: {@code ---
   * 2026-11-21T10:22:31.123Z killed}.
   */
  private static final Pattern MARK = Pattern.compile("^--- \\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z ");

  private final Path file;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final byte[] buffer = new byte[8 * 1024];
  private @Nullable RandomAccessFile log;
  private long position;
  private Optional<String> loss = Optional.empty();

  private LogLines(Path file, long position) {
    this.file = file;
    this.position = position;
  }

  /** Returns a reader that starts at the beginning of the file. */
  static LogLines ofAll(Path file) {
    return new LogLines(file, 0);
  }

  /** Returns a reader of the lines that are completed from now on. */
  static LogLines fromNowOn(Path file) {
    return new LogLines(file, beginningOfTheLast(file));
  }

  /** Returns whether the harness wrote the line, and not the node. */
  static boolean isMark(String line) {
    return MARK.matcher(line).find();
  }

  private static long beginningOfTheLast(Path file) {
    if (!Files.exists(file)) {
      return 0;
    }
    try (var log = new RandomAccessFile(file.toFile(), "r")) {
      long end = log.length();
      long at = end;
      while (at > 0 && end - at < LONGEST_LINE) {
        log.seek(at - 1);
        if (log.read() == '\n') {
          break;
        }
        at--;
      }
      return at;
    } catch (IOException unreadable) {
      return 0;
    }
  }

  /** Passes the lines added since the last call to the consumer. The file need not exist yet. */
  void read(Consumer<String> listener) throws IOException {
    if (log == null) {
      if (!Files.exists(file)) {
        return;
      }
      log = new RandomAccessFile(file.toFile(), "r");
    }
    if (log.length() < position) {
      loss = Optional.of("its file was truncated");
    }
    log.seek(position);
    for (int count = log.read(buffer); count > 0; count = log.read(buffer)) {
      position += count;
      for (int i = 0; i < count; i++) {
        if (buffer[i] == '\n') {
          listener.accept(end());
        } else if (line.size() < LONGEST_LINE) {
          line.write(buffer[i]);
        } else {
          loss = Optional.of("only the first " + (LONGEST_LINE >> 10) + " KiB of a line were read");
        }
      }
    }
  }

  /**
   * Passes on the remaining lines, even a last one without its line break.
   *
   * @return why some text was not passed on, as a clause
   */
  Optional<String> finish(Consumer<String> listener) throws IOException {
    read(listener);
    if (line.size() > 0) {
      listener.accept(end());
    }
    return log == null || !Files.exists(file) ? Optional.of("its file does not exist") : loss;
  }

  /** Returns the reason if a line is a marker that reports lost lines. */
  static Optional<String> lossIn(String line) {
    var mark = MARK.matcher(line);
    return mark.find() && line.startsWith(WholeLogs.LOSS, mark.end())
        ? Optional.of(line.substring(mark.end() + WholeLogs.LOSS.length()))
        : Optional.empty();
  }

  private String end() {
    // Nodes may print bytes in any charset, and malformed input must not hide the rest.
    var text = line.toString(StandardCharsets.UTF_8);
    line.reset();
    return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
  }

  @Override
  public void close() throws IOException {
    if (log != null) {
      log.close();
    }
  }
}

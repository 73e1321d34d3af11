package dev.ordeal.harness.internal.nodes;

import dev.ordeal.harness.cluster.internal.capabilities.LastWords;
import dev.ordeal.harness.internal.RightsHint;
import dev.ordeal.results.internal.secrets.CommandText;
import dev.ordeal.results.internal.secrets.Secrets;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The log file of one node, kept across restarts. It interleaves the output of the node's processes
 * with marker lines that record what Ordeal did to those processes.
 */
public final class NodeLog {
  private static final int TAIL_BYTES = 16 * 1024;
  private static final int TAIL_LINES = 12;
  private static final int LONGEST_TEXT = 2_000;
  private static final Pattern PORT_TAKEN =
      Pattern.compile(
          "address already in use|EADDRINUSE|BindException|only one usage of each socket",
          Pattern.CASE_INSENSITIVE);

  private final Path file;
  private final Runnable flush;

  public NodeLog(Path file) {
    this(file, () -> {});
  }

  /**
   * Creates a log whose output arrives with a delay.
   *
   * @param flush returns when the file has all that the node has printed so far
   */
  public NodeLog(Path file, Runnable flush) {
    this.file = file;
    this.flush = flush;
  }

  public Path file() {
    return file;
  }

  /** Appends a marker line such as {@code --- 2026-11-21T10:22:31.123Z started ...}. */
  public void mark(String what) {
    flush.run();
    var line = "--- " + Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + what + "\n";
    append(((endsWithinLine() ? "\n" : "") + line).getBytes(StandardCharsets.UTF_8));
  }

  private boolean endsWithinLine() {
    try (var log = new RandomAccessFile(file.toFile(), "r")) {
      log.seek(log.length() - 1);
      return log.read() != '\n';
    } catch (IOException missingOrEmpty) {
      return false;
    }
  }

  /** Appends output of the node. */
  public void append(byte[] output) {
    try {
      Files.write(file, output, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot write the log " + file, failure);
    }
  }

  public long size() {
    try {
      return Files.exists(file) ? Files.size(file) : 0;
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot read the log " + file, failure);
    }
  }

  /** Returns the last lines after a file offset, or an empty list if the log cannot be read. */
  public List<String> tail(long from, int lines) {
    flush.run();
    try (var log = new RandomAccessFile(file.toFile(), "r")) {
      long start = Math.max(from, log.length() - TAIL_BYTES);
      var bytes = new byte[(int) Math.max(0, log.length() - start)];
      log.seek(start);
      log.readFully(bytes);
      var all = new String(bytes, StandardCharsets.UTF_8).lines().toList();
      return all.subList(Math.max(0, all.size() - lines), all.size());
    } catch (IOException unreadable) {
      return List.of();
    }
  }

  /** Returns the last lines that the node has printed after a file offset. */
  public List<String> lastLines(long from) {
    return LastWords.last(TAIL_LINES, tail(from, Integer.MAX_VALUE));
  }

  /** Returns whether the output after a file offset reports a port that is in use. */
  public boolean reportsTakenPort(long from) {
    return tail(from, 200).stream().anyMatch(line -> PORT_TAKEN.matcher(line).find());
  }

  /** Returns the last lines after a file offset and the command, for an error message. */
  public String explanation(long from, List<String> command) {
    var lines = tail(from, TAIL_LINES);
    var text = new StringBuilder();
    text.append(lines.isEmpty() ? "it printed nothing" : "the last lines of its log");
    text.append(" (").append(file.getFileName()).append(")");
    lines.forEach(line -> text.append("\n  | ").append(brief(Secrets.redact(line))));
    text.append(RightsHint.after(text.toString()));
    return text.append("\ncommand: ").append(commandText(command)).toString();
  }

  /** Returns a command without its credentials, for an error message. */
  public static String commandText(List<String> command) {
    return brief(CommandText.of(command));
  }

  private static String brief(String text) {
    return text.length() <= LONGEST_TEXT ? text : text.substring(0, LONGEST_TEXT) + " ...";
  }
}

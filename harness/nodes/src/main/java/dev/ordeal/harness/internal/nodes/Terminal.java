package dev.ordeal.harness.internal.nodes;

import dev.ordeal.harness.cluster.internal.capabilities.WholeLogs;
import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.results.internal.environment.Daemons;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/**
 * A pseudo-terminal whose output goes to a node's log. C's stdio, Python, Ruby, Perl and others
 * buffer their output in blocks unless it is a terminal, and a kill loses that buffer. So each node
 * whose log is searched prints to a terminal, on every backend.
 *
 * <p>The program {@code script} holds the terminal. It needs no privileges, and ends with this JVM.
 */
public final class Terminal implements AutoCloseable {
  /**
   * The defaults that keep a program from using its terminal for colours or a pager. Python also
   * gets unbuffered behind a pipe.
   */
  public static final Map<String, String> ENVIRONMENT =
      Map.of(
          "TERM",
          "dumb",
          "NO_COLOR",
          "1",
          "SPRING_OUTPUT_ANSI_ENABLED",
          "never",
          "PAGER",
          "cat",
          "PYTHONUNBUFFERED",
          "1");

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** A longer line is written in parts. */
  private static final int LONGEST_PART = 64 * 1024;

  /** Prints its input, and so returns each event after all that the node has printed before. */
  private static final String ECHO = "stty -opost -echo && echo \"$EVENT$(tty)\" && exec cat";

  /** The syntax of util-linux, and that of macOS and BSD. Each rejects the other's. */
  private static final List<List<String>> COMMANDS =
      List.of(
          List.of("script", "-qc", ECHO, "/dev/null"),
          List.of("script", "-q", "/dev/null", "/bin/sh", "-c", ECHO));

  private final String prefix = "\001" + UUID.randomUUID() + " ";
  private final NodeLog log;
  private final Process script;

  private volatile CompletableFuture<String> event = new CompletableFuture<>();
  private volatile boolean hasEnded;
  private Path device = Path.of("");
  private boolean isClosed;

  private Terminal(Path file, List<String> command) throws IOException {
    this.log = new NodeLog(file);
    var builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().putAll(Map.of("SHELL", "/bin/sh", "EVENT", prefix));
    try {
      this.script = builder.start();
    } catch (IOException missing) {
      throw new IOException("the program script is not installed", missing);
    }
  }

  /** Returns whether a command may buffer its lines. A JVM's {@code System.out} never does. */
  public static boolean isNeededBy(List<String> command) {
    return !TempFolder.isJava(command);
  }

  /**
   * Opens a terminal whose output is appended to a file.
   *
   * @throws IOException if that is impossible; its message is the reason
   */
  public static Terminal open(Path file) throws IOException {
    if (Platform.current().isWindows()) {
      throw new IOException("Ordeal cannot give one to a process on Windows");
    }
    for (List<String> command : COMMANDS) {
      var terminal = new Terminal(file, command);
      Daemons.start("ordeal-terminal-" + file.getFileName(), terminal::read);
      Optional<String> name = terminal.awaitEvent();
      if (name.isPresent()) {
        terminal.device = Path.of(name.get());
        return terminal;
      }
      terminal.script.destroyForcibly();
    }
    throw new IOException("the program script could not open one");
  }

  /** Returns the file to which the node prints. */
  public Path device() {
    return device;
  }

  /** Waits until the log has all that the node has printed so far, or else marks the loss. */
  public synchronized void flush() {
    if (!isClosed && !echoes()) {
      isClosed = true;
      log.mark(WholeLogs.LOSS + "the program script, which held its terminal, stopped responding");
    }
  }

  private boolean echoes() {
    event = new CompletableFuture<>();
    try {
      script.getOutputStream().write((prefix + "\n").getBytes(StandardCharsets.US_ASCII));
      script.getOutputStream().flush();
      return !hasEnded && awaitEvent().isPresent();
    } catch (IOException ended) {
      return false;
    }
  }

  private Optional<String> awaitEvent() {
    try {
      return Optional.of(Waiting.get(event, TIMEOUT.toNanos()));
    } catch (ExecutionException | TimeoutException failure) {
      return Optional.empty();
    }
  }

  /** Writes whole lines, so that no marker of the harness splits one. */
  private void read() {
    var pending = new StringBuilder();
    var buffer = new byte[LONGEST_PART];
    boolean isOpen = false;
    try (var output = script.getInputStream()) {
      for (int count; (count = output.read(buffer)) >= 0; ) {
        pending.append(new String(buffer, 0, count, StandardCharsets.ISO_8859_1));
        for (int at, end;
            (at = pending.indexOf(prefix)) >= 0 && (end = pending.indexOf("\n", at)) >= 0; ) {
          // What precedes the first event comes from the shell.
          write(isOpen ? pending.substring(0, at) : "");
          isOpen = true;
          event.complete(pending.substring(at + prefix.length(), end));
          pending.delete(0, end + 1);
        }
        if (isOpen) {
          int whole = Math.max(pending.lastIndexOf("\n") + 1, pending.length() - LONGEST_PART);
          write(pending.substring(0, whole));
          pending.delete(0, whole);
        }
      }
    } catch (IOException | UncheckedIOException failure) {
      // The next flush marks the loss.
    }
    hasEnded = true;
    event.completeExceptionally(new EOFException());
  }

  private void write(String bytes) {
    if (!bytes.isEmpty()) {
      log.append(bytes.getBytes(StandardCharsets.ISO_8859_1));
    }
  }

  /** Writes the rest of the output, and ends {@code script}. Idempotent. */
  @Override
  public synchronized void close() {
    flush();
    isClosed = true;
    try {
      script.getOutputStream().close();
      Waiting.uninterruptibly(TIMEOUT.toNanos(), script::waitFor);
    } catch (IOException ended) {
      // Nothing is left to wait for.
    }
    script.destroyForcibly();
  }
}

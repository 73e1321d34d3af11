package dev.ordeal.harness.internal.packets;

import dev.ordeal.harness.internal.Waiting;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs scripts concurrently in a long-lived bash, which may be a child process, a container or on a
 * host. A script costs a few forks, which is much less than {@code docker exec}. The shell exits
 * when its standard input closes, so it does not outlive this JVM.
 */
public final class Shell {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String EXIT = "ordeal-exit ";

  /** Prefixes each line of output with the script's id. Writes of one line do not interleave. */
  private static final String RUN =
      """
      run() {
        { (eval "$2") 2>&1; printf '\\nordeal-exit %s\\n' $?; } </dev/null |
          while IFS= read -r line; do printf '%s %s\\n' "$1" "$line"; done
      }
      """;

  private final String name;
  private final OutputStream input;
  private final AtomicLong ids = new AtomicLong();
  private final Map<String, Call> calls = new ConcurrentHashMap<>();
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final StringBuilder ownOutput = new StringBuilder();
  private volatile @Nullable String ending;

  /** The exit code of a script, and its standard output and standard error. */
  public record Result(int code, String output) {}

  private record Call(StringBuilder output, CompletableFuture<Result> result) {}

  /**
   * Wraps a bash that reads commands from its standard input. The caller must pass its output to
   * {@link #received}, and call {@link #ended} at the end of the output.
   *
   * @param name describes the shell in messages, such as {@code the network sidecar of n1}
   */
  public Shell(String name, OutputStream input) {
    this.name = name;
    this.input = input;
  }

  /** Quotes text as one word of bash. Each character must fit into a byte. */
  public static String quote(String text) {
    return text.chars()
        .mapToObj(c ->
            c >= ' ' && c <= '~' && c != '\'' && c != '\\'
                ? Character.toString(c)
                : String.format(Locale.ROOT, "\\x%02x", c & 0xff))
        .collect(Collectors.joining("", "$'", "'"));
  }

  /** Quotes any text as one word of bash, in UTF-8. */
  public static String quoteText(String text) {
    if (text.indexOf('\0') >= 0) {
      throw new IllegalArgumentException("a text for a shell must not contain the character NUL");
    }
    return quote(new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
  }

  /** Runs a script with a timeout of 30 s; see {@link #run(String, Duration)}. */
  public Result run(String script) {
    return run(script, TIMEOUT);
  }

  /**
   * Runs a script and waits for its result.
   *
   * @throws IllegalStateException if the shell has exited or does not respond
   */
  public Result run(String script, Duration timeout) {
    long number = ids.incrementAndGet();
    var id = "#" + number;
    var call = new Call(new StringBuilder(), new CompletableFuture<>());
    calls.put(id, call);
    try {
      if (ending != null) {
        throw new IllegalStateException(ending);
      }
      send(RUN + "run '" + id + "' " + quote(script) + " & disown\n");
      return Waiting.get(call.result(), timeout.toNanos());
    } catch (ExecutionException exited) {
      throw new IllegalStateException(ending, exited);
    } catch (TimeoutException hung) {
      throw new IllegalStateException(
          name + " did not respond within " + timeout.toSeconds() + " s", hung);
    } finally {
      calls.remove(id);
    }
  }

  /** Runs commands in the shell itself, before any later script, and does not wait for them. */
  public void send(String command) {
    try {
      synchronized (input) {
        input.write(command.getBytes(StandardCharsets.US_ASCII));
        input.flush();
      }
    } catch (IOException exited) {
      // The end of the output follows, and fails the call with the shell's last words.
    }
  }

  /** Accepts the next bytes of the shell's output. */
  public synchronized void received(byte[] bytes, int length) {
    for (int i = 0; i < length; i++) {
      if (bytes[i] == '\n') {
        dispatch(line.toString(StandardCharsets.UTF_8));
        line.reset();
      } else {
        line.write(bytes[i]);
      }
    }
  }

  private void dispatch(String text) {
    int space = text.indexOf(' ');
    if (!text.startsWith("#") || space < 0) {
      ownOutput.append(text).append('\n');
      return;
    }
    var call = calls.get(text.substring(0, space));
    var rest = text.substring(space + 1);
    if (call != null && rest.startsWith(EXIT)) {
      int code = Integer.parseInt(rest.substring(EXIT.length()));
      call.result().complete(new Result(code, call.output().toString().strip()));
    } else if (call != null) {
      call.output().append(rest).append('\n');
    }
  }

  /** Records that the shell has exited, and fails the scripts that are in flight. */
  public synchronized void ended() {
    var words = ownOutput();
    ending = name + " has exited" + (words.isEmpty() ? "" : ": " + words);
    calls.values().forEach(call -> call.result().completeExceptionally(new IOException(ending)));
  }

  /** Returns what the shell has printed outside of scripts. */
  public synchronized String ownOutput() {
    return (ownOutput + line.toString(StandardCharsets.UTF_8)).strip();
  }

  /** Describes how the shell exited, or returns empty if it is running. */
  public Optional<String> ending() {
    return Optional.ofNullable(ending);
  }
}

package dev.ordeal.harness.internal;

import dev.ordeal.results.internal.environment.Daemons;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;

/**
 * Runs a program to its end, with an empty input and a timeout. An interrupt does not end the wait,
 * because faults must be healed and clusters closed even after one.
 */
public final class Command {
  private Command() {}

  /** The exit code of a program, and what it printed. */
  public record Result(int exitCode, String output, String errors) {
    public boolean isSuccess() {
      return exitCode == 0;
    }

    /** Returns the output and then the errors, for a message. */
    public String text() {
      return (output + errors).strip();
    }
  }

  /** Thrown if a program has not ended in time. It has then been killed, with its descendants. */
  public static final class TimedOut extends IOException {
    private static final long serialVersionUID = 1;

    private TimedOut(String program, Duration timeout) {
      super(program + " did not finish within " + timeout.toSeconds() + " s");
    }
  }

  /** Runs a command line in this JVM's environment; see {@link #run(Duration, ProcessBuilder)}. */
  public static Result run(Duration timeout, List<String> words) throws IOException {
    return run(timeout, new ProcessBuilder(words));
  }

  /**
   * Runs a program.
   *
   * @throws IOException if it cannot be started, or if it has {@link TimedOut}
   */
  public static Result run(Duration timeout, ProcessBuilder builder) throws IOException {
    long deadline = System.nanoTime() + timeout.toNanos();
    Process process = builder.start();
    try {
      var output = read(process.getInputStream());
      var errors = read(process.getErrorStream());
      process.getOutputStream().close();
      if (!Waiting.uninterruptibly(deadline - System.nanoTime(), process::waitFor)) {
        throw new TimeoutException();
      }
      return new Result(
          process.exitValue(),
          Waiting.get(output, deadline - System.nanoTime()),
          Waiting.get(errors, deadline - System.nanoTime()));
    } catch (TimeoutException late) {
      throw new TimedOut(builder.command().get(0), timeout);
    } catch (ExecutionException unreadable) {
      throw new IOException("cannot read the output of " + builder.command().get(0), unreadable);
    } finally {
      if (process.isAlive()) {
        var descendants = process.descendants().toList();
        process.toHandle().destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
      }
    }
  }

  private static Future<String> read(InputStream stream) {
    var text =
        new FutureTask<>(() -> {
          try (stream) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
          }
        });
    Daemons.start("ordeal-command", text);
    return text;
  }
}

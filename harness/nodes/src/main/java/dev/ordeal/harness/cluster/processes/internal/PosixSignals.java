package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.cluster.Processes.Deed;
import dev.ordeal.harness.internal.Command;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.platform.Proc;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Sends SIGSTOP and SIGCONT, which the JDK cannot send, and checks whether a process is stopped.
 */
public final class PosixSignals {
  private static final String SHELL = "/bin/sh";
  private static final long BOUND_SECONDS = 10;

  /** The states of a thread that is not running: stopped, traced, zombie and dead. */
  private static final String STANDING = "TtZX";

  private PosixSignals() {}

  /**
   * Sends a signal, such as STOP or CONT. Processes that have exited in the meantime are skipped;
   * this is common with a server that forks.
   *
   * @throws UnsupportedOperationException if there is no POSIX shell to send the signal
   */
  public static void send(String signal, List<Long> pids) {
    if (pids.isEmpty()) {
      return;
    }
    var kill = new StringBuilder("kill -").append(signal);
    pids.forEach(pid -> kill.append(' ').append(pid));
    var output = run(List.of(SHELL, "-c", kill.toString()));
    if (!output.isSuccess()) {
      var left = pids.stream().filter(pid -> ProcessHandle.of(pid).isPresent()).toList();
      if (left.size() == pids.size()) {
        throw new IllegalStateException("'" + kill + "' failed: " + output.text());
      }
      send(signal, left);
    }
  }

  /** Returns the reason why signals cannot be sent on a platform, or empty if they can. */
  static Optional<String> obstacle(Platform platform) {
    return platform.isPosix()
        ? Optional.empty()
        : Optional.of(platform.os() + " has no signals; use containers or the simulation");
  }

  /**
   * Returns why a platform does not support a process fault, or empty if it does. Without signals,
   * the JDK's request to stop kills the process, which must not be recorded as a graceful stop.
   */
  public static Optional<String> objection(Deed action, Platform platform) {
    return action == Deed.KILL ? Optional.empty() : obstacle(platform);
  }

  /** Returns whether every thread of a process is stopped or has exited. */
  static boolean stopped(long pid) {
    if (ProcessHandle.of(pid).isEmpty()) {
      return true;
    }
    var tasks = Proc.LOCAL.of(pid).resolve("task");
    if (!Files.isDirectory(tasks)) {
      return run(List.of("ps", "-o", "state=", "-p", Long.toString(pid))).text().matches("[TZ].*|");
    }
    try (Stream<Path> threads = Files.list(tasks)) {
      return threads.allMatch(PosixSignals::stopped);
    } catch (IOException gone) {
      return false;
    }
  }

  /** The state letter follows the thread's name, which is in parentheses and may contain more. */
  private static boolean stopped(Path task) {
    try {
      var stat = Files.readString(task.resolve("stat"), StandardCharsets.ISO_8859_1);
      int state = stat.lastIndexOf(')') + 2;
      return state < stat.length() && STANDING.indexOf(stat.charAt(state)) >= 0;
    } catch (NoSuchFileException ended) {
      return true;
    } catch (IOException unreadable) {
      return false;
    }
  }

  private static Command.Result run(List<String> command) {
    try {
      return Command.run(Duration.ofSeconds(BOUND_SECONDS), command);
    } catch (Command.TimedOut late) {
      throw new IllegalStateException(late.getMessage(), late);
    } catch (IOException missing) {
      throw new UnsupportedOperationException(
          "pausing a process requires a POSIX shell and ps, but this machine has no "
              + command.get(0)
              + "; remove pauses from the fault plan, or use the simulated or containers backend",
          missing);
    }
  }
}

package dev.ordeal.harness.internal.jvm;

import dev.ordeal.harness.internal.platform.Proc;
import dev.ordeal.harness.internal.supervision.JvmThreads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Finds the JVM among the child processes of a node. Requires Linux. */
public final class ProcessThreads {
  private ProcessThreads() {}

  /** Returns the threads of the last JVM in a process tree; an earlier one is its launcher. */
  public static Optional<JvmThreads> among(List<Long> pids, Path log) {
    return pids.stream().flatMap(pid -> of(pid, log).stream()).reduce((parent, child) -> child);
  }

  private static Optional<JvmThreads> of(long pid, Path log) {
    List<String> names = names(pid);
    Runnable quit = () -> Commands.require("sh", "-c", "kill -QUIT " + pid);
    return Proc.LOCAL.lines(pid + "/status").stream()
        .filter(line -> line.startsWith("SigCgt:") && JvmThreads.isDumpable(names, line))
        .findFirst()
        .map(any -> JvmThreads.signalled(names, quit, log));
  }

  private static List<String> names(long pid) {
    try (var tasks = Files.list(Proc.LOCAL.of(pid).resolve("task"))) {
      return tasks
          .flatMap(task -> Proc.LOCAL.lines(pid + "/task/" + task.getFileName() + "/comm").stream())
          .toList();
    } catch (IOException | UncheckedIOException gone) {
      return List.of();
    }
  }
}

package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.internal.platform.Proc;
import dev.ordeal.harness.internal.reaper.ProcessTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Finds the processes that a node has started, but that have left its process tree, as the server
 * under Patroni does. They have inherited an environment variable of the node, and work in its
 * folder. A daemon that works elsewhere, such as Erlang's port mapper, may serve other nodes too.
 * This needs proc(5), and finds nothing without it.
 */
final class DetachedProcesses {
  private static final String MARK = "ORDEAL_NODE";

  /** The processes that can adopt an orphan. */
  private static final List<ProcessHandle> ANCESTORS =
      Stream.iterate(
              ProcessHandle.current().parent(),
              Optional::isPresent,
              one -> one.flatMap(ProcessHandle::parent))
          .flatMap(Optional::stream)
          .toList();

  private final String id = UUID.randomUUID().toString();
  private volatile Optional<Path> folder = Optional.empty();

  /** Marks the environment of a process that is about to start in a folder. */
  void mark(Map<String, String> environment, Path workingFolder) throws IOException {
    if (Proc.LOCAL.exists()) {
      environment.put(MARK, id);
      folder = Optional.of(workingFolder.toRealPath());
    }
  }

  /** Returns those processes, each followed by its descendants. */
  List<ProcessHandle> all() {
    return folder.stream()
        .flatMap(any -> ProcessHandle.allProcesses())
        .filter(this::includes)
        .flatMap(one -> ProcessTree.of(one).members().stream())
        .toList();
  }

  /** Returns whether a process is one of those, as opposed to a descendant of one. */
  boolean includes(ProcessHandle process) {
    return folder.filter(own -> worksIn(process, own)).isPresent()
        && process.parent().filter(ANCESTORS::contains).isPresent()
        && isMarked(process);
  }

  private static boolean worksIn(ProcessHandle process, Path folder) {
    try {
      return Files.readSymbolicLink(Proc.LOCAL.of(process.pid()).resolve("cwd")).startsWith(folder);
    } catch (IOException goneOrForeign) {
      return false;
    }
  }

  private boolean isMarked(ProcessHandle process) {
    return Proc.LOCAL.variable(process.pid(), MARK).filter(id::equals).isPresent();
  }
}

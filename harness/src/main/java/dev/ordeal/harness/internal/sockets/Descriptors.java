package dev.ordeal.harness.internal.sockets;

import dev.ordeal.harness.internal.platform.Proc;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the sockets that local processes and containers have opened since the previous call. */
final class Descriptors {
  private final Proc proc;
  private final Map<Long, Set<String>> known = new HashMap<>();
  private final Map<Long, Long> accepted = new HashMap<>();

  Descriptors(Proc proc) {
    this.proc = proc;
  }

  /**
   * Returns a key that no socket has if the container of a process has accepted a connection. Its
   * descriptors belong to another user, but the counters of its network namespace are public.
   */
  List<Long> accepted(long pid) {
    long count = TcpCounter.ACCEPTED.read(proc, pid);
    Long before = accepted.put(pid, count);
    return before != null && count > before ? List.of(-count) : List.of();
  }

  /** Returns the keys of the sockets that are new since the previous call for this process. */
  List<Long> opened(long pid) {
    Path folder = proc.of(pid).resolve("fd");
    Set<String> before = known.get(pid);
    // Since Linux 6.2 the size is the number of descriptors, which is cheaper to read than a list.
    if (before != null && !before.isEmpty() && folder.toFile().length() == before.size()) {
      return List.of();
    }
    String[] names = folder.toFile().list();
    Set<String> now = names == null ? Set.of() : Set.copyOf(List.of(names));
    known.put(pid, now);
    return now.stream()
        .filter(name -> before != null && !before.contains(name))
        .flatMap(
            name -> LocalSockets.target(folder.resolve(name)).flatMap(LocalSockets::key).stream())
        .toList();
  }
}

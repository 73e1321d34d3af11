package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.internal.platform.Proc;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lists the processes of one incarnation of a node repeatedly, and inspects each process of the
 * machine only once. An id may be reused between two listings, so do not send signals to the
 * result. This needs proc(5). Not thread-safe.
 */
final class KnownFamily {
  private final long root;
  private final Predicate<ProcessHandle> isDetached;
  private final Map<Long, Boolean> isMember = new HashMap<>();

  /**
   * Creates a list.
   *
   * @param isDetached whether a process belongs to the node although its parent does not
   */
  KnownFamily(long root, Predicate<ProcessHandle> isDetached) {
    this.root = root;
    this.isDetached = isDetached;
  }

  /** Returns the ids of the processes, with that of the root first. */
  List<Long> pids() {
    Set<Long> running = running();
    isMember.keySet().retainAll(running);
    return Stream.concat(
            Stream.of(root), running.stream().filter(pid -> pid != root && isMember(pid)).sorted())
        .toList();
  }

  private static Set<Long> running() {
    String[] names = Proc.LOCAL.root().toFile().list();
    var pids = new HashSet<Long>();
    Arrays.stream(names == null ? new String[0] : names)
        .filter(name -> Character.isDigit(name.charAt(0)))
        .forEach(name -> pids.add(Long.parseLong(name)));
    return pids;
  }

  private boolean isMember(long pid) {
    Boolean known = isMember.putIfAbsent(pid, false);
    if (known == null) {
      known = pid == root || ProcessHandle.of(pid).filter(this::belongs).isPresent();
      isMember.put(pid, known);
    }
    return known;
  }

  private boolean belongs(ProcessHandle process) {
    return process.parent().filter(parent -> isMember(parent.pid())).isPresent()
        || isDetached.test(process);
  }
}

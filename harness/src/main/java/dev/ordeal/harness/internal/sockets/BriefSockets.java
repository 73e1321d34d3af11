package dev.ordeal.harness.internal.sockets;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.internal.platform.Proc;
import dev.ordeal.harness.internal.sockets.NodeSockets.View;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Catches connections of local processes that are too short for periodic samples. The kernel does
 * not record who owned a closed connection, so this class polls the processes' file descriptors.
 * When a node that may bypass a link opens a socket, it reads a socket table. That takes
 * milliseconds, so it identifies only some connections; {@link Coincidences} counts others.
 */
final class BriefSockets {
  private static final long POLL_NANOS = 1_000_000;
  private static final long SUSPICIOUS_POLL_NANOS = 200_000;

  /** The processor time that polling may take, in addition to its share of the elapsed time. */
  private static final long CREDIT_NANOS = 1_000_000_000;

  private static final double SHARE = 0.05;

  private final Proc proc;
  private final BooleanSupplier isExplained;
  private final long start = System.nanoTime();
  private final SplittableRandom random = new SplittableRandom(0);
  private final Coincidences coincidences;
  private long spent;

  /**
   * Creates a poller.
   *
   * @param isExplained whether a proxy or the test may have connected since its previous call
   * @param isUnsettled see {@link ProxiedLinks#isUnsettled}
   */
  BriefSockets(Proc proc, BooleanSupplier isExplained, Predicate<String> isUnsettled) {
    this.coincidences = new Coincidences(start, isUnsettled);
    this.proc = proc;
    this.isExplained = isExplained;
  }

  Coincidences coincidences() {
    return coincidences;
  }

  /**
   * Polls the suspects, and the local nodes at both ends of links, while a condition holds and
   * processor time is left.
   *
   * @param links links whose senders are local processes
   * @param suspects the senders that may own direct connections that were closed recently
   * @param caught receives a node and a new socket of it
   * @return the suspects that opened a socket
   */
  Set<String> poll(
      SocketSample sample,
      Set<Link> links,
      Set<String> suspects,
      BooleanSupplier goesOn,
      BiConsumer<String, TcpSocket> caught) {
    var local =
        links.stream().filter(link -> sample.isLocal(link.to())).collect(Collectors.toSet());
    var names = new HashSet<>(suspects);
    local.forEach(link -> names.addAll(Set.of(link.from(), link.to())));
    var nodes = new HashMap<>(sample.nodes());
    nodes.keySet().retainAll(names);
    var descriptors = new Descriptors(proc);
    var owners = new HashMap<Long, String>();
    var threads = ManagementFactory.getThreadMXBean();
    long origin = threads.getCurrentThreadCpuTime() - spent;
    while (!nodes.isEmpty()
        && goesOn.getAsBoolean()
        && spent < CREDIT_NANOS + SHARE * (System.nanoTime() - start)) {
      var opened = addNew(nodes, descriptors, owners);
      coincidences.add(
          System.nanoTime(),
          local,
          opened,
          isExplained.getAsBoolean(),
          () -> report(read(TcpSocket.TABLES), owners, caught));
      // A read at every new socket would always hide a second one that follows it closely.
      if (suspects.stream().anyMatch(opened::containsKey) && random.nextBoolean()) {
        var table = read(List.of(TcpSocket.TABLES.get(random.nextInt(TcpSocket.TABLES.size()))));
        addNew(nodes, descriptors, owners);
        report(table, owners, caught);
      }
      boolean isSuspicious = !suspects.isEmpty() || coincidences.hasAny();
      LockSupport.parkNanos(isSuspicious ? SUSPICIOUS_POLL_NANOS : POLL_NANOS);
      spent = threads.getCurrentThreadCpuTime() - origin;
    }
    return owners.values().stream().filter(suspects::contains).collect(Collectors.toSet());
  }

  private List<String> read(List<String> tables) {
    return tables.stream().flatMap(table -> proc.lines("self/net/" + table).stream()).toList();
  }

  /** Reports the open sockets whose owners are known, and returns the keys of all. */
  private static Set<Long> report(
      List<String> rows, Map<Long, String> owners, BiConsumer<String, TcpSocket> caught) {
    var keys = new HashSet<Long>();
    for (TcpSocket socket : TcpSocket.parse(rows.stream().filter(BriefSockets::isOpen).toList())) {
      String owner = owners.get(socket.key());
      keys.add(socket.key());
      if (owner != null) {
        caught.accept(owner, socket);
      }
    }
    return keys;
  }

  /** Skips the rows in state TIME_WAIT, of which there may be thousands. */
  private static boolean isOpen(String row) {
    return !row.contains(" 06 ");
  }

  /** Records the owner of each new socket, and returns the new keys of each node. */
  private static Map<String, Set<Long>> addNew(
      Map<String, NodeSockets> nodes, Descriptors descriptors, Map<Long, String> owners) {
    var opened = new HashMap<String, Set<Long>>();
    for (var node : nodes.entrySet()) {
      for (long pid : node.getValue().pids()) {
        boolean isContainer = node.getValue().view() == View.NAMESPACE;
        for (long key : isContainer ? descriptors.accepted(pid) : descriptors.opened(pid)) {
          owners.put(key, node.getKey());
          opened.computeIfAbsent(node.getKey(), any -> new HashSet<>()).add(key);
        }
      }
    }
    return opened;
  }
}

package dev.ordeal.harness.internal.sockets;

import dev.ordeal.harness.internal.platform.Proc;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Catches connections of local processes that are too short for periodic samples. The kernel does
 * not record who owned a closed connection, so this class polls the processes' file descriptors,
 * and reads a socket table as soon as a socket appears. That takes milliseconds, so it catches only
 * some of them.
 */
final class BriefSockets {
  private static final long POLL_NANOS = 200_000;

  /** The processor time that polling may take, in addition to its share of the elapsed time. */
  private static final long CREDIT_NANOS = 1_000_000_000;

  private static final double SHARE = 0.05;

  private final Proc proc;
  private final long start = System.nanoTime();
  private final SplittableRandom random = new SplittableRandom(0);
  private final Map<Long, Set<String>> descriptors = new HashMap<>();
  private long spent;

  BriefSockets(Proc proc) {
    this.proc = proc;
  }

  /**
   * Polls some nodes while a condition holds and processor time is left.
   *
   * @param caught receives a node and a new socket of it
   * @return the nodes that opened a socket
   */
  Set<String> poll(
      Map<String, NodeSockets> nodes,
      BooleanSupplier goesOn,
      BiConsumer<String, TcpSocket> caught) {
    var owners = new HashMap<Long, String>();
    var threads = ManagementFactory.getThreadMXBean();
    long origin = threads.getCurrentThreadCpuTime() - spent;
    descriptors.clear();
    while (goesOn.getAsBoolean() && spent < CREDIT_NANOS + SHARE * (System.nanoTime() - start)) {
      // A read at every new socket would always hide a second one that follows it closely.
      if (addNew(nodes, owners) && random.nextBoolean()) {
        String table = TcpSocket.TABLES.get(random.nextInt(TcpSocket.TABLES.size()));
        var lines = proc.lines("self/net/" + table);
        addNew(nodes, owners);
        for (TcpSocket socket :
            TcpSocket.parse(lines.stream().filter(BriefSockets::isOpen).toList())) {
          Optional.ofNullable(owners.get(socket.key()))
              .ifPresent(node -> caught.accept(node, socket));
        }
      }
      LockSupport.parkNanos(POLL_NANOS);
      spent = threads.getCurrentThreadCpuTime() - origin;
    }
    return Set.copyOf(owners.values());
  }

  /** Skips the rows in state TIME_WAIT, of which there may be thousands. */
  private static boolean isOpen(String row) {
    return !row.contains(" 06 ");
  }

  private boolean addNew(Map<String, NodeSockets> nodes, Map<Long, String> owners) {
    int known = owners.size();
    nodes.forEach(
        (name, node) ->
            node.pids().forEach(pid -> opened(pid).forEach(key -> owners.put(key, name))));
    return owners.size() > known;
  }

  private Stream<Long> opened(long pid) {
    Path folder = proc.of(pid).resolve("fd");
    String[] names = folder.toFile().list();
    Set<String> now = names == null ? Set.of() : new HashSet<>(Arrays.asList(names));
    Set<String> before = Objects.requireNonNullElse(descriptors.put(pid, now), now);
    return now.stream()
        .filter(name -> !before.contains(name))
        .flatMap(
            name -> LocalSockets.target(folder.resolve(name)).flatMap(LocalSockets::key).stream());
  }
}

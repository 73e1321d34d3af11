package dev.ordeal.harness.internal.nodes;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.internal.platform.Proc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The TCP connections between nodes that bypass the proxies. They are found by matching both ends
 * of a connection in the socket tables of proc(5).
 *
 * @param links a link from the connecting node to the accepting node for each connection
 * @param isComplete whether the sockets of every node could be read; if not, links may be missing
 */
public record DirectConnections(Set<Link> links, boolean isComplete) {
  private static final int INODE = 9;

  /**
   * Returns the direct connections that exist now between processes of this machine.
   *
   * @param pids the processes of each node, by name
   */
  public static DirectConnections between(Proc proc, Map<String, List<Long>> pids) {
    var tables = new Tables(new HashMap<>());
    var sockets = new TreeMap<String, Sockets>();
    boolean isComplete = proc.exists();
    for (var node : pids.entrySet()) {
      var own = Sockets.none();
      for (long pid : node.getValue()) {
        isComplete &= own.addProcess(proc, pid, tables);
      }
      sockets.put(node.getKey(), own);
    }
    return new DirectConnections(match(sockets), isComplete);
  }

  /**
   * Returns the direct connections between nodes that each have a network namespace of their own.
   *
   * @param tables the lines of {@code net/tcp} and {@code net/tcp6} of each running node, by name;
   *     empty for a node whose tables could not be read
   */
  public static DirectConnections inNamespaces(Map<String, Optional<List<String>>> tables) {
    var sockets = new TreeMap<String, Sockets>();
    tables.forEach(
        (name, lines) -> lines.ifPresent(read -> sockets.put(name, Sockets.ofNamespace(read))));
    return new DirectConnections(match(sockets), sockets.size() == tables.size());
  }

  /** Returns the lines of a process's TCP socket tables. A kernel without IPv6 has only one. */
  public static List<String> tables(Proc proc, long pid) {
    return Stream.of("tcp", "tcp6")
        .flatMap(table -> proc.lines(pid + "/net/" + table).stream())
        .toList();
  }

  /** Returns the connections of this and of another group of nodes. */
  public DirectConnections and(DirectConnections others) {
    var all = new LinkedHashSet<>(links);
    all.addAll(others.links);
    return new DirectConnections(all, isComplete && others.isComplete);
  }

  /** Splits each socket's line into its fields: number, local end, remote end, state, and more. */
  private static Stream<String[]> fields(List<String> lines) {
    return lines.stream()
        .map(line -> line.strip().split(" +"))
        .filter(fields -> fields.length > INODE);
  }

  private static Set<Link> match(Map<String, Sockets> sockets) {
    var found = new LinkedHashSet<Link>();
    sockets.forEach(
        (from, its) ->
            sockets.forEach(
                (to, others) -> {
                  if (!from.equals(to) && its.haveDialled(others)) {
                    found.add(new Link(from, to));
                  }
                }));
    return found;
  }

  /** The two ends of a connection, as {@code address:port} in the kernel's hexadecimal format. */
  private record Ends(String local, String remote) {
    Ends fromThere() {
      return new Ends(remote, local);
    }
  }

  /**
   * The kernel's socket tables, indexed by inode. Each network namespace has its own table, which
   * may have thousands of entries, so it is read only once for all its processes.
   */
  private record Tables(Map<Path, Map<String, String[]>> byNetwork) {
    Map<String, String[]> of(Proc proc, long pid) throws IOException {
      var network = Files.readSymbolicLink(proc.of(pid).resolve("ns/net"));
      var known = byNetwork.computeIfAbsent(network, any -> new HashMap<>());
      if (known.isEmpty()) {
        fields(tables(proc, pid)).forEach(socket -> known.put(socket[INODE], socket));
      }
      return known;
    }
  }

  /** The open connections and listening ports of one node's processes. */
  private record Sockets(Set<Ends> open, Set<String> listening) {
    private static final String ESTABLISHED = "01";
    private static final String LISTENING = "0A";
    private static final String IPV4_IN_IPV6 = "0000000000000000FFFF0000";
    private static final Pattern LOOPBACK = Pattern.compile("(\\w{6}7F|0{24}01000000):\\w+");

    static Sockets none() {
      return new Sockets(new HashSet<>(), new HashSet<>());
    }

    /** Omits loopback sockets: their addresses mean something else in each namespace. */
    static Sockets ofNamespace(List<String> lines) {
      var sockets = none();
      fields(lines)
          .filter(socket -> !LOOPBACK.matcher(plain(socket[1])).matches())
          .forEach(sockets::add);
      return sockets;
    }

    /** Adds the sockets of a process. Returns false if it is running but may not be inspected. */
    boolean addProcess(Proc proc, long pid, Tables tables) {
      try {
        var inodes = inodes(proc.of(pid).resolve("fd"));
        var table = tables.of(proc, pid);
        inodes.stream().map(table::get).filter(Objects::nonNull).forEach(this::add);
        return true;
      } catch (IOException | UncheckedIOException unreadable) {
        // A process that has ended has no command line, even while it is a zombie.
        return proc.lines(pid + "/cmdline").isEmpty();
      }
    }

    private static Set<String> inodes(Path descriptors) throws IOException {
      var inodes = new HashSet<String>();
      try (Stream<Path> open = Files.list(descriptors)) {
        for (Path one : (Iterable<Path>) open::iterator) {
          var target = target(one);
          if (target.startsWith("socket:[")) {
            inodes.add(target.substring("socket:[".length(), target.length() - 1));
          }
        }
      }
      return inodes;
    }

    private static String target(Path descriptor) {
      try {
        return Files.readSymbolicLink(descriptor).toString();
      } catch (IOException closed) {
        return "";
      }
    }

    private void add(String[] fields) {
      if (fields[3].equals(ESTABLISHED)) {
        open.add(new Ends(plain(fields[1]), plain(fields[2])));
      } else if (fields[3].equals(LISTENING)) {
        listening.add(port(fields[1]));
      }
    }

    /** A dual-stack socket shows IPv4-mapped addresses, while its peer may show plain IPv4. */
    private static String plain(String address) {
      return address.startsWith(IPV4_IN_IPV6) ? address.substring(IPV4_IN_IPV6.length()) : address;
    }

    private static String port(String address) {
      return address.substring(address.indexOf(':') + 1);
    }

    boolean haveDialled(Sockets others) {
      return open.stream()
          .filter(one -> others.listening.contains(port(one.remote())))
          .anyMatch(one -> others.open.contains(one.fromThere()));
    }
  }
}

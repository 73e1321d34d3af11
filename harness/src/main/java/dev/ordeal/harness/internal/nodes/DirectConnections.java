package dev.ordeal.harness.internal.nodes;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.internal.platform.Proc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds TCP connections between nodes that bypass the proxies, by matching both ends of a
 * connection in proc(5). It finds none if {@code /proc} is missing or not readable.
 */
public final class DirectConnections {

  private DirectConnections() {}

  /**
   * Returns the direct connections that exist now.
   *
   * @param pids the processes of each node, by name
   * @return a link from the connecting node to the accepting node for each connection
   */
  public static Set<Link> between(Map<String, List<Long>> pids) {
    var tables = new Tables(new HashMap<>());
    var sockets = new TreeMap<String, Sockets>();
    pids.forEach((name, ofNode) -> sockets.put(name, Sockets.of(ofNode, tables)));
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
    private static final int INODE = 9;

    /**
     * Returns the sockets in this process's namespace as fields: number, local end, remote end,
     * state, and more.
     */
    Map<String, String[]> of(Path process) throws IOException {
      var network = Files.readSymbolicLink(process.resolve("ns/net"));
      var known = byNetwork.get(network);
      if (known == null) {
        known = read(process);
        byNetwork.put(network, known);
      }
      return known;
    }

    private static Map<String, String[]> read(Path process) throws IOException {
      var sockets = new HashMap<String, String[]>();
      for (String table : List.of("tcp", "tcp6")) {
        var lines =
            Files.readAllLines(process.resolve("net/" + table), StandardCharsets.ISO_8859_1);
        for (String line : lines) {
          var fields = line.strip().split(" +");
          if (fields.length > INODE) {
            sockets.put(fields[INODE], fields);
          }
        }
      }
      return sockets;
    }
  }

  /** The open connections and listening ports of one node's processes. */
  private record Sockets(Set<Ends> open, Set<String> listening) {
    private static final String ESTABLISHED = "01";
    private static final String LISTENING = "0A";
    private static final String IPV4_IN_IPV6 = "0000000000000000FFFF0000";

    static Sockets of(List<Long> pids, Tables tables) {
      var sockets = new Sockets(new HashSet<>(), new HashSet<>());
      for (long pid : pids) {
        try {
          var process = Proc.LOCAL.of(pid);
          var inodes = inodes(process.resolve("fd"));
          var table = tables.of(process);
          inodes.stream().map(table::get).filter(Objects::nonNull).forEach(sockets::add);
        } catch (IOException | UncheckedIOException gone) {
          // The process has ended, or belongs to another user.
        }
      }
      return sockets;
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

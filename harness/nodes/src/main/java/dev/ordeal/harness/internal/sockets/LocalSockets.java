package dev.ordeal.harness.internal.sockets;

import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.platform.Proc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The sockets in this JVM's network namespace at one moment, read without privileges. */
public final class LocalSockets {
  static final long THIS_JVM = ProcessHandle.current().pid();

  private static final String SOCKET = "socket:[";

  private final Platform platform;
  private final Proc proc;
  private final boolean hasProc;
  private final List<TcpSocket> all;
  private final Map<Integer, List<TcpSocket>> listenersByPort;
  private final List<TcpSocket> udp;
  private final List<String> unix;
  private final Map<InetAddress, Boolean> isLocal = new HashMap<>();
  private final Map<InetSocketAddress, Optional<Owner>> owners = new HashMap<>();
  private @Nullable NodeSockets thisJvm;
  private String failure = "";

  /**
   * Reads the sockets, but may omit those in TIME_WAIT, which no process has open. With short
   * connections, they are most of the table.
   */
  public LocalSockets(Platform platform) {
    this.platform = platform;
    this.proc = platform.proc();
    this.hasProc = proc.exists();
    Tables tables = tablesOrNone();
    this.all = tables.tcp;
    this.listenersByPort =
        all.stream()
            .filter(TcpSocket::isListening)
            .collect(Collectors.groupingBy(one -> one.local().getPort()));
    this.udp = tables.udp;
    this.unix = UnixSockets.named(proc.lines(THIS_JVM + "/net/unix"));
  }

  /** The sockets with their owners. */
  record Tables(List<TcpSocket> tcp, List<TcpSocket> udp) {}

  private Tables tablesOrNone() {
    if (hasProc) {
      return new Tables(
          DiagTable.read(platform).orElseGet(this::printedTable),
          TcpSocket.parse(SideChannels.udpTables(proc, THIS_JVM)));
    }
    try {
      return platform.isWindows()
          ? new Tables(WindowsSockets.tcp(), WindowsSockets.udp())
          : Lsof.sockets(platform);
    } catch (IOException unreadable) {
      failure = String.valueOf(unreadable.getMessage());
      return new Tables(List.of(), List.of());
    }
  }

  private List<TcpSocket> printedTable() {
    return TcpSocket.parse(
        TcpSocket.tables(proc, THIS_JVM).stream()
            .filter(row -> !TcpSocket.isInTimeWait(row))
            .toList());
  }

  /** Returns why no socket could be read, or an empty string. */
  public String failure() {
    return failure;
  }

  List<TcpSocket> all() {
    return all;
  }

  /** Returns whether an address is the server's end of a connection on this machine. */
  boolean listensAt(InetSocketAddress address) {
    return listenersByPort.containsKey(address.getPort())
        && listenersAt(address).findAny().isPresent();
  }

  /** Returns the client's end of a connection that this JVM has accepted from this machine. */
  public Optional<TcpSocket> clientOf(Socket accepted) {
    return all.stream()
        .filter(one -> one.local().equals(accepted.getRemoteSocketAddress()))
        .filter(one -> one.remote().equals(accepted.getLocalSocketAddress()))
        .max(Comparator.comparingLong(TcpSocket::key));
  }

  /** Returns text that changes whenever a UDP socket of this namespace receives data. */
  List<String> datagramCounters() {
    return Stream.of("snmp", "snmp6")
        .flatMap(table -> proc.lines(THIS_JVM + "/net/" + table).stream())
        .filter(row -> row.startsWith("Udp: ") || row.startsWith("Udp6InDatagrams"))
        .map(row -> row.split("\\s+", -1)[1])
        .toList();
  }

  /** Returns the sockets that this JVM has open. */
  public NodeSockets ofThisJvm() {
    if (thisJvm == null) {
      thisJvm = of(List.of(THIS_JVM));
    }
    return thisJvm;
  }

  /**
   * Returns a Unix socket of a node to which this JVM is connected, or any if no peers are known.
   */
  Optional<String> unixSocketInUse(NodeSockets node) {
    var served = node.others().unix().accepted();
    if (served.isEmpty()) {
      return Optional.empty();
    }
    var own = new HashSet<Long>();
    addKeys(THIS_JVM, own);
    var peers = DiagTable.unixPeers(platform);
    return UnixSockets.accepted(unix, key -> peers.isEmpty() || own.contains(peers.get(key)))
        .filter(served::contains)
        .sorted()
        .findFirst();
  }

  /** Returns the sockets that some processes have open. */
  public NodeSockets of(List<Long> pids) {
    var keys = new HashSet<Long>();
    // This JVM listens for its proxies, so an empty table is one that could not be read.
    boolean isReadable = !all.isEmpty();
    for (long pid : pids) {
      isReadable &= addKeys(pid, keys);
    }
    var own = all.stream().filter(socket -> keys.contains(socket.key())).toList();
    var ports = own.stream().filter(TcpSocket::isListening).map(TcpSocket::local).toList();
    Path folder = proc.of(pids.stream().findFirst().orElse(THIS_JVM)).resolve("cwd");
    return new NodeSockets(
        isReadable ? NodeSockets.View.PROCESSES : NodeSockets.View.HIDDEN,
        pids,
        own,
        ports,
        SideChannels.of(udp, UnixSockets.ofProcess(unix, keys::contains, folder), keys::contains));
  }

  /**
   * Returns the sockets of the server at an address.
   *
   * @param earlier the processes that served it last; all processes are searched if they no longer
   *     do
   */
  public NodeSockets ofServer(InetSocketAddress address, List<Long> earlier) {
    var keys = listenersAt(address).map(TcpSocket::key).toList();
    if (keys.isEmpty()) {
      return NodeSockets.unread(NodeSockets.View.HIDDEN);
    } else if (holdsAny(THIS_JVM, keys)) {
      return NodeSockets.unread(NodeSockets.View.TEST_JVM);
    }
    var pids =
        !earlier.isEmpty() && earlier.stream().allMatch(pid -> holdsAny(pid, keys))
            ? earlier
            : ProcessHandle.allProcesses()
                .map(ProcessHandle::pid)
                .filter(pid -> holdsAny(pid, keys))
                .toList();
    return pids.isEmpty() ? NodeSockets.unread(NodeSockets.View.HIDDEN) : of(pids);
  }

  private boolean holdsAny(long pid, List<Long> wanted) {
    var keys = new HashSet<Long>();
    return addKeys(pid, keys) && !Collections.disjoint(keys, wanted);
  }

  /** Returns whether a connection to an address reaches a listener of this machine. */
  boolean leadsTo(InetSocketAddress address, InetSocketAddress listener) {
    return address.equals(listener)
        || (address.getPort() == listener.getPort()
            && !address.isUnresolved()
            && listener.getAddress().isAnyLocalAddress()
            && isLocal(address));
  }

  /**
   * Returns whether the server at one address may also be the one at another, judging without
   * access to its processes: both are remote, or both are in this JVM, or neither is and one user
   * owns both.
   */
  boolean mayAlsoServe(InetSocketAddress known, InetSocketAddress other) {
    if (!isLocal(known) || !isLocal(other)) {
      return isLocal(known) == isLocal(other);
    }
    var owner = owner(known);
    return owner.isPresent() && owner.equals(owner(other));
  }

  private record Owner(long user, boolean isThisJvm) {}

  private Optional<Owner> owner(InetSocketAddress address) {
    return owners.computeIfAbsent(
        address,
        any ->
            listenersAt(address)
                .findFirst()
                .map(one -> new Owner(one.user(), ofThisJvm().sockets().contains(one))));
  }

  private Stream<TcpSocket> listenersAt(InetSocketAddress address) {
    return listenersByPort.getOrDefault(address.getPort(), List.of()).stream()
        .filter(listener -> leadsTo(address, listener.local()));
  }

  private boolean isLocal(InetSocketAddress address) {
    return isLocal.computeIfAbsent(address.getAddress(), LocalSockets::isOfThisMachine);
  }

  private static boolean isOfThisMachine(InetAddress host) {
    try {
      return host.isLoopbackAddress() || NetworkInterface.getByInetAddress(host) != null;
    } catch (SocketException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Returns false if the process is running but may not be inspected. */
  private boolean addKeys(long pid, Set<Long> keys) {
    if (!hasProc) {
      keys.add(pid);
      return true;
    }
    Path folder = proc.of(pid).resolve("fd");
    String[] descriptors = folder.toFile().list();
    boolean isReadable = false;
    for (String descriptor : descriptors == null ? new String[0] : descriptors) {
      var target = target(folder.resolve(descriptor));
      isReadable |= target.isPresent();
      target.flatMap(LocalSockets::key).ifPresent(keys::add);
    }
    // A process that has ended has no command line, even while it is a zombie.
    return isReadable || proc.lines(pid + "/cmdline").isEmpty();
  }

  /** Returns what a file descriptor refers to, or empty if it is closed or may not be read. */
  private static Optional<String> target(Path descriptor) {
    try {
      return Optional.of(Files.readSymbolicLink(descriptor).toString());
    } catch (IOException closed) {
      return Optional.empty();
    }
  }

  /** Returns the key of a descriptor's target, if that is a socket. */
  private static Optional<Long> key(String target) {
    return target.startsWith(SOCKET)
        ? Optional.of(Long.parseLong(target, SOCKET.length(), target.length() - 1, 10))
        : Optional.empty();
  }
}

package dev.ordeal.harness.internal.sockets;

import dev.ordeal.harness.internal.sockets.DirectUse.Kind;
import dev.ordeal.harness.internal.sockets.SocketSample.Connection;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Finds the {@link DirectUse}s in the kernel's reports on sockets. */
final class DirectTraffic {
  /** How many connections are remembered after they have closed. */
  private static final int MAX_CONNECTIONS = 8_192;

  /** How many reports await the next sample. The limit matters only while samples fail. */
  private static final int MAX_UNASSIGNED = 100_000;

  private final BiPredicate<Integer, Integer> isOfProxy;

  /** The connections whose client's end was in a sample, which shows whether a node owns it. */
  private final Set<Connection> sampled = Collections.newSetFromMap(bounded());

  /** The time of the last request of each closed connection, which both ends may report. */
  private final Map<Connection, Interval> closed = bounded();

  /** The segments of each direct connection of the test's JVM. */
  private final Map<Connection, Long> ofTestJvm = new HashMap<>();

  private final Map<String, Long> beyondPortMapper = new HashMap<>();

  /** The reports on closed connections that belong to no node of the latest sample. */
  private final List<SocketReport> unassigned = new ArrayList<>();

  /**
   * Creates a finder.
   *
   * @param isOfProxy see {@link ProxiedLinks#isOfProxy}
   */
  DirectTraffic(BiPredicate<Integer, Integer> isOfProxy) {
    this.isOfProxy = isOfProxy;
  }

  private static <V> Map<Connection, V> bounded() {
    return new LinkedHashMap<>(16, 0.75f, true) {
      @Override
      protected boolean removeEldestEntry(Map.Entry<Connection, V> eldest) {
        return size() > MAX_CONNECTIONS;
      }
    };
  }

  /**
   * Takes note of the connections whose owners a new sample shows.
   *
   * @param calledFromTestJvm the nodes that have a link from a sender in the test's JVM. Its
   *     connections to any other are those of observers, and need no watch.
   */
  void add(SocketSample sample, Set<String> calledFromTestJvm) {
    directOf(sample.local().all(), sample).forEach(sampled::add);
    directOf(sample.local().ofThisJvm().sockets(), sample)
        .filter(one -> sample.candidatesAt(one.server()).anyMatch(calledFromTestJvm::contains))
        .forEach(one -> ofTestJvm.putIfAbsent(one, 0L));
  }

  /**
   * Returns the uses since the previous sample at addresses that only the new sample shows. A
   * container that restarts gets other published ports, but often the same address of its own.
   * Without these uses, the port mapper's connections would seem to come from another process.
   */
  List<DirectUse> atNewAddresses(SocketSample sample) {
    var uses =
        List.copyOf(unassigned).stream().flatMap(one -> brief(one, sample).stream()).toList();
    unassigned.clear();
    return uses;
  }

  private Stream<Connection> directOf(List<TcpSocket> sockets, SocketSample sample) {
    return sockets.stream()
        .filter(socket -> socket.key() != 0 && !sample.local().listensAt(socket.local()))
        .map(Connection::openedBy)
        .filter(one -> !isOfProxy(one) && sample.candidatesAt(one.server()).findAny().isPresent());
  }

  private boolean isOfProxy(Connection connection) {
    return isOfProxy.test(connection.client().getPort(), connection.server().getPort());
  }

  /** Returns whether reports on open sockets can show a use. */
  boolean hasLastingConnections() {
    return !ofTestJvm.isEmpty();
  }

  /** Returns the connections to a container's own address, less those to its published ports. */
  long beyondPortMapper(String node) {
    return beyondPortMapper.getOrDefault(node, 0L);
  }

  /** Returns the uses that a report shows. */
  Stream<DirectUse> in(SocketReport report, SocketSample sample) {
    if (!report.isTcp()) {
      return datagrams(report, report.sent(), sample);
    }
    var brief = report.isClosed() ? brief(report, sample) : Optional.<DirectUse>empty();
    return Stream.concat(brief.stream(), lasting(report, sample));
  }

  private static Stream<DirectUse> datagrams(
      SocketReport report, Interval time, SocketSample sample) {
    if (report.local().getPort() == 0) {
      return Stream.empty();
    }
    var uses = Stream.<DirectUse>builder();
    for (var node : sample.nodes().entrySet()) {
      String name = node.getKey();
      node.getValue()
          .others()
          .udpServers()
          .filter(server -> mayHaveSent(report, name, server, sample))
          .findFirst()
          .map(server -> new DirectUse(name, Kind.SHORT, "UDP port " + server.getPort(), time))
          .ifPresent(uses);
    }
    return uses.build();
  }

  /** An unconnected UDP socket may have sent to any server except itself. */
  private static boolean mayHaveSent(
      SocketReport report, String node, InetSocketAddress server, SocketSample sample) {
    var peer = report.remote();
    return server.getPort() != report.local().getPort()
        && (peer.getPort() == 0
            || sample.local().leadsTo(peer, server)
            || sample.nodeAt(peer).filter(node::equals).isPresent());
  }

  private Stream<DirectUse> lasting(SocketReport report, SocketSample sample) {
    var connection = new Connection(report.local(), report.remote());
    Long before =
        report.isClosed()
            ? ofTestJvm.remove(connection)
            : ofTestJvm.replace(connection, report.segments());
    // The first data of a connection that stays open may be the handshake of an observer's pool.
    if (before == null
        || (before == 0 && !report.isClosed())
        || before >= report.segments()
        || isOfProxy(connection)) {
      return Stream.empty();
    }
    var time = report.sent().end() > report.received().end() ? report.sent() : report.received();
    var server = connection.server();
    String target =
        sample.nodeAt(server).isPresent() ? target(connection) : SocketSample.possible(server);
    return sample
        .candidatesAt(server)
        .map(node -> new DirectUse(node, Kind.TEST_JVM, target, time));
  }

  /**
   * A socket that resets its connection loses its peer's port and its counts. The other end then
   * reports them, unless it is on another host, which its address identifies.
   */
  private Optional<DirectUse> brief(SocketReport report, SocketSample sample) {
    boolean isServer =
        sample.local().listensAt(report.local()) || sample.nodeAt(report.local()).isPresent();
    var connection =
        isServer
            ? new Connection(report.remote(), report.local())
            : new Connection(report.local(), report.remote());
    boolean isAborted = connection.server().getPort() == 0;
    var node =
        isAborted
            ? sample.nodeOn(connection.server().getAddress())
            : sample.nodeAt(connection.server());
    if (node.isEmpty() && report.segments() > 0 && unassigned.size() < MAX_UNASSIGNED) {
      unassigned.add(report);
    }
    if (node.isEmpty() || (report.segments() == 0 && !isAborted)) {
      return Optional.empty();
    }
    var time = isServer ? report.received() : report.sent();
    Interval ofOtherEnd = closed.put(connection, time);
    if (ofOtherEnd != null && ofOtherEnd.overlaps(time)) {
      return Optional.empty();
    }
    boolean isToContainer =
        sample.nodeAt(new InetSocketAddress(connection.server().getAddress(), 0)).isPresent();
    beyondPortMapper.merge(node.get(), isToContainer ? 1L : -1L, Long::sum);
    Kind unsampled = isToContainer ? Kind.SHORT_TO_CONTAINER : Kind.SHORT;
    Kind kind = sampled.contains(connection) ? Kind.SAMPLED : unsampled;
    return node.filter(any -> !isOfProxy(connection))
        .map(name -> new DirectUse(name, kind, target(connection), time));
  }

  private static String target(Connection connection) {
    int port = connection.server().getPort();
    return port == 0 ? "own IP address" : "port " + port;
  }
}

package dev.ordeal.harness.internal.sockets;

import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.toxiproxy.proxy.internal.ports.UpstreamPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds closed connections in the TCP table, which keeps them in the state TIME_WAIT on all
 * systems. It misses those that ended with a reset, and knows only between which two polls each was
 * opened.
 */
final class TimeWaitTable implements ClosedSockets {
  /** The time of a connection that is older than the measurement. */
  static final Interval EARLIER = new Interval(Long.MIN_VALUE, Long.MIN_VALUE);

  /** The duration of TIME_WAIT on macOS. Linux and Windows wait longer. */
  private static final long RETENTION = Duration.ofSeconds(30).toNanos();

  private static final long LONGEST_PAUSE = Duration.ofSeconds(1).toNanos();

  /** The pause after a poll, as a multiple of the time that the poll took. */
  private static final int PAUSE_PER_POLL = 5;

  /** The table is not read atomically, so a row is gone only if several readings lack it. */
  private static final int READINGS = 3;

  private final Platform platform;
  private final Map<Set<InetSocketAddress>, Listed> connections = new HashMap<>();
  private Interval lastReading = new Interval(System.nanoTime(), System.nanoTime());
  private final List<SocketReport> open = new ArrayList<>();

  /** A connection in the table, which may list both its ends. */
  private static final class Listed {
    private Interval opened;
    private boolean isReported;
    private int absences;

    Listed(Interval opened) {
      this.opened = opened;
    }

    void predate() {
      opened = EARLIER;
      isReported = true;
    }
  }

  private TimeWaitTable(Platform platform) {
    this.platform = platform;
  }

  /**
   * Checks that the table lists a closed connection, and skips all that exist by then.
   *
   * @throws IOException if it does not; its message is the reason
   */
  static TimeWaitTable open(Platform platform) throws IOException {
    var table = new TimeWaitTable(platform);
    table.closed();
    var own = closeOneConnection();
    for (int reading = 0; reading < READINGS; reading++) {
      if (table.closed().stream().anyMatch(socket -> socket.remote().equals(own))) {
        table.connections.values().forEach(Listed::predate);
        return table;
      }
    }
    throw new IOException("the TCP table lists no closed connections");
  }

  /** Returns the server's end. */
  private static InetSocketAddress closeOneConnection() throws IOException {
    try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var client = new Socket(server.getInetAddress(), server.getLocalPort());
        var accepted = server.accept()) {
      client.shutdownOutput();
      accepted.setSoTimeout((int) Duration.ofNanos(RETENTION).toMillis());
      accepted.getInputStream().readAllBytes();
      return (InetSocketAddress) server.getLocalSocketAddress();
    }
  }

  @Override
  public boolean isDue() {
    return System.nanoTime() - lastReading.end()
        >= Math.min(LONGEST_PAUSE, PAUSE_PER_POLL * lastReading.length());
  }

  @Override
  public Reports read(boolean includesOpen) throws IOException {
    long previous = lastReading.start();
    var closed = closed();
    // After so many connections, the proxies may have forgotten which were theirs.
    return closed.size() > UpstreamPorts.MAX_CLOSED / 2
        ? new Reports(List.of(), false)
        : new Reports(closed, lastReading.end() - previous < RETENTION);
  }

  @Override
  public List<SocketReport> stillOpen() {
    return List.copyOf(open);
  }

  private List<SocketReport> closed() throws IOException {
    long start = System.nanoTime();
    var rows = rows();
    var sincePrevious = Strays.since(lastReading.start());
    var closed = new ArrayList<SocketReport>();
    open.clear();
    connections.values().removeIf(listed -> listed.absences++ >= READINGS);
    for (TcpSocket row : rows) {
      var ends = Set.copyOf(List.of(row.local(), row.remote()));
      var listed = connections.computeIfAbsent(ends, any -> new Listed(sincePrevious));
      listed.absences = 0;
      var report =
          new SocketReport(
              true, row.isClosed(), row.local(), row.remote(), 1, listed.opened, listed.opened);
      if (!row.isClosed()) {
        open.add(report);
      } else if (!listed.isReported) {
        listed.isReported = true;
        closed.add(report);
      }
    }
    lastReading = new Interval(start, System.nanoTime());
    return closed;
  }

  private List<TcpSocket> rows() throws IOException {
    if (platform.isWindows()) {
      return WindowsSockets.tcp();
    }
    return platform.proc().exists()
        ? TcpSocket.parse(TcpSocket.tables(platform.proc(), LocalSockets.THIS_JVM))
        : Netstat.sockets(platform);
  }
}

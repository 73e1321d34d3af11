package dev.ordeal.harness.internal.relay;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.internal.Folders;
import dev.ordeal.harness.internal.ports.Listening;
import dev.ordeal.harness.internal.reaper.AbandonedData;
import dev.ordeal.harness.internal.reaper.OrphanSweep;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.URISyntaxException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Listens on this machine at the loopback addresses at which the nodes listen in their namespaces.
 * An address that a node advertises therefore works for clients too. A port is open only while the
 * node's port is, so a connection to a node that is down is refused.
 */
public final class PortMirror implements AutoCloseable {
  static final int BACKLOG = 1024;
  private static final int FIRST_UNPRIVILEGED = 1024;
  private static final System.Logger LOG = System.getLogger(PortMirror.class.getName());

  private final Path folder;
  private final Map<InetSocketAddress, ServerSocketChannel> listeners = new HashMap<>();
  private volatile @Nullable Process relay;
  private volatile @Nullable String conflict;
  private boolean isClosed;

  /** Creates a mirror without a relay. Only this user can enter the folder of its socket. */
  public PortMirror() throws IOException {
    folder = Files.createTempDirectory("ordeal-relay");
    AbandonedData.entrust(folder);
  }

  /**
   * Starts the relay, and waits until it listens.
   *
   * @param enter a command prefix that runs a program in the nodes' network
   */
  public void start(List<String> enter) throws IOException {
    var command = new ArrayList<>(enter);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx128m", "-Xss256k", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-XX:-UsePerfData", "-XX:+ExitOnOutOfMemoryError", "-cp", classes()));
    command.addAll(List.of(RelayMain.class.getName(), socket().getPath().toString()));
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().keySet().removeAll(Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"));
    OrphanSweep.mark(builder.environment());
    var process = builder.start();
    relay = process;
    var output = new ArrayList<String>();
    for (String line; !RelayMain.READY.equals(line = process.inputReader().readLine()); ) {
      if (line == null) {
        throw new IOException("the relay did not start: " + String.join(" ", output));
      }
      output.add(line);
    }
  }

  private static String classes() throws IOException {
    try {
      var location = RelayMain.class.getProtectionDomain().getCodeSource().getLocation();
      return Path.of(location.toURI()).toString();
    } catch (URISyntaxException unusual) {
      throw new IOException(unusual);
    }
  }

  private UnixDomainSocketAddress socket() {
    return UnixDomainSocketAddress.of(folder.resolve("socket"));
  }

  /** Listens at exactly these ports of an address. Open connections are not affected. */
  public synchronized void mirror(String host, Set<Integer> ports) {
    for (var at : List.copyOf(listeners.keySet())) {
      if (at.getHostString().equals(host) && !ports.contains(at.getPort())) {
        close(listeners.remove(at));
      }
    }
    for (int port : ports) {
      var at = new InetSocketAddress(host, port);
      if (!isClosed && !listeners.containsKey(at)) {
        listen(at);
      }
    }
  }

  private void listen(InetSocketAddress at) {
    ServerSocketChannel listener = null;
    try {
      var opened = ServerSocketChannel.open(StandardProtocolFamily.INET);
      listener = opened;
      listeners.put(at, opened.bind(at, BACKLOG));
      Tunnel.inBackground(() -> serve(opened));
    } catch (IOException unavailable) {
      close(listener);
      if (at.getPort() >= FIRST_UNPRIVILEGED && isTakenEverywhere(at)) {
        conflict =
            ("a node listens on port %d, but so does a program on all addresses of this machine,"
                 + " which the node's clients would reach instead: stop that program, or change the"
                 + " port")
                .formatted(at.getPort());
      }
      LOG.log(Level.DEBUG, "cannot relay " + at, unavailable);
    }
  }

  /** Tries the same port on an address of the nodes' subnet that no node has. */
  private static boolean isTakenEverywhere(InetSocketAddress at) {
    var spare = at.getHostString().replaceFirst("\\d+$", "254");
    return !Listening.isFree(new HostPort(spare, at.getPort()));
  }

  private void serve(ServerSocketChannel listener) {
    try {
      while (true) {
        var client = listener.accept();
        Tunnel.inBackground(() -> carry(client));
      }
    } catch (IOException closed) {
      synchronized (this) {
        listeners.values().remove(listener);
      }
      close(listener);
    }
  }

  private void carry(SocketChannel client) {
    try {
      try {
        Tunnel.fromClient(client, SocketChannel.open(socket()));
      } catch (IOException noRelay) {
        Tunnel.reset(client);
      }
    } catch (IOException closed) {
      LOG.log(Level.TRACE, "the client has gone", closed);
    }
  }

  /** Describes why clients may not reach the nodes, or returns empty if they do. */
  public Optional<String> ending() {
    return Optional.ofNullable(relay)
        .filter(process -> !process.isAlive())
        .map(process -> "the relay to the nodes has exited with code " + process.exitValue())
        .or(() -> Optional.ofNullable(conflict));
  }

  private static void close(@Nullable ServerSocketChannel listener) {
    try {
      if (listener != null) {
        listener.close();
      }
    } catch (IOException failure) {
      LOG.log(Level.DEBUG, "cannot close a listener", failure);
    }
  }

  /** Stops listening and ends the relay, which resets all open connections. */
  @Override
  public synchronized void close() {
    isClosed = true;
    listeners.values().forEach(PortMirror::close);
    listeners.clear();
    Optional.ofNullable(relay).ifPresent(process -> process.destroyForcibly().onExit().join());
    try {
      Folders.delete(folder);
      AbandonedData.release(folder);
    } catch (IOException failure) {
      LOG.log(Level.WARNING, "cannot delete " + folder + ": " + failure);
    }
  }
}

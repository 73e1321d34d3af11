package dev.ordeal.harness.internal.relay;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.internal.Folders;
import dev.ordeal.harness.internal.classpath.HelperJvm;
import dev.ordeal.harness.internal.ports.Listening;
import dev.ordeal.harness.internal.reaper.AbandonedData;
import dev.ordeal.harness.internal.reaper.OrphanSweep;
import dev.ordeal.toxiproxy.internal.access.Secret;
import dev.ordeal.toxiproxy.internal.gateway.GatewayClient;
import dev.ordeal.toxiproxy.internal.gateway.GatewayMain;
import dev.ordeal.toxiproxy.internal.gateway.LocalPort;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.UnixDomainSocketAddress;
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
  private static final int FIRST_UNPRIVILEGED = 1024;
  private static final System.Logger LOG = System.getLogger(PortMirror.class.getName());

  private final Path folder;
  private final Path socket;
  private final Secret secret = Secret.random();
  private final GatewayClient gateway;
  private final Map<HostPort, LocalPort> listeners = new HashMap<>();
  private volatile @Nullable Process relay;
  private volatile @Nullable String conflict;
  private boolean isClosed;

  /** Creates a mirror without a relay. Only this user can enter the folder of its socket. */
  public PortMirror() throws IOException {
    folder = Files.createTempDirectory("ordeal-relay");
    AbandonedData.entrust(folder);
    socket = folder.resolve("socket");
    gateway = new GatewayClient(UnixDomainSocketAddress.of(socket), secret, Optional.empty());
  }

  /**
   * Starts the relay, and waits until it listens.
   *
   * @param enter a command prefix that runs a program in the nodes' network
   */
  public void start(List<String> enter) throws IOException {
    var arguments = List.of(GatewayMain.ON_SOCKET, socket.toString(), secret.digest());
    var builder =
        HelperJvm.alone(GatewayMain.class, "-Xmx128m", "-Xss256k", "-XX:+ExitOnOutOfMemoryError")
            .process(enter, arguments)
            .redirectErrorStream(true);
    OrphanSweep.mark(builder.environment());
    var process = builder.start();
    relay = process;
    var output = new ArrayList<String>();
    for (String line; !GatewayMain.READY.equals(line = process.inputReader().readLine()); ) {
      if (line == null) {
        throw new IOException("the relay did not start: " + String.join(" ", output));
      }
      output.add(line);
    }
    // The relay would block on a full pipe.
    process.getInputStream().close();
  }

  /** Listens at exactly these ports of an address. Open connections are not affected. */
  public synchronized void mirror(String host, Set<Integer> ports) {
    listeners.forEach((at, listener) -> {
      if (at.host().equals(host) && !ports.contains(at.port())) {
        listener.refuse();
      }
    });
    if (!isClosed) {
      ports.forEach(port -> listen(new HostPort(host, port)));
    }
  }

  private void listen(HostPort at) {
    try {
      var known = listeners.get(at);
      if (known == null) {
        listeners.put(at, gateway.mirror(at.host(), at.port()));
      } else {
        known.listen();
      }
    } catch (IOException unavailable) {
      if (at.port() >= FIRST_UNPRIVILEGED && isTakenEverywhere(at)) {
        conflict =
            ("a node listens on port %d, but so does a program on all addresses of this machine,"
                 + " which the node's clients would reach instead: stop that program, or change the"
                 + " port")
                .formatted(at.port());
      }
      LOG.log(Level.DEBUG, "cannot relay " + at, unavailable);
    }
  }

  /** Tries the same port on an address of the nodes' subnet that no node has. */
  private static boolean isTakenEverywhere(HostPort at) {
    var spare = at.host().replaceFirst("\\d+$", "254");
    return !Listening.isFree(new HostPort(spare, at.port()));
  }

  /** Describes why clients may not reach the nodes, or returns empty if they do. */
  public Optional<String> ending() {
    return Optional.ofNullable(relay)
        .filter(process -> !process.isAlive())
        .map(process -> "the relay to the nodes has exited with code " + process.exitValue())
        .or(() -> Optional.ofNullable(conflict));
  }

  /** Stops listening and ends the relay, which resets all open connections. */
  @Override
  public synchronized void close() {
    isClosed = true;
    gateway.close();
    Optional.ofNullable(relay).ifPresent(process -> process.destroyForcibly().onExit().join());
    try {
      Folders.delete(folder);
      AbandonedData.release(folder);
    } catch (IOException failure) {
      LOG.log(Level.WARNING, "cannot delete " + folder + ": " + failure);
    }
  }
}

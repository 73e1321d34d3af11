package dev.ordeal.toxiproxy.internal.gateway;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.ordeal.toxiproxy.internal.access.Secret;
import dev.ordeal.toxiproxy.internal.certificates.TlsIdentity;
import dev.ordeal.toxiproxy.internal.certificates.Trust;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * The server end of the gateway. A client sends the {@link Secret} and a {@link Target}, and its
 * connection then becomes a {@link Tunnel} to that target. Any other connection is closed without a
 * response.
 */
public final class Gateway implements AutoCloseable {
  /** The local address from which the gateway opens the connections of probes. */
  static final String PROBE_SOURCE = "127.0.0.2";

  private static final Duration HEADER = Duration.ofSeconds(10);
  private static final int CONNECT_MILLIS = 10_000;
  private static final int MAX_UNAUTHENTICATED = 512;

  private final ServerSocketChannel server;
  private final Sockets sockets = new Sockets();
  private final Semaphore unauthenticated = new Semaphore(MAX_UNAUTHENTICATED);
  private final Map<Integer, ServerSocket> inbound = new HashMap<>();
  private final String digest;
  private final Optional<SSLContext> tls;

  private Gateway(ServerSocketChannel server, String digest, Optional<TlsIdentity> identity) {
    this.server = server;
    this.digest = digest;
    this.tls = identity.map(own -> Trust.context(own.keyManagers(), new TrustManager[0]));
  }

  /**
   * Starts a gateway on a TCP port or a Unix socket.
   *
   * @param digest the {@linkplain Secret#digest digest} of the secret that clients must present
   * @param identity the key with which the gateway encrypts all connections, if it does
   * @throws IOException if the address cannot be bound
   */
  public static Gateway start(SocketAddress address, String digest, Optional<TlsIdentity> identity)
      throws IOException {
    var server =
        address instanceof UnixDomainSocketAddress
            ? ServerSocketChannel.open(StandardProtocolFamily.UNIX)
            : ServerSocketChannel.open();
    var gateway = new Gateway(server, digest, identity);
    try {
      server.bind(address, Sockets.BACKLOG);
    } catch (IOException failure) {
      gateway.close();
      throw failure;
    }
    var _ =
        gateway.sockets.accept(() -> new Carrier(server.accept()), server::isOpen, gateway::admit);
    return gateway;
  }

  /** Returns the TCP port on which the gateway listens. */
  public int port() {
    return server.socket().getLocalPort();
  }

  private void admit(Carrier client) {
    unauthenticated.acquireUninterruptibly();
    sockets.run(() ->
        authenticate(client)
            .ifPresentOrElse(target -> serve(client, target), () -> sockets.release(client)));
  }

  private Optional<Target> authenticate(Carrier client) {
    var in = client.input();
    try {
      return client.within(
          HEADER,
          () -> {
            if (tls.isPresent()) {
              client.encrypt(tls.get(), false);
            }
            var presented = new String(in.readNBytes(Secret.LENGTH), US_ASCII);
            return Secret.matches(presented, digest)
                ? Optional.of(Target.read(in))
                : Optional.empty();
          });
    } catch (IOException incomplete) {
      return Optional.empty();
    } finally {
      unauthenticated.release();
    }
  }

  private void serve(Carrier client, Target target) {
    if (target.isInbound()) {
      relayInbound(client, target.port());
    } else {
      relay(client, target);
    }
  }

  /** Signals once when the port is open, and again when a connection has arrived at it. */
  private void relayInbound(Carrier client, int port) {
    try {
      var listener = listener(port);
      client.disableDelay();
      client.signal(Tunnel.CONNECTED);
      var tunnel = new Tunnel(sockets, sockets.add(listener.accept()), client);
      tunnel.signal(Tunnel.CONNECTED);
      tunnel.run();
    } catch (IOException closed) {
      sockets.release(client);
    }
  }

  private synchronized ServerSocket listener(int port) throws IOException {
    if (!server.isOpen()) {
      throw new IOException("the gateway is closed");
    }
    var listener = inbound.get(port);
    if (listener == null) {
      listener = new ServerSocket(port, Sockets.BACKLOG, InetAddress.getByName(LocalPort.HOST));
      inbound.put(port, listener);
    }
    return listener;
  }

  private void relay(Carrier client, Target target) {
    var plain = sockets.add(new Socket());
    try {
      if (target.isProbe()) {
        plain.bind(new InetSocketAddress(PROBE_SOURCE, 0));
      }
      plain.connect(new InetSocketAddress(target.host(), target.port()), CONNECT_MILLIS);
    } catch (IOException unreachable) {
      sockets.release(plain);
      sockets.release(client);
      return;
    }
    var tunnel = new Tunnel(sockets, plain, client);
    tunnel.signal(Tunnel.CONNECTED);
    tunnel.run();
  }

  @Override
  public synchronized void close() {
    Sockets.closeQuietly(server);
    inbound.values().forEach(Sockets::closeQuietly);
    sockets.close();
  }
}

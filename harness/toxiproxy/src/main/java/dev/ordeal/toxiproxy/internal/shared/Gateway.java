package dev.ordeal.toxiproxy.internal.shared;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * The server end of the gateway. A client sends the {@link Secret} and a {@link Target}, and its
 * connection then becomes a {@link Tunnel} to that target. Any other connection is closed without a
 * response.
 */
public final class Gateway implements AutoCloseable {
  /** The local address from which the gateway opens the connections of probes. */
  static final String PROBE_SOURCE = "127.0.0.2";

  private static final int HEADER_MILLIS = 10_000;
  private static final int CONNECT_MILLIS = 10_000;
  private static final int MAX_UNAUTHENTICATED = 512;

  private final ServerSocket server = new ServerSocket();
  private final Sockets sockets = new Sockets();
  private final Semaphore unauthenticated = new Semaphore(MAX_UNAUTHENTICATED);
  private final Map<Integer, ServerSocket> inbound = new HashMap<>();
  private final String digest;

  private Gateway(String digest) throws IOException {
    this.digest = digest;
  }

  /**
   * Starts a gateway.
   *
   * @param digest the {@linkplain Secret#digest digest} of the secret that clients must present
   * @throws IOException if the address cannot be bound
   */
  public static Gateway start(InetSocketAddress address, String digest) throws IOException {
    var gateway = new Gateway(digest);
    try {
      gateway.server.bind(address, Sockets.BACKLOG);
    } catch (IOException failure) {
      gateway.close();
      throw failure;
    }
    var unused = gateway.sockets.accept(gateway.server, gateway::admit);
    return gateway;
  }

  /** Returns the port on which the gateway listens. */
  public int port() {
    return server.getLocalPort();
  }

  private void admit(Socket client) {
    unauthenticated.acquireUninterruptibly();
    sockets.run(
        () ->
            authenticate(client)
                .ifPresentOrElse(target -> serve(client, target), () -> sockets.release(client)));
  }

  /** Only digests are compared, so the time that the comparison takes reveals nothing secret. */
  private Optional<Target> authenticate(Socket client) {
    try {
      client.setSoTimeout(HEADER_MILLIS);
      var in = new DataInputStream(client.getInputStream());
      if (!Secret.read(in).digest().equals(digest)) {
        return Optional.empty();
      }
      var target = Target.read(in);
      client.setSoTimeout(0);
      return Optional.of(target);
    } catch (IOException incomplete) {
      return Optional.empty();
    } finally {
      unauthenticated.release();
    }
  }

  private void serve(Socket client, Target target) {
    if (target.isInbound()) {
      relayInbound(client, target.port());
    } else {
      relay(client, target);
    }
  }

  /** Signals once when the port is open, and again when a connection has arrived at it. */
  private void relayInbound(Socket client, int port) {
    try {
      var listener = listener(port);
      var signals = new DataOutputStream(client.getOutputStream());
      client.setTcpNoDelay(true);
      signals.writeShort(Tunnel.CONNECTED);
      var tunnel = new Tunnel(sockets, sockets.add(listener.accept()), client);
      tunnel.signal(Tunnel.CONNECTED);
      tunnel.run();
    } catch (IOException closed) {
      sockets.release(client);
    }
  }

  private synchronized ServerSocket listener(int port) throws IOException {
    if (server.isClosed()) {
      throw new IOException("the gateway is closed");
    }
    var listener = inbound.get(port);
    if (listener == null) {
      listener = new ServerSocket(port, Sockets.BACKLOG, InetAddress.getByName(LocalPort.HOST));
      inbound.put(port, listener);
    }
    return listener;
  }

  private void relay(Socket client, Target target) {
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

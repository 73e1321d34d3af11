package dev.ordeal.toxiproxy.internal.gateway;

import dev.ordeal.toxiproxy.internal.access.Secret;
import dev.ordeal.toxiproxy.internal.certificates.TlsIdentity;
import dev.ordeal.toxiproxy.internal.certificates.Trust;
import dev.ordeal.toxiproxy.proxy.internal.ports.ListenPorts;
import dev.ordeal.toxiproxy.proxy.internal.ports.UpstreamPorts;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;

/**
 * The client end of a {@link Gateway}. It makes addresses behind the gateway available on local
 * ports, so that programs that know nothing of the secret can connect to them.
 */
public final class GatewayClient implements AutoCloseable {
  private static final Duration CONNECT = Duration.ofSeconds(10);

  private static final Duration RETRY = Duration.ofMillis(100);

  private final SocketAddress gateway;
  private final Secret secret;
  private final Optional<SSLContext> tls;
  private final Sockets sockets = new Sockets();
  private final List<LocalPort> ports = new ArrayList<>();
  private boolean isClosed;

  /**
   * Creates a client of the gateway at this address. It does not connect yet.
   *
   * @param identity the gateway's key, if it encrypts. The secret is sent to no server without it.
   */
  public GatewayClient(SocketAddress gateway, Secret secret, Optional<TlsIdentity> identity) {
    this.gateway = gateway;
    this.secret = secret;
    this.tls = identity.map(its -> Trust.context(new KeyManager[0], Trust.only(List.of(its))));
  }

  /** Returns whether the gateway accepts the secret and can connect to the target in time. */
  public boolean reaches(Target target, Duration timeout) {
    try {
      var framed = connect(target, timeout);
      try {
        return framed.within(timeout, framed.input()::readShort) == Tunnel.CONNECTED;
      } finally {
        sockets.release(framed);
      }
    } catch (IOException unreachable) {
      return false;
    }
  }

  /**
   * Opens a loopback port whose connections lead to the target. A connection is reset if the
   * gateway or the target cannot be reached.
   *
   * @param port the local port, or 0 for a free one
   * @throws IOException if the port cannot be bound, or this client is closed
   */
  public LocalPort forward(int port, Target target) throws IOException {
    var local = open(LocalPort.HOST, port, target);
    ListenPorts.add(local.port());
    return local;
  }

  /**
   * Listens at an address, and leads its connections to the same address behind the gateway.
   *
   * @throws IOException if the address cannot be bound, or this client is closed
   */
  public LocalPort mirror(String host, int port) throws IOException {
    return open(host, port, new Target(host, port, false));
  }

  private synchronized LocalPort open(String host, int port, Target target) throws IOException {
    if (isClosed) {
      throw new IOException("the connection to the gateway is closed");
    }
    var local =
        new LocalPort(sockets, host, port, plain -> sockets.run(() -> relay(plain, target)));
    ports.add(local);
    return local;
  }

  /**
   * Makes a loopback port of the gateway's machine lead to an address on this side, until this
   * client is closed. All connections between the two machines still begin on this side.
   *
   * @param destination is called for each connection
   */
  public void forwardBack(int port, Supplier<InetSocketAddress> destination) throws IOException {
    var first = awaitingAt(port);
    sockets.run(() -> {
      for (var framed = Optional.of(first); !isClosed(); framed = tryAwaitingAt(port)) {
        framed.ifPresent(waiting -> relayBack(waiting, destination));
      }
    });
  }

  private synchronized boolean isClosed() {
    return isClosed;
  }

  /** Returns a connection on which the gateway will pass the next one that arrives at a port. */
  private Carrier awaitingAt(int port) throws IOException {
    var framed = connect(Target.inbound(port), CONNECT);
    try {
      framed.within(CONNECT, framed.input()::readShort);
      return framed;
    } catch (IOException failure) {
      sockets.release(framed);
      throw failure;
    }
  }

  private Optional<Carrier> tryAwaitingAt(int port) {
    try {
      return Optional.of(awaitingAt(port));
    } catch (IOException unreachable) {
      LockSupport.parkNanos(RETRY.toNanos());
      return Optional.empty();
    }
  }

  /** Waits for a connection to arrive, and relays it in the background. */
  private void relayBack(Carrier framed, Supplier<InetSocketAddress> destination) {
    try {
      framed.input().readShort();
    } catch (IOException closed) {
      sockets.release(framed);
      return;
    }
    sockets.run(() -> {
      var plain = sockets.add(new Socket());
      try {
        plain.connect(destination.get(), (int) CONNECT.toMillis());
        UpstreamPorts.add(plain);
      } catch (IOException | RuntimeException unreachable) {
        sockets.release(plain);
        sockets.release(framed);
        return;
      }
      new Tunnel(sockets, plain, framed).run();
    });
  }

  private void relay(Socket plain, Target target) {
    try {
      new Tunnel(sockets, plain, connect(target, CONNECT)).run();
    } catch (IOException unreachable) {
      sockets.reset(plain);
    }
  }

  private Carrier connect(Target target, Duration timeout) throws IOException {
    var bytes = new ByteArrayOutputStream();
    var header = new DataOutputStream(bytes);
    header.writeBytes(secret.text());
    target.write(header);
    var framed = sockets.add(Carrier.open(gateway));
    try {
      framed.connect(gateway, timeout);
      if (tls.isPresent()) {
        framed.within(
            timeout,
            () -> {
              framed.encrypt(tls.get(), true);
              return true;
            });
      }
      framed.send(ByteBuffer.wrap(bytes.toByteArray()));
      return framed;
    } catch (IOException failure) {
      sockets.release(framed);
      throw failure;
    }
  }

  /** Closes all local ports, and resets their connections. */
  @Override
  public synchronized void close() {
    isClosed = true;
    ports.forEach(LocalPort::close);
    sockets.close();
  }
}

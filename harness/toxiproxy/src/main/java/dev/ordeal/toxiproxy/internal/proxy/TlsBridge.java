package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.internal.model.Obstacle;
import dev.ordeal.toxiproxy.internal.toxic.End;
import dev.ordeal.toxiproxy.proxy.internal.tls.ClientHello;
import dev.ordeal.toxiproxy.proxy.internal.tls.TlsContexts;
import dev.ordeal.toxiproxy.proxy.internal.tls.TlsEndpoint;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;

/**
 * Terminates the client's TLS session and opens another to the server, so that {@link Exchanges}
 * sees plaintext. Toxics still act on the encrypted bytes.
 *
 * <p>The server's handshake comes first, with the client's offer. Both sessions therefore have the
 * application protocol that the two would have negotiated without the proxy.
 */
final class TlsBridge {
  private final TlsContexts contexts;
  private final Connection connection;
  private final Obstacles obstacles;
  private final Side client;
  private final Side server;
  private final Exchanges exchanges;

  /** Creates a bridge to the outlets of {@code raw}, which carry the encrypted bytes. */
  TlsBridge(TlsContexts contexts, Exchanges.Parts raw) {
    this.contexts = contexts;
    this.connection = raw.connection();
    this.obstacles = raw.faults().obstacles();
    this.client = new Side(raw.downstream(), Obstacle.Kind.CLIENT_HANDSHAKE);
    this.server = new Side(raw.upstream(), Obstacle.Kind.SERVER_HANDSHAKE);
    this.exchanges =
        new Exchanges(new Exchanges.Parts(raw.loop(), raw.faults(), connection, server, client));
  }

  Exchanges exchanges() {
    return exchanges;
  }

  void fromClient(ByteBuffer bytes) {
    client.receive(bytes, exchanges::fromClient, server);
    if (!server.tls.isStarted()) {
      ClientHello.parse(client.tls.waiting())
          .ifPresent(
              hello -> server.attempt(() -> server.tls.start(contexts.towardsServer(hello))));
    }
  }

  void fromServer(ByteBuffer bytes) {
    server.receive(bytes, exchanges::fromServer, client);
    if (server.tls.isEstablished() && !client.tls.isStarted()) {
      client.attempt(() -> client.tls.start(contexts.towardsClient(server.tls.protocol())));
    }
  }

  /** Takes note that one side has closed its socket. Many reject a handshake without an alert. */
  void closedBy(boolean isClient) {
    if (isClient && client.tls.isStarted()) {
      obstacles.closedEarly(client.failure);
    } else if (!isClient && !server.tls.isEstablished()) {
      obstacles.closedEarly(server.failure);
    }
  }

  private interface Work {
    void run() throws SSLException;
  }

  /** The session with the client or with the server. */
  private final class Side implements Outlet {
    private final Outlet wire;
    private final Obstacle.Kind failure;
    private final TlsEndpoint tls;

    Side(Outlet wire, Obstacle.Kind failure) {
      this.wire = wire;
      this.failure = failure;
      this.tls = new TlsEndpoint(wire::send);
    }

    void receive(ByteBuffer bytes, Consumer<ByteBuffer> reader, Side other) {
      attempt(() -> {
        ByteBuffer plaintext = tls.decrypt(bytes);
        if (plaintext.hasRemaining()) {
          obstacles.handshakeWorked(failure);
          reader.accept(plaintext);
        }
      });
      if (tls.isClosedByPeer() && other.equals(client)) {
        exchanges.afterHeldResponses(() -> other.attempt(other.tls::close));
      } else if (tls.isClosedByPeer()) {
        exchanges.clientEnded(End.FINISHED, any -> other.attempt(other.tls::close));
      }
    }

    void attempt(Work work) {
      try {
        if (!connection.isOver()) {
          work.run();
        }
      } catch (SSLException broken) {
        obstacles.handshakeFailed(failure, String.valueOf(broken.getMessage()));
        connection.reset();
      }
    }

    @Override
    public void send(ByteBuffer piece) {
      if (piece.hasRemaining()) {
        attempt(() -> tls.encrypt(piece));
      }
    }

    @Override
    public boolean hasRoom() {
      return wire.hasRoom();
    }

    @Override
    public void endInput(End how) {
      attempt(tls::close);
      wire.endInput(how);
    }
  }
}

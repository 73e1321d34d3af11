package dev.ordeal.toxiproxy.internal.proxy;

import static dev.ordeal.toxiproxy.internal.model.Obstacle.Kind.SERVER_HANDSHAKE;

import dev.ordeal.toxiproxy.internal.loop.ReadyHandler;
import dev.ordeal.toxiproxy.internal.model.Stream;
import dev.ordeal.toxiproxy.internal.toxic.End;
import dev.ordeal.toxiproxy.internal.toxic.Toxic;
import dev.ordeal.toxiproxy.model.ConnectionView;
import dev.ordeal.toxiproxy.proxy.internal.tls.ClientHello;
import dev.ordeal.toxiproxy.proxy.internal.tls.TlsContexts;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A TCP connection through a proxy. It consists of two links, one for each direction. When a link's
 * stream ends, the proxy fully closes the socket to which that link wrote, as Toxiproxy does. With
 * the option {@code keepEnds}, the proxy instead forwards a half-close as a half-close, and a reset
 * as a reset. It also resets a stream that it has cut short, which must not look complete.
 */
final class Connection implements Leftover {
  /**
   * The settings of a connection.
   *
   * @param seed the seed for its random choices
   * @param keepEnds whether half-closes and resets are forwarded unchanged
   * @param upstream the counter of bytes to the server
   * @param downstream the counter of bytes to the client
   * @param faults the connection faults that apply to it
   * @param tls decrypts the connection if the client uses TLS
   */
  record Setup(
      String proxy,
      long id,
      long seed,
      Instant opened,
      boolean keepEnds,
      LinkBytes upstream,
      LinkBytes downstream,
      ConnectionFaults faults,
      Optional<TlsContexts> tls) {}

  /** The owner of a connection. */
  interface Owner {
    /** Called once, when both links have ended. */
    void ended(Connection connection);

    /** Takes over the sockets of a connection that has gone silent. */
    SilentConnection adopt(Peer client, Peer server, Expectation expected, Runnable whenUsed);
  }

  private static final String OPEN = "open";

  private final Setup setup;
  private final Peer client;
  private final Peer server;
  private final Link upstream;
  private final Link downstream;
  private final Owner owner;
  private final Exchanges.Parts parts;
  private final String clientAddress;
  private final String serverAddress;
  private Exchanges exchanges;
  private @Nullable TlsBridge bridge;
  private boolean hasClientSent;
  private boolean hasClientEnded;
  private boolean hasServerSent;
  private String ending = OPEN;
  private boolean over;

  /** Joins two connected sockets. No data flows before {@link #start()}. */
  Connection(Resources resources, Setup setup, Peer client, Peer server, Owner owner) {
    this.setup = setup;
    this.client = client;
    this.server = server;
    this.owner = owner;
    this.clientAddress = client.remote();
    this.serverAddress = server.remote();
    this.upstream = link(resources, client, server, setup.upstream());
    this.downstream = link(resources, server, client, setup.downstream());
    this.parts = new Exchanges.Parts(resources.loop(), setup.faults(), this, upstream, downstream);
    this.exchanges = new Exchanges(parts);
  }

  private Link link(Resources resources, Peer source, Peer sink, LinkBytes bytes) {
    return new Link(resources, source, sink, bytes, setup.keepEnds(), this::linkOver);
  }

  void start() {
    client.start(new Side(client, upstream, downstream, this::fromClient, this::clientEnded));
    server.start(new Side(server, downstream, upstream, this::fromServer, this::serverEnded));
  }

  private void clientEnded(End how) {
    hasClientEnded = true;
    exchanges.clientEnded(how, upstream::endInput);
  }

  private void serverEnded(End how) {
    exchanges.afterHeldResponses(() -> downstream.endInput(how));
  }

  /** Reads all that the client has sent behind a held request, which may end with its close. */
  void noticeClosedClient() {
    for (long seen = -1; exchanges.holdsRequests() && seen < setup.upstream().received(); ) {
      seen = setup.upstream().received();
      upstream.readable(this::fromClient, this::clientEnded);
    }
  }

  private void fromClient(ByteBuffer bytes) {
    if (!hasClientSent && ClientHello.begins(bytes)) {
      setup.tls().ifPresent(this::decrypt);
    }
    hasClientSent = true;
    if (bridge == null) {
      exchanges.fromClient(bytes);
    } else {
      bridge.fromClient(bytes);
    }
  }

  private void decrypt(TlsContexts contexts) {
    if (hasServerSent) {
      setup.faults().obstacles().handshakeFailed(SERVER_HANDSHAKE, "the server sent plaintext");
    } else {
      bridge = new TlsBridge(contexts, parts);
      exchanges = bridge.exchanges();
    }
  }

  private void fromServer(ByteBuffer bytes) {
    hasServerSent = true;
    if (bridge == null) {
      exchanges.fromServer(bytes);
    } else {
      bridge.fromServer(bytes);
    }
  }

  Exchanges exchanges() {
    return exchanges;
  }

  boolean hasClientEnded() {
    return hasClientEnded;
  }

  boolean isOver() {
    return over;
  }

  /** Returns whether the given faults apply to this connection. None apply to a probe. */
  boolean isSubjectTo(ConnectionFaults faults) {
    return setup.faults() == faults;
  }

  /**
   * Discards buffered data, and hands both sockets over to a {@link SilentConnection}.
   *
   * @param whenUsed called when data is discarded for the first time
   * @param hasLostData whether the caller has already discarded data
   */
  void silence(Runnable whenUsed, boolean hasLostData) {
    boolean isUsed =
        hasLostData || exchanges.holdsRequests() || upstream.held() + downstream.held() > 0;
    ended("silenced by the proxy");
    over = true;
    upstream.abort(End.CLOSED);
    downstream.abort(End.CLOSED);
    exchanges.dropHeld();
    owner.ended(this);
    Expectation expected = exchanges.expectation();
    SilentConnection silent = owner.adopt(client, server, expected, whenUsed);
    if (isUsed) {
      silent.used();
    } else {
      silent.ifServerIsQuietAt(exchanges.longPollAt(), exchanges::timeRequest);
    }
    if (expected.pending().isPresent() || (hasLostData && exchanges.isMultiplexed())) {
      silent.requested();
    }
  }

  void add(PlacedToxic placed) {
    Toxic toxic = placed.toxic();
    long linkSeed = Seeds.derive(setup.seed(), toxic.stream().ordinal());
    link(toxic.stream()).add(toxic, Seeds.random(linkSeed, placed.ordinal()));
  }

  void update(Toxic toxic) {
    link(toxic.stream()).update(toxic);
  }

  void remove(Toxic toxic) {
    link(toxic.stream()).remove(toxic.name());
  }

  /** Closes both sockets immediately, discarding buffered data. */
  void close() {
    ended("closed by the proxy");
    upstream.abort(End.CLOSED);
    downstream.abort(End.CLOSED);
  }

  /** Resets both sockets immediately (RST), discarding buffered data. */
  @Override
  public void reset() {
    ended("reset by the proxy");
    resetBoth();
  }

  /** Returns a snapshot of the current or final state. */
  ConnectionView view() {
    return new ConnectionView(
        setup.id(),
        setup.proxy(),
        clientAddress,
        serverAddress,
        setup.opened(),
        new ConnectionView.Bytes(
            setup.upstream().received(), setup.upstream().sent(), upstream.held()),
        new ConnectionView.Bytes(
            setup.downstream().received(), setup.downstream().sent(), downstream.held()),
        ending);
  }

  private Link link(Stream stream) {
    return stream == Stream.UPSTREAM ? upstream : downstream;
  }

  private void ended(String how) {
    if (ending.equals(OPEN)) {
      ending = how;
    }
  }

  private void linkOver(Link link) {
    if (over) {
      return;
    }
    boolean up = link == upstream;
    End end = link.ending();
    if (bridge != null && ending.equals(OPEN)) {
      bridge.closedBy(up);
    }
    ended(words(up, end));
    if (end == End.RESET) {
      resetBoth();
    } else if (end == End.FINISHED && setup.keepEnds()) {
      if (!(up ? server : client).finishOutput()) {
        resetBoth();
      }
    } else {
      (up ? server : client).close();
      (up ? downstream : upstream).endInput(End.FINISHED);
    }
    if (!over && upstream.over() && downstream.over()) {
      over = true;
      client.close();
      server.close();
      exchanges.dropHeld();
      owner.ended(this);
    }
  }

  private static String words(boolean up, @Nullable End end) {
    String direction = up ? "upstream" : "downstream";
    if (end == End.RESET) {
      return "reset " + direction;
    }
    if (end == End.CLOSED) {
      return "closed " + direction;
    }
    return up ? "ended by the client" : "ended by the server";
  }

  private void resetBoth() {
    client.reset();
    server.reset();
    upstream.abort(End.RESET);
    downstream.abort(End.RESET);
  }

  /** One of the two sockets: the source of one link and the sink of the other. */
  private record Side(
      Peer peer, Link from, Link to, Consumer<ByteBuffer> reader, Consumer<End> atEnd)
      implements ReadyHandler {
    @Override
    public void ready(SelectionKey key) {
      if (key.isReadable()) {
        from.readable(reader, atEnd);
      }
      if (key.isValid() && key.isWritable()) {
        to.pump();
      }
    }

    @Override
    public void failed(Exception cause) {
      to.abort(End.CLOSED);
      from.abort(End.CLOSED);
      peer.close();
    }
  }
}

package dev.ordeal.toxiproxy.internal.proxy;

import static dev.ordeal.toxiproxy.internal.model.Obstacle.Kind.NOT_HTTP;
import static dev.ordeal.toxiproxy.internal.model.Obstacle.Kind.OPAQUE_SESSION;
import static dev.ordeal.toxiproxy.internal.model.Obstacle.Kind.TLS;
import static dev.ordeal.toxiproxy.internal.model.Obstacle.Kind.TLS_HTTP2;

import dev.ordeal.toxiproxy.internal.loop.EventLoop;
import dev.ordeal.toxiproxy.internal.model.ConnectionFault.Kind;
import dev.ordeal.toxiproxy.internal.model.Passed;
import dev.ordeal.toxiproxy.internal.proxy.ConnectionFaults.Active;
import dev.ordeal.toxiproxy.internal.toxic.End;
import dev.ordeal.toxiproxy.proxy.internal.ByteQueue;
import dev.ordeal.toxiproxy.proxy.internal.http2.FrameRelay;
import dev.ordeal.toxiproxy.proxy.internal.requests.CallTable;
import dev.ordeal.toxiproxy.proxy.internal.sessions.DatabaseSession;
import dev.ordeal.toxiproxy.proxy.internal.tls.ClientHello;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Recognises the protocol of one connection, passes its data on, and loses responses. HTTP/2 loses
 * them stream by stream. In any other protocol, unless a fault names its request, a response is the
 * first data from the server after data from the client. An interim HTTP response, such as {@code
 * 100 Continue}, does not count.
 */
final class Exchanges {
  /** What the code of each protocol works with. */
  record Parts(
      EventLoop loop,
      ConnectionFaults faults,
      Connection connection,
      Outlet upstream,
      Outlet downstream) {}

  /** More than an HTTP/2 server sends before it has received anything. */
  private static final int LONGEST_GREETING = 4096;

  private final Parts parts;
  private final ConnectionFaults faults;
  private final RequestGate gate;
  private final HttpExchanges http;
  private final DatabaseSession session = new DatabaseSession();
  private final ByteQueue greeting = new ByteQueue();
  private @Nullable Http2Exchanges http2;
  private boolean hasClientSent;
  private boolean isEncrypted;
  private boolean mayHideHttp2;
  private boolean awaitsResponse;
  private long sent;

  Exchanges(Parts parts) {
    this.parts = parts;
    this.faults = parts.faults;
    this.gate = new RequestGate(parts);
    this.http =
        new HttpExchanges(
            new Parts(
                parts.loop,
                faults,
                parts.connection,
                new FilteredOutlet(parts.upstream, session::fromClient),
                new FilteredOutlet(gate, session::fromServer)));
  }

  Expectation expectation() {
    return http2 == null ? gate.expectation() : http2.expectation();
  }

  /** Records how long the server has had its HTTP/1.1 request, if it has not begun to respond. */
  void timeRequest() {
    if (awaitsResponse && http2 == null && !http.isForeign()) {
      gate.expectation()
          .pending()
          .ifPresent(call -> faults.calls().served(call, sent, parts.loop.now()));
    }
  }

  /** Returns when the latest request turns out to be a long poll, unless the server responds. */
  long longPollAt() {
    return sent + CallTable.LONG_POLL_NANOS;
  }

  boolean holdsRequests() {
    return !gate.requests().isOpen() || (http2 != null && !http2.requests().isOpen());
  }

  /**
   * Passes the end of the client's stream on. A reset could discard the late requests before it.
   */
  void clientEnded(End how, Consumer<End> server) {
    Runnable late = () -> server.accept(End.FINISHED);
    boolean hasGivenUp =
        how != End.FINISHED || !faults.calls().isHalfClosed(expectation().pending());
    if (!gate.requests().outlivesClient(late, hasGivenUp)
        && (http2 == null || !http2.requests().outlivesClient(late, hasGivenUp))) {
      server.accept(how);
    }
  }

  void dropHeld() {
    gate.requests().drop();
    if (http2 != null) {
      http2.requests().drop();
    }
    responses().drop();
  }

  void afterHeldResponses(Runnable action) {
    responses().then(action);
  }

  private HoldQueue responses() {
    return http2 == null ? gate.responses() : http2.responses();
  }

  /** Returns the silenced HTTP/2 streams, or the connection if it is demoted. */
  List<Leftover> leftovers() {
    return http2 != null
        ? http2.silencedStreams()
        : session.isDemoted() ? List.of(parts.connection) : List.of();
  }

  boolean isMultiplexed() {
    return http2 != null && !http2.isForeign();
  }

  /**
   * Returns whether a fault of open connections cannot take this one. A silence of requests must
   * leave it open if it may carry HTTP/2.
   */
  boolean isSparedBy(Active fault) {
    return fault.isDemotion()
        ? session.unreadable() != null
        : fault.isOfRequests() && (!hasClientSent || mayHideHttp2 || isMultiplexed());
  }

  /** Demotes, resets or silences this connection. */
  void take(Active fault, boolean hasRequest) {
    if (fault.isDemotion()) {
      session.demote(fault);
    } else if (!fault.isDisconnection()) {
      parts.connection.silence(fault::count, hasRequest);
    } else if (fault.claim()) {
      fault.count();
      parts.connection.reset();
    }
  }

  void fromClient(ByteBuffer bytes) {
    if (!hasClientSent) {
      recognise(bytes);
    }
    if (http2 == null) {
      gate.fromClient(bytes, this::toServer);
    } else {
      toServer(bytes);
    }
  }

  private void toServer(ByteBuffer bytes) {
    awaitsResponse = true;
    sent = parts.loop.now();
    Active waiting = faults.isEmpty() ? null : faults.awaitingRequest();
    if (waiting != null && !isSparedBy(waiting)) {
      take(waiting, true);
      if (parts.connection.isOver()) {
        return;
      }
    }
    Active demotion = faults.isEmpty() ? null : faults.unnoticedDemotion();
    if (demotion != null) {
      session.demote(demotion);
    }
    // A server may agree to an upgrade before the client has completed its HTTP/1.1 request.
    ByteBuffer frames = http2 == null || http.isWithinRequest() ? http.fromClient(bytes) : bytes;
    if (http2 != null) {
      http2.fromClient(frames);
    }
    recordUnreadable();
  }

  private void recordUnreadable() {
    if (mayHideHttp2) {
      faults.unreadable(Passed.ENCRYPTED, Kind.SILENCE_REQUESTS);
    }
    Passed unreadable = session.unreadable();
    if (isEncrypted) {
      faults.unreadable(Passed.ENCRYPTED, Kind.DEMOTE, Kind.HTTP_BEFORE, Kind.HTTP_AFTER);
    } else if (unreadable != null) {
      faults.unreadable(unreadable, Kind.DEMOTE);
    }
    if (session.isOpaque()) {
      faults.obstacles().unknownProtocol(OPAQUE_SESSION);
    } else if (http2 == null ? http.isForeign() : http2.isForeign()) {
      faults.obstacles().unknownProtocol(mayHideHttp2 ? TLS_HTTP2 : isEncrypted ? TLS : NOT_HTTP);
    }
  }

  private void recognise(ByteBuffer first) {
    hasClientSent = true;
    isEncrypted = ClientHello.begins(first);
    mayHideHttp2 =
        isEncrypted
            && ClientHello.parse(first.slice())
                .map(it -> it.protocols().contains("h2"))
                .orElse(true);
    ByteBuffer early = greeting.drain();
    if (FrameRelay.beginsPreface(first) && early.remaining() <= LONGEST_GREETING) {
      http2 = new Http2Exchanges(parts, early);
    }
  }

  void fromServer(ByteBuffer bytes) {
    if (!hasClientSent && greeting.content().remaining() <= LONGEST_GREETING) {
      greeting.add(
          bytes.slice(bytes.position(), Math.min(bytes.remaining(), LONGEST_GREETING + 1)));
    }
    boolean mayLose =
        awaitsResponse && !faults.isEmpty() && !isMultiplexed() && !http.isInterim(bytes);
    timeRequest();
    if (awaitsResponse && http2 == null) {
      faults.calls().responseBegan(expectation().pending(), parts.connection.hasClientEnded());
    }
    awaitsResponse = false;
    if (mayLose && lose()) {
      return;
    }
    ByteBuffer frames = http2 == null ? http.fromServer(bytes) : bytes;
    if (http2 == null && http.isUpgraded()) {
      http2 = Http2Exchanges.upgraded(parts, http.lastRequest());
    }
    if (http2 != null) {
      http2.fromServer(frames);
    }
  }

  private boolean lose() {
    Active resetting = faults.drawUnnamed(Kind.LOSE_AND_RESET);
    if (resetting != null) {
      resetting.count();
      parts.connection.reset();
      return true;
    }
    Active silencing = faults.drawUnnamed(Kind.LOSE_AND_SILENCE);
    if (silencing != null) {
      parts.connection.silence(silencing::count, true);
    }
    return silencing != null;
  }
}

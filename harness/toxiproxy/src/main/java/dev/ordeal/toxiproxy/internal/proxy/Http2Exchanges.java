package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.internal.loop.EventLoop;
import dev.ordeal.toxiproxy.internal.model.ConnectionFault.Kind;
import dev.ordeal.toxiproxy.internal.proxy.ConnectionFaults.Active;
import dev.ordeal.toxiproxy.proxy.internal.http2.Frame;
import dev.ordeal.toxiproxy.proxy.internal.http2.FrameRelay;
import dev.ordeal.toxiproxy.proxy.internal.requests.Call;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Follows the streams of one HTTP/2 connection, so that faults can affect single requests. The
 * proxy is no endpoint: settings, pings, flow control and GOAWAY stay between client and server.
 */
final class Http2Exchanges {
  /** The intercepted streams whose late frames are recognised. */
  private static final int MOST_RETIRED = 1024;

  private static final Duration KEEP_ALIVE = Duration.ofSeconds(2);

  private final EventLoop loop;
  private final ConnectionFaults faults;
  private final Connection connection;
  private final Outlet upstream;
  private final Outlet downstream;
  private final HoldQueue requests;
  private final HoldQueue responses;
  private final FrameRelay toServer = FrameRelay.toServer();
  private final FrameRelay toClient;
  private final Http2Stream.Shared shared;
  private final Map<Integer, Http2Stream> open = new HashMap<>();
  private final Map<Integer, Http2Stream> retired = new LinkedHashMap<>();
  private int lastOpened;
  private boolean isEdited;
  private boolean isForeign;
  private boolean isKeptAlive;

  /**
   * Begins to follow a connection at its prefaces.
   *
   * @param greeting the server's bytes that were forwarded before the protocol was known
   */
  Http2Exchanges(Exchanges.Parts parts, ByteBuffer greeting) {
    this.loop = parts.loop();
    this.faults = parts.faults();
    this.connection = parts.connection();
    this.upstream = parts.upstream();
    this.downstream = parts.downstream();
    this.toClient = FrameRelay.toClient(greeting);
    this.requests = new HoldQueue(parts);
    this.responses = new HoldQueue(parts);
    this.shared =
        new Http2Stream.Shared(
            loop,
            faults,
            toServer,
            toClient,
            call -> hold(responses, Kind.HOLD_RESPONSES, call),
            this::edited);
    relay(toClient, this::onServerFrame);
  }

  /** Begins to follow a connection that an HTTP/1.1 request has upgraded. */
  static Http2Exchanges upgraded(Exchanges.Parts parts, Call request) {
    var exchanges = new Http2Exchanges(parts, ByteBuffer.allocate(0));
    exchanges.lastOpened = 1;
    exchanges.open.put(1, Http2Stream.ofUpgrade(exchanges.shared, request));
    return exchanges;
  }

  /** Returns whether the connection has turned out not to carry HTTP/2 after all. */
  boolean isForeign() {
    return isForeign;
  }

  void fromClient(ByteBuffer bytes) {
    if (isForeign) {
      requests.pass(bytes, upstream::send);
    } else {
      toServer.add(bytes);
      relay(toServer, this::onClientFrame);
    }
  }

  void fromServer(ByteBuffer bytes) {
    if (isForeign) {
      responses.pass(bytes, downstream::send);
    } else {
      toClient.add(bytes);
      relay(toClient, this::onServerFrame);
    }
  }

  private void relay(FrameRelay direction, Consumer<Frame> handler) {
    try {
      for (Frame frame = direction.next(); frame != null; frame = direction.next()) {
        handler.accept(frame);
      }
    } catch (ProtocolException malformed) {
      giveUp();
    }
    flush();
  }

  private void flush() {
    requests.pass(toServer.output(), upstream::send);
    responses.pass(toClient.output(), downstream::send);
  }

  /** Stops following the connection. If any frame was edited, it cannot continue. */
  private void giveUp() {
    isForeign = true;
    if (isEdited) {
      connection.reset();
    } else {
      toServer.passRest();
      toClient.passRest();
    }
  }

  private void onClientFrame(Frame frame) {
    if (frame.isHeaders() && frame.stream() > lastOpened) {
      lastOpened = frame.stream();
      open.put(frame.stream(), begin(frame));
    }
    Http2Stream stream = open.getOrDefault(frame.stream(), retired.get(frame.stream()));
    if (stream == null) {
      toServer.forward(frame);
    } else {
      stream.fromClient(frame);
      review(frame.stream(), stream);
    }
  }

  private Http2Stream begin(Frame head) {
    faults.obstacles().sawHttp();
    var stream = Http2Stream.of(shared, head);
    faults.calls().add(stream.call());
    Active fault = faults.awaitingRequest();
    if (fault != null && stream.needsTimeout()) {
      stream.silence(fault);
    } else if ((fault = faults.drawNamed(Kind.DISCONNECT, stream.call())) != null) {
      stream.disconnect(fault);
    } else if (downstream.hasRoom()
        && !head.field(":method").equals("CONNECT")
        && (fault = faults.draw(Kind.HTTP_BEFORE, stream.call())) != null) {
      stream.reject(fault, head);
    } else {
      hold(requests, Kind.HOLD_REQUESTS, stream.call());
    }
    return stream;
  }

  /** Later streams wait too, because header blocks must keep their order. */
  private void hold(HoldQueue queue, Kind kind, Call call) {
    Active fault = faults.drawHold(kind, call);
    if (fault != null) {
      flush();
      queue.hold(fault);
    }
  }

  HoldQueue requests() {
    return requests;
  }

  HoldQueue responses() {
    return responses;
  }

  private void edited(int id, Http2Stream stream) {
    review(id, stream);
    flush();
  }

  private void onServerFrame(Frame frame) {
    Http2Stream stream = open.getOrDefault(frame.stream(), retired.get(frame.stream()));
    if (stream == null) {
      toClient.forward(frame);
      return;
    }
    stream.fromServer(frame);
    review(frame.stream(), stream);
    if (frame.isPushPromise() && stream.isIntercepted()) {
      int pushed = frame.promisedStream();
      review(pushed, Http2Stream.ofDiscardedPush(shared, pushed));
    }
  }

  private void review(int id, Http2Stream stream) {
    isEdited |= stream.isIntercepted();
    if (stream.isOver()) {
      open.remove(id);
      if (stream.isIntercepted()
          && retired.put(id, stream) == null
          && retired.size() > MOST_RETIRED) {
        retired.remove(retired.keySet().iterator().next());
      }
    } else if (stream.lacksResponse() && !isKeptAlive) {
      keepAlive();
    }
  }

  /** The server's idle timeout would otherwise free a client that has no timeout of its own. */
  private void keepAlive() {
    isKeptAlive = !connection.isOver() && !isForeign && !silencedStreams().isEmpty();
    if (isKeptAlive) {
      loop.at(
          loop.now() + KEEP_ALIVE.toNanos(),
          () -> {
            toServer.keepAlive();
            flush();
            keepAlive();
          });
    }
  }

  Expectation expectation() {
    var pending =
        open.values().stream()
            .filter(stream -> stream.awaitsResponse() && stream.needsTimeout())
            .map(Http2Stream::call)
            .filter(Call::mayHang)
            .findFirst();
    boolean mayStream = isForeign || faults.obstacles().grpcMethods().mayHaveStreams();
    return new Expectation("http2", pending, mayStream ? Call.Wait.UNKNOWN : Call.Wait.SHARED);
  }

  List<Leftover> silencedStreams() {
    return open.values().stream()
        .filter(Http2Stream::lacksResponse)
        .map(Leftover.class::cast)
        .toList();
  }
}

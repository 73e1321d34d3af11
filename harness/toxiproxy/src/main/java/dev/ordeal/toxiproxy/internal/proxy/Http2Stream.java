package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.internal.loop.EventLoop;
import dev.ordeal.toxiproxy.internal.model.ConnectionFault.Kind;
import dev.ordeal.toxiproxy.internal.proxy.ConnectionFaults.Active;
import dev.ordeal.toxiproxy.proxy.internal.http2.ErrorResponses;
import dev.ordeal.toxiproxy.proxy.internal.http2.Frame;
import dev.ordeal.toxiproxy.proxy.internal.http2.FrameRelay;
import dev.ordeal.toxiproxy.proxy.internal.http2.Hpack.Field;
import dev.ordeal.toxiproxy.proxy.internal.requests.Call;
import dev.ordeal.toxiproxy.proxy.internal.requests.HttpCalls;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One request and its response on an HTTP/2 connection. Once a fault has intercepted the stream,
 * its frames are discarded in both directions, and the proxy grants each sender the flow control
 * window that the real receiver now cannot. Other streams are not affected.
 */
final class Http2Stream implements Leftover {
  /** What the streams of one connection share. */
  record Shared(
      EventLoop loop,
      ConnectionFaults faults,
      FrameRelay toServer,
      FrameRelay toClient,
      Consumer<Call> beforeResponse,
      BiConsumer<Integer, Http2Stream> afterReset) {}

  /**
   * How long a discarded response may continue before it is cancelled. Cancelling at once would
   * interrupt the server's work, and many resets trigger its defence against reset floods.
   */
  private static final Duration LONGEST_DISCARD = Duration.ofSeconds(1);

  private final Shared shared;
  private final int id;
  private final Call call;
  private final boolean isGrpc;
  private final Moment silenced;
  private final long opened;
  private boolean isRequestComplete;
  private boolean awaitsResponse;
  private boolean hasResponseBegun;
  private boolean clientWaits = true;
  private boolean isOpenAtServer = true;
  private boolean isIntercepted;
  private long interceptedAt;

  /** The fault that responds when the request is complete. */
  private @Nullable Active rejecting;

  /** The gRPC call, if it has no deadline. */
  private GrpcMethods.@Nullable Call unbounded;

  private Http2Stream(Shared shared, int id, Call call, boolean isGrpc) {
    this.call = call;
    this.shared = shared;
    this.id = id;
    this.isGrpc = isGrpc;
    this.silenced = new Moment(shared.loop);
    this.opened = shared.loop.now();
  }

  /** Returns the stream that a request's head opens. That frame must then be passed to it. */
  static Http2Stream of(Shared shared, Frame head) {
    String type = head.field("content-type");
    boolean isGrpc = type.equals("application/grpc") || type.startsWith("application/grpc+");
    String path = head.field(":path");
    Call call =
        isGrpc
            ? HttpCalls.ofGrpc(path)
            : HttpCalls.of(head.field(":method"), path, Call.Wait.SHARED);
    var stream = new Http2Stream(shared, head.stream(), call, isGrpc);
    if (isGrpc && head.field("grpc-timeout").isEmpty()) {
      stream.unbounded = shared.faults.obstacles().grpcMethods().follow(path);
    }
    return stream;
  }

  /** Returns the stream of the HTTP/1.1 request that upgraded the connection. */
  static Http2Stream ofUpgrade(Shared shared, Call request) {
    Call call =
        request.mayHang()
            ? new Call(request.verb(), request.subject(), request.role(), Call.Wait.SHARED)
            : request;
    var stream = new Http2Stream(shared, 1, call, false);
    stream.isRequestComplete = true;
    stream.awaitsResponse = true;
    return stream;
  }

  /** Cancels a stream that the server has promised, and of which the client knows nothing. */
  static Http2Stream ofDiscardedPush(Shared shared, int id) {
    var stream =
        new Http2Stream(shared, id, new Call("push", Call.Role.READ, Call.Wait.NONE), false);
    stream.clientWaits = false;
    stream.intercept();
    stream.cancel();
    return stream;
  }

  /** Discards the request, and responds with the fault's status. */
  void reject(Active fault, Frame head) {
    intercept();
    isOpenAtServer = false;
    rejecting = fault;
    if (head.field("expect").equalsIgnoreCase("100-continue") && !head.endsMessage()) {
      shared.toClient.headers(id, List.of(new Field(":status", "100")), false);
    }
  }

  /** Returns whether a correct client would notice that this stream has gone silent. */
  boolean needsTimeout() {
    return unbounded == null || !unbounded.mayStream();
  }

  /** Discards the request, and never responds. */
  void silence(Active fault) {
    intercept();
    isOpenAtServer = false;
    fault.count();
    silenced.isNow();
  }

  void fromClient(Frame frame) {
    if (unbounded != null) {
      unbounded.fromClient(frame);
    }
    isRequestComplete |= frame.endsMessage() || frame.isReset();
    clientWaits &= !frame.isReset();
    if (!isIntercepted) {
      awaitsResponse |= frame.hasContent();
      shared.toServer.forward(frame);
      return;
    }
    shared.toServer.discard(frame);
    refund(shared.toClient, frame, clientWaits && !isRequestComplete);
    if (frame.isReset()) {
      cancel();
    } else if (rejecting != null && clientWaits && (isRequestComplete || isGrpc)) {
      fail(rejecting);
    }
  }

  void fromServer(Frame frame) {
    if (unbounded != null) {
      unbounded.fromServer(frame);
    }
    if (!isIntercepted && awaitsResponse && frame.hasContent()) {
      awaitsResponse = false;
      shared.faults.calls().served(call, opened, shared.loop.now());
      // A streaming gRPC client may wait for a response before it completes its request.
      if (isRequestComplete || isGrpc) {
        drawFault();
      }
    }
    if (!isIntercepted) {
      hasResponseBegun |= frame.hasContent();
      isRequestComplete |= frame.isReset();
      clientWaits &= !frame.endsMessage() && !frame.isReset();
      shared.toClient.forward(frame);
      return;
    }
    shared.toClient.discard(frame);
    isOpenAtServer &= !frame.isReset() && !(frame.endsMessage() && isRequestComplete);
    if (!isRequestComplete || shared.loop.now() - interceptedAt > LONGEST_DISCARD.toNanos()) {
      cancel();
    }
    refund(shared.toServer, frame, isOpenAtServer);
  }

  private void drawFault() {
    Active fault = shared.faults.draw(Kind.LOSE_AND_RESET, call);
    if (fault != null) {
      intercept();
      fault.count();
      resetClient();
    } else if (needsTimeout()
        && (fault = shared.faults.draw(Kind.LOSE_AND_SILENCE, call)) != null) {
      intercept();
      fault.count();
      silenced.isNow();
    } else if ((isGrpc || !hasResponseBegun)
        && (fault = shared.faults.draw(Kind.HTTP_AFTER, call)) != null) {
      intercept();
      fail(fault);
    } else {
      shared.beforeResponse.accept(call);
    }
  }

  private void intercept() {
    isIntercepted = true;
    interceptedAt = shared.loop.now();
  }

  private void fail(Active fault) {
    fault.count();
    clientWaits = false;
    int status = fault.status();
    shared.toClient.headers(
        id,
        isGrpc ? ErrorResponses.grpc(status, hasResponseBegun) : ErrorResponses.http(status),
        true);
  }

  private void cancel() {
    if (isOpenAtServer) {
      isOpenAtServer = false;
      shared.toServer.reset(id, FrameRelay.CANCEL);
    }
  }

  private void refund(FrameRelay toSender, Frame discarded, boolean mayContinue) {
    toSender.grant(0, discarded.windowBytes());
    if (mayContinue) {
      toSender.grant(id, discarded.windowBytes());
    }
  }

  boolean isIntercepted() {
    return isIntercepted;
  }

  /** Returns whether neither side waits for anything more. Frames may still be in flight. */
  boolean isOver() {
    return !clientWaits && (isIntercepted ? !isOpenAtServer : isRequestComplete);
  }

  boolean awaitsResponse() {
    return clientWaits && (awaitsResponse || isIntercepted);
  }

  /** Returns whether the client still waits for a response that will never come. */
  boolean lacksResponse() {
    return clientWaits && silenced.last().isPresent();
  }

  Call call() {
    return call;
  }

  /** Discards the request, and resets the stream. */
  void disconnect(Active fault) {
    intercept();
    isOpenAtServer = false;
    fault.count();
    resetClient();
  }

  private void resetClient() {
    clientWaits = false;
    shared.toClient.reset(id, FrameRelay.INTERNAL_ERROR);
  }

  @Override
  public Optional<Pending> pending() {
    return Optional.of(new Pending(isGrpc ? "grpc" : "http", call, silenced, false))
        .filter(any -> call.mayHang());
  }

  @Override
  public void reset() {
    resetClient();
    cancel();
    shared.afterReset.accept(id, this);
  }
}

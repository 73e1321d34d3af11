package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.internal.model.ConnectionFault.Kind;
import dev.ordeal.toxiproxy.internal.proxy.ConnectionFaults.Active;
import dev.ordeal.toxiproxy.internal.toxic.End;
import dev.ordeal.toxiproxy.proxy.internal.requests.Boundary;
import dev.ordeal.toxiproxy.proxy.internal.requests.Call;
import dev.ordeal.toxiproxy.proxy.internal.requests.Conversation;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Counts the requests of one connection, and applies the faults that select them by name. It is the
 * stage next to the client, so it sees the responses as other faults have edited them. {@link
 * Http2Exchanges} does this work for HTTP/2.
 */
final class RequestGate implements Outlet {
  private final Conversation conversation = new Conversation();
  private final ConnectionFaults faults;
  private final Connection connection;
  private final Outlet client;
  private final HoldQueue requests;
  private final HoldQueue responses;
  private Call.Wait lastWait = Call.Wait.UNKNOWN;

  /** The wait of the last request that did work and expected a prompt response. */
  private Optional<Call.Wait> promptWait = Optional.empty();

  private Optional<Call> lost = Optional.empty();

  RequestGate(Exchanges.Parts parts) {
    this.faults = parts.faults();
    this.connection = parts.connection();
    this.client = parts.downstream();
    this.requests = new HoldQueue(parts);
    this.responses = new HoldQueue(parts);
  }

  void fromClient(ByteBuffer bytes, Consumer<ByteBuffer> server) {
    List<Boundary> found = conversation.fromClient(bytes);
    for (Boundary one : found) {
      faults.calls().add(one.call(), conversation.protocol());
      remember(one.call());
    }
    pass(bytes, found, true, server);
  }

  @Override
  public void send(ByteBuffer piece) {
    toClient(piece, client::send);
  }

  @Override
  public void take(ByteBuffer read) {
    toClient(read, client::take);
  }

  private void toClient(ByteBuffer bytes, Consumer<ByteBuffer> next) {
    if (bytes.hasRemaining()) {
      List<Boundary> found = conversation.fromServer(bytes);
      found.forEach(one -> faults.calls().responded(one.call()));
      pass(bytes, found, false, next);
    }
  }

  /** A hold selects a message when it arrives, and any other fault when it is delivered. */
  private void pass(
      ByteBuffer bytes, List<Boundary> found, boolean isRequest, Consumer<ByteBuffer> next) {
    HoldQueue queue = isRequest ? requests : responses;
    int start = bytes.position();
    for (Boundary one : faults.selectsRequests() ? found : List.<Boundary>of()) {
      int end = start + one.offset();
      queue.pass(bytes.slice(bytes.position(), end - bytes.position()), next);
      bytes.position(end);
      Active hold =
          connection.isOver()
              ? null
              : faults.drawHold(isRequest ? Kind.HOLD_REQUESTS : Kind.HOLD_RESPONSES, one.call());
      if (hold != null) {
        queue.hold(hold);
      }
      queue.then(() -> deliver(one.call(), isRequest));
    }
    queue.pass(bytes, next);
  }

  private void deliver(Call call, boolean isRequest) {
    Active fault = faults.drawNamed(isRequest ? Kind.DISCONNECT : Kind.LOSE_AND_RESET, call);
    if (fault != null) {
      fault.count();
      connection.reset();
    } else if (!isRequest && (fault = faults.drawNamed(Kind.LOSE_AND_SILENCE, call)) != null) {
      lost = Optional.of(call);
      connection.silence(fault::count, true);
    }
  }

  HoldQueue requests() {
    return requests;
  }

  HoldQueue responses() {
    return responses;
  }

  private void remember(Call call) {
    if (call.role() != Call.Role.UPKEEP || lastWait == Call.Wait.UNKNOWN) {
      lastWait = call.waiting();
    }
    if (call.role().compareTo(Call.Role.UPKEEP) > 0 && call.mayHang()) {
      promptWait = Optional.of(call.waiting());
    }
  }

  /** Returns what the client would wait for if the connection went silent now. */
  Expectation expectation() {
    Call.Wait usual =
        switch (lastWait) {
          case NONE -> promptWait.orElse(lastWait);
          case BLOCKING -> promptWait.isPresent() ? Call.Wait.UNKNOWN : lastWait;
          case SHARED -> faults.calls().hasBlockingCalls() ? Call.Wait.UNKNOWN : lastWait;
          case EXCLUSIVE, UNKNOWN -> lastWait;
        };
    return new Expectation(conversation.protocol(), lost.or(conversation::pending), usual);
  }

  @Override
  public boolean hasRoom() {
    return client.hasRoom();
  }

  @Override
  public void endInput(End how) {
    responses.then(() -> client.endInput(how));
  }
}

package dev.ordeal.toxiproxy.proxy.internal.requests;

import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Role;
import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Wait;
import java.nio.ByteBuffer;

/** An unknown or encrypted protocol: each read is a request, and the next data is its response. */
final class OpaqueDialect extends Dialect {
  private final Wait waiting;
  private boolean isFirst;

  OpaqueDialect(String protocol, Wait waiting, boolean isFirst) {
    super(protocol);
    this.waiting = waiting;
    this.isFirst = isFirst;
  }

  @Override
  boolean fromClient(ByteBuffer bytes) {
    send(
        isFirst
            ? new Call("the first request", Role.HANDSHAKE, waiting)
            : new Call(Call.ANY, Role.OPAQUE, waiting),
        Call.ANY);
    isFirst = false;
    return true;
  }

  @Override
  boolean fromServer(ByteBuffer bytes) {
    respond(Call.ANY);
    return true;
  }
}

package dev.ordeal.toxiproxy.proxy;

import dev.ordeal.toxiproxy.proxy.internal.shared.Resets;
import java.net.Socket;

/** Follows how one socket of a proxy ends, and reports that to {@link Resets}. */
final class SocketEnding {
  private final boolean isOfClient;
  private final boolean isPeerLocal;
  private boolean hasResponded;
  private boolean hasReceivedFin;
  private boolean hasSentFin;
  private boolean isReset;
  private boolean isClosed;

  SocketEnding(Socket socket, boolean isOfClient) {
    var peer = socket.getInetAddress();
    this.isOfClient = isOfClient;
    this.isPeerLocal =
        peer != null && (peer.isLoopbackAddress() || peer.equals(socket.getLocalAddress()));
  }

  /** Takes the result of a read, which is negative at the end of the stream. */
  void read(int bytes) {
    hasReceivedFin |= bytes < 0;
    hasResponded &= bytes <= 0;
  }

  void wrote() {
    hasResponded = true;
  }

  void sentFin() {
    hasSentFin = true;
  }

  void readFailed() {
    if (isOfClient && hasResponded && !isReset && !isClosed) {
      Resets.recordAfterResponse();
    }
    reset();
  }

  void reset() {
    isReset = true;
  }

  /** A close before the peer's FIN counts as a reset, because any further data causes one. */
  void closed() {
    if (!isClosed) {
      int own = !hasSentFin && (isReset || !hasReceivedFin) ? 1 : 0;
      Resets.recordSockets(own + (isPeerLocal && !hasReceivedFin ? 1 : 0));
    }
    isClosed = true;
  }
}

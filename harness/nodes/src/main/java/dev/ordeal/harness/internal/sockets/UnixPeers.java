package dev.ordeal.harness.internal.sockets;

import dev.ordeal.harness.internal.sockets.kernel.Kernel;
import dev.ordeal.harness.internal.sockets.kernel.Reply;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/** Asks sock_diag(7) for the other end of each connected Unix socket, which proc(5) omits. */
final class UnixPeers {
  private static final int REQUEST_BYTES = 40;
  private static final byte AF_UNIX = 1;
  private static final int UDIAG_SHOW_PEER = 4;
  private static final int UNIX_DIAG_PEER = 2;

  // Offsets in nlmsghdr and the unix_diag_msg that follows it.
  private static final int INODE = 20;
  private static final int ATTRIBUTES = 32;

  private UnixPeers() {}

  /** Returns the key of each socket's peer, by its own key, or none if some were lost. */
  static Map<Long, Long> read(Kernel kernel) throws IOException {
    var request = SockDiag.dumpRequest(REQUEST_BYTES);
    request.put(new byte[] {AF_UNIX, 0, 0, 0}).putInt(SockDiag.ONLY_ESTABLISHED);
    Reply response = kernel.query(request.putInt(0).putInt(UDIAG_SHOW_PEER).array());
    if (!response.isComplete()) {
      return Map.of();
    }
    var peers = new HashMap<Long, Long>();
    for (ByteBuffer message : SocketReport.split(response.bytes())) {
      SocketReport.attribute(message, ATTRIBUTES, UNIX_DIAG_PEER)
          .ifPresent(peer ->
              peers.put(SocketReport.unsigned(message, INODE), SocketReport.unsigned(peer, 0)));
    }
    return peers;
  }
}

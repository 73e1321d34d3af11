package dev.ordeal.harness.internal.links;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;

/**
 * Separates the response to a client's HTTP/2 preface from the server's own preface. The server may
 * send that unprompted, in several parts and at any time, so only the frames' types tell them
 * apart.
 */
final class Http2Preface {
  private static final int HEADER_BYTES = 9;
  private static final int SETTINGS = 4;
  private static final int GOAWAY = 7;
  private static final int ACK = 1;

  /** The time that is left for a probe. */
  interface Timeout {
    int millis() throws SocketTimeoutException;
  }

  private Http2Preface() {}

  /**
   * Reads until the server acknowledges or rejects the client's preface, or sends data of another
   * protocol. Returns false if the stream ends before that.
   */
  static boolean skip(Socket socket, Timeout timeout) throws IOException {
    var in = socket.getInputStream();
    socket.setSoTimeout(timeout.millis());
    int first = in.read();
    // A first frame has less than 64 KiB, whereas HTTP/1 and TLS begin with another byte.
    if (first != 0) {
      return first > 0;
    }
    for (int known = 1; ; known = 0) {
      socket.setSoTimeout(timeout.millis());
      var header = ByteBuffer.allocate(HEADER_BYTES);
      if (known + in.readNBytes(header.array(), known, HEADER_BYTES - known) < HEADER_BYTES) {
        return false;
      }
      int type = header.get(3);
      if (type == SETTINGS ? (header.get(4) & ACK) != 0 : type == GOAWAY || known > 0) {
        return true;
      }
      in.readNBytes(header.getInt(0) >>> Byte.SIZE);
    }
  }
}

package dev.ordeal.harness.internal.sockets;

import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.sockets.kernel.Kernel;
import dev.ordeal.harness.internal.sockets.kernel.Reply;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;

/**
 * Receives the kernel's report on each TCP and UDP socket that is closed in this JVM's network
 * namespace. That needs no privileges.
 */
final class SockDiag implements ClosedSockets {
  private static final int REQUEST_BYTES = 72;
  private static final short DUMP_REQUEST = 0x301;
  private static final byte IPPROTO_TCP = 6;
  private static final byte WITH_TCP_INFO = 2;
  static final int ONLY_ESTABLISHED = 2;

  private final Kernel kernel = Kernel.get();
  private final Kernel.Subscription subscription = kernel.subscribe();
  private long lastRead = System.nanoTime();

  private SockDiag() throws IOException {}

  /**
   * Subscribes to the reports.
   *
   * @throws IOException if they are unavailable; its message is the reason
   */
  static SockDiag open(Platform platform) throws IOException {
    if (!platform.isLinux()) {
      throw new IOException("only Linux reports every closed socket");
    }
    var diag = new SockDiag();
    try {
      diag.requireReports();
      return diag;
    } catch (IOException failure) {
      diag.close();
      throw failure;
    }
  }

  /** A kernel without the module tcp_diag accepts the subscription, but reports nothing. */
  private void requireReports() throws IOException {
    var loopback = InetAddress.getLoopbackAddress();
    try (var server = new ServerSocket(0, 1, loopback);
        var client = SocketChannel.open(server.getLocalSocketAddress())) {
      if (!read(true).sockets().stream()
          .map(SocketReport::local)
          .toList()
          .contains(client.getLocalAddress())) {
        throw new IOException("the kernel lacks the module tcp_diag");
      }
    }
  }

  @Override
  public synchronized Reports read(boolean includesOpen) throws IOException {
    long previous = lastRead;
    lastRead = System.nanoTime();
    Reply closed = subscription.read();
    var messages = new ByteArrayOutputStream();
    messages.writeBytes(closed.bytes());
    boolean isListed = !includesOpen || list(kernel, ONLY_ESTABLISHED, true, messages);
    return new Reports(
        SocketReport.parse(messages.toByteArray(), Strays.since(previous)),
        closed.isComplete() && isListed);
  }

  /**
   * Appends the reports on the TCP sockets in some states. Returns false if some were lost.
   *
   * @param states a bit mask
   */
  static boolean list(Kernel kernel, int states, boolean withInfo, ByteArrayOutputStream messages)
      throws IOException {
    boolean isWhole = true;
    for (byte family : new byte[] {SocketReport.AF_INET, SocketReport.AF_INET6}) {
      var request = dumpRequest(REQUEST_BYTES);
      request.put(new byte[] {family, IPPROTO_TCP, withInfo ? WITH_TCP_INFO : 0, 0}).putInt(states);
      Reply response = kernel.query(request.array());
      isWhole &= response.isComplete();
      messages.writeBytes(response.bytes());
    }
    return isWhole;
  }

  /** Returns a request of the given total length, positioned after its header. */
  static ByteBuffer dumpRequest(int bytes) {
    return ByteBuffer.allocate(bytes)
        .order(ByteOrder.nativeOrder())
        .putInt(bytes)
        .putShort(SocketReport.SOCK_DIAG_BY_FAMILY)
        .putShort(DUMP_REQUEST)
        .putLong(0);
  }

  @Override
  public synchronized void close() {
    subscription.close();
  }
}

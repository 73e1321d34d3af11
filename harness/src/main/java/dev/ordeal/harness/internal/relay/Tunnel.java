package dev.ordeal.harness.internal.relay;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One end of a TCP connection that is carried over a Unix socket. The tunnel begins with the
 * destination, followed by length-prefixed frames. An empty frame is a half-close. A tunnel that
 * ends in any other way resets the TCP connection, so a crash never looks like an orderly close.
 */
final class Tunnel {
  private static final int FRAME_BYTES = 32 * 1024;
  private static final int IPV4_BYTES = 4;

  private final SocketChannel tcp;
  private final SocketChannel unix;
  private final AtomicInteger openDirections = new AtomicInteger(2);
  private volatile boolean hasSentAll;
  private volatile boolean hasReceivedAll;

  private Tunnel(SocketChannel tcp, SocketChannel unix) {
    this.tcp = tcp;
    this.unix = unix;
  }

  /** Carries a client's connection to the address that it dialled. Returns when it has ended. */
  static void fromClient(SocketChannel client, SocketChannel unix) {
    var tunnel = new Tunnel(client, unix);
    try {
      var to = (InetSocketAddress) client.getLocalAddress();
      var header = ByteBuffer.allocate(IPV4_BYTES + Integer.BYTES);
      write(unix, header.put(to.getAddress().getAddress()).putInt(to.getPort()).flip());
      tunnel.run();
    } catch (IOException failure) {
      tunnel.abort();
    }
  }

  /** Connects an incoming tunnel to its destination. Returns when it has ended. */
  static void toNode(SocketChannel unix) throws IOException {
    try (unix) {
      var host = InetAddress.getByAddress(read(unix, IPV4_BYTES).array());
      int port = read(unix, Integer.BYTES).getInt();
      var tunnel = new Tunnel(SocketChannel.open(new InetSocketAddress(host, port)), unix);
      try {
        tunnel.run();
      } catch (IOException failure) {
        tunnel.abort();
      }
    }
  }

  /** Starts a daemon thread. */
  static void inBackground(Runnable work) {
    var thread = new Thread(work, "ordeal-relay");
    thread.setDaemon(true);
    thread.start();
  }

  private void run() throws IOException {
    tcp.setOption(StandardSocketOptions.TCP_NODELAY, true);
    inBackground(this::send);
    while (true) {
      int length = read(unix, Integer.BYTES).getInt();
      if (length > 0) {
        write(tcp, read(unix, length));
      } else {
        hasReceivedAll = true;
        tcp.shutdownOutput();
        // If the other direction is open, keep reading in order to notice a reset.
        finishDirection();
      }
    }
  }

  private void send() {
    var frame = ByteBuffer.allocate(Integer.BYTES + FRAME_BYTES);
    try {
      for (int length; (length = tcp.read(frame.clear().position(Integer.BYTES))) >= 0; ) {
        write(unix, frame.putInt(0, length).flip());
      }
      hasSentAll = true;
      write(unix, ByteBuffer.allocate(Integer.BYTES));
      finishDirection();
    } catch (IOException failure) {
      abort();
    }
  }

  private void finishDirection() throws IOException {
    if (openDirections.decrementAndGet() == 0) {
      try (unix) {
        tcp.close();
      }
    }
  }

  /** Resets the connection, unless it has already ended in an orderly way. */
  private void abort() {
    try (unix) {
      if (hasSentAll && hasReceivedAll) {
        tcp.close();
      } else {
        reset(tcp);
      }
    } catch (IOException closed) {
      // Both channels are closed.
    }
  }

  /** Closes a connection with a TCP reset. */
  static void reset(SocketChannel tcp) throws IOException {
    try (tcp) {
      tcp.setOption(StandardSocketOptions.SO_LINGER, 0);
    }
  }

  private static ByteBuffer read(SocketChannel from, int length) throws IOException {
    var bytes = ByteBuffer.allocate(length);
    while (bytes.hasRemaining()) {
      if (from.read(bytes) < 0) {
        throw new EOFException();
      }
    }
    return bytes.flip();
  }

  private static void write(SocketChannel to, ByteBuffer bytes) throws IOException {
    while (bytes.hasRemaining()) {
      to.write(bytes);
    }
  }
}

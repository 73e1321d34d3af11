package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.internal.loop.EventLoop;
import dev.ordeal.toxiproxy.internal.loop.ReadyHandler;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/** A connected socket and its selection key. */
final class Peer {
  private static final Logger LOG = System.getLogger(Peer.class.getName());

  /** The buffer size with the best throughput from 64 KiB to 1 MiB. The kernel doubles it. */
  private static final int LOOPBACK_BYTES = 192 << 10;

  private static final ReadyHandler NONE =
      new ReadyHandler() {
        @Override
        public void ready(SelectionKey key) {}

        @Override
        public void failed(Exception cause) {}
      };

  private final SocketChannel channel;
  private final SelectionKey key;

  Peer(SocketChannel channel, SelectionKey key) {
    this.channel = channel;
    this.key = key;
  }

  /** Registers a channel with the selector. It gets no events before {@link #start}. */
  static Peer of(EventLoop loop, SocketChannel channel) throws IOException {
    return new Peer(channel, loop.register(channel, 0, NONE));
  }

  /**
   * Disables Nagle's algorithm and enables keep-alive. On loopback it also shrinks the socket
   * buffers: there is no round trip to cover, and data in large buffers leaves the CPU caches
   * before it is read. Small buffers raise the throughput by a third.
   *
   * @param other the address of the peer
   */
  static void configure(SocketChannel channel, @Nullable InetAddress other) throws IOException {
    channel.configureBlocking(false);
    channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
    if (other != null && other.isLoopbackAddress()) {
      channel.setOption(StandardSocketOptions.SO_RCVBUF, LOOPBACK_BYTES);
      channel.setOption(StandardSocketOptions.SO_SNDBUF, LOOPBACK_BYTES);
    }
  }

  /** Replaces the handler and starts reading. */
  void start(ReadyHandler handler) {
    key.attach(handler);
    wantRead(true);
  }

  int read(ByteBuffer into) throws IOException {
    return channel.read(into);
  }

  int write(ByteBuffer bytes) throws IOException {
    return channel.write(bytes);
  }

  void wantRead(boolean wanted) {
    want(SelectionKey.OP_READ, wanted);
  }

  void wantWrite(boolean wanted) {
    want(SelectionKey.OP_WRITE, wanted);
  }

  private void want(int op, boolean wanted) {
    if (key.isValid()) {
      int ops = key.interestOps();
      int changed = wanted ? ops | op : ops & ~op;
      if (changed != ops) {
        key.interestOps(changed);
      }
    }
  }

  /** Half-closes the connection, and returns whether that succeeded. The peer may still send. */
  boolean finishOutput() {
    try {
      channel.shutdownOutput();
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** Closes the connection with RST, so that the peer's next read or write fails. */
  void reset() {
    try {
      channel.setOption(StandardSocketOptions.SO_LINGER, 0);
    } catch (IOException e) {
      LOG.log(Level.TRACE, "closed before it could be reset", e);
    }
    close();
  }

  Socket socket() {
    return channel.socket();
  }

  /** Returns the address of the peer. */
  String remote() {
    try {
      return channel.getRemoteAddress() instanceof InetSocketAddress address
          ? HostPort.format(address)
          : "";
    } catch (IOException e) {
      return "";
    }
  }

  void close() {
    EventLoop.closeQuietly(channel);
  }
}

package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.internal.loop.EventLoop;
import dev.ordeal.toxiproxy.model.ConnectFault;
import java.io.File;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.NetworkChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The port of an enabled proxy, in one of three states. When open, it accepts connections. When
 * refusing, the port is bound but not listening, so the kernel refuses connections and does not
 * give the port to another socket. When hanging, the port listens with a minimal backlog, which the
 * proxy fills by connecting to itself. Linux then drops further connection attempts, so clients
 * hang.
 */
final class ListeningPort {
  private static final int HANGING_BACKLOG = 1;
  private static final int MAX_FILLERS = 8;
  private static final Duration RELEASE_POLL = Duration.ofMillis(1);

  /** Limits the wait if another program has taken the port meanwhile. */
  private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(2);

  private enum Shape {
    OPEN,
    REFUSING,
    HANGING
  }

  private final EventLoop loop;
  private final Consumer<SocketChannel> accepted;
  private final InetSocketAddress address;
  private final List<NetworkChannel> guards = new ArrayList<>();
  private @Nullable Listener listener;
  private Shape shape = Shape.OPEN;

  private ListeningPort(EventLoop loop, Listener listener, Consumer<SocketChannel> accepted) {
    this.loop = loop;
    this.listener = listener;
    this.accepted = accepted;
    this.address = listener.address();
  }

  /**
   * Binds a port and starts accepting connections.
   *
   * @throws IOException with Go's error text if the address cannot be bound
   */
  static ListeningPort open(
      EventLoop loop, InetSocketAddress address, Consumer<SocketChannel> accepted)
      throws IOException {
    return new ListeningPort(loop, Listener.open(loop, address, accepted), accepted);
  }

  /** Returns the bound address, with the actual port. */
  InetSocketAddress address() {
    return address;
  }

  /** Accepts the connections that the kernel has established so far, if the port is open. */
  void acceptWaiting() {
    if (listener != null) {
      listener.acceptWaiting();
    }
  }

  /**
   * Changes how new connection attempts are treated.
   *
   * @throws IOException if the port could not be bound again; it is then closed
   */
  void become(ConnectFault.Kind kind) throws IOException {
    Shape wanted =
        switch (kind) {
          case REFUSE -> Shape.REFUSING;
          case HANG -> Shape.HANGING;
          case NONE, SLOW, RESET -> Shape.OPEN;
        };
    if (wanted == shape) {
      return;
    }
    if (shape == Shape.REFUSING && wanted == Shape.OPEN) {
      reopen();
    } else {
      close();
      take(wanted);
    }
    shape = wanted;
  }

  /** Only Linux lets the listener bind the port while the guard still protects it. */
  private void reopen() throws IOException {
    try {
      take(Shape.OPEN);
    } catch (IOException exclusive) {
      closeGuards();
      take(Shape.OPEN);
    }
    closeGuards();
  }

  private void take(Shape wanted) throws IOException {
    switch (wanted) {
      case OPEN -> listener = Listener.open(loop, address, accepted);
      case REFUSING -> guards.add(bound(SocketChannel.open(), 0));
      case HANGING -> {
        guards.add(bound(ServerSocketChannel.open(), HANGING_BACKLOG));
        fill();
      }
    }
  }

  private NetworkChannel bound(NetworkChannel channel, int backlog) throws IOException {
    try {
      channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
      if (channel instanceof ServerSocketChannel server) {
        return server.bind(address, backlog);
      }
      return channel.bind(address);
    } catch (IOException e) {
      EventLoop.closeQuietly(channel);
      throw e;
    }
  }

  /** Fills the backlog by connecting to the port until the kernel stops responding. */
  private void fill() throws IOException {
    boolean responded = true;
    for (int i = 0; i < MAX_FILLERS && responded; i++) {
      SocketChannel filler = SocketChannel.open();
      guards.add(filler);
      filler.configureBlocking(false);
      responded = filler.connect(reachable()) || filler.finishConnect();
    }
  }

  private InetSocketAddress reachable() {
    return address.getAddress().isAnyLocalAddress()
        ? new InetSocketAddress(InetAddress.getLoopbackAddress(), address.getPort())
        : address;
  }

  /** Releases the port. It is free when this method returns. */
  void close() {
    if (listener != null) {
      listener.close();
      listener = null;
    }
    closeGuards();
    awaitRelease();
  }

  /**
   * On Unix, a process that another thread is starting has a copy of each socket for a moment. The
   * copy of a listener still takes connections, and keeps the port from being bound again.
   */
  private void awaitRelease() {
    long deadline = System.nanoTime() + RELEASE_TIMEOUT.toNanos();
    while (File.separatorChar == '/' && isBusy() && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(RELEASE_POLL.toNanos());
    }
  }

  private boolean isBusy() {
    try {
      bound(SocketChannel.open(), 0).close();
      return false;
    } catch (IOException failure) {
      return failure instanceof BindException;
    }
  }

  private void closeGuards() {
    guards.forEach(EventLoop::closeQuietly);
    guards.clear();
  }
}

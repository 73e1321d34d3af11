package dev.ordeal.toxiproxy.internal.proxy;

import dev.ordeal.toxiproxy.internal.loop.EventLoop;
import dev.ordeal.toxiproxy.internal.loop.ReadyHandler;
import dev.ordeal.toxiproxy.proxy.internal.packets.ClientSocket;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A connection that forwards nothing any more, as after a failover or a NAT timeout. The client
 * never learns that the server has closed its end. When the client closes its end, the proxy closes
 * the server's, so that the server releases the session's locks.
 *
 * <p>Where possible, the client's packets are dropped, so that its TCP keep-alive and {@code
 * TCP_USER_TIMEOUT} work. The proxy then polls the kernel for what the client does.
 */
final class SilentConnection implements Leftover {
  private static final long POLL = Duration.ofMillis(100).toNanos();
  private static final long ACK_POLL = Duration.ofMillis(2).toNanos();

  /** Linux delays an acknowledgement for at most 200 ms. */
  private static final long LONGEST_ACK_DELAY = Duration.ofMillis(250).toNanos();

  private final EventLoop loop;
  private final Peer client;
  private final Peer server;
  private final Expectation expected;
  private final Consumer<SilentConnection> whenOver;
  private final Moment firstRequest;
  private final Runnable whenUsed;
  private boolean isUsed;
  private boolean hasServerActed;

  /** The client, once its packets are dropped. */
  private @Nullable ClientSocket dropped;

  private boolean isOver;

  /**
   * Takes over both sockets.
   *
   * @param whenUsed called when data is discarded for the first time
   */
  SilentConnection(
      EventLoop loop,
      Peer client,
      Peer server,
      Expectation expected,
      Runnable whenUsed,
      Consumer<SilentConnection> whenOver) {
    this.loop = loop;
    this.client = client;
    this.server = server;
    this.expected = expected;
    this.whenUsed = whenUsed;
    this.whenOver = whenOver;
    this.firstRequest = new Moment(loop);
  }

  void start() {
    drain(client, this::reset);
    drain(server, server::close);
    long deadline = loop.now() + LONGEST_ACK_DELAY;
    ClientSocket.of(client.socket()).ifPresent(socket -> vanish(socket, deadline));
  }

  /**
   * Data without acknowledgement would be sent again, and restart the client's keep-alive timer.
   */
  private void vanish(ClientSocket socket, long deadline) {
    if (isOver) {
      return;
    } else if (socket.owesAcknowledgement() && loop.now() < deadline) {
      loop.at(loop.now() + ACK_POLL, () -> vanish(socket, deadline));
    } else if (socket.dropPackets()) {
      dropped = socket;
      loop.at(loop.now() + POLL, () -> watch(socket));
    }
  }

  private void watch(ClientSocket socket) {
    if (isOver) {
      return;
    }
    var report = socket.report();
    if (report.hasSent()) {
      used();
      requested();
    }
    if (report.isOpen()) {
      loop.at(loop.now() + POLL, () -> watch(socket));
    } else {
      reset();
    }
  }

  /**
   * Returns whether the client may wait for lost data, and only a timeout of its own can end that.
   */
  boolean isUndetectable() {
    return dropped == null && (isUsed || firstRequest.last().isPresent());
  }

  /** Runs an action at some time, unless the server has sent data or closed by then. */
  void ifServerIsQuietAt(long time, Runnable action) {
    loop.at(
        time,
        () -> {
          if (!isOver && !hasServerActed) {
            action.run();
          }
        });
  }

  /** Records that data of this connection was discarded. */
  void used() {
    if (!isUsed) {
      isUsed = true;
      whenUsed.run();
    }
  }

  /** Records that the client has sent data to which it will get no response. */
  void requested() {
    if (firstRequest.last().isEmpty()) {
      firstRequest.isNow();
    }
  }

  @Override
  public Optional<Pending> pending() {
    if (dropped != null && dropped.report().hasSent()) {
      requested();
    }
    return firstRequest.last().isPresent() && expected.call().mayHang()
        ? Optional.of(
            new Pending(expected.protocol(), expected.call(), firstRequest, dropped == null))
        : Optional.empty();
  }

  @Override
  public void hangUp() {
    if (!client.finishOutput()) {
      reset();
    }
  }

  private void drain(Peer peer, Runnable atEnd) {
    peer.wantWrite(false);
    peer.start(
        new ReadyHandler() {
          @Override
          public void ready(SelectionKey key) {
            int count = read(peer);
            hasServerActed |= count != 0 && peer.equals(server);
            if (count < 0) {
              atEnd.run();
            } else if (count > 0) {
              used();
              if (peer.equals(client)) {
                requested();
              }
            }
          }

          @Override
          public void failed(Exception cause) {
            atEnd.run();
          }
        });
  }

  private int read(Peer peer) {
    try {
      return peer.read(loop.readBuffer().clear());
    } catch (IOException reset) {
      return -1;
    }
  }

  @Override
  public void reset() {
    isOver = true;
    client.reset();
    server.reset();
    whenOver.accept(this);
  }
}

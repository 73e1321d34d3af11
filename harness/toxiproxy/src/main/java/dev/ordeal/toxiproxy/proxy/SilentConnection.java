package dev.ordeal.toxiproxy.proxy;

import dev.ordeal.toxiproxy.loop.EventLoop;
import dev.ordeal.toxiproxy.loop.ReadyHandler;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.util.function.Consumer;

/**
 * A connection that forwards nothing any more, as after a failover or a NAT timeout. The client
 * never learns that the server has closed its end. When the client closes its end, the proxy closes
 * the server's, so that the server releases the session's locks.
 */
final class SilentConnection {
  private final EventLoop loop;
  private final Peer client;
  private final Peer server;
  private final Consumer<SilentConnection> whenOver;
  private final Moment firstRequest;
  private Runnable whenUsed;

  /**
   * Takes over both sockets.
   *
   * @param whenUsed called when data is discarded for the first time
   */
  SilentConnection(
      EventLoop loop,
      Peer client,
      Peer server,
      Runnable whenUsed,
      Consumer<SilentConnection> whenOver) {
    this.loop = loop;
    this.client = client;
    this.server = server;
    this.whenUsed = whenUsed;
    this.whenOver = whenOver;
    this.firstRequest = new Moment(loop);
  }

  void start() {
    drain(client, this::close);
    drain(server, server::close);
  }

  /** Records that data of this connection was discarded. */
  void used() {
    whenUsed.run();
    whenUsed = () -> {};
  }

  /** Records that the client has sent data to which it will get no response. */
  void requested() {
    if (firstRequest.last().isEmpty()) {
      firstRequest.isNow();
    }
  }

  Moment firstRequest() {
    return firstRequest;
  }

  private void drain(Peer peer, Runnable atEnd) {
    peer.wantWrite(false);
    peer.start(
        new ReadyHandler() {
          @Override
          public void ready(SelectionKey key) {
            int count = read(peer);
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

  void close() {
    client.reset();
    server.reset();
    whenOver.accept(this);
  }
}

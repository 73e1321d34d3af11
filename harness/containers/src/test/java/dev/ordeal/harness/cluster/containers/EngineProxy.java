package dev.ordeal.harness.cluster.containers;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A Unix socket proxy in front of a container engine. Shutting it makes the engine unreachable for
 * clients of the proxy.
 */
final class EngineProxy implements AutoCloseable {
  private static final int BUFFER = 64 * 1024;

  private final Path socket;
  private final UnixDomainSocketAddress engine;
  private final List<SocketChannel> open = new CopyOnWriteArrayList<>();
  private ServerSocketChannel listener;

  EngineProxy(Path folder, String engine) throws IOException {
    this.socket = folder.resolve("door");
    this.engine = UnixDomainSocketAddress.of(URI.create(engine).getPath());
    open();
  }

  String address() {
    return "unix://" + socket;
  }

  void open() throws IOException {
    var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    server.bind(UnixDomainSocketAddress.of(socket));
    listener = server;
    begin(() -> serve(server));
  }

  void shut() throws IOException {
    listener.close();
    Files.deleteIfExists(socket);
    for (SocketChannel channel : open) {
      channel.close();
    }
    open.clear();
  }

  private void serve(ServerSocketChannel server) throws IOException {
    while (true) {
      var outside = server.accept();
      var inside = SocketChannel.open(engine);
      open.addAll(List.of(outside, inside));
      begin(() -> carry(outside, inside));
      begin(() -> carry(inside, outside));
    }
  }

  private static void carry(SocketChannel from, SocketChannel to) throws IOException {
    var buffer = ByteBuffer.allocate(BUFFER);
    while (from.read(buffer) >= 0) {
      buffer.flip();
      while (buffer.hasRemaining()) {
        to.write(buffer);
      }
      buffer.clear();
    }
    to.shutdownOutput();
  }

  private interface Work {
    void run() throws IOException;
  }

  private static void begin(Work work) {
    var thread =
        new Thread(
            () -> {
              try {
                work.run();
              } catch (IOException shut) {
                // The proxy was shut, so forwarding stops.
              }
            },
            "engine-door");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() throws IOException {
    shut();
  }
}

package dev.ordeal.toxiproxy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A test server behind a proxy. It runs a handler for each connection on a separate thread. */
final class Upstream implements AutoCloseable {
  /** Handles one connection, which is closed when the handler returns. */
  interface Handler {
    void handle(Socket socket) throws Exception;
  }

  private final ServerSocket server;
  private final Handler handler;
  private final Thread acceptor;
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();

  private Upstream(Handler handler) throws IOException {
    this.handler = handler;
    server = new ServerSocket(0, 256, InetAddress.getLoopbackAddress());
    acceptor = start(this::accept);
  }

  static Upstream of(Handler handler) throws IOException {
    return new Upstream(handler);
  }

  /** Starts a server that echoes its input. */
  static Upstream echo() throws IOException {
    return of(socket -> socket.getInputStream().transferTo(socket.getOutputStream()));
  }

  String address() {
    return "127.0.0.1:" + server.getLocalPort();
  }

  /** Returns the accepted connections, in order. */
  List<Socket> sockets() {
    return sockets;
  }

  private static Thread start(Runnable task) {
    Thread thread = new Thread(task, "upstream");
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  private static void join(Thread thread) {
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        Socket socket = server.accept();
        socket.setTcpNoDelay(true);
        sockets.add(socket);
        start(() -> handle(socket));
      } catch (IOException e) {
        return;
      }
    }
  }

  private void handle(Socket socket) {
    try (socket) {
      handler.handle(socket);
    } catch (Exception e) {
      // The proxy may cut the connection, which ends the handler. Tests observe the client side.
      return;
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    // A connection can still be accepted while the server is closing; it must be closed too.
    join(acceptor);
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}

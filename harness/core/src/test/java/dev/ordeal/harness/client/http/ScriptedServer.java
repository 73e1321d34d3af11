package dev.ordeal.harness.client.http;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * An HTTP server on loopback that reads complete requests and handles each with the next action of
 * a script.
 */
final class ScriptedServer implements AutoCloseable {
  /** An action that the server performs on a connection after reading a request from it. */
  interface Reaction {
    void to(Socket connection) throws IOException;
  }

  /** Sends no response and keeps the connection open. */
  static final Reaction SILENCE = connection -> {};

  /** Closes the connection normally. */
  static final Reaction CLOSE = Socket::close;

  /** Resets the connection. */
  static final Reaction RESET =
      connection -> {
        connection.setSoLinger(true, 0);
        connection.close();
      };

  private final ServerSocket server;
  private final Thread acceptor;
  private final Queue<Reaction> script = new ConcurrentLinkedQueue<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final List<Socket> connections = new CopyOnWriteArrayList<>();

  ScriptedServer(Reaction... reactions) throws IOException {
    script.addAll(List.of(reactions));
    server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    acceptor = start(this::accept);
  }

  /** Returns an action that responds with this status and body. */
  static Reaction respond(int status, String body) {
    return sendRaw(
        "HTTP/1.1 %d Said\r\nContent-Length: %d\r\n\r\n%s"
            .formatted(status, body.getBytes(StandardCharsets.UTF_8).length, body));
  }

  /** Returns an action that responds with this status and an empty body. */
  static Reaction status(int status) {
    return status == 204 ? sendRaw("HTTP/1.1 204 Said\r\n\r\n") : respond(status, "");
  }

  /** Returns an action that redirects the client to {@code location}. */
  static Reaction redirect(int status, String location) {
    return sendRaw(
        "HTTP/1.1 %d Said\r\nLocation: %s\r\nContent-Length: 0\r\n\r\n"
            .formatted(status, location));
  }

  /** Returns an action that sets cookies. */
  static Reaction cookies(String... cookies) {
    return sendRaw(
        "HTTP/1.1 200 Said\r\nSet-Cookie: %s\r\nContent-Length: 0\r\n\r\n"
            .formatted(String.join("\r\nSet-Cookie: ", cookies)));
  }

  /** Returns an action that sends the headers and only part of the body. */
  static Reaction half(int status) {
    return sendRaw("HTTP/1.1 %d Said\r\nContent-Length: 100\r\n\r\nhalf".formatted(status));
  }

  /** Returns an action that sends a chunked response with a trailer, as a gRPC gateway does. */
  static Reaction trailed(int status) {
    return sendRaw(
        ("HTTP/1.1 %d Said\r\nTrailer: T\r\nTransfer-Encoding: chunked\r\n\r\n"
                + "2\r\n{}\r\n0\r\nT: a\r\n\r\n")
            .formatted(status));
  }

  /** Returns an action that performs {@code first} and then {@code second}. */
  static Reaction both(Reaction first, Reaction second) {
    return connection -> {
      first.to(connection);
      second.to(connection);
    };
  }

  private static Reaction sendRaw(String words) {
    return connection -> {
      connection.getOutputStream().write(words.getBytes(StandardCharsets.UTF_8));
      connection.getOutputStream().flush();
    };
  }

  InetSocketAddress address() {
    return (InetSocketAddress) server.getLocalSocketAddress();
  }

  /** Returns the requests received, each with its headers and body. */
  List<String> requests() {
    return requests;
  }

  /** Refuses new connections from now on. The port stays open until the acceptor has returned. */
  void stopListening() throws IOException {
    server.close();
    try {
      acceptor.join();
    } catch (InterruptedException interrupt) {
      throw new IOException(interrupt);
    }
  }

  /** Returns the number of connections accepted. */
  int connections() {
    return connections.size();
  }

  private static Thread start(Runnable task) {
    var thread = new Thread(task, "scripted-server");
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  private void accept() {
    try {
      while (true) {
        var connection = server.accept();
        connections.add(connection);
        start(() -> serve(connection));
      }
    } catch (IOException closed) {
      // The test is over.
    }
  }

  private void serve(Socket connection) {
    try {
      var in = new BufferedInputStream(connection.getInputStream());
      for (var request = read(in); !request.isEmpty(); request = read(in)) {
        requests.add(request);
        var reaction = script.poll();
        (reaction == null ? SILENCE : reaction).to(connection);
      }
    } catch (IOException gone) {
      // The client or this server has closed the connection.
    }
  }

  /** Reads a request with its body. Returns an empty string at the end of the stream. */
  private static String read(InputStream in) throws IOException {
    var head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = in.read();
      if (next < 0) {
        return "";
      }
      head.append((char) next);
    }
    int length =
        head.toString()
            .lines()
            .filter(line -> line.regionMatches(true, 0, "content-length:", 0, 15))
            .mapToInt(line -> Integer.parseInt(line.substring(15).strip()))
            .findFirst()
            .orElse(0);
    return head + new String(in.readNBytes(length), StandardCharsets.UTF_8);
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket connection : connections) {
      connection.close();
    }
  }
}

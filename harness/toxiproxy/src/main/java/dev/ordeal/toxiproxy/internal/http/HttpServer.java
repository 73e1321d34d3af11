package dev.ordeal.toxiproxy.internal.http;

import dev.ordeal.toxiproxy.internal.loop.EventLoop;
import dev.ordeal.toxiproxy.proxy.internal.ports.ListenPorts;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * A small HTTP/1.1 server with one daemon thread per connection, which is enough for a control API.
 * The JDK's server is not used because it delays the response to a POST unless a system property is
 * set before its classes load, and a library should not set system properties.
 */
public final class HttpServer implements AutoCloseable {
  private static final Logger LOG = System.getLogger(HttpServer.class.getName());
  private static final int MAX_CONNECTIONS = 512;
  private static final int IDLE_MILLIS = 60_000;
  private static final int READ_MILLIS = 15_000;
  private static final Duration REST = Duration.ofMillis(100);

  private final ServerSocket server;
  private final Function<Request, Response> handler;
  private final Map<Socket, Thread> connections = new ConcurrentHashMap<>();
  private final Thread acceptor;
  private volatile boolean closed;

  private HttpServer(ServerSocket server, Function<Request, Response> handler) {
    this.server = server;
    this.handler = handler;
    this.acceptor = daemon(this::accept, "toxiproxy-api");
  }

  /**
   * Starts a server that serves the API on the given address.
   *
   * @throws IOException if the address cannot be bound
   */
  public static HttpServer start(InetSocketAddress address, Api api) throws IOException {
    return listen(address, api::dispatch);
  }

  /**
   * Starts a server that serves the API to requests that present the secret with this digest.
   *
   * @throws IOException if the address cannot be bound
   */
  public static HttpServer guard(InetSocketAddress address, Api api, String digest)
      throws IOException {
    return listen(address, new SecretPath(digest, api::dispatch));
  }

  /**
   * Starts a server that passes requests to the original Toxiproxy, if they present the secret with
   * this digest.
   *
   * @throws IOException if the address cannot be bound
   */
  public static HttpServer guard(
      InetSocketAddress address, InetSocketAddress original, String digest) throws IOException {
    return listen(address, new SecretPath(digest, new OtherServer(original)));
  }

  private static HttpServer listen(InetSocketAddress address, Function<Request, Response> handler)
      throws IOException {
    ServerSocket socket = new ServerSocket();
    try {
      socket.setReuseAddress(true);
      socket.bind(address, 1024);
    } catch (IOException e) {
      socket.close();
      throw e;
    }
    ListenPorts.add(socket.getLocalPort());
    HttpServer server = new HttpServer(socket, handler);
    server.acceptor.start();
    return server;
  }

  /** Returns the address on which the server listens. */
  public InetSocketAddress address() {
    return new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
  }

  /** Closes all client connections, and waits for the server's threads to end. */
  @Override
  public void close() {
    closed = true;
    EventLoop.closeQuietly(server);
    join(acceptor);
    connections.keySet().forEach(EventLoop::closeQuietly);
    connections.values().forEach(HttpServer::join);
  }

  private void accept() {
    while (!closed) {
      try {
        serve(server.accept());
      } catch (IOException e) {
        if (!closed) {
          LOG.log(Level.WARNING, "the API server cannot accept a connection: {0}", e.getMessage());
          rest();
        }
      }
    }
  }

  private void serve(Socket client) {
    if (connections.size() >= MAX_CONNECTIONS) {
      EventLoop.closeQuietly(client);
      return;
    }
    Thread thread = daemon(() -> converse(client), "toxiproxy-api-" + client.getPort());
    connections.put(client, thread);
    thread.start();
  }

  private void converse(Socket client) {
    try (client) {
      client.setTcpNoDelay(true);
      var out = client.getOutputStream();
      RequestReader reader =
          new RequestReader(new BufferedInputStream(client.getInputStream()), out);
      boolean keepAlive = true;
      while (keepAlive && !closed) {
        client.setSoTimeout(IDLE_MILLIS);
        Optional<String> first = reader.firstLine();
        if (first.isEmpty()) {
          return;
        }
        client.setSoTimeout(READ_MILLIS);
        Exchange exchange = exchange(reader, first.get());
        keepAlive = exchange.keepAlive();
        out.write(exchange.response().encode(keepAlive));
      }
    } catch (SocketTimeoutException e) {
      LOG.log(Level.DEBUG, "an API client timed out");
    } catch (IOException e) {
      LOG.log(Level.DEBUG, "an API client disconnected: {0}", e.getMessage());
    } finally {
      connections.remove(client);
    }
  }

  private record Exchange(Response response, boolean keepAlive) {}

  private Exchange exchange(RequestReader reader, String firstLine) throws IOException {
    try {
      Request request = reader.rest(firstLine);
      return new Exchange(handler.apply(request), request.keepAlive());
    } catch (MalformedRequestException e) {
      return new Exchange(Response.plain(400, "400 Bad Request: " + e.getMessage()), false);
    }
  }

  private static Thread daemon(Runnable task, String name) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }

  private void rest() {
    try {
      acceptor.join(REST.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void join(Thread thread) {
    try {
      thread.join(Duration.ofSeconds(5).toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

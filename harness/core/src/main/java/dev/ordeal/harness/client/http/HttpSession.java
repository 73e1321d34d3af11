package dev.ordeal.harness.client.http;

import dev.ordeal.harness.internal.BackgroundThread;
import dev.ordeal.harness.internal.interpreter.ClientContractException;
import dev.ordeal.history.Op;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/**
 * Creates the HTTP requests of one process to its node. A path must start with a slash and be
 * URL-encoded.
 */
public final class HttpSession {
  private final HttpSettings settings;
  private final String server;

  private final KnownRoutes routes;
  private volatile OperationLog log = new OperationLog(null);

  /** What the login has collected, if this session sends the requests of a login. */
  private final Optional<Credentials> partial;

  HttpSession(HttpSettings settings, InetSocketAddress node, KnownRoutes routes) {
    this(settings, settings.scheme() + "://" + authority(node), routes, Optional.empty());
  }

  HttpSession(
      HttpSettings settings, String server, KnownRoutes routes, Optional<Credentials> partial) {
    this.settings = settings;
    this.server = server;
    this.routes = routes;
    this.partial = partial;
  }

  /** Creates a read-only GET request for a path such as {@code /counter?exact=true}. */
  public HttpCall get(String path) {
    return request("GET", path);
  }

  /** Creates a POST request for the given path. */
  public HttpCall post(String path) {
    return request("POST", path);
  }

  /** Creates a PUT request for the given path. */
  public HttpCall put(String path) {
    return request("PUT", path);
  }

  /** Creates a PATCH request for the given path. */
  public HttpCall patch(String path) {
    return request("PATCH", path);
  }

  /** Creates a DELETE request for the given path. */
  public HttpCall delete(String path) {
    return request("DELETE", path);
  }

  /**
   * Creates a request with the given HTTP method and path.
   *
   * @throws ClientContractException if the path does not start with a slash, or is not valid in a
   *     URL
   */
  public HttpCall request(String method, String path) {
    return new HttpCall(this, settings, method, uri(path));
  }

  private static String authority(InetSocketAddress node) {
    var host = node.getHostString();
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + node.getPort();
  }

  private URI uri(String path) {
    if (!path.startsWith("/")) {
      throw new ClientContractException(
          "'" + path + "' is not a valid path: it must start with a slash, as in /counter");
    }
    try {
      return URI.create(server + path);
    } catch (IllegalArgumentException malformed) {
      throw new ClientContractException(
          "'"
              + path
              + "' is not a valid URL path ("
              + malformed.getMessage()
              + "): encode values with URLEncoder");
    }
  }

  /** Starts the log of the next operation. */
  OperationLog begin(Op op) {
    var next = new OperationLog(op);
    log = next;
    return next;
  }

  /** Returns the log of the operation that the current thread works for. */
  OperationLog log() {
    return Thread.currentThread() instanceof BackgroundThread ? new OperationLog(null) : log;
  }

  KnownRoutes routes() {
    return routes;
  }

  String server() {
    return server;
  }

  Duration timeout() {
    return settings.timeout();
  }

  /** Returns a session for the requests of a login, which belong to no operation. */
  HttpSession loggingIn(Credentials fresh) {
    return new HttpSession(
        settings.auxiliary(Duration.ZERO), server, new KnownRoutes(), Optional.of(fresh));
  }

  Optional<Credentials> partialLogin() {
    return partial;
  }

  /**
   * Makes the next request log in again, and returns whether there is a login. Public only for
   * observers.
   */
  public boolean discardLogin() {
    settings.login().ifPresent(login -> login.discard(this));
    return settings.login().isPresent();
  }
}

package dev.ordeal.harness.client.http;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.results.internal.secrets.Secrets;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * An immutable builder of clients for an HTTP service. The clients classify each operation as
 * {@code ok}, {@code fail} or {@code info} (indeterminate) from the result of its requests.
 *
 * <pre>{@code
 * Client.Connector connector =
 *     Http.within(ofSeconds(1))
 *         .connector(
 *             http ->
 *                 Client.on("read", op -> http.get("/counter").complete(op))
 *                     .on("add", op -> http.post("/counter").json(op.value()).complete(op)));
 * }</pre>
 *
 * <table>
 * <caption>Outcome of a request that changes state</caption>
 * <tr><th>result</th><th>outcome</th><th>reason</th></tr>
 * <tr><td>connection refused, unknown host, connect timeout</td><td>fail</td>
 *     <td>nothing was sent; see {@link dev.ordeal.harness.client.Outcomes}</td></tr>
 * <tr><td>timeout, reset or close after connecting</td><td>info</td>
 *     <td>the server may have read the request, even on a reused connection (RFC 9110, 9.2.2: it
 *     may be repeated only if the client can detect that it was never applied)</td></tr>
 * <tr><td>2xx</td><td>ok</td><td>received, understood and accepted (RFC 9110, 15.3)</td></tr>
 * <tr><td>307, 308</td><td>fail</td><td>the same request must be sent elsewhere (15.4.8,
 *     15.4.9)</td></tr>
 * <tr><td>other 3xx</td><td>info</td><td>303 points to the result of a completed request (15.4.4),
 *     and 301 and 302 are used for that too (15.4.2, 15.4.3)</td></tr>
 * <tr><td>4xx</td><td>fail</td><td>the request cannot be fulfilled (15.5)</td></tr>
 * <tr><td>408</td><td>info</td><td>a timeout (15.5.9), which may come from a proxy in front of the
 *     service</td></tr>
 * <tr><td>5xx</td><td>info</td><td>the server failed while processing the request (15.6); use
 *     {@code fail(503)} if your server sends 503 only before it starts processing</td></tr>
 * </table>
 *
 * <p>GET, HEAD, OPTIONS and TRACE are read-only (9.2.1), and so are {@link HttpCall#readOnly()}
 * calls. A read-only request is recorded as {@code fail} unless the response is a success or means
 * that the data is missing. A read of missing data is {@code ok}, with the value null. A 410 means
 * missing data. A 404 does too, but only once a request to the same path, with any key, has
 * succeeded; until then, the path may simply be wrong. Use {@code fail(404)} or {@code ok(404)} to
 * override this.
 *
 * <p>By default, the clients use HTTP/1.1 with persistent connections and ignore the system's proxy
 * settings. They follow redirects only with {@link #following}. Without {@link #retrying}, only
 * read-only requests may be repeated.
 *
 * <p>A key is not part of the path, so a successful {@code PUT /kv/7} or {@code POST /kv} confirms
 * the path of {@code GET /kv/8}. Before the first write, a 404 means missing data for any path that
 * contains a key. Any other read that gets a 404 fails with the hint "check the path". If a client
 * throws on a 404 or 410 response, or never inspects it, the read is recorded as {@code fail}, with
 * an error that explains this.
 *
 * <p>If an earlier request of an operation may have taken effect, a later failure of that operation
 * is recorded as {@code info}. This also applies to the client's own {@code op.fail(...)}, which
 * can describe only the last response. Requests from a background task belong to no operation.
 */
public final class Http {
  /** The least timeout outside of operations, where the server may still be warming up. */
  private static final Duration AUXILIARY_TIMEOUT = Duration.ofSeconds(60);

  /** Creates the request of a login or a set-up. */
  @FunctionalInterface
  public interface Request {
    /**
     * Returns the request, without sending it. It may send others first, such as one for a CSRF
     * token.
     */
    HttpCall create(HttpSession http) throws Exception;
  }

  private final HttpSettings settings;

  private Http(HttpSettings settings) {
    this.settings = settings;
  }

  /**
   * Returns a builder of HTTP clients with the given timeout and default settings.
   *
   * @param timeout how long each attempt waits for the response headers; the same timeout then
   *     applies separately to the response body
   * @throws IllegalArgumentException if the timeout is not positive
   */
  public static Http within(Duration timeout) {
    return new Http(HttpSettings.within(timeout));
  }

  /**
   * Returns a copy that treats the given HTTP statuses as {@code ok}: the operation took effect.
   * For a status such as 302, see {@link HttpCall#redirectsTo}.
   *
   * @throws IllegalArgumentException if a status is not from 200 to 599
   */
  public Http ok(int... statuses) {
    return new Http(settings.withStatuses(settings.statuses().ok(statuses)));
  }

  /**
   * Returns a copy that treats the given HTTP statuses as {@code fail}: the operation definitely
   * did not take effect.
   *
   * @throws IllegalArgumentException if a status is not from 200 to 599
   */
  public Http fail(int... statuses) {
    return new Http(settings.withStatuses(settings.statuses().fail(statuses)));
  }

  /**
   * Returns a copy that treats the given HTTP statuses as {@code info}: the operation may or may
   * not have taken effect.
   *
   * @throws IllegalArgumentException if a status is not from 200 to 599
   */
  public Http info(int... statuses) {
    return new Http(settings.withStatuses(settings.statuses().info(statuses)));
  }

  /**
   * Returns a copy that sends the given header with every request.
   *
   * @throws IllegalArgumentException if the JDK's HTTP client does not allow the name or the value
   */
  public Http header(String name, String value) {
    // Reject an invalid header now rather than in the middle of a trial.
    HttpRequest.newBuilder().header(name, value);
    Secrets.rememberHeader(name, value);
    return new Http(settings.withHeader(name, value));
  }

  /** Returns a copy that sends a user and a password with every request (RFC 7617). */
  public Http basicAuth(String user, String password) {
    Secrets.rememberValue(password);
    return header(
        "Authorization",
        "Basic "
            + Base64.getEncoder()
                .encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8)));
  }

  /**
   * Returns a copy that logs in before its first request to each server. Requests then send the
   * server's cookies. In a header, {@code ${login.token}} stands for the JSON field, JSON Pointer,
   * header or cookie {@code token} of the login's response, and {@code ${login}} for its whole
   * body.
   *
   * <p>The login is renewed after a request fails with the status 401, 403, 302 or 303, or is
   * redirected to the login's path. That request is repeated once, unless it may have taken effect.
   * If the login fails, so does the request. Passwords, tokens and cookies are masked in run
   * folders. A short one, or a cookie that the server sets later, is masked only beside a name such
   * as {@code password} or {@code Cookie}.
   *
   * @param expired further statuses by which the server rejects an expired login
   * @throws IllegalArgumentException if a status is not from 200 to 599
   */
  public Http login(Request request, int... expired) {
    return new Http(settings.withLogin(new Login(request, expired)));
  }

  /**
   * Returns a session for an observer or a set-up, as in {@code at(node.direct("app"))}. It has
   * these headers and this login, a timeout of at least 60 s, and neither retries nor custom
   * statuses.
   */
  public HttpSession at(HostPort server) {
    return at(settings.scheme() + "://" + server, Optional.empty());
  }

  /** Returns a session for a scheme and an authority. Public only for observers. */
  public HttpSession at(String origin, Optional<HttpClient> client) {
    var own = settings.auxiliary(AUXILIARY_TIMEOUT);
    return new HttpSession(
        client.map(own::withClient).orElse(own), origin, new KnownRoutes(), Optional.empty());
  }

  /**
   * Returns a hook for {@link Trial#setup} that sends a request {@linkplain #at(HostPort) directly}
   * to a service, and fails unless it succeeds.
   */
  public Trial.SetupHook setup(String service, Request request) {
    Objects.requireNonNull(request, "request");
    return nodes -> {
      HttpCall call = request.create(at(nodes.get(0).direct(service)));
      Secrets.rememberText(call.payload());
      call.changing().send();
    };
  }

  /**
   * Returns a copy that retries requests by the given policy, as production clients do. The default
   * is no retries.
   */
  public Http retrying(Retries retries) {
    return new Http(settings.withRetries(retries));
  }

  /**
   * Returns a copy that follows up to five redirects per attempt, such as those from a follower to
   * its leader. All requests follow 307 and 308; read-only requests also follow 301, 302 and 303.
   * The request goes to the address in the {@code Location} header. If that is not the address that
   * Ordeal gave to the clients, the request bypasses the network faults of the trial.
   */
  public Http following() {
    return new Http(settings.withFollowing());
  }

  /**
   * Returns a copy that sends requests through the given client, for example to use credentials or
   * HTTP/2.
   *
   * @throws IllegalArgumentException if the client follows redirects; a failed redirect would hide
   *     the outcome of the first request
   */
  public Http through(HttpClient client) {
    if (client.followRedirects() != HttpClient.Redirect.NEVER) {
      throw new IllegalArgumentException(
          "the HttpClient must not follow redirects, because that hides the outcome of the first"
              + " request: build it with followRedirects(HttpClient.Redirect.NEVER), and use"
              + " Http.following()");
    }
    return new Http(settings.withClient(client));
  }

  /**
   * Returns a copy that uses HTTPS through the given client, which must trust the certificates of
   * the nodes.
   *
   * @throws IllegalArgumentException if the client follows redirects
   */
  public Http https(HttpClient client) {
    return new Http(through(client).settings.withScheme("https"));
  }

  /**
   * Returns a connector that opens HTTP clients with these settings, for use in a workload.
   *
   * @param client creates the client for one process. It receives an {@code HttpSession}, which
   *     sends requests to the node that the process uses.
   */
  public Client.Connector connector(Function<HttpSession, Client> client) {
    var routes = new KnownRoutes();
    return node -> {
      var session = new HttpSession(settings, node.address(), routes);
      return new HttpProcess(session, client.apply(session));
    };
  }
}

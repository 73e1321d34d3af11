package dev.ordeal.harness.client.http;

import dev.ordeal.harness.client.RpcException;
import dev.ordeal.harness.internal.json.ExactJson;
import dev.ordeal.harness.internal.time.RunClock;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import dev.ordeal.results.internal.secrets.Secrets;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A mutable builder for one HTTP request. Configure it, and then send it, with any retries, by
 * calling {@link #complete(Op)} or {@link #send}.
 */
public final class HttpCall {
  private static final Set<String> SAFE = Set.of("GET", "HEAD", "OPTIONS", "TRACE");

  /** The redirects that guarantee that the first server did not execute the request. */
  private static final Set<Integer> NOT_HERE = Set.of(307, 308);

  private static final Set<Integer> MOVED = Set.of(301, 302, 303, 307, 308);
  private static final int MOST_REDIRECTS = 5;
  private static final int NOT_FOUND = 404;
  private static final int GONE = 410;
  private static final String IDEMPOTENCY_KEY = "Idempotency-Key";
  private static final String WRONG_PATH =
      "; no request to this path has succeeded: check the path, or use ok(404) for missing data";

  private final HttpSession session;
  private final HttpSettings settings;
  private final String method;
  private final URI uri;
  private final HttpRequest.Builder request;
  private BodyPublisher body = BodyPublishers.noBody();
  private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private String content = "";
  private Statuses statuses;
  private boolean readOnly;
  private boolean hasRandomKey;
  private List<String> successPages = List.of();

  HttpCall(HttpSession session, HttpSettings settings, String method, URI uri) {
    this.session = session;
    this.settings = settings;
    this.method = method;
    this.uri = uri;
    this.request = HttpRequest.newBuilder(uri);
    // The JDK's timeout would expire at a breakpoint.
    if (!RunClock.isDebugging()) {
      request.timeout(settings.timeout());
    }
    this.statuses = settings.statuses();
    this.readOnly = SAFE.contains(method);
    settings.headers().forEach(this::header);
  }

  /**
   * Sets the request body to a value, encoded as JSON. A map or a record becomes an object, and a
   * collection or an array becomes an array. A {@code BigDecimal} or {@code BigInteger} keeps all
   * its digits. An enum constant, a UUID, a URI and a {@code java.time} value become text, the last
   * in ISO 8601. A {@code byte[]} becomes Base64 text, and an empty {@code Optional} becomes null.
   *
   * <p>An integer beyond 64 bits in a response is decoded as its decimal text. To send it back
   * without quotes, convert it to a {@code BigInteger}.
   *
   * @throws IllegalArgumentException if the value has a part of another class, or a number that is
   *     not finite
   */
  public HttpCall json(@Nullable Object value) {
    return body(ExactJson.write(value), "application/json");
  }

  /** Sets the request body to the given text, with the given content type. */
  public HttpCall body(String text, String contentType) {
    body = BodyPublishers.ofString(text);
    content = text;
    return header("Content-Type", contentType);
  }

  /** Sets a request header, replacing any earlier value. */
  public HttpCall header(String name, String value) {
    headers.put(name, value);
    Secrets.rememberHeader(name, value);
    if (settings.login().isEmpty() || !Credentials.areNeededBy(value)) {
      request.setHeader(name, value);
    }
    hasRandomKey &= !name.equalsIgnoreCase(IDEMPOTENCY_KEY);
    return this;
  }

  /** Sets a request header unless it has a value. Public only for observers. */
  public HttpCall defaultHeader(String name, String value) {
    return headers.containsKey(name) ? this : header(name, value);
  }

  /**
   * Sets the {@code Idempotency-Key} header to a random UUID. Retries send the same key, and so do
   * the repeats of an idempotent action.
   */
  public HttpCall idempotencyKey() {
    idempotencyKey(UUID.randomUUID().toString());
    hasRandomKey = true;
    return this;
  }

  /**
   * Replaces a random idempotency key by one that all calls with this identity share. Public only
   * for the workloads that repeat requests.
   */
  public HttpCall identifiedAs(String identity) {
    return hasRandomKey
        ? idempotencyKey(
            UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8)).toString())
        : this;
  }

  /** Returns the path, the query and the body. Public only for the witnesses of workloads. */
  public String payload() {
    return uri.getPath() + "?" + Objects.toString(uri.getQuery(), "") + " " + content;
  }

  /**
   * Returns whether an earlier attempt of this operation was indeterminate. Public only for the
   * workloads that count requests.
   */
  public boolean wasRetried() {
    return session.log().hasIndeterminateAttempt();
  }

  String path() {
    return uri.getRawPath();
  }

  /** Sets the {@code Idempotency-Key} header to the given key. */
  public HttpCall idempotencyKey(String key) {
    return header(IDEMPOTENCY_KEY, key);
  }

  /**
   * Treats the given statuses as {@code ok} for this request: it took effect, or there was nothing
   * to do. For a status such as 302, see {@link #redirectsTo}.
   */
  public HttpCall ok(int... codes) {
    statuses = statuses.ok(codes);
    return this;
  }

  /**
   * Treats a redirect with the status 302 or 303 as {@code ok} if it leads to one of the given
   * paths, such as {@code /notes/*}, and as {@code info} otherwise. In a path, {@code *} stands for
   * any text. A redirect with a query needs a path with one, such as {@code /notes?*}.
   *
   * <p>With only {@code ok(302)}, the first redirect of an operation's write shows where a success
   * leads. Later paths may differ from it in segments that have a digit. Any other redirect is
   * {@code info}, because it may lead to a login or an error page. This guess ignores queries, and
   * is wrong if the first write is rejected. If another redirect occurs before the first fault, or
   * after the last success of its function, a violation makes the run inconclusive ({@code
   * unreadable-history}) instead of invalid.
   *
   * @throws IllegalArgumentException if there is no path, or one starts with neither / nor *
   */
  public HttpCall redirectsTo(String... paths) {
    var all = List.of(paths);
    if (all.isEmpty() || !all.stream().allMatch(one -> one.matches("[/*].*"))) {
      throw new IllegalArgumentException(
          "paths must start with a slash, as in /notes/*, but were " + all);
    }
    successPages = all;
    return ok(302, 303);
  }

  /** Treats the given statuses as {@code fail} for this request: it did not take effect. */
  public HttpCall fail(int... codes) {
    statuses = statuses.fail(codes);
    return this;
  }

  /** Treats the given statuses as {@code info} for this request: it may have taken effect. */
  public HttpCall info(int... codes) {
    statuses = statuses.info(codes);
    return this;
  }

  /**
   * Declares that this request changes nothing, even if it is a POST. Without a successful
   * response, it is then recorded as {@code fail} instead of {@code info}.
   */
  public HttpCall readOnly() {
    readOnly = true;
    return this;
  }

  /**
   * Declares that this request changes something, although it is a GET. The JDK is then prevented
   * from silently sending it again.
   */
  public HttpCall changing() {
    readOnly = false;
    return this;
  }

  /**
   * Sends the HTTP request and returns the completion of the operation. For a write, the completion
   * has the same value as the invocation. For a read, it has the {@linkplain HttpAnswer#value
   * value} of the response body. If a read finds no data (404 or 410), the value is null. As an
   * exception, a read that was invoked with a {@code [key nil]} pair keeps that pair as its value.
   */
  public Op complete(Op op) throws RpcException, InterruptedException {
    HttpAnswer response = send();
    if (!readOnly) {
      return op.ok();
    }
    if (response.isFound()) {
      return op.ok(response.value());
    }
    boolean isKeyed = op.value() instanceof List<?> pair && pair.size() == 2 && pair.get(1) == null;
    return isKeyed ? op.ok() : op.ok(null);
  }

  /**
   * Sends the request, and builds the completion from a successful response with the given
   * function, such as {@code answer -> op.ok(answer.field("id"))}.
   *
   * @throws RpcException if the request does not succeed; the rules of {@link Http} then decide the
   *     outcome
   */
  public Op complete(Op op, Function<HttpAnswer, Op> completion)
      throws RpcException, InterruptedException {
    return completion.apply(send());
  }

  /**
   * Sends the request and returns the response. Use it for operations that make several requests.
   *
   * @throws RpcException unless the response is a success, or a read {@linkplain HttpAnswer#isFound
   *     found no data}. The exception's {@code definite()} method returns true if the request
   *     certainly did not take effect. Its code is the HTTP status, if there was a response.
   */
  public HttpAnswer send() throws RpcException, InterruptedException {
    var exchange = new Exchange(settings, statuses, readOnly);
    var log = session.log();
    boolean isUnknown = false;
    for (int again = 0; ; again++) {
      Attempt attempt = interpreted(attempt(exchange), log.input());
      log.add(attempt, readOnly);
      if (attempt.type() == Op.Type.OK) {
        return attempt.response().orElseThrow();
      }
      if (again == settings.retries().times() || !settings.retries().isAfter(attempt)) {
        throw failure(attempt, again, isUnknown);
      }
      isUnknown |= !attempt.isDefinite();
      TimeUnit.NANOSECONDS.sleep(settings.retries().pause().toNanos());
    }
  }

  /** Records a route that exists, and turns a read of missing data into a success. */
  private Attempt interpreted(Attempt attempt, @Nullable Object input) {
    int status = attempt.code();
    if (status / 100 == 2) {
      session.routes().succeeded(uri, input, !readOnly);
    }
    if (!readOnly || (status != NOT_FOUND && status != GONE) || statuses.isConfigured(status)) {
      return attempt;
    }
    if (status == NOT_FOUND && !session.routes().meansMissing(uri, input)) {
      return new Attempt(attempt.type(), attempt.response(), status, attempt.text() + WRONG_PATH);
    }
    var missing = attempt.response().map(it -> it.asMissingData(method + " " + uri.getRawPath()));
    return new Attempt(Op.Type.OK, missing, status, attempt.text());
  }

  /** Makes one attempt, and follows its redirects if that is enabled. */
  private Attempt attempt(Exchange exchange) throws InterruptedException {
    var target = uri;
    var attempt = authorized(exchange);
    for (int sentOn = 0; settings.following() && sentOn < MOST_REDIRECTS; sentOn++) {
      var elsewhere = elsewhere(attempt);
      if (elsewhere.isEmpty()) {
        break;
      }
      target = target.resolve(elsewhere.get());
      attempt = exchange.attempt(request.uri(target), method, body);
      attempt = checked(attempt, target).at(target.getAuthority());
    }
    return attempt;
  }

  private Attempt authorized(Exchange exchange) throws InterruptedException {
    if (settings.login().isEmpty()) {
      return checked(exchange.attempt(request.uri(uri), method, body), uri);
    }
    Login.Sender sender =
        credentials -> {
          credentials.authorize(request, path(), headers);
          var attempt = exchange.attempt(request.uri(uri), method, body);
          attempt.response().ifPresent(response -> credentials.update(path(), response));
          return attempt.response().filter(credentials::isRedirectToLogin).isPresent()
              ? attempt
              : checked(attempt, uri);
        };
    var partial = session.partialLogin();
    if (partial.isEmpty()) {
      return settings.login().get().send(session, readOnly, sender);
    }
    Secrets.rememberText(payload());
    return sender.send(partial.get());
  }

  /** Checks where a redirect leads, if its status counts as a success. */
  private Attempt checked(Attempt attempt, URI sentTo) {
    if (!successPages.isEmpty()) {
      return Redirects.declared(attempt, sentTo, successPages);
    }
    return session
        .log()
        .f()
        .filter(any -> !readOnly)
        .map(f -> settings.redirects().measured(attempt, f, method, sentTo))
        .orElse(attempt);
  }

  private Optional<String> elsewhere(Attempt attempt) {
    return attempt
        .response()
        .filter(response -> attempt.type() != Op.Type.OK)
        .filter(response -> (readOnly ? MOVED : NOT_HERE).contains(response.status()))
        .flatMap(response -> response.header("Location"));
  }

  private RpcException failure(Attempt last, int again, boolean isUnknown) {
    var text = new StringBuilder(method).append(' ').append(uri.getRawPath()).append(": ");
    text.append(last.text());
    if (again > 0) {
      text.append(", at attempt ").append(again + 1);
    }
    if (isUnknown && last.isDefinite() && !readOnly) {
      text.append("; an earlier attempt may have taken effect");
    }
    var cause = isUnknown && last.isDefinite() ? FailureCause.NO_RESPONSE : last.cause();
    return new RpcException(
        readOnly || (last.isDefinite() && !isUnknown), last.code(), cause, text.toString());
  }
}

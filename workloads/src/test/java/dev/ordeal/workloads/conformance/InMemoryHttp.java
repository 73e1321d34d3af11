package dev.ordeal.workloads.conformance;

import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.client.http.Retries;
import dev.ordeal.harness.client.internal.ThrownText;
import java.io.IOException;
import java.net.Authenticator;
import java.net.ConnectException;
import java.net.CookieHandler;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.PushPromiseHandler;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;

/**
 * An {@link HttpClient} that calls a handler over the simulated network of a {@link Testbed}, so
 * that {@link Http} runs in virtual time. A request that repeats an {@code Idempotency-Key} gets
 * the reply to the first request with that key.
 */
final class InMemoryHttp extends HttpClient {
  /** A status and a body. */
  record Reply(int status, String body) {}

  /** Serves a request on a node. A {@link Rejected} becomes the status 429. */
  interface Handler {
    Reply handle(String node, HttpRequest request);
  }

  private final Testbed testbed;
  private final Handler handler;
  private final Map<String, Reply> replies = new HashMap<>();

  private InMemoryHttp(Testbed testbed, Handler handler) {
    this.testbed = testbed;
    this.handler = handler;
  }

  /** Returns clients of the handler, which retry if the world has {@link Quirk#CLIENT_RETRIES}. */
  static Http of(Testbed testbed, Handler handler) {
    var http = Http.within(Duration.ofMinutes(1)).through(new InMemoryHttp(testbed, handler));
    return testbed.has(Quirk.CLIENT_RETRIES)
        ? http.retrying(Retries.upTo(1).pausing(Duration.ZERO))
        : http;
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> body) {
    String node = "n" + request.uri().getPort();
    try {
      return respond(request, testbed.attempt(node, () -> serve(node, request)), body);
    } catch (Rejected rejected) {
      return respond(request, new Reply(429, rejected.getMessage()), body);
    } catch (ConnectException refused) {
      return CompletableFuture.failedFuture(refused);
    } catch (TimeoutException timeout) {
      return CompletableFuture.failedFuture(new HttpTimeoutException(timeout.getMessage()));
    }
  }

  private Reply serve(String node, HttpRequest request) {

    return request
        .headers()
        .firstValue("Idempotency-Key")
        .map(key -> replies.computeIfAbsent(key, any -> handler.handle(node, request)))
        .orElseGet(() -> handler.handle(node, request));
  }

  private static <T> CompletableFuture<HttpResponse<T>> respond(
      HttpRequest request, Reply reply, BodyHandler<T> handler) {
    var subscriber = handler.apply(new Response<>(request, reply.status(), null));
    subscriber.onSubscribe(new Unlimited());
    if (!reply.body().isEmpty()) {
      subscriber.onNext(List.of(ByteBuffer.wrap(reply.body().getBytes(StandardCharsets.UTF_8))));
    }
    subscriber.onComplete();
    return subscriber
        .getBody()
        .<HttpResponse<T>>thenApply(body -> new Response<>(request, reply.status(), body))
        .toCompletableFuture();
  }

  private record Unlimited() implements Flow.Subscription {
    @Override
    public void request(long items) {}

    @Override
    public void cancel() {}
  }

  private record Response<T>(HttpRequest request, int statusCode, T body)
      implements HttpResponse<T>, HttpResponse.ResponseInfo {
    @Override
    public Optional<HttpResponse<T>> previousResponse() {
      return Optional.empty();
    }

    @Override
    public HttpHeaders headers() {
      return HttpHeaders.of(Map.of(), (name, value) -> true);
    }

    @Override
    public Optional<SSLSession> sslSession() {
      return Optional.empty();
    }

    @Override
    public URI uri() {
      return request.uri();
    }

    @Override
    public Version version() {
      return Version.HTTP_1_1;
    }
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> body, PushPromiseHandler<T> pushes) {
    return sendAsync(request, body);
  }

  @Override
  public <T> HttpResponse<T> send(HttpRequest request, BodyHandler<T> body)
      throws IOException, InterruptedException {
    try {
      return sendAsync(request, body).get();
    } catch (ExecutionException failure) {
      throw new IOException(ThrownText.unwrapped(failure).getMessage(), failure.getCause());
    }
  }

  @Override
  public Redirect followRedirects() {
    return Redirect.NEVER;
  }

  @Override
  public Version version() {
    return Version.HTTP_1_1;
  }

  @Override
  public Optional<CookieHandler> cookieHandler() {
    return Optional.empty();
  }

  @Override
  public Optional<Duration> connectTimeout() {
    return Optional.empty();
  }

  @Override
  public Optional<ProxySelector> proxy() {
    return Optional.empty();
  }

  @Override
  public Optional<Authenticator> authenticator() {
    return Optional.empty();
  }

  @Override
  public Optional<Executor> executor() {
    return Optional.empty();
  }

  @Override
  public SSLContext sslContext() {
    throw new UnsupportedOperationException("there is no TLS in memory");
  }

  @Override
  public SSLParameters sslParameters() {
    return new SSLParameters();
  }
}

package dev.ordeal.agent;

import dev.ordeal.agent.Protocol.Failure;
import java.io.Closeable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs a request of the JDK's HTTP client between its points. The client's own threads use the
 * socket, so only these points have the caller's line. It is loaded only in nodes that have {@code
 * java.net.http}.
 */
record HttpCall(Points points, CallStack caller) implements UnaryOperator<HttpResponse<?>> {

  /** Runs a call of {@link ReplacedCalls}. */
  @SuppressWarnings("FutureReturnValueIgnored") // The instrumented call returns it.
  static Object run(Points points, boolean isAsync, @Nullable Object[] call)
      throws IOException, InterruptedException {
    var client = (HttpClient) Objects.requireNonNull(call[1]);
    var request = (HttpRequest) call[2];
    var body = (HttpResponse.BodyHandler<?>) call[3];
    if (points.isIdle()) {
      return isAsync ? client.sendAsync(request, body) : client.send(request, body);
    }
    var exchange = new HttpCall(points, points.stack(Call.HTTP, Target.NONE));
    if (exchange.fails(false)) {
      var refused = new ConnectException("Connection refused" + Exceptions.INJECTED);
      if (isAsync) {
        return CompletableFuture.failedFuture(refused);
      }
      throw refused;
    }
    // Cancelling a future that is derived from the client's still cancels the request.
    return isAsync
        ? client.sendAsync(request, body).thenApply(exchange)
        : exchange.apply(client.send(request, body));
  }

  /** Returns the response, or loses it. */
  @Override
  public HttpResponse<?> apply(HttpResponse<?> response) {
    if (fails(true)) {
      var lost = new IOException("Connection reset" + Exceptions.INJECTED);
      try {
        if (response.body() instanceof Closeable stream) {
          stream.close();
        }
      } catch (IOException alreadyLost) {
        lost.addSuppressed(alreadyLost);
      }
      Exceptions.<RuntimeException>raise(lost);
    }
    return response;
  }

  private boolean fails(boolean isAfter) {
    return points.reach(isAfter, Call.HTTP.words(), caller, Target.NONE, Failure.NETWORK);
  }
}

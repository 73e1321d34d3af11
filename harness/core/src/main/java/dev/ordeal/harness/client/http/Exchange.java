package dev.ordeal.harness.client.http;

import dev.ordeal.harness.client.ErrorCodes;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.client.internal.ThrownText;
import dev.ordeal.history.Op;
import dev.ordeal.results.internal.secrets.Secrets;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpResponse.ResponseInfo;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Sends an HTTP request once, and classifies the result as {@code ok}, {@code fail} or {@code
 * info}.
 */
record Exchange(HttpSettings settings, Statuses statuses, boolean isReadOnly) {

  /** With this property the JDK repeats requests of every method. */
  private static final boolean REPEATS_ALL =
      System.getProperty("jdk.httpclient.enableAllMethodRetry") != null;

  private static final Set<String> REPEATED_BY_JDK = Set.of("GET", "HEAD");

  Attempt attempt(HttpRequest.Builder request, String method, BodyPublisher body)
      throws InterruptedException {
    var client = settings.client().orElseGet(SharedHttpClient::get);
    boolean isAtRisk = !isReadOnly && (REPEATS_ALL || REPEATED_BY_JDK.contains(method));
    // An authenticator has to repeat the request after a 401.
    var counted = new CountedBody(body, !isAtRisk || client.authenticator().isPresent());
    var attempt = send(client, request.method(method, counted).build());
    // A failure is definite only if it concerns the first and only time the request was sent.
    boolean wasSentBefore =
        attempt.cause().isResponse() ? isAtRisk && counted.sends() > 1 : counted.sends() > 0;
    return attempt.isDefinite() && wasSentBefore ? attempt.afterSendWithoutResponse() : attempt;
  }

  private Attempt send(HttpClient client, HttpRequest request) throws InterruptedException {
    var head = new AtomicReference<@Nullable ResponseInfo>();
    // The JDK's own timeout ends when the headers of the response have arrived.
    var alarm = Alarm.after((request.timeout().isPresent() ? 2 : 1) * settings.timeout().toNanos());
    try {
      // With two cores, sendAsync would start a thread for each response.
      var response =
          client.send(
              request,
              info -> {
                head.set(info);
                return BodySubscribers.ofString(StandardCharsets.UTF_8);
              });
      int status = response.statusCode();
      var reply = new HttpAnswer(status, response.headers(), response.body());
      if (statuses.of(status) == Op.Type.OK) {
        return new Attempt(Op.Type.OK, Optional.of(reply), status, String.valueOf(status));
      }
      request.headers().map().values().stream()
          .flatMap(List::stream)
          .forEach(header -> Secrets.rememberRepeated(header, response.body()));
      return new Attempt(statuses.of(status), Optional.of(reply), status, reply.toString());
    } catch (InterruptedException | IOException | IllegalArgumentException failure) {
      if (alarm.cancel()) {
        return cutShort(
            head.get(), new HttpTimeoutException("the response did not complete in time"));
      } else if (failure instanceof InterruptedException interrupt) {
        throw interrupt;
      } else if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      // The JDK wraps what the exchange has thrown, to add the stack of this thread.
      Throwable cause = failure.getCause();
      if (cause != null && Objects.equals(cause.getMessage(), failure.getMessage())) {
        return cutShort(head.get(), cause);
      } else if (failure instanceof IllegalArgumentException ofRequest) {
        throw ofRequest;
      }
      return cutShort(head.get(), failure);
    } finally {
      alarm.cancel();
    }
  }

  /**
   * Classifies a response that was cut short. The status alone makes a rejection definite, even if
   * the body is truncated or ends in trailers. The JDK's client cannot read trailers, and gRPC
   * gateways send them.
   */
  private Attempt cutShort(@Nullable ResponseInfo head, Throwable thrown) {
    var attempt = noResponse(thrown);
    if (head == null || statuses.of(head.statusCode()) != Op.Type.FAIL) {
      return attempt;
    }
    int status = head.statusCode();
    var reply = new HttpAnswer(status, head.headers(), "");
    return new Attempt(Op.Type.FAIL, Optional.of(reply), status, status + ", " + attempt.text());
  }

  private static Attempt noResponse(Throwable thrown) {
    if (thrown instanceof VirtualMachineError fatal) {
      throw fatal;
    }
    boolean neverSent = Outcomes.standard().isFail(thrown);
    int code = thrown instanceof HttpTimeoutException ? ErrorCodes.TIMEOUT : ErrorCodes.CRASH;
    return new Attempt(
        neverSent ? Op.Type.FAIL : Op.Type.INFO,
        Optional.empty(),
        neverSent ? ErrorCodes.TEMPORARILY_UNAVAILABLE : code,
        ThrownText.of(thrown));
  }
}

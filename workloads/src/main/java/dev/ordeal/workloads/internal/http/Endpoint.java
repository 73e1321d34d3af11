package dev.ordeal.workloads.internal.http;

import dev.ordeal.harness.client.RpcException;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.client.http.HttpAnswer;
import dev.ordeal.harness.client.http.HttpSession;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Sends the GET requests of an observer. */
public record Endpoint(Http http, Map<String, String> headers, Optional<HttpClient> client) {
  /** Has neither headers nor a login. */
  public static final Endpoint PLAIN =
      new Endpoint(Http.within(Duration.ofSeconds(60)), Map.of(), Optional.empty());

  HttpSession session(URI uri) {
    return http.at(uri.getScheme() + "://" + uri.getRawAuthority(), client);
  }

  /**
   * Returns a successful response, or one with a status that means that there is no such item or
   * page.
   */
  Page get(URI uri, int... missing) throws IOException, InterruptedException {
    String path = uri.getRawPath().isEmpty() ? "/" : uri.getRawPath();
    var request =
        session(uri)
            .get(uri.getRawQuery() == null ? path : path + "?" + uri.getRawQuery())
            .defaultHeader("Accept", "application/json")
            .fail(404, 410)
            .ok(missing);
    headers.forEach(request::header);
    try {
      HttpAnswer response = request.send();
      return new Page(uri, response, response.exactValue());
    } catch (RpcException failure) {
      throw new IOException(
          (failure.code() < 100 ? "no response from " : "error from ")
              + Page.origin(uri)
              + ": "
              + failure.getMessage(),
          failure);
    }
  }
}

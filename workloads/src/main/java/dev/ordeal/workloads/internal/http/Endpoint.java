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

  /** Returns a successful response, or one with the status 404 or 410. */
  Page get(URI uri) throws IOException, InterruptedException {
    String path = uri.getRawPath().isEmpty() ? "/" : uri.getRawPath();
    var request =
        session(uri)
            .get(uri.getRawQuery() == null ? path : path + "?" + uri.getRawQuery())
            .header("Accept", "application/json")
            .ok(404, 410);
    headers.forEach(request::header);
    try {
      HttpAnswer response = request.send();
      return new Page(uri, response, response.value());
    } catch (RpcException failure) {
      String problem =
          failure.code() < 100
              ? " got no response: "
              : " returned the status " + failure.code() + ": ";
      throw new IOException(
          Page.call(uri)
              + problem
              + String.valueOf(failure.getMessage()).replaceFirst("^GET \\S+: (\\d{3} )?", ""),
          failure);
    }
  }
}

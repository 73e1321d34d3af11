package dev.ordeal.toxiproxy.internal.http;

import java.util.Map;
import java.util.Optional;

/**
 * A completely read HTTP request.
 *
 * @param path the percent-decoded path, without the query
 * @param query the raw text after the question mark
 * @param headers the headers by lower-case name
 */
record Request(
    String method,
    String path,
    String query,
    Map<String, String> headers,
    byte[] body,
    boolean keepAlive) {
  /** Returns the value of a query parameter. */
  Optional<String> parameter(String name) {
    for (String pair : query.split("&")) {
      if (pair.startsWith(name + "=")) {
        return Optional.of(pair.substring(name.length() + 1));
      }
    }
    return Optional.empty();
  }

  Optional<String> header(String lowerCaseName) {
    return Optional.ofNullable(headers.get(lowerCaseName));
  }
}

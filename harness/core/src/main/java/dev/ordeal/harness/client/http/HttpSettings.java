package dev.ordeal.harness.client.http;

import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings that all requests of a client share.
 *
 * @param timeout the timeout for the response headers, and again for the body
 * @param client the client that sends the requests; if empty, the {@link SharedHttpClient}
 * @param following whether redirects are followed
 * @param redirects where successes have led, which all copies of these settings share
 */
record HttpSettings(
    Duration timeout,
    Statuses statuses,
    Retries retries,
    Map<String, String> headers,
    String scheme,
    Optional<HttpClient> client,
    boolean following,
    Optional<Login> login,
    Redirects redirects) {

  static HttpSettings within(Duration timeout) {
    if (timeout.isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException("timeout must be positive, but was " + timeout);
    }
    return new HttpSettings(
        timeout,
        Statuses.standard(),
        Retries.none(),
        Map.of(),
        "http",
        Optional.empty(),
        false,
        Optional.empty(),
        new Redirects());
  }

  HttpSettings withStatuses(Statuses changed) {
    return new HttpSettings(
        timeout, changed, retries, headers, scheme, client, following, login, redirects);
  }

  HttpSettings withRetries(Retries changed) {
    return new HttpSettings(
        timeout, statuses, changed, headers, scheme, client, following, login, redirects);
  }

  HttpSettings withHeader(String name, String value) {
    var more = new LinkedHashMap<>(headers);
    more.put(name, value);
    return new HttpSettings(
        timeout, statuses, retries, more, scheme, client, following, login, redirects);
  }

  HttpSettings withScheme(String changed) {
    return new HttpSettings(
        timeout, statuses, retries, headers, changed, client, following, login, redirects);
  }

  HttpSettings withClient(HttpClient changed) {
    return new HttpSettings(
        timeout,
        statuses,
        retries,
        headers,
        scheme,
        Optional.of(changed),
        following,
        login,
        redirects);
  }

  HttpSettings withFollowing() {
    return new HttpSettings(
        timeout, statuses, retries, headers, scheme, client, true, login, redirects);
  }

  HttpSettings withLogin(Login changed) {
    return new HttpSettings(
        timeout,
        statuses,
        retries,
        headers,
        scheme,
        client,
        following,
        Optional.of(changed),
        redirects);
  }

  /**
   * Returns the settings of a request that is no operation: without retries and custom statuses.
   */
  HttpSettings auxiliary(Duration leastTimeout) {
    return new HttpSettings(
        Collections.max(List.of(timeout, leastTimeout)),
        Statuses.standard(),
        Retries.none(),
        headers,
        scheme,
        client,
        following,
        login,
        redirects);
  }
}

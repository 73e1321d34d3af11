package dev.ordeal.harness.client.http;

import dev.ordeal.checkers.internal.events.UndeclaredRedirect;
import dev.ordeal.checkers.internal.names.NamePattern;
import dev.ordeal.history.Op;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Distinguishes a redirect that acknowledges a write from one to a login or an error page, which
 * has the same status. Thread-safe.
 *
 * <p>The user declares where a success leads, or else the first redirect of each request shows it.
 * A redirect to any other page is indeterminate, and the judge reports no violation if the first
 * one may have been the wrong one.
 */
final class Redirects {
  /** Stands for a segment of a path that has a digit, and so may be an id. */
  private static final String ID = "#";

  private static final Pattern WITH_DIGIT = Pattern.compile(".*\\d.*");

  private record Request(String f, String method, Page page) {}

  private record Page(String server, List<String> segments) {
    static Page of(URI uri) {
      return new Page(
          String.valueOf(uri.getRawAuthority()),
          Stream.of(path(uri).split("/"))
              .map(segment -> WITH_DIGIT.matcher(segment).matches() ? ID : segment)
              .toList());
    }

    /** The id in the first redirect may happen to have no digit. */
    boolean isLike(Page first) {
      return server.equals(first.server)
          && segments.size() == first.segments.size()
          && IntStream.range(0, segments.size())
              .allMatch(
                  i -> segments.get(i).equals(ID) || segments.get(i).equals(first.segments.get(i)));
    }
  }

  private final Map<Request, URI> first = new ConcurrentHashMap<>();

  /** A request that is first sent after a login has expired must not learn one of these. */
  private final Set<Page> unexpected = ConcurrentHashMap.newKeySet();

  /** Returns an attempt, which is no success unless its redirect matches one of the patterns. */
  static Attempt declared(Attempt attempt, URI request, List<String> patterns) {
    if (!isAcknowledgement(attempt)) {
      return attempt;
    }
    var target = target(attempt, request);
    return target.filter(url -> patterns.stream().anyMatch(one -> matches(one, url))).isPresent()
        ? attempt
        : indeterminate(
            attempt,
            "%s, not to %s"
                .formatted(
                    target.map(Redirects::path).orElse("no URL"), String.join(" or ", patterns)));
  }

  /** Returns an attempt, which is no success if it leads elsewhere than the first of its kind. */
  Attempt measured(Attempt attempt, String f, String method, URI request) {
    URI target = target(attempt, request).filter(any -> isAcknowledgement(attempt)).orElse(null);
    if (target == null) {
      return attempt;
    }
    Page page = Page.of(target);
    var kind = new Request(f, method, Page.of(request));
    if (!unexpected.contains(page)) {
      first.putIfAbsent(kind, target);
    }
    URI usual = first.get(kind);
    if (usual != null && page.isLike(Page.of(usual))) {
      return attempt;
    }
    unexpected.add(page);
    return indeterminate(
        attempt,
        UndeclaredRedirect.error(
            "%s, %s"
                .formatted(
                    path(target),
                    usual == null
                        ? "which was unexpected before"
                        : "but at first to " + path(usual))));
  }

  private static boolean isAcknowledgement(Attempt attempt) {
    return attempt.type() == Op.Type.OK && attempt.code() / 100 == 3;
  }

  private static Attempt indeterminate(Attempt attempt, String target) {
    return new Attempt(
        Op.Type.INFO,
        attempt.response(),
        attempt.code(),
        attempt.code() + ", redirected to " + target);
  }

  /** Servers send characters that a browser would encode, such as spaces. */
  private static Optional<URI> target(Attempt attempt, URI request) {
    try {
      return attempt
          .response()
          .flatMap(response -> response.header("Location"))
          .map(url -> url.replaceAll("[\\s\"<>\\\\^`{|}]|%(?!\\p{XDigit}{2})", "_"))
          .map(url -> request.resolve(url.startsWith("?") ? request.getRawPath() + url : url));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  /** Returns the path without its parameters, which may hold a session id. */
  private static String path(URI uri) {
    String path = Optional.ofNullable(uri.getRawPath()).orElse("").replaceAll(";[^/]*", "");
    return path.isEmpty() ? "/" : path;
  }

  private static boolean matches(String pattern, URI target) {
    String query = target.getRawQuery() == null ? "" : "?" + target.getRawQuery();
    return pattern.contains("?") == !query.isEmpty()
        && new NamePattern(pattern).matches(path(target) + query);
  }
}

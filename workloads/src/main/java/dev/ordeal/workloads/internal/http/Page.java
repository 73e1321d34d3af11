package dev.ordeal.workloads.internal.http;

import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.harness.client.http.HttpAnswer;
import dev.ordeal.results.internal.secrets.Secrets;
import dev.ordeal.workloads.internal.actions.JsonFields;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One response to an observer, with the common conventions by which it links to further items. */
record Page(URI uri, HttpAnswer response, @Nullable Object body) {
  private static final Pattern NEXT_LINK =
      Pattern.compile("(?i)<([^>]*)>[^<]*?rel=\"?(?:\\w+ )*next\\b");
  private static final Pattern ADDRESS = Pattern.compile("(https?://|[^\\s?]*\\?).*");
  private static final Pattern ERROR = Pattern.compile("(?i)errors?|exception|message|detail");
  private static final List<String> NEXT_URLS =
      List.of(
          "next",
          "/links/next",
          "/links/next/href",
          "/_links/next/href",
          "/paging/next",
          "nextLink",
          "@odata.nextLink");
  private static final Pattern MORE = Pattern.compile("(?i).*(more|next).*");

  /** Names a request without its query, which may hold a credential. */
  static String call(URI uri) {
    return "GET " + origin(uri) + uri.getRawPath();
  }

  static String origin(URI uri) {
    return uri.getScheme() + "://" + uri.getRawAuthority().replaceFirst(".*@", "");
  }

  private String excerpt() {
    return ObservedIds.excerpt(List.of(Secrets.redact(response.toString().substring(3).strip())));
  }

  /**
   * Returns the array in a field.
   *
   * @param mayBeOmitted whether a body without any items or error stands for an empty list
   */
  List<?> items(String array, boolean mayBeOmitted) throws IOException {
    if (!response.isFound()) {
      return List.of();
    }
    Object value = JsonFields.value(body, array);
    if (value instanceof List<?> items) {
      return items;
    } else if (value == null && isEmpty(array, mayBeOmitted)) {
      return List.of();
    }
    throw new IOException(
        "%s returned no JSON array%s, but %s. Name the array's field with items(...)"
            .formatted(call(uri), array.isEmpty() ? "" : " in '" + array + "'", excerpt()));
  }

  private boolean isEmpty(String array, boolean mayBeOmitted) {
    if (body instanceof Map<?, ?> fields) {
      return (mayBeOmitted
              || fields.isEmpty()
              || fields.containsKey(array)
              || fields.containsValue(0L))
          && !hasItemsOrError(fields);
    }
    return body == null && (mayBeOmitted || response.status() == 204 || !response.text().isBlank());
  }

  private static boolean hasItemsOrError(Map<?, ?> object) {
    return object.entrySet().stream()
        .anyMatch(field -> {
          Object value = field.getValue();
          if (value instanceof List<?> items) {
            return !items.isEmpty();
          }
          return (ERROR.matcher(String.valueOf(field.getKey())).matches()
                  && !String.valueOf(value).matches("(?i)|null|false|0|ok|success"))
              || (value instanceof Map<?, ?> inner && hasItemsOrError(inner));
        });
  }

  /**
   * Returns the link to the next page. It stays on this server, because the announced one may be a
   * proxy or unreachable.
   */
  Optional<URI> link() {
    var inHeaders =
        response.headers("Link").stream()
            .flatMap(one -> NEXT_LINK.matcher(one).results())
            .map(found -> found.group(1));
    var inBody =
        NEXT_URLS.stream()
            .map(field -> String.valueOf(JsonFields.value(body, field)))
            .filter(ADDRESS.asMatchPredicate());
    return Stream.concat(inHeaders, inBody)
        .findFirst()
        .map(link -> link.replaceAll("^(\\w+:)?(//[^/?]*)+|\\{[?&][^}]*}", ""))
        .map(this::resolved);
  }

  /** Some servers write a link relative to the root of their API. */
  private URI resolved(String link) {
    String path = link.replaceFirst("\\?.*", "");
    boolean isSamePath =
        path.isEmpty() || uri.getRawPath().replaceFirst("/$", "").endsWith("/" + path);
    return uri.resolve(isSamePath ? uri.getRawPath() + link.substring(path.length()) : link);
  }

  /**
   * Returns whether a field seems to announce a further page. A server that filters may return an
   * empty one first, which no calibration can tell from an empty list.
   */
  boolean announcesMore() {
    return body instanceof Map<?, ?> fields
        && fields.entrySet().stream()
            .filter(field -> MORE.matcher(String.valueOf(field.getKey())).matches())
            .map(Map.Entry::getValue)
            .anyMatch(value ->
                Boolean.TRUE.equals(value) || (value instanceof String text && !text.isEmpty()));
  }
}

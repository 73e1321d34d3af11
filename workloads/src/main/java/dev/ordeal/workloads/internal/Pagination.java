package dev.ordeal.workloads.internal;

import java.net.http.HttpHeaders;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Recognises the common conventions by which a JSON response announces a further page. */
public final class Pagination {
  private static final Pattern NEXT_LINK = Pattern.compile("(?i)rel=\"?next\\b");

  private record Convention(Predicate<Object> meansMore, List<String> fields) {}

  private static final List<Convention> CONVENTIONS =
      List.of(
          new Convention(Boolean.FALSE::equals, List.of("last")),
          new Convention(Boolean.TRUE::equals, List.of("has_more", "hasMore", "hasNext")),
          new Convention(
              value -> value instanceof Long pages && pages > 1,
              List.of("totalPages", "/page/totalPages")),
          new Convention(
              value -> value instanceof Map || (value instanceof String text && !text.isEmpty()),
              List.of("next", "nextPageToken", "/links/next", "/_links/next")));

  private Pagination() {}

  /** Returns the header or the field that announces a further page, if there is one. */
  public static Optional<String> sign(HttpHeaders headers, @Nullable Object body) {
    if (headers.allValues("Link").stream().anyMatch(NEXT_LINK.asPredicate())) {
      return Optional.of("its Link header names the next");
    }
    for (Convention convention : CONVENTIONS) {
      for (String field : convention.fields) {
        Object value = JsonFields.value(body, field);
        if (value != null && convention.meansMore.test(value)) {
          return Optional.of("see its field '" + field + "'");
        }
      }
    }
    return Optional.empty();
  }
}

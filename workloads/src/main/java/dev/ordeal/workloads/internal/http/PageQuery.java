package dev.ordeal.workloads.internal.http;

import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.workloads.internal.actions.JsonFields;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The query parameters that request the next page of a list, such as {@code skip=${offset}}. */
public record PageQuery(String template) {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^}]+)}");

  /**
   * Validates the template.
   *
   * @throws IllegalArgumentException unless it has parameters and a placeholder
   */
  public PageQuery {
    if (!template.matches("[^\\s?&=]+=[^\\s&]*(&[^\\s&=]+=[^\\s&]*)*")
        || !PLACEHOLDER.matcher(template).find()) {
      throw new IllegalArgumentException(
          "query must be parameters with a placeholder, such as skip=${offset}, page=${page},"
              + " after=${last.id} or cursor=${nextCursor}, but was '"
              + template
              + "'");
    }
  }

  boolean hasPageNumber() {
    return template.contains("${page}");
  }

  boolean hasKey() {
    return template.contains("${last.");
  }

  /**
   * Returns the URL of the first page, with the parameters that have no placeholder, such as a page
   * size.
   */
  URI first(URI uri) {
    return with(uri, Stream.of(template.split("&")).filter(one -> !one.contains("${")).toList());
  }

  private static String prefix(String parameter) {
    return parameter.substring(0, parameter.indexOf('=') + 1);
  }

  private static Stream<String> parameters(URI uri) {
    return Stream.ofNullable(uri.getRawQuery()).flatMap(query -> Stream.of(query.split("&")));
  }

  private static URI with(URI uri, List<String> changed) {
    var kept =
        parameters(uri)
            .filter(one -> changed.stream().map(PageQuery::prefix).noneMatch(one::startsWith));
    return changed.isEmpty()
        ? uri
        : uri.resolve(
            uri.getRawPath()
                + "?"
                + Stream.concat(kept, changed.stream()).collect(Collectors.joining("&")));
  }

  /** Returns the URL of the page after one, or empty if that was the last. */
  Optional<URI> next(Page page, List<?> items) {
    var changed = new ArrayList<String>();
    for (String parameter : template.split("&", -1)) {
      String prefix = prefix(parameter);
      String former =
          parameters(page.uri())
              .filter(one -> one.startsWith(prefix))
              .findFirst()
              .orElse(prefix)
              .substring(prefix.length());
      var filled = new StringBuilder();
      Matcher found = PLACEHOLDER.matcher(parameter);
      while (found.find()) {
        var value =
            value(found.group(1), page, items, former)
                .map(PageQuery::encoded)
                .filter(text -> !text.isEmpty());
        if (value.isEmpty()) {
          return Optional.empty();
        }
        found.appendReplacement(filled, value.get());
      }
      changed.add(found.appendTail(filled).toString());
    }
    return Optional.of(with(page.uri(), changed));
  }

  static String encoded(Object value) {
    return URLEncoder.encode(value.toString(), StandardCharsets.UTF_8).replace("+", "%20");
  }

  private static Optional<Object> value(String name, Page page, List<?> items, String former) {
    if (!name.matches("offset|page|last\\..*")) {
      return Optional.<Object>ofNullable(JsonFields.value(page.body(), name))
          .or(() -> page.response().header(name));
    } else if (items.isEmpty()) {
      return Optional.empty();
    } else if (!name.startsWith("last.")) {
      long number =
          ObservedIds.numbersIn(former).findFirst().orElse(0L) instanceof Long known ? known : 0;
      return Optional.of(number + (name.equals("page") ? 1 : items.size()));
    }
    Object key = JsonFields.value(items.get(items.size() - 1), name.substring("last.".length()));
    if (key == null) {
      throw new IllegalStateException("the last item of a page has no field for ${" + name + "}");
    }
    return Optional.of(key);
  }
}

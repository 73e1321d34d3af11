package dev.ordeal.workloads.internal.http;

import dev.ordeal.workloads.internal.JsonFields;
import dev.ordeal.workloads.internal.actions.ObserverContext;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One pass over the items of a list.
 *
 * @param pages how many pages had items
 * @param overlaps whether an item was on two pages
 * @param whyPartial why the server has more items, if it says so
 * @param mayBeCut whether the number of items looks like a limit
 */
record Listing(
    List<?> items, int pages, boolean overlaps, Optional<String> whyPartial, boolean mayBeCut) {
  private static final int MOST_PAGES = 10_000;

  /** Reads all pages. */
  static Listing ofPages(ListSource source, URI uri, boolean mayBeOmitted, ObserverContext context)
      throws IOException, InterruptedException {
    Page first = source.endpoint().get(uri);
    List<?> items = first.items(source.array(), mayBeOmitted);
    var all = new ArrayList<@Nullable Object>(items);
    var distinct = new HashSet<@Nullable Object>(items);
    var visited = new HashSet<>(Set.of(uri));
    int pages = 1;
    boolean overlaps = false;
    var next = source.next(first, items);
    while (next.isPresent() && !overlaps && visited.add(next.get())) {
      if (visited.size() > MOST_PAGES) {
        throw new IOException(
            Page.call(uri) + " has more than " + MOST_PAGES + " pages. Raise the page size");
      }
      context.progress();
      Page page = source.endpoint().get(next.get());
      // Some servers respond with 404 beyond the last page.
      items =
          page.response().isFound() || source.pages().isEmpty()
              ? page.items(source.array(), true)
              : List.of();
      if (visited.size() == 2
          && source.pages().filter(PageQuery::mayRepeatFirstPage).isPresent()
          && 2 * items.stream().filter(distinct::contains).count() > all.size()) {
        all.clear();
        distinct.clear();
        pages = 0;
      }
      overlaps = items.stream().anyMatch(distinct::contains);
      all.addAll(items);
      distinct.addAll(items);
      pages += items.isEmpty() ? 0 : 1;
      next = source.next(page, items);
    }
    var sign =
        first
            .announcement()
            .filter(any -> visited.size() == 1 && !all.isEmpty())
            .map(field -> "one page (see its field '" + field + "')")
            .or(
                () ->
                    first
                        .total()
                        .filter(total -> total > all.size())
                        .map(total -> all.size() + " of " + total + " items"));
    // A server may also limit how deep its pages go.
    boolean mayBeCut = first.mayBeCutAt(all.size()) && (pages == 1 || all.size() % 100 == 0);
    return new Listing(
        all,
        pages,
        overlaps,
        sign.map(what -> Page.call(uri) + " returned only " + what + ". " + ListSource.ADVICE),
        mayBeCut);
  }

  /**
   * Requests each of some URLs. A response is an item, an array of items, or the status 404 or 410.
   */
  static Listing ofLookups(ListSource source, List<URI> uris, ObserverContext context)
      throws IOException, InterruptedException {
    var all = new ArrayList<@Nullable Object>();
    for (URI uri : uris) {
      Page page = source.endpoint().get(uri);
      context.progress();
      Object value = JsonFields.value(page.body(), source.array());
      if (page.response().isFound() && !Map.of().equals(value)) {
        all.addAll(
            value == null || value instanceof List
                ? page.items(source.array(), true)
                : List.of(value));
      }
    }
    return new Listing(all, 1, false, Optional.empty(), false);
  }
}

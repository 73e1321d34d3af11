package dev.ordeal.workloads.internal.http;

import dev.ordeal.workloads.internal.actions.JsonFields;
import dev.ordeal.workloads.internal.actions.ObserverContext;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One pass over the items of a list.
 *
 * @param pages how many pages had items
 * @param overlaps whether an item was on two pages
 * @param isAnyFound whether the server had anything at the requested URLs
 * @param continuesAfterEmptyPage whether the last page was empty, but announced another
 */
record Listing(
    List<?> items,
    int pages,
    boolean overlaps,
    boolean isAnyFound,
    boolean continuesAfterEmptyPage) {
  /**
   * Requests each of some URLs. A response is an item, an array of items, or the status 404 or 410.
   */
  static Listing ofLookups(ListSource source, List<URI> uris, ObserverContext context)
      throws IOException, InterruptedException {
    var all = new ArrayList<@Nullable Object>();
    boolean isAnyFound = false;
    for (URI uri : uris) {
      Page page = source.endpoint().get(uri, 404, 410);
      context.progress();
      isAnyFound |= page.response().isFound();
      Object value = JsonFields.value(page.body(), source.array());
      if (page.response().isFound() && !Map.of().equals(value)) {
        all.addAll(
            value == null || value instanceof List
                ? page.items(source.array(), true)
                : List.of(value));
      }
    }
    return new Listing(all, 1, false, isAnyFound, false);
  }
}

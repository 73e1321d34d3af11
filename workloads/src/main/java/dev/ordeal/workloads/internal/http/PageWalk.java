package dev.ordeal.workloads.internal.http;

import dev.ordeal.workloads.internal.actions.ObserverContext;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the pages of a list once. */
final class PageWalk {
  private static final int MOST_PAGES = 10_000;

  /** The statuses by which servers reject a request beyond the last page. */
  private static final int[] OUT_OF_RANGE = {400, 404, 416, 422};

  private final ListSource source;
  private final List<List<?>> pages = new ArrayList<>();
  private final Set<@Nullable Object> distinct = new HashSet<>();
  private final Set<URI> visited = new HashSet<>();
  private boolean overlaps;

  PageWalk(ListSource source) {
    this.source = source;
  }

  Listing read(URI uri, boolean mayBeOmitted, ObserverContext context)
      throws IOException, InterruptedException {
    Page first = source.endpoint().get(uri);
    visited.add(uri);
    var next = source.next(first, add(first.items(source.array(), mayBeOmitted)));
    while (next.isPresent() && !overlaps && visited.add(next.get())) {
      if (visited.size() > MOST_PAGES) {
        throw new IOException(
            Page.call(uri) + " has more than " + MOST_PAGES + " pages. Raise the page size");
      }
      context.progress();
      Page page =
          source.endpoint().get(next.get(), source.pages().isPresent() ? OUT_OF_RANGE : new int[0]);
      next = source.next(page, add(withoutRepetition(page.items(source.array(), true))));
    }
    var all = new ArrayList<@Nullable Object>();
    pages.forEach(all::addAll);
    boolean isEarlyEnd = all.isEmpty() && visited.size() == 1 && first.announcesMore();
    return new Listing(all, pages.size(), overlaps, true, isEarlyEnd);
  }

  /**
   * Removes what a server repeats by convention: the first page, the last page, or the item of a
   * key.
   */
  private List<?> withoutRepetition(List<?> items) {
    PageQuery query = source.pages().orElse(null);
    if (query == null || pages.isEmpty() || items.isEmpty()) {
      return items;
    }
    List<?> previous = pages.get(pages.size() - 1);
    if (query.hasPageNumber()
        && visited.size() == 2
        && 2 * items.stream().filter(distinct::contains).count() > previous.size()) {
      // The pages count from 1.
      pages.clear();
      distinct.clear();
    } else if (query.hasPageNumber() && items.equals(previous)) {
      return List.of();
    } else if (query.hasKey() && Objects.equals(items.get(0), previous.get(previous.size() - 1))) {
      return items.subList(1, items.size());
    }
    return items;
  }

  private List<?> add(List<?> items) {
    if (!items.isEmpty()) {
      overlaps = items.stream().anyMatch(distinct::contains);
      pages.add(items);
      distinct.addAll(items);
    }
    return items;
  }
}

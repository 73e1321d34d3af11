package dev.ordeal.workloads.internal.http;

import dev.ordeal.checkers.internal.thresholds.Thresholds;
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

  /** Whether the list ended as it would with a wrong or missing query. */
  private boolean hasUnclearEnd;

  PageWalk(ListSource source) {
    this.source = source;
  }

  Listing read(URI uri, boolean mayBeOmitted, ObserverContext context)
      throws IOException, InterruptedException {
    Page first = source.endpoint().get(uri);
    visited.add(uri);
    var next = source.next(first, add(first.items(source.array(), mayBeOmitted)));
    hasUnclearEnd = next.isEmpty() && (source.pages().isPresent() || context.observesIdentities());
    while (next.isPresent() && !overlaps && visited.add(next.get())) {
      if (visited.size() > MOST_PAGES) {
        throw new IOException(
            Page.call(uri) + " has more than " + MOST_PAGES + " pages. Raise the page size");
      }
      context.progress();
      Page page =
          source.endpoint().get(next.get(), source.pages().isPresent() ? OUT_OF_RANGE : new int[0]);
      hasUnclearEnd = !page.response().isFound();
      next = source.next(page, add(withoutRepetition(page.items(source.array(), true))));
    }
    return listing(first, context);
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
      hasUnclearEnd = true;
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

  private Listing listing(Page first, ObserverContext context) {
    var all = new ArrayList<@Nullable Object>();
    pages.forEach(all::addAll);
    int size = all.size();
    var sign =
        first
            .announcement()
            .filter(any -> visited.size() == 1 && (size > 0 || context.observesOffences()))
            .map(field -> "one page (see its field '" + field + "')")
            .or(
                () ->
                    first
                        .total()
                        .filter(total -> total > size)
                        .map(total -> size + " of " + total + " items"));
    return new Listing(
        all,
        pages.size(),
        overlaps,
        sign.map(
            what -> Page.call(first.uri()) + " returned only " + what + ". " + ListSource.ADVICE),
        completeness(first, size));
  }

  private Completeness completeness(Page first, int size) {
    if (size == 0 || first.total().isPresent()) {
      return Completeness.SHOWN;
    }
    boolean endsWithFullPage = size % pages.get(0).size() == 0;
    // A server may also limit how deep its pages go.
    boolean isAtLimit =
        first.mayBeCutAt(size) && (pages.size() == 1 || size % Thresholds.LARGE_LIMIT == 0);
    if ((hasUnclearEnd && endsWithFullPage) || isAtLimit) {
      return Completeness.DOUBTFUL;
    }
    return visited.size() == 1 ? Completeness.UNKNOWN : Completeness.SHOWN;
  }
}

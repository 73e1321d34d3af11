package dev.ordeal.workloads.internal.http;

import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.workloads.internal.DirectAddresses;
import dev.ordeal.workloads.internal.RowList;
import dev.ordeal.workloads.internal.actions.JsonFields;
import dev.ordeal.workloads.internal.actions.ObserverContext;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads a list through an HTTP API, and rejects a result that would only look like a loss or a
 * duplicate.
 *
 * @param array the field that has the items; empty for the whole body
 */
public record ListSource(String url, Endpoint endpoint, String array, Optional<PageQuery> pages) {
  static final String ADVICE = "Declare or correct its pages(...), or raise the page size";
  private static final String ID = "${id}";
  private static final int MOST_PASSES = 3;

  /** What the earlier passes of a run have shown. */
  private static final class Memory {
    final ListGrowth growth = new ListGrowth();
    volatile @Nullable Set<Object> keys;
  }

  /**
   * Validates the URL.
   *
   * @throws IllegalArgumentException if a placeholder is malformed, or a lookup has pages
   */
  public ListSource {
    new DirectAddresses(url.replace(ID, ""));
    if (url.contains(ID) && pages.isPresent()) {
      throw new IllegalArgumentException("a URL with ${id} has no pages: remove pages(...)");
    }
  }

  Optional<URI> next(Page page, List<?> items) {
    return pages.isPresent() ? pages.get().next(page, items) : page.link();
  }

  private URI uri(Node node, Object id) {
    return URI.create(new DirectAddresses(url.replace(ID, PageQuery.encoded(id))).filled(node));
  }

  /**
   * Returns the rows that a function selects from all items.
   *
   * <p>A pass that lacks an item of the previous one is repeated: a delete may have shifted the
   * pages, or an expired login may have hidden the item.
   *
   * @param key the field that identifies an item
   */
  public RowList read(Node node, String key, Function<List<?>, RowList> select)
      throws IOException, InterruptedException {
    var context = ObserverContext.current();
    Memory memory = context.remembered(List.of(url, array, key), Memory.class, Memory::new);
    URI plain = uri(node, "");
    URI uri = pages.map(query -> query.first(plain)).orElse(plain);
    boolean isRenewed = false;
    for (int pass = 1; pass <= MOST_PASSES; pass++) {
      Listing listing =
          url.contains(ID)
              ? Listing.ofLookups(
                  this, context.ids().stream().map(id -> uri(node, id)).toList(), context)
              : new PageWalk(this)
                  .read(uri, context.mustShowRows() || memory.growth.hasHadItems(), context);
      Set<Object> before = memory.keys;
      Set<Object> keys =
          listing.items().stream()
              .map(item -> ObservedIds.normalized(JsonFields.value(item, key)))
              .collect(Collectors.toSet());
      boolean mayHaveShifted =
          listing.overlaps()
              || (listing.pages() > 1 && (before == null || !keys.containsAll(before)));
      boolean mayBeHidden =
          before != null
              && !isRenewed
              && !listing.overlaps()
              && keys.size() < before.size()
              && !context.areDeleted(before, keys)
              && endpoint.session(uri).discardLogin();
      isRenewed |= mayBeHidden;
      memory.keys = listing.overlaps() || mayBeHidden ? before : keys;
      if (!mayHaveShifted && !mayBeHidden) {
        RowList rows = select.apply(listing.items());
        return rows.partial(
            listing
                .whyPartial()
                .or(
                    () ->
                        memory
                            .growth
                            .doubt(listing, rows, context)
                            .map(why -> Page.call(uri) + why)));
      }
    }
    throw new IOException(
        ("the pages of %s overlapped or shifted in %d passes. Sort the list by a"
                + " unique field, oldest first, and check the parameter in pages(...)")
            .formatted(Page.call(uri), MOST_PASSES));
  }
}

package dev.ordeal.workloads.internal.http;

import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.OpenList;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.workloads.internal.DirectAddresses;
import dev.ordeal.workloads.internal.RowList;
import dev.ordeal.workloads.internal.actions.Acknowledged;
import dev.ordeal.workloads.internal.actions.JsonFields;
import dev.ordeal.workloads.internal.actions.ObserverContext;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads a list through an HTTP API, and rejects a result that would only look like a loss or a
 * duplicate.
 *
 * @param array the field that has the items; empty for the whole body
 * @param isComplete whether the user has declared that no limit cuts the list off
 */
public record ListSource(
    String url, Endpoint endpoint, String array, Optional<PageQuery> pages, boolean isComplete) {
  private static final String ID = "${id}";
  private static final int MOST_PASSES = 3;

  /** What the earlier passes of a run have shown. */
  private static final class Memory {
    final ListCalibration calibration = new ListCalibration();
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
      var due = context.acknowledged();
      Listing listing =
          url.contains(ID)
              ? Listing.ofLookups(
                  this, context.ids().stream().map(id -> uri(node, id)).toList(), context)
              : new PageWalk(this)
                  .read(uri, context.mustShowRows() || memory.calibration.hasHadItems(), context);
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
        calibrate(memory.calibration, listing, keys, due.get(), uri);
        return select.apply(listing.items());
      }
    }
    throw new IOException(
        ("the pages of %s overlapped or shifted in %d passes. Sort the list by a"
                + " unique field, oldest first, and check the parameter in pages(...)")
            .formatted(Page.call(uri), MOST_PASSES));
  }

  /** Reports to the observer's context if an absence in a pass proves nothing. */
  private void calibrate(
      ListCalibration calibration,
      Listing listing,
      Set<Object> keys,
      List<List<Acknowledged>> due,
      URI uri) {
    var context = ObserverContext.current();
    if (url.contains(ID)) {
      if (!calibration.hasFoundAny(listing)
          && context.observesOffences()
          && !context.ids().isEmpty()) {
        context.doubt(
            Page.call(uri)
                + " found no entity of this run, so the invariant is unchecked. Check the URL");
      }
      return;
    }
    // An item may have the action's id in another field than its key.
    Set<Object> numbers =
        listing.items().stream().flatMap(ObservedIds::numbersIn).collect(Collectors.toSet());
    Predicate<Acknowledged> isShown =
        one -> numbers.contains(one.id()) || one.generated().filter(keys::contains).isPresent();
    int size = listing.items().size();
    // If a required effect lacks the first action, that is a loss for the checker to decide.
    boolean mayBeCutOff =
        calibration.mayBeCutOff(size, due, isShown)
            || (!context.observesRequiredEffect()
                && ListCalibration.lacksFirst(size, due, isShown));
    if (!isComplete && (mayBeCutOff || listing.continuesAfterEmptyPage())) {
      context.doubt(
          "%s returned %d items, and lacks some actions. %s"
              .formatted(Page.call(uri), size, OpenList.ADVICE));
    }
  }
}

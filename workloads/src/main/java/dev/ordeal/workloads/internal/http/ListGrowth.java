package dev.ordeal.workloads.internal.http;

import dev.ordeal.checkers.internal.timeline.ProgressRate;
import dev.ordeal.workloads.internal.RowList;
import dev.ordeal.workloads.internal.actions.ObserverContext;
import java.util.Optional;

/** Follows the size of a list through a run, to notice a limit or a wrong URL. Thread-safe. */
final class ListGrowth {
  private int largest = -1;

  /** How many actions were acknowledged when the list reached its largest size. */
  private int acknowledged;

  private ProgressRate growth = ProgressRate.since(0);
  private boolean hasStoppedWithoutFault;
  private boolean hasFoundAny;

  synchronized boolean hasHadItems() {
    return largest > 0;
  }

  /** Records a pass, and returns why its rows may be incomplete. */
  synchronized Optional<String> doubt(Listing listing, RowList rows, ObserverContext context) {
    hasFoundAny |= listing.completeness() != Completeness.NOTHING_FOUND;
    if (!hasFoundAny && context.observesOffences() && !context.ids().isEmpty()) {
      return Optional.of(
          " found no entity of this run, so the invariant is unchecked. Check the URL");
    }
    if (listing.completeness() == Completeness.UNKNOWN) {
      context.noteOpenEnd();
    }
    int size = listing.items().size();
    if (size > largest) {
      growth = largest < 0 ? ProgressRate.since(context.time()) : growth.at(context.time());
      largest = size;
      acknowledged = context.acknowledged();
      hasStoppedWithoutFault = false;
    }
    boolean isOverdue = acknowledged > 0 && context.time() > growth.stuckAt(0);
    boolean mayStop =
        listing.completeness() == Completeness.UNKNOWN
            && (hasStoppedWithoutFault || (isOverdue && !context.followsFault()));
    if (size < largest
        || !(mayStop || listing.completeness() == Completeness.DOUBTFUL)
        || !context.lacksLaterThan(acknowledged, rows)) {
      return Optional.empty();
    }
    hasStoppedWithoutFault = mayStop;
    return Optional.of(
        (" stays at %d items, and lacks newer ones, so it may be cut off. %s. If"
                + " it is complete, the effect has stalled")
            .formatted(size, ListSource.ADVICE));
  }
}

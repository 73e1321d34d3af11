package dev.ordeal.workloads.internal.http;

import dev.ordeal.workloads.internal.actions.Acknowledged;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides for each pass over a list whether a limit may have cut it off. It sees the items before
 * any filter of the observer. Thread-safe.
 *
 * <p>A limit keeps a list at one size. At its largest size, a list is therefore complete only if it
 * shows all acknowledged actions of some kind. It may lack an action that it already skipped while
 * it still had room.
 */
final class ListCalibration {
  private int largest = -1;
  private boolean hasFoundAny;

  /** The actions that the previous pass lacked, although it showed a later one. */
  private Set<Acknowledged> skipped = Set.of();

  /** The actions that were skipped by a pass below the largest size. */
  private final Set<Acknowledged> absent = new HashSet<>();

  synchronized boolean hasHadItems() {
    return largest > 0;
  }

  /** Records a round of lookups, and returns whether any has ever found an item. */
  synchronized boolean hasFoundAny(Listing lookups) {
    hasFoundAny |= lookups.isAnyFound();
    return hasFoundAny;
  }

  /**
   * Returns whether a list has items, but not the first action of any kind. It may then be a window
   * of recent items, whose size varies.
   */
  static boolean lacksFirst(
      int size, List<List<Acknowledged>> kinds, Predicate<Acknowledged> isShown) {
    var first = kinds.stream().flatMap(actions -> actions.stream().limit(1)).toList();
    return size > 0 && !first.isEmpty() && first.stream().noneMatch(isShown);
  }

  /**
   * Records a pass, and returns whether it may be cut off.
   *
   * @param kinds for each kind of action, those that the list should have, in order
   */
  synchronized boolean mayBeCutOff(
      int size, List<List<Acknowledged>> kinds, Predicate<Acknowledged> isShown) {
    var nowSkipped = new HashSet<Acknowledged>();
    var missing = new ArrayList<List<Acknowledged>>();
    for (List<Acknowledged> actions : kinds) {
      var lacking = new ArrayList<Acknowledged>();
      int overtaken = 0;
      for (Acknowledged one : actions) {
        if (isShown.test(one)) {
          overtaken = lacking.size();
        } else {
          lacking.add(one);
        }
      }
      nowSkipped.addAll(lacking.subList(0, overtaken));
      if (overtaken == lacking.size() && lacking.size() < actions.size()) {
        missing.add(lacking);
      }
    }
    if (size != largest) {
      absent.addAll(size > largest ? skipped : nowSkipped);
    }
    boolean isAtLimit = size > 0 && size == largest;
    largest = Math.max(largest, size);
    skipped = nowSkipped;
    return isAtLimit
        && kinds.stream().anyMatch(actions -> !actions.isEmpty())
        && missing.stream().noneMatch(absent::containsAll);
  }
}

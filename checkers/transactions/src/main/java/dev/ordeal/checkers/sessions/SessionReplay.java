package dev.ordeal.checkers.sessions;

import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/**
 * Verifies version orders against the session guarantees by replaying them in linear time. It does
 * not use the constraint graph, so a bug there cannot produce a false valid verdict.
 */
final class SessionReplay {
  private static final int NOTHING = -1;

  private SessionReplay() {}

  /**
   * Returns why a key's version order, given as the position of each version, is wrong, or an empty
   * optional if it is correct. In a correct order the initial version is first, positions are
   * distinct, and every session satisfies the guarantees.
   */
  static Optional<String> objection(
      RegisterObservations observed, int key, int[] place, Set<Guarantee> guarantees) {
    int base = observed.versionBase()[key];
    int[] sorted = place.clone();
    Arrays.sort(sorted);
    for (int i = 0; i < sorted.length; i++) {
      if (sorted[i] != i || place[0] != 0) {
        return Optional.of(
            "the version positions of " + observed.register(key) + " do not form an order");
      }
    }
    int[] written = new int[observed.sessions()];
    int[] read = new int[observed.sessions()];
    Arrays.fill(written, NOTHING);
    Arrays.fill(read, NOTHING);
    for (int at = observed.keyBase()[key]; at < observed.keyBase()[key + 1]; at++) {
      int operation = observed.byKey()[at];
      int session = observed.session()[operation];
      int now = place[observed.version()[operation] - base];
      boolean isWrite = observed.isWrite()[operation];
      for (var guarantee : guarantees) {
        if (guarantee.second().equals(isWrite ? "wrote" : "read")) {
          int before = (guarantee.first().equals("wrote") ? written : read)[session];
          if (isWrite ? before >= now : before > now) {
            return Optional.of(
                guarantee.kebab() + " is violated at " + observed.ops(Set.of(operation)));
          }
        }
      }
      int[] newest = isWrite ? written : read;
      newest[session] = Math.max(newest[session], now);
    }
    return Optional.empty();
  }
}

package dev.ordeal.harness.internal.sockets;

import dev.ordeal.harness.cluster.Grudge.Link;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Counts how often both ends of a link opened a socket at the same moment, while neither a proxy
 * nor the test connected to any node. This finds connections of which the kernel keeps no record:
 * those on Unix sockets, and those that end with a reset.
 */
final class Coincidences {
  /** The time before and after a coincidence in which another connection explains it. */
  static final long MARGIN = Duration.ofMillis(50).toNanos();

  private record Candidate(Link link, long time) {}

  private final Deque<Candidate> candidates = new ArrayDeque<>();
  private final Map<Link, Long> counts = new HashMap<>();
  private Set<String> openedBefore = Set.of();
  private long quietNanos;
  private long lastPoll;

  Coincidences(long now) {
    lastPoll = now;
  }

  /**
   * Adds the result of a poll.
   *
   * @param opened the nodes that have a new socket since the previous poll
   * @param isExplained whether a proxy or the test may have connected since the previous poll
   */
  void add(long now, Set<Link> links, Set<String> opened, boolean isExplained) {
    if (isExplained) {
      candidates.clear();
    }
    while (!candidates.isEmpty() && now - candidates.peek().time >= MARGIN) {
      counts.merge(candidates.remove().link, 1L, Long::sum);
    }
    if (!isExplained && quietNanos >= MARGIN && !opened.isEmpty()) {
      links.stream()
          .filter(link -> opened.contains(link.to()))
          .filter(link -> opened.contains(link.from()) || openedBefore.contains(link.from()))
          .forEach(link -> candidates.add(new Candidate(link, now)));
    }
    quietNanos = isExplained ? 0 : quietNanos + now - lastPoll;
    lastPoll = now;
    openedBefore = opened;
  }

  /** Returns the coincidences of a link. */
  long count(Link link) {
    return counts.getOrDefault(link, 0L);
  }

  /** Returns whether any link has had a coincidence. */
  boolean hasAny() {
    return !counts.isEmpty();
  }
}

package dev.ordeal.harness.internal.sockets;

import dev.ordeal.harness.cluster.Grudge.Link;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Counts how often both ends of a link opened a socket at the same moment, while neither a proxy
 * nor the test connected to any node. This finds connections of which the kernel keeps no record:
 * those on Unix sockets, and those that end with a reset. A TCP socket that stays open does not
 * count, because the socket tables show where it leads.
 */
final class Coincidences {
  /** The time before and after a coincidence in which another connection explains it. */
  static final long MARGIN = Duration.ofMillis(50).toNanos();

  private record Candidate(Link link, long time, Set<Long> sockets) {}

  private final Deque<Candidate> candidates = new ArrayDeque<>();
  private final Map<Link, Long> counts = new HashMap<>();
  private final Predicate<String> isUnsettled;
  private Set<String> openedBefore = Set.of();
  private long quietNanos;
  private long lastPoll;

  /**
   * Creates a counter.
   *
   * @param isUnsettled see {@link ProxiedLinks#isUnsettled}
   */
  Coincidences(long now, Predicate<String> isUnsettled) {
    this.isUnsettled = isUnsettled;
    lastPoll = now;
  }

  /**
   * Adds the result of a poll.
   *
   * @param opened the keys of each node's sockets that are new since the previous poll
   * @param isExplained whether a proxy or the test may have connected since the previous poll
   * @param openTcp reads the keys of the open TCP sockets
   */
  void add(
      long now,
      Set<Link> links,
      Map<String, Set<Long>> opened,
      boolean isExplained,
      Supplier<Set<Long>> openTcp) {
    if (isExplained) {
      candidates.clear();
    }
    while (!candidates.isEmpty() && now - candidates.peek().time >= MARGIN) {
      Candidate due = candidates.remove();
      if (!openTcp.get().containsAll(due.sockets)) {
        counts.merge(due.link, 1L, Long::sum);
      }
    }
    if (!isExplained && quietNanos >= MARGIN && !opened.isEmpty()) {
      for (Link link : links) {
        Set<Long> sockets = opened.get(link.to());
        if (sockets != null
            && (opened.containsKey(link.from()) || openedBefore.contains(link.from()))
            && !isUnsettled.test(link.to())) {
          candidates.add(new Candidate(link, now, sockets));
        }
      }
    }
    quietNanos = isExplained ? 0 : quietNanos + now - lastPoll;
    lastPoll = now;
    openedBefore = opened.keySet();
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

package dev.ordeal.workloads.conformance;

import static java.time.Duration.ofMillis;

import dev.ordeal.harness.Workload;
import dev.ordeal.workloads.Routes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The conformance suite's reference network: a ring whose routers take up to 250 ms to learn which
 * nodes are up.
 */
final class RoutedRing {
  enum Bug {
    NEVER_REROUTES,
    REROUTES_TOO_LATE,
    FORGETS_RESTARTED_NODES,
    FORWARDS_NOTHING,
    LOOPS
  }

  private static final Duration WITHIN = ofMillis(300);
  private static final long LOOK = ofMillis(10).toNanos();
  private static final int TRIES = 3;

  private final Testbed testbed;
  private final List<String> ring;
  private List<String> up;
  private List<String> believed;
  private long changedAt;
  private int lateFailures;

  /** For each pair of nodes, how often it failed since the last change or success. */
  private final Map<List<String>, Integer> failures = new HashMap<>();

  private RoutedRing(Testbed testbed) {
    this.testbed = testbed;
    ring = testbed.nodes();
    up = ring;
    believed = ring;
    look();
  }

  static Entry entry() {
    return Entry.of("Routes.within", testbed -> new RoutedRing(testbed).workload())
        .onNodes(4, 5)
        .adjusting((testbed, trial) -> trial.faults(HeartbeatDetector.longOutageOfOneNode(testbed)))
        .bug(Bug.NEVER_REROUTES, "unreachable")
        .bug(Bug.REROUTES_TOO_LATE, "unreachable")
        .bug(Bug.FORGETS_RESTARTED_NODES, "unreachable")
        .bug(Bug.FORWARDS_NOTHING, "unreachable")
        .bug(Bug.LOOPS, "routing-loop")
        .bug(NodeBug.REPLICA_HANGS, "no-progress", "unreachable");
  }

  private Workload workload() {
    String[] links =
        IntStream.range(0, ring.size())
            .mapToObj(i -> ring.get(i) + "|" + ring.get((i + 1) % ring.size()))
            .toArray(String[]::new);
    var clients =
        Testbed.OUTCOMES
            .reads("reach")
            .connector(node ->
                op -> {
                  String to = (String) ((Map<?, ?>) op.value()).get("to");
                  return op.ok(
                      Map.of("way", testbed.call(node.name(), () -> reach(node.name(), to))));
                });
    return Routes.within(testbed.inVirtualTime(clients), WITHIN, links);
  }

  private void look() {
    List<String> now = ring.stream().filter(testbed::isUp).toList();
    if (!now.equals(up)) {
      up = now;
      changedAt = testbed.now();
      failures.clear();
      lateFailures = 0;
      long delay =
          testbed.has(Bug.REROUTES_TOO_LATE)
              ? ofMillis(700).toNanos()
              : testbed.upTo(ofMillis(250));
      testbed.after(delay, this::learn);
    }
    testbed.after(LOOK, this::look);
  }

  private void learn() {
    if (testbed.has(Bug.FORGETS_RESTARTED_NODES)) {
      believed = up.stream().filter(believed::contains).toList();
    } else if (!testbed.has(Bug.NEVER_REROUTES)) {
      believed = up;
    }
  }

  private List<String> reach(String from, String to) {
    List<String> way =
        from.equals(to)
            ? List.of(from)
            : testbed.has(Bug.FORWARDS_NOTHING) ? List.of() : way(from, to, believed);
    var pair = List.of(from, to);
    if (way.isEmpty() || !way.stream().allMatch(testbed::isUp)) {
      boolean isLate = testbed.now() - changedAt > WITHIN.plus(Testbed.ROUND_TRIP).toNanos();
      // A single late failure is indistinguishable from a request that was rejected at random.
      if (failures.merge(pair, 1, Integer::sum) >= TRIES
          && isLate
          && !way(from, to, up).isEmpty()
          && ++lateFailures > 1) {
        testbed.violated();
      }
      throw new Rejected("no route to " + to);
    }
    failures.remove(pair);
    if (testbed.has(Bug.LOOPS)
        && way.size() > 1
        && testbed.isResponding()
        && testbed.chance(0.02)) {
      testbed.violated();
      return Stream.concat(way.stream().limit(2), way.stream()).toList();
    }
    return way;
  }

  /**
   * Returns the shorter path round the ring that uses only the given nodes; empty if there is none.
   */
  private List<String> way(String from, String to, List<String> usable) {
    return Stream.of(1, ring.size() - 1)
        .map(step -> walk(from, to, step))
        .filter(usable::containsAll)
        .min(Comparator.comparingInt(List::size))
        .orElse(List.of());
  }

  private List<String> walk(String from, String to, int step) {
    var way = new ArrayList<>(List.of(from));
    for (int at = ring.indexOf(from); !ring.get(at).equals(to); way.add(ring.get(at))) {
      at = (at + step) % ring.size();
    }
    return way;
  }
}

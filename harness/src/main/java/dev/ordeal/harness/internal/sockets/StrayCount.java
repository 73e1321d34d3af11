package dev.ordeal.harness.internal.sockets;

import dev.ordeal.checkers.facts.internal.shared.StrayTraffic;
import dev.ordeal.harness.internal.sockets.DirectUse.Kind;
import java.util.EnumMap;
import java.util.Map;

/** Counts the {@link DirectUse}s of one node that the test's own calls do not explain. */
final class StrayCount {
  private final TestCalls calls;
  private final Map<Kind, Tally> tallies = new EnumMap<>(Kind.class);
  private final long firstLookups;
  private long lookups;
  private boolean isLookedUpByClients;

  private static final class Tally {
    private long all;
    private long underLoad;
    private long betweenCalls;
    private String target = "";
  }

  /**
   * Creates a counter.
   *
   * @param lookups see {@link ProxiedLinks#lookups}
   */
  StrayCount(TestCalls calls, long lookups) {
    this.calls = calls;
    this.firstLookups = lookups;
  }

  private Tally tally(Kind kind) {
    return tallies.computeIfAbsent(kind, any -> new Tally());
  }

  void add(DirectUse use) {
    Tally tally = tally(use.kind());
    boolean isBetweenCalls = !calls.overlap(use.time());
    if (isBetweenCalls || tally.betweenCalls == 0) {
      tally.target = use.target();
    }
    tally.all++;
    tally.underLoad += calls.isUnderLoad(use.time()) ? 1 : 0;
    tally.betweenCalls += isBetweenCalls ? 1 : 0;
  }

  /** Takes the total of the lookups, the new ones of which were made in the given interval. */
  void addLookups(long total, Interval time) {
    isLookedUpByClients |= total - firstLookups > lookups && !calls.overlap(time);
    lookups = total - firstLookups;
  }

  /**
   * Returns the unexplained uses of one kind, but at most a limit.
   *
   * @param hasPauses whether the calls left time between them; otherwise each explains only one use
   */
  StrayTraffic of(Kind kind, boolean hasPauses, long limit) {
    Tally tally = tally(kind);
    long announced = kind == Kind.TEST_JVM ? 0 : lookups;
    long count =
        isLookedUpByClients
            ? Math.min(tally.betweenCalls, tally.all - announced)
            : tally.betweenCalls;
    if (!hasPauses) {
      count = Math.max(count, tally.underLoad - announced - calls.countUnderLoad());
    }
    count = Math.min(count, limit);
    return count > 0 ? new StrayTraffic(count, tally.target, "") : StrayTraffic.NONE;
  }
}

package dev.ordeal.results.report.internal.page;

import dev.ordeal.history.History;
import dev.ordeal.history.Op.Type;
import dev.ordeal.results.run.RunInfo;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Determines the number of lanes in the HTML report's timeline, which has one lane per concurrent
 * client. Process p is drawn in lane p modulo that number. For an imported history the number is
 * inferred from Jepsen's convention: a crashed process is replaced by one whose number is greater
 * by the concurrency.
 */
final class PageLanes {
  private static final int MOST = 100;

  /** The position of each process's first invocation, and of its crash. */
  private final Map<Integer, Integer> began = new HashMap<>();

  private final Map<Integer, Integer> crashed = new HashMap<>();

  private PageLanes(History history) {
    history
        .invocations()
        .forEach(at -> {
          began.putIfAbsent(history.process(at), at);
          int end = history.partner(at);
          if (end >= 0 && history.type(end) == Type.INFO) {
            crashed.put(history.process(at), end);
          }
        });
  }

  static int of(RunInfo info, History history) {
    return info.concurrency() > 0
        ? Math.min(MOST, info.concurrency())
        : new PageLanes(history).fewest();
  }

  private int fewest() {
    return IntStream.range(Math.max(1, began.size() - crashed.size()), MOST)
        .filter(
            lanes -> began.keySet().stream().allMatch(one -> one < lanes || follows(one, lanes)))
        .findFirst()
        .orElse(MOST);
  }

  private boolean follows(int process, int lanes) {
    Integer end = crashed.get(process - lanes);
    return end != null && began.getOrDefault(process, -1) > end;
  }
}

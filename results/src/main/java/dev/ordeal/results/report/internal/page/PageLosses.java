package dev.ordeal.results.report.internal.page;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.services.internal.LostWrites;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.report.internal.ValueText;
import dev.ordeal.results.report.internal.text.OpLines;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Counts the acknowledged and the lost writes of a set or log, by when they were acknowledged. */
final class PageLosses {
  private static final int STEPS = 240;
  private static final int NAMED_PER_STEP = 8;
  private static final int WORDS = 20;

  private final History history;

  private PageLosses(History history) {
    this.history = history;
  }

  /** Returns the data, unless the checker is another or has found no loss. */
  static Optional<Map<String, Object>> of(
      String checker, History history, List<Anomaly> anomalies, long end) {
    // The page counts in whole microseconds.
    long step = (end / STEPS / 1_000 + 1) * 1_000;
    return Checkers.named(checker)
        .filter(any -> !anomalies.isEmpty())
        .flatMap(one -> LostWrites.in(history, one, anomalies))
        .map(writes -> new PageLosses(history).plain(writes, step));
  }

  private Map<String, Object> plain(LostWrites writes, long step) {
    var lost = bySteps(writes.lost(), step);
    return Map.of(
        "summary", summary(writes),
        "interval", PageOps.micros(step),
        "acknowledged", bySteps(writes.acknowledged(), step).stream().map(List::size).toList(),
        "lost", lost.stream().map(List::size).toList(),
        "values", lost.stream().map(PageLosses::values).toList(),
        "at", writes.lost().stream().limit(PageData.MOST_OPS).map(Op::index).toList());
  }

  private long acknowledgement(Op invocation) {
    return history.time(history.partner(invocation.index()));
  }

  private List<List<Op>> bySteps(List<Op> writes, long step) {
    var steps = new ArrayList<List<Op>>();
    for (int i = 0; i < STEPS; i++) {
      steps.add(new ArrayList<>());
    }
    writes.forEach(one -> steps.get((int) (acknowledgement(one) / step)).add(one));
    return steps;
  }

  private static String values(List<Op> writes) {
    return writes.stream()
        .limit(NAMED_PER_STEP)
        .map(one -> ValueText.of(one.value(), WORDS))
        .collect(Collectors.joining(", ", "", writes.size() > NAMED_PER_STEP ? ", ..." : ""));
  }

  private String summary(LostWrites writes) {
    var times = writes.lost().stream().mapToLong(this::acknowledgement).summaryStatistics();
    String first = OpLines.seconds(times.getMin()).strip();
    String share =
        "%d of %d acknowledged writes".formatted(times.getCount(), writes.acknowledged().size());
    return times.getCount() == 1
        ? "%s was lost. It was acknowledged at %s.".formatted(share, first)
        : "%s were lost. They were acknowledged between %s and %s."
            .formatted(share, first, OpLines.seconds(times.getMax()).strip());
  }
}

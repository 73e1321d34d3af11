package dev.ordeal.checkers.internal.audit;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds a checker that keeps state between calls. Such a checker has already seen the run in the
 * checks between faults, so it may repeat its wrong verdict. It therefore gets a history with
 * values and times that are new to it, twice.
 */
final class KeptState {
  /** Makes each history differ from the earlier ones. No pure checker's result depends on it. */
  private static final AtomicLong ROUND = new AtomicLong();

  /** Each round adds this much more to the numbers and to the times. */
  private static final long STEP = 1_000_003;

  private KeptState() {}

  /** Returns the verdict that replaces that of a checker, if it is no function of the history. */
  static Optional<Verdict> in(Subject subject, History history) {
    History fresh = renewed(Subject.sampleOf(history), ROUND.incrementAndGet() * STEP);
    List<Anomaly> first;
    List<Anomaly> second;
    try {
      first = subject.check(fresh).map(Verdict::anomalies).orElse(List.of());
      second = subject.check(fresh).map(Verdict::anomalies).orElse(List.of());
    } catch (AssertionError _) {
      return Optional.empty();
    }
    String symptom;
    if (Deadline.current().isOver()) {
      return Optional.empty();
    } else if (!texts(first).equals(texts(second))) {
      symptom = "gave two different verdicts on the same history";
    } else if (!isWithin(first, fresh)) {
      symptom = "reported operations of an earlier history";
    } else {
      return Optional.empty();
    }
    return Optional.of(
        Verdict.unknown(
            Gap.Cause.CHECKER_DEFECT,
            "%s %s, so it keeps state between calls: replace its fields with local variables"
                .formatted(subject.title(), symptom)));
  }

  private static History renewed(History history, long offset) {
    return History.of(
        history.stream()
            .map(op -> op.withTime(op.time() + offset))
            .map(op -> op.isNemesis() ? op : op.withValue(renewed(op, offset)))
            .toList());
  }

  private static @Nullable Object renewed(Op op, long offset) {
    return Values.withScalars(
        op.value(),
        scalar ->
            switch (scalar) {
              case Long number -> number + offset;
              case String text -> text + offset;
              default -> scalar;
            });
  }

  /** The text of an object without {@code toString} differs from call to call. */
  private static Set<String> texts(List<Anomaly> anomalies) {
    return anomalies.stream()
        .map(anomaly -> anomaly.name() + anomaly.because().replaceAll("@\\p{XDigit}+", ""))
        .collect(Collectors.toSet());
  }

  /** A checker may shorten the values of a witness, or add an op that has no position. */
  private static boolean isWithin(List<Anomaly> anomalies, History history) {
    return anomalies.stream()
        .flatMap(anomaly -> anomaly.witness().stream())
        .filter(op -> op.index() >= 0)
        .allMatch(op -> op.index() < history.size() && history.time(op.index()) == op.time());
  }
}

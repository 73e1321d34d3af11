package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.timeline.internal.shared.NemesisValue;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.shared.FinalHeal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The timing of the final phase. All times are in nanoseconds since the trial began.
 *
 * @param heal the position of the final heal
 * @param start when the final phase began
 * @param nodes the nodes that clients use; empty if unknown
 */
record Ending(int heal, long start, long recovery, long stability, List<String> nodes) {
  static Optional<Ending> of(History history) {
    var position = FinalHeal.position(history);
    if (position.isEmpty()
        || NemesisValue.of(history.value(position.getAsInt())).failure().isPresent()) {
      return Optional.empty();
    }
    int heal = position.getAsInt();
    // The phase begins once the operations that were in flight at the heal have ended.
    long start =
        history.time(history.invocations().filter(at -> at > heal).findFirst().orElse(heal));
    var input =
        FinalHeal.in(history)
            .orElse(
                new FinalHeal(
                    List.of(), Duration.ofNanos(history.time(history.size() - 1) - start)));
    return Optional.of(
        new Ending(
            heal, start, input.recovery().toNanos(), input.stability().toNanos(), input.nodes()));
  }

  /** Returns when the second half of the recovery time begins. */
  long halfway() {
    return start + recovery / 2;
  }

  /** Returns when the last stability period of the recovery time begins. */
  long closing() {
    return start + recovery - stability;
  }

  /**
   * Returns an observer's results from the given time to the end of the recovery time, including
   * the last one before that time. Returns none unless there is a result both before and within the
   * last stability period, because only then do they show a lasting state.
   */
  List<Op> window(Observed observer, long from) {
    List<Op> results = observer.after(heal);
    if (results.isEmpty()
        || results.get(0).time() >= closing()
        || observer.last().time() < closing()) {
      return List.of();
    }
    int first = 0;
    while (results.get(first + 1).time() < from) {
      first++;
    }
    return results.subList(first, results.size());
  }
}

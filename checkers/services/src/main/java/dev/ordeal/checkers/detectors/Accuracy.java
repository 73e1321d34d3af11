package dev.ordeal.checkers.detectors;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.internal.progress.EarlierPhase;
import dev.ordeal.history.Op;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks a failure detector for eventual strong accuracy with a time bound: after the final heal,
 * live nodes must no longer be suspected.
 *
 * <p>A brief false suspicion after the bound is only counted in the metrics. It is a violation if
 * one node suspects another in every response until the end, although the other node still
 * responds. The time bound starts when both nodes are running again.
 *
 * @param within the time bound in nanoseconds
 */
record Accuracy(long within) {

  Verdict judge(Observations seen) {
    var begin = EndPhase.begin(seen.history());
    if (begin.isEmpty()) {
      return EndPhase.isCalm(seen.history())
          ? EarlierPhase.skippedUnlessFailed(seen.history(), prefix -> judge(seen.within(prefix)))
          : EndPhase.untold("whether live nodes are no longer suspected");
    }
    Op heal = seen.history().get(begin.getAsInt());
    var findings = new Findings();
    Verdict otherwise = Verdict.valid();
    for (String observer : seen.results().keySet()) {
      for (String other : seen.results().keySet()) {
        long since =
            Math.max(seen.runsSince(observer, heal.time()), seen.runsSince(other, heal.time()));
        var late =
            seen.results().getOrDefault(observer, List.of()).stream()
                .filter(result -> result.begin() - within > since)
                .toList();
        if (!late.isEmpty()) {
          anomaly(seen, heal, late, other)
              .ifPresent(found -> findings.add(List.of(observer, other), found));
        } else if (seen.runsSince(other, heal.time()) != Long.MAX_VALUE || other.equals(observer)) {
          otherwise = neverPolled(observer);
        }
      }
    }
    return findings.isEmpty() ? otherwise : findings.verdict();
  }

  private Verdict neverPolled(String observer) {
    return Verdict.unknown(
        Gap.Cause.FINAL_STATE_UNKNOWN,
        "%s did not respond more than %s s after the final heal: raise Trial.recovery"
            .formatted(observer, within / 1e9));
  }

  private static Optional<Anomaly> anomaly(
      Observations seen, Op heal, List<PollResult> late, String other) {
    if (!late.stream().allMatch(result -> result.suspects(other))) {
      return Optional.empty();
    }
    return seen.results().getOrDefault(other, List.of()).stream()
        .filter(sign -> sign.begin() > late.get(0).end())
        .findFirst()
        .map(sign -> anomaly(heal, late.get(late.size() - 1), sign));
  }

  /** The response of the suspected node proves that it is alive. */
  private static Anomaly anomaly(Op heal, PollResult last, PollResult sign) {
    String because =
        "%s still suspects the live node %s, in a poll %.3f s after the final heal"
            .formatted(last.node(), sign.node(), (last.begin() - heal.time()) / 1e9);
    var witness =
        Stream.of(heal, sign.invocation(), sign.completion(), last.invocation(), last.completion())
            .distinct()
            .sorted(Comparator.comparingInt(Op::index))
            .toList();
    return new Anomaly("suspected-for-ever", because, witness);
  }
}

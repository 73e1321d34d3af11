package dev.ordeal.checkers.elections;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.history.internal.Notation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks that no two nodes ever led at the same time.
 *
 * <p>A node's claim to be leader was true at some unknown instant between the request and the
 * response. One response from each of two nodes therefore proves nothing, because the first may
 * have stepped down before the second took over. Two nodes definitely led at once if one reports
 * itself as leader both before and after the other does, within one uninterrupted period of
 * leadership ({@link Office}). If the responses lack a term and are too far apart to show that, the
 * verdict is inconclusive.
 */
final class OneAtATime {

  private OneAtATime() {}

  private record Overlap(Office one, Office other) {}

  static Verdict judge(List<PollResult> results, List<AppliedFault> faults) {
    List<Office> offices = Office.proven(results);
    var proven =
        overlap(hasFastElections(offices) ? Office.in(results, (one, next) -> false) : offices);
    if (proven.isPresent()) {
      return Verdict.of(List.of(anomaly(results, proven.get().one, proven.get().other)));
    }
    return overlap(Office.possible(results, faults))
        .map(possible ->
            Verdict.unknown(
                Gap.Cause.CHECK_UNDECIDED,
                ("%s reports itself as leader before and after %s does at %s, but may have lost"
                        + " and won an election in between: return the term, or poll faster")
                    .formatted(
                        possible.one.node(),
                        possible.other.node(),
                        Notation.moment(possible.other.first().end()))))
        .orElseGet(() -> Verdict.valid().withStats(Map.of("offices", (long) offices.size())));
  }

  private static Optional<Overlap> overlap(List<Office> offices) {
    var latest = new HashMap<String, Office>();
    for (Office office : offices) {
      // The offices of one node are consecutive, so only its latest can overlap this one.
      Optional<Office> rival =
          latest.values().stream()
              .filter(other -> !other.node().equals(office.node()) && other.overlaps(office))
              .findFirst();
      if (rival.isPresent()) {
        return Optional.of(new Overlap(rival.get(), office));
      }
      latest.put(office.node(), office);
    }
    return Optional.empty();
  }

  /** Returns whether a node visibly lost its leadership to another and regained it too quickly. */
  private static boolean hasFastElections(List<Office> offices) {
    var latest = new HashMap<String, Office>();
    for (int at = 0; at < offices.size(); at++) {
      Office office = offices.get(at);
      Office earlier = latest.put(office.node(), office);
      if (earlier != null
          && office.first().end() - earlier.last().begin() < Thresholds.TWO_ELECTIONS.toNanos()
          && offices.get(at - 1).first().begin() > earlier.last().end()) {
        return true;
      }
    }
    return false;
  }

  private static Anomaly anomaly(List<PollResult> results, Office one, Office other) {
    var shown = shown(results, one, other).toList();
    String pause =
        shown.stream()
            .filter(claim -> claim.begin() > claim.invocation().time())
            .findFirst()
            .map(late ->
                "; %s read its request after a pause that ended at %s"
                    .formatted(late.node(), Notation.moment(late.begin())))
            .orElse("");
    String because =
        "%s and %s both report themselves as leader at the same time%s"
            .formatted(one.node(), other.node(), pause);
    return new Anomaly("split-brain", because, PollResult.witness(shown.stream()));
  }

  /**
   * Returns one claim and the rival's closest claims around it, or else the ends of both offices.
   */
  private static Stream<PollResult> shown(List<PollResult> results, Office one, Office other) {
    PollResult between = other.first();
    var before = claims(results, one, claim -> claim.end() < between.begin()).reduce((a, b) -> b);
    var after = claims(results, one, claim -> claim.begin() > between.end()).findFirst();
    return before.isPresent() && after.isPresent()
        ? Stream.of(before.get(), between, after.get())
        : Stream.of(one.first(), one.last(), other.first(), other.last());
  }

  private static Stream<PollResult> claims(
      List<PollResult> results, Office office, Predicate<PollResult> condition) {
    return results.stream()
        .filter(result -> result.isClaim() && result.node().equals(office.node()))
        .filter(result -> result.completion().index() >= office.first().completion().index())
        .filter(result -> result.completion().index() <= office.last().completion().index())
        .filter(condition);
  }
}

package dev.ordeal.checkers.elections;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Verdict;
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
 * leadership ({@link Office}).
 */
final class OneAtATime {

  private OneAtATime() {}

  static Verdict judge(List<Answer> answers) {
    List<Office> offices = Office.in(answers);
    var latest = new HashMap<String, Office>();
    for (Office office : offices) {
      // The offices of one node are consecutive, so only its latest can overlap this one.
      Optional<Office> rival =
          latest.values().stream()
              .filter(other -> !other.node().equals(office.node()) && other.overlaps(office))
              .findFirst();
      if (rival.isPresent()) {
        return Verdict.of(List.of(anomaly(answers, rival.get(), office)));
      }
      latest.put(office.node(), office);
    }
    return Verdict.valid().withStats(Map.of("offices", (long) offices.size()));
  }

  private static Anomaly anomaly(List<Answer> answers, Office one, Office other) {
    String because =
        "%s and %s both report themselves as leader at the same time"
            .formatted(one.node(), other.node());
    return new Anomaly("split-brain", because, Answer.witness(shown(answers, one, other)));
  }

  /**
   * Returns one claim and the rival's closest claims around it, or else the ends of both offices.
   */
  private static Stream<Answer> shown(List<Answer> answers, Office one, Office other) {
    Answer between = other.first();
    var before = claims(answers, one, claim -> claim.end() < between.begin()).reduce((a, b) -> b);
    var after = claims(answers, one, claim -> claim.begin() > between.end()).findFirst();
    return before.isPresent() && after.isPresent()
        ? Stream.of(before.get(), between, after.get())
        : Stream.of(one.first(), one.last(), other.first(), other.last());
  }

  private static Stream<Answer> claims(
      List<Answer> answers, Office office, Predicate<Answer> condition) {
    return answers.stream()
        .filter(answer -> answer.isClaim() && answer.node().equals(office.node()))
        .filter(answer -> answer.told().index() >= office.first().told().index())
        .filter(answer -> answer.told().index() <= office.last().told().index())
        .filter(condition);
  }
}

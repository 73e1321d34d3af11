package booking;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.results.run.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Measures how often the trial finds each bug. The example's README lists the settings. */
class DetectionTable {
  /** A bug counts as found only if an anomaly, as "name: explanation", is typical of that bug. */
  private static final Map<Bug, String> SYMPTOMS =
      Map.of(
          Bug.EARLY_COMMIT, "^(lost-effect|wrong-state).*(booking_view|charges)",
          Bug.UNCHECKED_SEND, "^(lost-effect|wrong-state|reordered-events)",
          Bug.OUTBOX_CURSOR, "^(lost-effect|wrong-state)",
          Bug.PARALLEL_RELAYS, "^reordered-events",
          Bug.IGNORED_KEY, "^repeated-effect");

  @Test
  void finds_each_bug_and_passes_the_correct_service() {
    var failed = new ArrayList<Bug>();
    for (Bug bug : bugs()) {
      var seeds = Seeds.configured(bug == Bug.NONE ? 10 : 5).list();
      int expected = 0;
      for (long seed : seeds) {
        Run run =
            BookingIT.of(Trial.named("booking-" + bug).seed(seed).quiet(), bug)
                .allExperiments()
                .failFast()
                .run();
        expected += isExpected(run, bug) ? 1 : 0;
        var anomalies = run.verdict().counts().keySet();
        System.out.printf(
            "%s seed %d: %s %s %s%n", bug, seed, run.outcome(), anomalies, run.directory());
      }
      System.out.printf("%s: %d of %d as expected%n", bug, expected, seeds.size());
      if (expected < (bug == Bug.NONE ? 1 : 0.8) * seeds.size()) {
        failed.add(bug);
      }
    }
    assertEquals(List.of(), failed, "modes with too many misses");
  }

  private static List<Bug> bugs() {
    String names = System.getProperty("booking.bugs", "");
    return (names.isEmpty()
            ? Stream.of(Bug.values())
            : Stream.of(names.split(",")).map(Bug::valueOf))
        .toList();
  }

  static boolean isExpected(Run run, Bug bug) {
    return bug == Bug.NONE
        ? run.outcome() == Outcome.VALID
        : run.verdict().anomalies().stream()
            .map(anomaly -> anomaly.name() + ": " + anomaly.because())
            .anyMatch(Pattern.compile(SYMPTOMS.get(bug)).asPredicate());
  }
}

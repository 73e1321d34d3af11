package dev.ordeal.systems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.internal.thresholds.Thresholds;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Tests that outcomes, liveness and thresholds each have one owner. It reads sources, as constants
 * are inlined.
 */
abstract class VerdictRules {
  private static final Pattern DECIDING =
      Pattern.compile(
          "checkers/(internal/(facts|finalstate|judge|progress|rules|timeline)"
              + "|actions|detectors|elections|lock|routes|services|store)/.*");
  private static final Pattern NUMBER =
      Pattern.compile("static final (?:int|long|float|double|Duration) (\\w+) =");

  /**
   * Sentinels, and the constants that only limit a message, the memory or a search, or that
   * validate an argument.
   */
  private static final Pattern NO_THRESHOLD =
      Pattern.compile(
          ".*\\.(SHOWN\\w*|UNKNOWN\\w*|MOST_LISTED|WIDTH|BUDGET_STEPS)"
              + "|.*/(ObservedIds.MOST_ITEMS|FaultNotes.SHARE|FaultName.LENGTH_MAX"
              + "|RunEvidence.TYPES|RecordedFaults.FUNCTIONS_MAX"
              + "|PointTable.DELAY|ServiceCheckers.SHORTEST)");

  /** The main sources of the library, by names such as {@code checkers/Verdict}. */
  private static final Map<String, String> SOURCES =
      Library.SOURCES.stream()
          .collect(
              Collectors.toMap(
                  one -> one.name().replace("dev.ordeal.", "").replace('.', '/'),
                  Library.Source::text));

  /**
   * Other classes may compare an outcome. An exploration's report repeats that a run has failed.
   */
  @Test
  void only_the_judge_derives_an_outcome() {
    assertThat(containing("(?<![=!]= )Outcome\\.(VALID|INCONCLUSIVE|\\*)")).isEmpty();
    assertThat(containing("(?<![=!]= )Outcome\\.INVALID"))
        .containsExactly("nemesis/explore/Report");
    assertThat(containing("VerdictPolicy(\\.|::)outcome"))
        .filteredOn(name -> !name.contains("/internal/judge/"))
        .containsExactly("results/run/Outcome");
  }

  /** Outside the checkers, a verdict is created only for a timeout, for storage or for display. */
  @Test
  void no_caller_of_the_judge_replaces_a_verdict() {
    String creation = "new Verdict\\(|Verdict(\\.|::)(valid|of|compose|unknown)\\b";
    assertThat(containing(creation + "(?!\\(\\s*Gap.Cause.CHECK_GAVE_UP)"))
        .filteredOn(name -> !name.startsWith("checkers/"))
        .containsExactlyInAnyOrder(
            "results/run/Conclusion",
            "results/run/internal/ConclusionJson",
            "results/report/internal/IncompleteText",
            "results/report/internal/VerdictText",
            // Its repetition of a stalled run has no checker.
            "nemesis/explore/Runner");
  }

  @Test
  void trials_rechecks_files_and_explorations_call_the_judge() {
    assertThat(containing("Judge\\.verdict(OfFile)?\\(|new ExplorationJudge"))
        .contains(
            "harness/internal/run/judge/Checking",
            "results/internal/recheck/Recheck",
            "results/cli/CheckCommand",
            "checkers/Checkers",
            "nemesis/explore/Coverage");
  }

  @Test
  void one_class_creates_no_progress() {
    // Other classes may only compare a name with it.
    assertThat(containing("(?<!case |equals\\(|Set.of\\()\"no-progress\""))
        .containsExactly("checkers/internal/progress/Liveness");
  }

  @Test
  void no_rule_has_a_threshold_of_its_own() {
    var constants = new ArrayList<String>();
    SOURCES.forEach((name, source) -> {
      if (DECIDING.matcher(name).matches()) {
        NUMBER.matcher(source).results().forEach(one -> constants.add(name + "." + one.group(1)));
      }
    });

    assertThat(constants)
        .isNotEmpty()
        .filteredOn(NO_THRESHOLD.asMatchPredicate().negate())
        .as("constants that belong in Thresholds")
        .isEmpty();
  }

  @Test
  void each_threshold_is_read_and_states_its_reason_and_outcome() {
    String text =
        SOURCES.get("checkers/internal/thresholds/Thresholds").replaceAll("\\s+(\\* )?", " ");

    assertThat(Thresholds.class.getFields())
        .isNotEmpty()
        .extracting(Field::getName)
        .allSatisfy(name -> {
          assertThat(containing("Thresholds\\." + name + "\\b"))
              .as("readers of " + name)
              .isNotEmpty();
          assertThat(text)
              .containsPattern(
                  "\\. Can cause [^*]+\\*/ public static final (\\w+|List<\\w+>) " + name + " =");
        });
  }

  private static List<String> containing(String regex) {
    var isFound = Pattern.compile(regex).asPredicate();
    return SOURCES.keySet().stream().filter(name -> isFound.test(SOURCES.get(name))).toList();
  }
}

package dev.ordeal.checkers.internal.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Expectations;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Phase;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.judge.EvidenceOf;
import dev.ordeal.history.History;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/**
 * Tests the evidence gap that is reported when a function rarely succeeds between faults. The
 * histories have one node, which is killed every 5 s and serves nothing while it is down.
 */
class ExerciseTest {
  private static final Map<String, String> KINDS = Map.of("kill", "restart");
  private static final String OK = "ok write 1";
  private static final String ERROR = "info write 1 ! \"no responders\"";
  private static final String REJECTED = "fail write 1 ! taken";

  private final StringBuilder text = new StringBuilder();
  private int process;

  private void operation(int second, String f, String completion) {
    text.append("%ds p%d invoke %s\n".formatted(second, process, f));
    text.append("%ds p%d %s\n".formatted(second, process++, completion));
  }

  private void nemesis(int second, String f, String report) {
    text.append("%1$ds nemesis invoke %2$s\n%1$ds nemesis info %2$s ".formatted(second, f));
    text.append(report).append('\n');
  }

  /**
   * Builds a history in which {@code writes} gives the write completions after the n-th kill. Reads
   * succeed while the node is up.
   */
  private History run(int kills, IntFunction<List<String>> writes) {
    for (int round = 0; round <= kills; round++) {
      int start = 5 * round;
      writes.apply(round).forEach(end -> operation(start + 1, "write 1", end));
      operation(start + 2, "read", "ok read 1");
      if (round < kills) {
        nemesis(start + 3, "kill", "{nodes [n1], bit true}");
        operation(start + 4, "read", "fail read ! \"cannot connect\"");
        nemesis(start + 5, "restart", "");
      }
    }
    nemesis(5 * kills + 3, "heal", "");
    operation(5 * kills + 4, "read", "ok read 1");
    return History.parse(text.toString());
  }

  private static Evidence evidence(History history, Expectations expected) {
    var recovery = Duration.ofSeconds(10);
    return EvidenceOf.complete(Verdict.valid(), history, KINDS, expected, List.of("n1"), recovery)
        .evidence();
  }

  private List<String> gaps(int kills, IntFunction<List<String>> writes) {
    return evidence(run(kills, writes), Expectations.standard()).gaps();
  }

  @Test
  void writes_that_succeeded_only_before_the_first_fault_are_a_gap() {
    History history = run(12, round -> List.of(round == 0 ? OK : ERROR));

    List<Gap> findings = evidence(history, Expectations.standard()).causes();
    assertThat(findings)
        .extracting(Gap::code)
        .containsExactly("hardly-exercised:write", "no-success:write");
    assertThat(findings)
        .startsWith(
            new Gap(
                Gap.Cause.HARDLY_EXERCISED,
                "write",
                Phase.Part.AFTER,
                "The faults hardly tested write: it succeeded in only 1 of 13 intervals between"
                    + " faults (1 ok, the last at 1.000s); most frequent error (12 times): no"
                    + " responders."));
    assertThat(evidence(history, Expectations.standard().expectsNothingOf("write")).gaps())
        .isEmpty();
  }

  @Test
  void rejections_that_begin_with_the_faults_are_a_gap() {
    assertThat(gaps(3, round -> List.of(round == 0 ? OK : REJECTED))).hasSize(1);
  }

  @Test
  void a_single_node_that_serves_between_its_faults_has_no_gap() {
    assertThat(gaps(12, round -> List.of(OK))).isEmpty();
  }

  @Test
  void a_system_that_recovers_after_every_third_fault_has_no_gap() {
    assertThat(gaps(9, round -> List.of(round % 3 == 0 ? OK : ERROR))).isEmpty();
  }

  @Test
  void five_exercised_faults_suffice_in_a_long_run() {
    assertThat(gaps(60, round -> List.of(round % 15 == 0 ? OK : ERROR))).isEmpty();
  }

  @Test
  void a_short_trial_has_no_gap() {
    assertThat(gaps(2, round -> List.of(round == 0 ? OK : ERROR))).isEmpty();
  }

  @Test
  void a_function_that_is_usually_rejected_has_no_gap() {
    assertThat(gaps(12, round -> List.of(round == 0 ? OK : REJECTED, REJECTED))).isEmpty();
  }

  @Test
  void a_function_that_only_sets_up_has_no_gap() {
    assertThat(gaps(12, round -> round == 0 ? List.of(OK, OK, OK) : List.of())).isEmpty();
  }
}

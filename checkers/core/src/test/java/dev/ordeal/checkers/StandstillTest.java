package dev.ordeal.checkers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Evidence.FaultTally;
import dev.ordeal.checkers.Evidence.Span;
import dev.ordeal.checkers.internal.judge.EvidenceOf;
import dev.ordeal.history.History;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests the notes and evidence gaps that are reported when no operation succeeds during or after a
 * fault.
 */
class StandstillTest {
  private static final String FAULT_FREE = "1s p0 invoke read\n1.01s p0 ok read 1\n";
  private static final String KILL = "2s nemesis invoke kill\n2.1s nemesis info kill bit true\n";
  private static final String REFUSED = "3s p0 invoke read\n3.01s p0 fail read ! refused\n";
  private static final String RESTART = "4s nemesis invoke restart\n4.1s nemesis info restart\n";
  private static final String SERVED = "5s p0 invoke read\n5.01s p0 ok read 1\n";

  private static Evidence planned(String... parts) {
    return EvidenceOf.history(
        History.parse(String.join("", parts)), Map.of("kill", "restart"), Expectations.standard());
  }

  private static Evidence recorded(String... parts) {
    return EvidenceOf.recorded(History.parse(String.join("", parts)));
  }

  private static String later(String part) {
    return part.replaceAll("(?m)^(\\d)", "1$1");
  }

  @Test
  void a_system_that_stalls_under_a_fault_and_then_recovers_is_noted() {
    var note =
        "No operation succeeded during the kill fault (2.000s to 4.100s): 1 was attempted; error:"
            + " refused.";
    assertThat(planned(FAULT_FREE, KILL, REFUSED, RESTART, SERVED).notes()).containsExactly(note);
    assertThat(planned(FAULT_FREE, KILL, REFUSED, RESTART, SERVED).causes())
        .noneMatch(gap -> gap.cause() == Gap.Cause.NOTHING_AFTER_FAULT);
    assertThat(recorded(FAULT_FREE, KILL, REFUSED, RESTART, SERVED).notes()).containsExactly(note);
    assertThat(recorded(FAULT_FREE, KILL, REFUSED, RESTART, SERVED).gaps()).isEmpty();
  }

  @Test
  void a_stall_without_a_later_success_is_a_gap() {
    var gap =
        "No operation succeeded after kill (2.000s to 4.100s), so the run does not show that the"
            + " system tolerates this fault; error: refused.";
    var refusedAgain = "5s p0 invoke read\n5.01s p0 fail read ! refused\n";
    assertThat(planned(FAULT_FREE, KILL, REFUSED, RESTART, refusedAgain).gaps())
        .containsExactly(gap);
    assertThat(recorded(FAULT_FREE, KILL, REFUSED, RESTART, refusedAgain).gaps())
        .containsExactly(gap);
    assertThat(recorded(FAULT_FREE, KILL, REFUSED).gaps())
        .containsExactly(
            "No operation succeeded after kill (2.000s, never healed), so the run does not show"
                + " that the system tolerates this fault; error: refused.");
  }

  @Test
  void a_request_that_is_pending_throughout_a_fault_counts_as_unsuccessful() {
    var waiting = "3s p0 invoke read\n";
    var completed = "5s p0 ok read 1\n";
    assertThat(recorded(FAULT_FREE, KILL, waiting, RESTART, completed).notes())
        .containsExactly(
            "No operation succeeded during the kill fault (2.000s to 4.100s): 1 was attempted.");
  }

  @Test
  void a_fault_shorter_than_a_successful_operation_is_not_a_stall() {
    var slow = "1s p0 invoke read\n1.9s p0 ok read 1\n";
    var brief = RESTART.replace("4s", "2.3s").replace("4.1s", "2.4s");
    var refused = "2.15s p0 invoke read\n2.16s p0 fail read ! refused\n";
    assertThat(recorded(slow, KILL, refused, brief, SERVED).notes()).isEmpty();
  }

  @Test
  void an_unconfirmed_fault_is_a_gap_in_a_file_as_in_a_trial() {
    var idle = KILL.replace("bit true", "{bit false, probe \"n1 answered\"}");
    var gap = "The fault kill was never confirmed to take effect: n1 answered.";
    assertThat(planned(FAULT_FREE, idle, RESTART, SERVED).gaps()).containsExactly(gap);
    assertThat(recorded(FAULT_FREE, idle, RESTART, SERVED).gaps()).containsExactly(gap);
  }

  @Test
  void a_history_that_ends_during_one_fault_is_still_evidence_for_the_others() {
    var evidence =
        recorded(
            FAULT_FREE,
            KILL,
            REFUSED,
            RESTART,
            SERVED,
            later(FAULT_FREE),
            later(KILL),
            later(REFUSED));
    assertThat(evidence.gaps()).isEmpty();
    assertThat(evidence.notes())
        .containsExactly(
            "No operation succeeded during 2 of 2 kill faults. During the first of these (2.000s to"
                + " 4.100s), 1 was attempted; error: refused.");
  }

  @Test
  void a_system_that_never_comes_back_from_the_last_fault_is_a_gap() {
    var refusedAgain = "15s p0 invoke read\n15.01s p0 fail read ! refused\n";
    assertThat(
            recorded(
                    FAULT_FREE,
                    KILL,
                    REFUSED,
                    RESTART,
                    SERVED,
                    later(KILL),
                    later(RESTART),
                    refusedAgain)
                .gaps())
        .containsExactly(
            "No operation succeeded after the last kill (12.000s to 14.100s), so the system never"
                + " recovered.");
  }

  @Test
  void a_fault_without_requests_is_no_evidence() {
    var kill = KILL.replace(" bit true", " n1");
    assertThat(recorded(FAULT_FREE, kill, RESTART).gaps())
        .containsExactly(
            "No operation was invoked after kill (2.000s to 4.100s), so the run does not show that"
                + " the system tolerates this fault.");
    assertThat(recorded(FAULT_FREE, kill, RESTART, SERVED).gaps()).isEmpty();
    assertThat(recorded(FAULT_FREE, kill, RESTART, SERVED).notes())
        .containsExactly("No client operation was in flight during kill (2.000s to 4.100s).");
  }

  @Test
  void failures_of_a_function_that_need_not_succeed_are_ignored() {
    var exempt = Expectations.standard().expectsNothingOf("steal");
    var steals = REFUSED.replace("read", "steal");
    var history = History.parse(FAULT_FREE + KILL + steals + RESTART + SERVED);
    assertThat(EvidenceOf.history(history, Map.of("kill", "restart"), exempt).notes()).isEmpty();
  }

  @Test
  void an_unprobed_fault_is_listed_with_its_time() {
    var unprobed = KILL.replace(" bit true", " n1");
    var span = new Span(Duration.ofSeconds(2), Optional.of(Duration.ofMillis(4_100)));
    assertThat(recorded(FAULT_FREE, unprobed, REFUSED, RESTART, SERVED).faults())
        .isEqualTo(Map.of("kill", new FaultTally(1, 0, 1, 1, List.of(span))));
    assertThat(recorded(FAULT_FREE, KILL, REFUSED, RESTART, SERVED).faults())
        .isEqualTo(Map.of("kill", new FaultTally(1, 1, 1, 1, List.of())));
  }

  @Test
  void a_history_without_faults_has_no_gap_but_notes_functions_that_never_succeeded() {
    var never = "2s p0 invoke cas\n3s p0 fail cas ! no-leader\n";
    assertThat(recorded(FAULT_FREE, never).gaps()).isEmpty();
    assertThat(recorded(FAULT_FREE, never).notes())
        .containsExactly("The function cas never succeeded (1 attempted); error: no-leader.");
    assertThat(recorded(never).gaps()).isEmpty();
    assertThat(recorded("").gaps()).containsExactly("The history contains no client operations.");
  }

  @Test
  void nemesis_ops_that_start_no_fault_are_still_reported() {
    var stop = "2s nemesis invoke stop\n3s nemesis info stop\n";
    assertThat(recorded(FAULT_FREE, stop).notes())
        .containsExactly("The nemesis injected no recognised fault; its operations were: stop.");
  }
}

package dev.ordeal.checkers;

import static dev.ordeal.checkers.Phase.AFTER;
import static dev.ordeal.checkers.Phase.BEFORE;
import static dev.ordeal.checkers.Phase.DURING;
import static dev.ordeal.checkers.Phase.END;
import static dev.ordeal.checkers.Phase.during;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.internal.judge.EvidenceOf;
import dev.ordeal.history.History;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests {@link Expectations}: which functions must succeed in which phase of a trial, and which
 * evidence gap is reported if they do not.
 */
class ExpectationsTest {
  private static final Map<String, String> KINDS = Map.of("cut", "join");
  private static final Expectations STANDARD = Expectations.standard();

  private static final String BEFORE_IT = "1s p0 invoke read\n1.1s p0 ok read\n";
  private static final String CUT = "2s nemesis invoke cut\n2.1s nemesis info cut bit true\n";
  private static final String DURING_IT = "3s p0 invoke read\n3.1s p0 ok read\n";
  private static final String REFUSED = "3.5s p0 invoke read\n3.6s p0 fail read ! timeout\n";
  private static final String JOIN = "4s nemesis invoke join\n4.1s nemesis info join\n";
  private static final String AFTER_IT = "5s p0 invoke read\n5.1s p0 ok read\n";
  private static final String HEAL = "6s nemesis invoke heal\n6.1s nemesis info heal\n";
  private static final String IN_THE_END = "7s p0 invoke read\n7.1s p0 ok read\n";

  private static List<String> gaps(Expectations expected, String... parts) {
    return EvidenceOf.history(History.parse(String.join("", parts)), KINDS, expected).gaps();
  }

  @Test
  void a_trial_that_succeeds_in_every_phase_has_no_gap() {
    var all = STANDARD.expects("read", BEFORE, DURING, during("cut"), AFTER, END);
    assertThat(gaps(all, BEFORE_IT, CUT, DURING_IT, JOIN, AFTER_IT, HEAL, IN_THE_END)).isEmpty();
  }

  @Test
  void by_default_a_system_may_be_unavailable_during_a_fault() {
    assertThat(gaps(STANDARD, BEFORE_IT, CUT, REFUSED, JOIN, HEAL, IN_THE_END)).isEmpty();
  }

  @Test
  void availability_during_faults_can_be_required() {
    var available = STANDARD.expects("read", DURING);
    assertThat(gaps(available, BEFORE_IT, CUT, REFUSED, JOIN, HEAL, IN_THE_END))
        .containsExactly(
            "No read operation succeeded during a fault (1 attempted); error: timeout.");
    assertThat(gaps(available, BEFORE_IT, CUT, JOIN, HEAL, IN_THE_END))
        .contains("No read operation began and ended during a fault.");
    assertThat(gaps(STANDARD.expects("read", during("kill")), BEFORE_IT, CUT, DURING_IT, JOIN))
        .as("a cut is no kill")
        .containsExactly("No read operation began and ended during kill.");
  }

  @Test
  void an_operation_that_completes_after_a_fault_is_no_success_during_it() {
    var slow = "3s p0 invoke read\n" + JOIN + "4.2s p0 ok read\n";
    assertThat(gaps(STANDARD.expects("read", DURING), CUT, slow))
        .containsExactly("No read operation began and ended during a fault.");
  }

  @Test
  void success_during_an_unconfirmed_fault_is_no_evidence() {
    var unsuccessful = CUT.replace("bit true", "{bit false, probe \"n2 answered\"}");
    assertThat(gaps(STANDARD.expects("read", DURING), unsuccessful, DURING_IT, JOIN, AFTER_IT))
        .containsExactly(
            "No read operation began and ended during a fault.",
            "The fault cut was never confirmed to take effect: n2 answered.");
  }

  @Test
  void success_can_be_required_in_each_phase_separately() {
    assertThat(gaps(STANDARD.expects("read", BEFORE), CUT, DURING_IT, JOIN))
        .containsExactly("No read operation was invoked before the first fault.");
    assertThat(gaps(STANDARD.expects("read", AFTER), BEFORE_IT, CUT, DURING_IT))
        .containsExactly("No read operation was invoked after a fault was healed.");
  }

  @Test
  void a_function_invoked_in_the_final_phase_must_succeed_there() {
    var refused = REFUSED.replace("3.", "7.");
    assertThat(gaps(STANDARD, BEFORE_IT, CUT, DURING_IT, HEAL, refused))
        .containsExactly(
            "No read operation succeeded after the final heal (1 attempted); error: timeout.");
    assertThat(gaps(STANDARD.expectsNothingOf("read"), BEFORE_IT, CUT, DURING_IT, HEAL, refused))
        .isEmpty();
  }

  @Test
  void a_run_with_faults_needs_an_operation_in_the_final_phase() {
    assertThat(gaps(STANDARD, BEFORE_IT, CUT, DURING_IT, JOIN, AFTER_IT, HEAL))
        .containsExactly("No operation was invoked after the final heal.");
    var faultFree = EvidenceOf.history(History.parse(BEFORE_IT + HEAL), Map.of());
    assertThat(faultFree.gaps()).as("without faults there is nothing to come back from").isEmpty();
  }

  @Test
  void a_declared_function_that_was_never_invoked_is_a_gap() {
    assertThat(gaps(STANDARD.expects("write", DURING), CUT, DURING_IT, JOIN, AFTER_IT))
        .containsExactly("No write operation was invoked in the whole run.");
  }

  @Test
  void a_failed_injection_is_reported_with_its_cause() {
    var unsuccessful = "2s nemesis invoke cut\n2.1s nemesis info cut failed \"nobody leads\"\n";
    assertThat(gaps(STANDARD, BEFORE_IT, unsuccessful))
        .containsExactly(
            "The fault cut was planned but never applied; the only attempt failed: nobody leads.");
  }

  @Test
  void a_phase_is_parsed_from_its_name() {
    for (Phase phase : List.of(Phase.ANYTIME, BEFORE, DURING, during("kill all"), AFTER, END)) {
      assertThat(Phase.of(phase.word())).isEqualTo(phase);
    }
    assertThatThrownBy(() -> Phase.of("sometimes")).hasMessageContaining("sometimes");
    assertThatThrownBy(() -> Phase.of("end kill")).hasMessageContaining("DURING");
  }
}

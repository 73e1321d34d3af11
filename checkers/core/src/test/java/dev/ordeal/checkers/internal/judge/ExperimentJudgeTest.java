package dev.ordeal.checkers.internal.judge;

import static dev.ordeal.checkers.internal.experiments.ExperimentLog.BASELINE;
import static dev.ordeal.checkers.internal.experiments.ExperimentLog.SEQUENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.checkers.Gap.Cause;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.experiments.Acceptance;
import dev.ordeal.checkers.internal.experiments.ExperimentLog;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Attempt;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Ending;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Entry;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Session;
import dev.ordeal.checkers.internal.experiments.ExperimentRow;
import dev.ordeal.checkers.internal.experiments.Goals;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.checkers.internal.names.NamePattern;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The list has the experiments a and b. Each attempt of a session spans ten positions. */
class ExperimentJudgeTest {
  private final List<Session> sessions = new ArrayList<>();
  private final Map<Integer, Verdict> verdicts = new HashMap<>();
  private final List<Acceptance> acceptances = new ArrayList<>();

  private void session(Verdict verdict, String... experiments) {
    var attempts = new ArrayList<Attempt>();
    for (int i = 0; i <= experiments.length; i++) {
      Ending ending =
          i == experiments.length && !verdict.anomalies().isEmpty()
              ? Ending.UNFINISHED
              : Ending.CHECKED;
      attempts.add(
          new Attempt(
              i == 0 ? BASELINE : experiments[i - 1],
              10 * i,
              Duration.ZERO,
              Duration.ZERO,
              ending,
              "",
              List.of(),
              Goals.NONE));
    }
    sessions.add(new Session(sessions.size() + 1, attempts, ""));
    verdicts.put(sessions.size(), verdict);
  }

  private static Verdict found(int action, int observation, String... symptoms) {
    return Verdict.of(
        Stream.of(symptoms)
            .map(Symptom::parse)
            .map(one ->
                Anomaly.of(
                    one.anomaly(),
                    "",
                    new Op(action, 0, 0, Op.Type.OK, "order", 1L, null),
                    new Op(
                        observation,
                        0,
                        0,
                        Op.Type.OK,
                        "observe:" + one.observer(),
                        List.of(),
                        null)))
            .toList());
  }

  private void accept(String experiment, String symptom) {
    acceptances.add(new Acceptance(new NamePattern(experiment), Symptom.parse(symptom), "known"));
  }

  private ExperimentJudge judge() {
    var entries =
        Stream.of(BASELINE, "a", "b")
            .map(name -> new Entry(name, "link " + name, "", Optional.empty()));
    return new ExperimentJudge(
        new ExperimentLog(
            entries.toList(), sessions, acceptances, List.of(), Optional.empty(), "", Map.of()),
        verdicts);
  }

  private List<String> names(Status status) {
    return judge().rows().stream()
        .filter(row -> row.status() == status)
        .map(ExperimentRow::name)
        .toList();
  }

  private Validity outcome() {
    return VerdictPolicy.outcome(judge().verdict());
  }

  @Test
  void an_experiment_whose_faults_affected_no_operation_has_not_run() {
    var pointless = Obligation.open(Obligation.Kind.FAULT, "a").notApplicable("no effect");
    session(Verdict.valid().withEvidence(Evidence.of(List.of(pointless))), "a", "b");

    assertThat(names(Status.NOT_RUN)).containsExactly("a");
    assertThat(outcome()).isEqualTo(Validity.VALID);
  }

  @Test
  void an_anomaly_whose_control_fails_too_is_neither_a_failure_nor_a_pass() {
    session(Verdict.valid(), "a", "b");
    session(found(11, 15, "lost-effect"), "b");
    Session doubtful = sessions.remove(1);
    sessions.add(new Session(2, doubtful.attempts(), "", Optional.of("controls/1")));

    assertThat(outcome()).isEqualTo(Validity.UNKNOWN);
    assertThat(names(Status.INCONCLUSIVE)).containsExactly("b");
    assertThat(judge().rows().get(2).detail()).contains("lost-effect", "controls/1");
  }

  /** Adds a session in which a was the guest of b. */
  private void shared(Verdict verdict) {
    session(verdict, "b");
    Session alone = sessions.remove(sessions.size() - 1);
    Attempt host = alone.attempts().get(1);
    var guest =
        new Attempt(
            "a",
            host.position(),
            host.start(),
            host.duration(),
            host.ending(),
            "",
            List.of(),
            Goals.NONE);
    sessions.add(new Session(alone.number(), List.of(alone.attempts().get(0), guest, host), ""));
  }

  @Test
  void experiments_that_shared_a_fault_pass_together() {
    shared(Verdict.valid());

    assertThat(names(Status.PASSED)).contains("a", "b");
  }

  @Test
  void after_a_shared_fault_only_the_experiment_that_fails_alone_is_blamed() {
    shared(found(11, 15, "repeated-effect"));
    assertThat(judge().unresolved()).containsExactly("b", "a");
    assertThat(judge().blames()).allMatch(Blame::awaitsSeparation);

    session(Verdict.valid(), "b");
    session(found(11, 15, "repeated-effect"), "a");

    assertThat(names(Status.FAILED)).containsExactly("a");
    assertThat(names(Status.PASSED)).contains("b");
    assertThat(judge().blames()).noneMatch(Blame::awaitsSeparation);
  }

  @Test
  void one_session_separates_the_experiments_of_a_shared_check() {
    shared(found(11, 15, "repeated-effect"));
    session(found(21, 25, "repeated-effect"), "b", "a");

    assertThat(names(Status.FAILED)).containsExactly("a");
    assertThat(names(Status.PASSED)).contains("b");
    assertThat(judge().unresolved()).isEmpty();
  }

  @Test
  void a_stall_in_the_separating_session_still_needs_its_experiment_alone() {
    shared(found(11, 15, "stalled-effect"));
    session(found(21, 25, "stalled-effect"), "b", "a");
    assertThat(judge().unresolved()).containsExactly("a");
    assertThat(judge().blames()).anyMatch(Blame::awaitsSeparation);

    session(found(11, 15, "stalled-effect"), "a");

    assertThat(names(Status.FAILED)).containsExactly("a");
  }

  @Test
  void an_experiment_that_was_not_separated_from_the_failed_one_has_not_passed() {
    shared(found(11, 15, "repeated-effect"));
    session(found(11, 15, "repeated-effect"), "b");

    assertThat(names(Status.FAILED)).containsExactly("b");
    assertThat(names(Status.NOT_RUN)).containsExactly("a");
    assertThat(judge().unresolved()).containsExactly("a");
  }

  @Test
  void a_shared_failure_that_the_separating_session_lacks_still_fails_the_run() {
    shared(found(11, 15, "repeated-effect"));
    session(Verdict.valid(), "b", "a");

    assertThat(names(Status.FAILED)).containsExactly(ExperimentLog.SEQUENCE);
    assertThat(judge().unresolved()).isEmpty();
  }

  @Test
  void a_shared_fault_that_none_repeats_alone_still_fails_the_run() {
    shared(found(11, 15, "repeated-effect"));
    session(Verdict.valid(), "b");
    session(Verdict.valid(), "a");

    assertThat(outcome()).isEqualTo(Validity.INVALID);
    assertThat(names(Status.FAILED)).containsExactly(ExperimentLog.SEQUENCE);
    assertThat(judge().blames().get(0).detail())
        .contains("ran together", "none causes it separately");
  }

  @Test
  void lost_data_precedes_a_hang_of_an_earlier_session() {
    session(found(11, 15, "hung-call"), "a");
    session(found(11, 15, "partial-effect"), "b");

    assertThat(judge().verdict().anomalies())
        .map(Anomaly::name)
        .containsExactly("partial-effect", "hung-call");
  }

  @Test
  void a_witness_within_one_experiment_blames_it_at_once() {
    session(found(21, 25, "lost-effect"), "a", "b");

    assertThat(names(Status.FAILED)).containsExactly("b");
    assertThat(judge().unresolved()).isEmpty();
  }

  @Test
  void a_late_duplicate_is_blamed_on_the_experiment_of_its_action() {
    session(found(11, 25, "repeated-effect"), "a", "b");
    assertThat(judge().unresolved()).containsExactly("b");
    assertThat(names(Status.FAILED)).doesNotContain("b");

    session(Verdict.valid(), "b");
    assertThat(names(Status.FAILED)).containsExactly("a");
    assertThat(names(Status.PASSED)).contains("b");
    assertThat(judge().rows().get(1).detail()).contains("quietPeriod");
    assertThat(judge().rows().get(1).command()).isEqualTo(judge().log().command());
  }

  @Test
  void a_loss_of_older_data_is_blamed_on_the_experiment_that_repeats_it() {
    session(found(11, 25, "lost-effect"), "a", "b");
    session(found(1, 15, "lost-effect"), "b");

    assertThat(names(Status.FAILED)).containsExactly("b");
  }

  @Test
  void a_loss_that_no_experiment_repeats_names_the_range_of_its_suspects() {
    var write = new Op(11, 0, 0, Op.Type.OK, "write", 1L, null);
    var read = new Op(25, 0, 0, Op.Type.OK, "read", null, null);
    session(Verdict.of(List.of(Anomaly.of("lost-write", "", write, read))), "a", "b");
    session(Verdict.valid(), "b");
    session(Verdict.valid(), "a");

    assertThat(names(Status.FAILED)).containsExactly(SEQUENCE);
    assertThat(judge().blames().get(0).detail())
        .contains("between \"a\" and \"b\" (experiments 1 to 2 of session 1); none causes it");
  }

  @Test
  void a_stall_that_no_experiment_repeats_still_fails_the_run() {
    session(found(21, 25, "stalled-effect"), "a", "b");
    session(Verdict.valid(), "b");

    assertThat(names(Status.FAILED)).containsExactly(SEQUENCE);
    assertThat(outcome()).isEqualTo(Validity.INVALID);
  }

  @Test
  void an_anomaly_of_the_baseline_is_blamed_on_no_fault() {
    session(found(1, 5, "repeated-effect"));
    session(found(11, 15, "repeated-effect"), "a");
    session(found(11, 15, "repeated-effect", "lost-effect"), "b");

    assertThat(names(Status.FAILED)).containsExactly(BASELINE, "b");
    assertThat(names(Status.INCONCLUSIVE)).containsExactly("a");
  }

  @Test
  void a_loss_that_only_the_baseline_accepts_is_not_hidden_by_another_anomaly() {
    accept(BASELINE, "lost-effect");
    accept("a", "repeated-effect");
    session(found(1, 5, "lost-effect"));
    session(found(11, 15, "repeated-effect", "lost-effect"), "a");
    session(Verdict.valid(), "b");

    assertThat(names(Status.INCONCLUSIVE)).containsExactly("a");
    assertThat(outcome()).isNotEqualTo(Validity.VALID);
  }

  @Test
  void experiments_that_pass_their_checks_beside_a_known_anomaly_pass() {
    session(found(1, 5, "repeated-effect in users"));
    session(Verdict.valid(), "a", "b");
    verdicts.put(2, found(21, 25, "repeated-effect in users"));
    assertThat(judge().baselineSymptoms()).containsExactly("repeated-effect in users");
    assertThat(judge().mayPassBaseline()).isTrue();
    assertThat(names(Status.PASSED)).containsExactly("a", "b");
    assertThat(outcome()).isEqualTo(Validity.INVALID);

    accept(BASELINE, "repeated-effect");
    assertThat(outcome()).isEqualTo(Validity.VALID);

    session(found(1, 5, "repeated-effect in users"));
    assertThat(judge().mayPassBaseline()).isFalse();
  }

  @Test
  void an_acceptance_covers_only_its_experiment_and_symptom() {
    accept("a", "lost-effect in mails");
    accept("b", "stalled-effect");
    session(found(11, 15, "lost-effect in mails"), "a");
    session(Verdict.valid(), "b");
    assertThat(outcome()).isEqualTo(Validity.VALID);
    assertThat(acceptances)
        .map(judge()::use)
        .containsExactly(ExperimentJudge.Use.OCCURRED, ExperimentJudge.Use.NO_LONGER_OCCURS);

    session(found(11, 15, "lost-effect in mails", "lost-effect in charges"), "a");
    session(found(11, 15, "stalled-effect", "lost-effect in mails"), "b");
    assertThat(names(Status.FAILED)).containsExactly("a", "b");
    assertThat(judge().verdict().counts()).containsOnlyKeys("lost-effect");
  }

  @Test
  void an_accepted_stall_with_unchecked_data_is_inconclusive() {
    accept("*", "stalled-effect");
    session(Verdict.valid(), "a");
    session(
        found(11, 15, "stalled-effect")
            .withEvidence(Evidence.missing(Cause.STILL_RECOVERING, "", "Stuck.")),
        "b");

    assertThat(names(Status.INCONCLUSIVE)).containsExactly("b");
    assertThat(outcome()).isEqualTo(Validity.UNKNOWN);
  }

  @Test
  void a_list_is_valid_only_if_each_experiment_and_session_has_ended() {
    session(Verdict.valid(), "a");
    assertThat(outcome()).isEqualTo(Validity.UNKNOWN);

    session(Verdict.valid(), "b");
    assertThat(outcome()).isEqualTo(Validity.VALID);

    verdicts.remove(2);
    assertThat(outcome()).isEqualTo(Validity.UNKNOWN);
    assertThat(names(Status.PASSED)).contains("b");
  }

  @Test
  void another_session_can_exercise_a_check_but_cannot_refute_a_bypass() {
    session(Verdict.unknown(Cause.NOTHING_TO_CHECK, "repeats", "None."), "a");
    session(Verdict.valid(), "b");
    assertThat(outcome()).isEqualTo(Validity.VALID);

    session(
        Verdict.valid().withEvidence(Evidence.missing(Cause.LINK_BYPASSED, "link b", "Direct.")),
        "b");
    assertThat(outcome()).isEqualTo(Validity.UNKNOWN);
    assertThat(names(Status.INCONCLUSIVE)).containsExactly("b");
  }

  @Test
  void connections_that_hang_after_a_failure_leave_earlier_experiments_passed() {
    var hung = Evidence.missing(Cause.CONNECTIONS_HUNG, "link a", "It still waits.");
    session(found(21, 25, "lost-effect").withEvidence(hung), "a", "b");

    assertThat(names(Status.PASSED)).contains("a");
    assertThat(names(Status.FAILED)).containsExactly("b");
  }

  private static Verdict lostAtFinalRead(int write, int read) {
    return Verdict.of(
        List.of(
            Anomaly.of(
                "lost-write",
                "",
                new Op(write, 0, 0, Op.Type.OK, "add", 1L, null),
                new Op(read, 0, 0, Op.Type.OK, "read", List.of(), null))));
  }

  @Test
  void a_loss_that_only_the_final_read_shows_leaves_no_experiment_passed_or_accepted() {
    accept("b", "lost-write");
    session(lostAtFinalRead(11, 25), "a", "b");
    assertThat(outcome()).isEqualTo(Validity.INVALID);
    assertThat(names(Status.PASSED)).containsExactly(BASELINE);

    session(lostAtFinalRead(11, 15), "a");
    assertThat(names(Status.FAILED)).containsExactly("a");
    assertThat(judge().unresolved()).containsExactly("b");
  }

  @Test
  void an_accepted_loss_does_not_hide_a_node_that_stays_down() {
    accept("b", "lost-write");
    session(Verdict.valid(), "a");
    session(
        lostAtFinalRead(11, 15)
            .withEvidence(Evidence.missing(Cause.NODE_NOT_RECOVERED, "app-2", "Errors.")),
        "b");

    assertThat(outcome()).isEqualTo(Validity.UNKNOWN);
  }

  @Test
  void a_session_without_faults_on_a_link_does_not_show_that_it_is_used() {
    var unproven = Evidence.missing(Cause.LINK_UNMEASURED, "clients", "Only health checks.");
    session(Verdict.valid().withEvidence(unproven), "a");
    session(Verdict.valid(), "b");

    assertThat(outcome()).isEqualTo(Validity.UNKNOWN);
  }

  @Test
  void a_session_that_never_invoked_a_function_does_not_show_that_it_works() {
    session(
        Verdict.valid().withEvidence(Evidence.missing(Cause.NO_SUCCESS, "refund", "Never.")), "a");
    session(Verdict.valid(), "b");

    assertThat(outcome()).isEqualTo(Validity.UNKNOWN);
  }
}

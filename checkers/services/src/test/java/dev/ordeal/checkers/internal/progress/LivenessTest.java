package dev.ordeal.checkers.internal.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.facts.Requests;
import dev.ordeal.checkers.internal.progress.Liveness.Legal;
import dev.ordeal.checkers.internal.progress.Liveness.Unserved;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.checkers.lock.LockCheckers;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the one decision about unserved requests, with a recovery time of 10 s. */
class LivenessTest {
  private static final long SECOND = 1_000_000_000L;
  private static final Op ACQUIRE = Op.invoke("acquire");
  private static final String SERVED =
      "0s p0 invoke acquire\n0s p0 ok acquire\n0s p0 invoke release\n0s p0 ok release\n";
  private static final String HEAL =
      "0s nemesis invoke heal clients [n1 n2] recovery-ms 10000\n0s nemesis info heal";

  /** One request per second by a process, each of which fails. */
  private record Failures(int process, FailureCause cause, int from, int to) {}

  @ParameterizedTest
  @CsvSource({
    "NO_RESPONSE, 10, no-progress, no-progress, no-progress",
    "NOT_SENT, 10, no-progress, no-progress, no-progress",
    "ERROR, 10, no-progress, no-progress, node-not-recovered",
    "REJECTED, 10, no-progress, node-not-recovered, node-not-recovered",
    "NO_RESPONSE, 7, node-not-recovered, node-not-recovered, node-not-recovered"
  })
  void only_illegal_failures_up_to_the_deadline_are_a_violation(
      FailureCause cause, int until, String ifNothing, String ifRejections, String ifErrors) {
    History history = history(SERVED, new Failures(0, cause, 0, until));

    assertThat(decide(history, Legal.NOTHING, false)).containsExactly(ifNothing);
    assertThat(decide(history, Legal.REJECTIONS, false)).containsExactly(ifRejections);
    assertThat(decide(history, Legal.ERRORS_AND_REJECTIONS, false)).containsExactly(ifErrors);
  }

  @ParameterizedTest
  @EnumSource
  void a_phase_that_the_cap_cut_short_shows_no_violation(Legal legal) {
    History history = history(SERVED, new Failures(0, FailureCause.NO_RESPONSE, 0, 10));

    assertThat(decide(history, legal, true)).containsExactly("node-not-recovered");
  }

  @ParameterizedTest
  @EnumSource
  void a_system_that_was_never_reached_shows_no_violation(Legal legal) {
    History history = history("", new Failures(0, FailureCause.NOT_SENT, 0, 10));

    assertThat(decide(history, legal, false)).containsExactly("node-not-reached");
  }

  @ParameterizedTest
  @EnumSource
  void the_silence_of_a_system_that_never_worked_shows_no_violation(Legal legal) {
    String rejected = SERVED.replace(" ok ", " fail ");
    History history = history(rejected, new Failures(0, FailureCause.NO_RESPONSE, 0, 10));

    assertThat(decide(history, legal, false)).containsExactly("node-not-recovered");
  }

  @ParameterizedTest
  @CsvSource({"2, INVALID", "1, UNKNOWN"})
  void the_clients_of_one_node_cover_the_recovery_time_together(
      int second, Verdict.Validity expected) {
    History history =
        history(
            SERVED,
            new Failures(0, FailureCause.ERROR, 0, 6),
            new Failures(second, FailureCause.ERROR, 7, 10));

    assertThat(LockCheckers.exclusiveLeased().check(history).validity()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"10, INVALID", "1, UNKNOWN"})
  void only_lasting_errors_are_a_violation_while_a_lock_may_be_orphaned(
      int until, Verdict.Validity expected) {
    History history =
        history(
            SERVED + "0s p2 invoke acquire\n0s p2 info acquire ! timeout\n",
            new Failures(0, FailureCause.REJECTED, 0, 10),
            new Failures(1, FailureCause.ERROR, 0, until));

    assertThat(LockCheckers.exclusive().check(history).validity()).isEqualTo(expected);
  }

  private static History history(String beforeHeal, Failures... all) {
    var history = History.builder();
    History.parse(beforeHeal + HEAL).forEach(history::add);
    for (int second = 0; second <= 10; second++) {
      for (Failures some : all) {
        if (some.from <= second && second <= some.to) {
          Op request = ACQUIRE.withProcess(some.process).withTime(second * SECOND);
          history.add(request).add(request.fail(some.cause, "failed"));
        }
      }
    }
    return history.build();
  }

  private static List<String> decide(History history, Legal legal, boolean isCutShort) {
    var window = FinalWindow.in(history).map(one -> one.until(one.deadline(), isCutShort));
    int heal = window.orElseThrow().heal();
    Requests all = Requests.in(history);
    var codes = new ArrayList<String>();
    new Liveness(all, legal, heal, window)
        .decide(
            new Unserved("", "nothing succeeded", all.after(heal)),
            anomaly -> codes.add(anomaly.name()),
            gap -> codes.add(gap.code()));
    return codes;
  }
}

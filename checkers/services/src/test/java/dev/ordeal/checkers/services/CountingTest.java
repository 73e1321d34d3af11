package dev.ordeal.checkers.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CountingTest {
  private final Checker exact = ServiceCheckers.exactCounter();

  private static Anomaly only(Verdict verdict) {
    assertThat(verdict.anomalies()).as(verdict.reason()).hasSize(1);
    return verdict.anomalies().get(0);
  }

  private static History counted(String... reads) {
    return History.parse(
        """
        p1 invoke increment
        p1 ok     increment
        p2 invoke increment
        p2 ok     increment
        """
            + String.join("\n", reads));
  }

  @Test
  void increments_that_are_each_applied_once_are_valid() {
    var verdict = exact.check(counted("p1 invoke read", "p1 ok read 2"));
    assertThat(verdict.validity()).isEqualTo(Validity.VALID);
  }

  @Test
  void an_increment_missing_from_the_final_read_is_lost() {
    var anomaly = only(exact.check(counted("p1 invoke read", "p1 ok read 1")));
    assertThat(anomaly.name()).isEqualTo("lost-increment");
    assertThat(anomaly.because())
        .isEqualTo("p1's read returns 1, but the acknowledged updates add up to at least 2");
    assertThat(anomaly.witness()).hasSize(6);
  }

  @Test
  void an_increment_that_counts_twice_is_repeated() {
    var anomaly = only(exact.check(counted("p1 invoke read", "p1 ok read 3")));
    assertThat(anomaly.name()).isEqualTo("repeated-increment");
  }

  @Test
  void a_temporarily_missing_increment_is_a_read_from_a_lagging_replica() {
    var history =
        counted(
            "p1 invoke read",
            "p1 ok read 1",
            "p1 invoke increment",
            "p1 ok increment",
            "p1 invoke read",
            "p1 ok read 3");
    assertThat(only(exact.check(history)).name()).isEqualTo("stale-read");
    var verdict = ServiceCheckers.durableCounter().check(history);
    assertThat(verdict.validity()).isEqualTo(Validity.VALID);
  }

  @Test
  void a_surplus_that_indeterminate_increments_may_hide_is_undecided() {
    assertThat(durableAfterSurplus(2).validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(durableAfterSurplus(1).validity()).isEqualTo(Validity.VALID);
  }

  @ParameterizedTest
  @CsvSource({
    // A repeated increment, a repeated decrement and a lost increment, each during a fault.
    "decrement, false, 1, increment, 1, UNKNOWN",
    "decrement, false, -1, decrement, -1, UNKNOWN",
    "increment, false, 1, increment, 2, UNKNOWN",
    // The final read shows that the error has gone.
    "decrement, false, 1, increment, 0, VALID",
    "increment, false, 0, increment, 2, VALID",
    // The system has stale reads without a fault.
    "decrement, true, 1, increment, 1, VALID",
    "increment, true, 1, increment, 2, VALID"
  })
  void a_wrong_read_after_a_fault_is_undecided_if_indeterminate_updates_may_hide_its_error(
      String second, boolean lags, int wrong, String indeterminate, int last, Validity expected) {
    var history =
        """
        1s p1 invoke increment
        2s p1 ok increment
        3s p1 invoke read
        4s p1 ok read %d
        5s nemesis invoke partition
        5s nemesis info partition
        6s p1 invoke %2$s
        7s p1 ok %2$s
        8s nemesis invoke heal
        8s nemesis info heal
        9s p1 invoke read
        10s p1 ok read %3$d
        11s p2 invoke %4$s
        12s p2 info %4$s
        13s p1 invoke read
        14s p1 ok read %5$d
        """
            .formatted(lags ? 0 : 1, second, wrong, indeterminate, last);

    assertThat(ServiceCheckers.durableCounter().check(History.parse(history)).validity())
        .isEqualTo(expected);
  }

  private static Verdict durableAfterSurplus(int last) {
    return ServiceCheckers.durableCounter()
        .check(
            History.parse(
                """
                p1 invoke increment
                p1 ok increment
                p1 invoke read
                p1 ok read 2
                p2 invoke increment
                p2 info increment
                p1 invoke read
                p1 ok read %d
                """
                    .formatted(last)));
  }

  @Test
  void an_update_after_two_reads_does_not_explain_their_difference() {
    var history =
        counted(
            "nemesis invoke heal {clients [n1 n2] recovery-ms 9000}",
            "nemesis info heal",
            "p1 invoke read",
            "p1 ok read 0",
            "p2 invoke read",
            "p2 ok read 1",
            "p1 invoke increment",
            "p1 ok increment");

    assertThat(exact.check(history).counts())
        .containsOnlyKeys("lost-increment", "divergent-replicas");
  }

  @Test
  void replicas_with_different_final_reads_disagree() {
    var history =
        counted(
            "nemesis invoke heal {clients [n1 n2] recovery-ms 9000}",
            "nemesis info heal",
            "p1 invoke read",
            "p1 ok read 1",
            "p2 invoke read",
            "p2 ok read 2");

    for (Checker checker : List.of(exact, ServiceCheckers.durableCounter())) {
      var anomaly = only(checker.check(history));
      assertThat(anomaly.name()).isEqualTo("divergent-replicas");
      assertThat(anomaly.because())
          .isEqualTo(
              "n1 returns 2 and n2 returns 1, 0.001s after the final heal, but the acknowledged"
                  + " updates add up to at least 2");
    }
  }

  @Test
  void a_count_that_goes_back_within_its_bounds_is_invalid() {
    var history =
        counted(
            "p3 invoke increment",
            "p3 info increment",
            "p1 invoke read",
            "p1 ok read 3",
            "p1 invoke read",
            "p1 ok read 2");

    assertThat(exact.check(history).validity()).isEqualTo(Validity.INVALID);
  }

  @Test
  void reads_may_differ_while_an_increment_may_be_in_flight() {
    var history =
        counted(
            "p3 invoke increment",
            "p3 info   increment",
            "p1 invoke read",
            "p1 ok read 2",
            "p2 invoke read",
            "p2 ok read 1");
    assertThat(only(exact.check(history)).name()).isEqualTo("lost-increment");
  }

  @Test
  void an_indeterminate_increment_may_or_may_not_count() {
    for (int count = 2; count <= 4; count++) {
      var history =
          counted(
              "p3 invoke increment",
              "p3 info increment",
              "p4 invoke increment",
              "p1 invoke read",
              "p1 ok read " + count);
      assertThat(exact.check(history).validity()).isEqualTo(Validity.VALID);
    }
  }

  @Test
  void failed_updates_do_not_count_and_decrements_do() {
    var more = "p3 invoke increment\np3 fail increment\np3 invoke decrement\np3 ok decrement";
    var right = counted(more, "p1 invoke read", "p1 ok read 1");
    assertThat(exact.check(right).validity()).isEqualTo(Validity.VALID);
    var wrong = counted(more, "p1 invoke read", "p1 ok read 2");
    assertThat(only(exact.check(wrong)).name()).isEqualTo("repeated-increment");
  }

  @Test
  void the_witness_shows_what_came_between_a_right_read_and_the_wrong_one() {
    var history =
        counted(
            "p1 invoke read",
            "p1 ok read 2",
            "p2 invoke increment",
            "p2 ok increment",
            "p1 invoke read",
            "p1 ok read 2");
    var anomaly = only(exact.check(history));
    assertThat(anomaly.because())
        .endsWith("the count goes wrong between p1's earlier read of 2 and this read");
    assertThat(anomaly.witness()).hasSize(6);
  }

  @Test
  void the_marked_operation_is_the_read_that_the_explanation_begins_with() {
    var history =
        counted(
            "p1 invoke read",
            "p1 ok read 2",
            "p2 invoke increment",
            "p2 ok increment",
            "p3 invoke read",
            "p3 ok read 2",
            "p2 invoke increment",
            "p2 ok increment",
            "p4 invoke read",
            "p4 ok read 3");
    var anomaly = only(exact.check(history));
    assertThat(anomaly.because())
        .startsWith("p4's read returns 3")
        .endsWith("between p1's earlier read of 2 and p3's read of 2");
    assertThat(anomaly.breaks().process()).isEqualTo(4);
  }

  @Test
  void the_wrong_read_is_marked_even_if_another_operation_of_the_witness_ends_later() {
    var history =
        counted(
            "p1 invoke read",
            "p1 ok read 2",
            "p2 invoke increment",
            "p2 ok increment",
            "p3 invoke read",
            "p4 invoke read",
            "p4 ok read 2",
            "p3 ok read 2");
    var anomaly = only(exact.check(history));
    assertThat(anomaly.name()).isEqualTo("lost-increment");
    assertThat(anomaly.because()).startsWith("p" + anomaly.breaks().process() + "'s read returns");
  }

  @Test
  void named_counters_are_checked_independently() {
    var history =
        History.parse(
            """
            p1 invoke increment [likes 1]
            p1 ok     increment [likes 1]
            p1 invoke increment [shares 2]
            p1 ok     increment [shares 2]
            p1 invoke read [likes nil]
            p1 ok     read [likes 1]
            p1 invoke read [shares nil]
            p1 ok     read [shares 1]
            """);
    assertThat(only(exact.check(history)).because())
        .startsWith("counter shares: p1's read returns 1");
  }

  @Test
  void a_run_without_a_final_read_or_an_increment_is_inconclusive() {
    assertThat(exact.check(counted()).reason())
        .isEqualTo(
            "cannot decide whether an increment is lost: no read succeeded after the last"
                + " update");
    var idle = History.parse("p1 invoke read\np1 ok read 0");
    assertThat(exact.check(idle).reason()).isEqualTo("no increment was ever acknowledged");
    var killed =
        counted("nemesis invoke kill n1", "nemesis info kill n1", "p1 invoke read", "p1 ok read 2");
    assertThat(exact.check(killed).reason()).contains("can only be decided after the final heal");
  }
}

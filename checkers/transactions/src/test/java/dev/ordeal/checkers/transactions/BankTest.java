package dev.ordeal.checkers.transactions;

import static dev.ordeal.checkers.transactions.TransactionCheckersTest.judge;
import static dev.ordeal.checkers.transactions.TransactionCheckersTest.names;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.Bank;
import dev.ordeal.history.History;
import dev.ordeal.history.internal.Notation;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class BankTest {
  private static final String OPENED =
      """
      0.1s p0 invoke open a 10 b 10
      0.2s p0 ok open a 10 b 10
      """;

  @Test
  void money_that_leaves_and_never_arrives_is_a_fractured_commit_shown_with_the_crash() {
    Verdict verdict =
        bank(
            OPENED
                + """
                1.0s p1 invoke transfer from a to b amount 3
                1.0s nemesis invoke hit id "60 ok"
                1.0s nemesis info hit id "60 ok"
                1.1s nemesis invoke kill n1
                1.2s nemesis info kill n1
                4.0s p1 info transfer from a to b amount 3
                5.0s p2 invoke read [a b]
                5.1s p2 ok read a 7 b 10
                """);
    assertThat(names(verdict)).containsExactly("fractured-commit", "wrong-total");
    Anomaly anomaly = verdict.anomalies().get(0);
    assertThat(anomaly.because())
        .isEqualTo(
            "p1's transfer of 3 from a to b was debited from a but never credited to b: no other"
                + " single cause explains the final balances");
    assertThat(Notation.printAligned(anomaly.witness()))
        .isEqualTo(
            """
            1.000s  p1      invoke transfer from a to b amount 3
            1.200s  nemesis info   kill     n1
            4.000s  p1      info   transfer from a to b amount 3
            5.000s  p2      invoke read     [a b]
            5.100s  p2      ok     read     a 7 b 10
            """);
  }

  @Test
  void a_witness_breaks_at_a_client_operation_and_not_at_a_later_nemesis_op() {
    Verdict verdict =
        bank(
            OPENED
                + """
                1.0s p1 invoke transfer from a to b amount 3
                2.0s p2 invoke read [a b]
                2.1s p2 ok read a 7 b 10
                2.2s nemesis invoke heal
                2.3s nemesis info heal
                4.0s p1 info transfer from a to b amount 3
                5.0s p2 invoke read [a b]
                5.1s p2 ok read a 7 b 11
                """);
    assertThat(verdict.anomalies()).isNotEmpty().noneMatch(found -> found.breaks().isNemesis());
  }

  @Test
  void a_total_that_comes_right_again_was_no_snapshot() {
    Verdict verdict =
        bank(
            OPENED
                + """
                1.0s p1 invoke transfer from a to b amount 3
                1.1s p2 invoke read [a b]
                1.2s p2 ok read a 7 b 10
                1.3s p1 ok transfer from a to b amount 3
                2.0s p3 invoke read [a b]
                2.1s p3 ok read a 7 b 13
                """);
    assertThat(names(verdict)).containsExactly("read-skew");
    assertThat(verdict.anomalies().get(0).because())
        .isEqualTo(
            "p2 read a total of 17, but a later read has 20 again: the first read was not a"
                + " snapshot");
  }

  @Test
  void an_indeterminate_transfer_may_or_may_not_have_taken_effect() {
    for (String balances : List.of("a 10 b 10", "a 7 b 13")) {
      String read =
          """
          1.0s p1 invoke transfer from a to b amount 3
          2.0s p1 info transfer from a to b amount 3
          5.0s p2 invoke read [a b]
          5.1s p2 ok read %s
          """;
      assertThat(bank(OPENED + read.formatted(balances)).validity()).isEqualTo(Validity.VALID);
    }
  }

  @Test
  void an_acknowledged_transfer_without_a_trace_is_lost_though_the_total_is_right() {
    Verdict verdict =
        bank(
            OPENED
                + """
                1.0s p1 invoke transfer from a to b amount 3
                2.0s p1 ok transfer from a to b amount 3
                5.0s p2 invoke read [a b]
                5.1s p2 ok read a 10 b 10
                """);
    assertThat(names(verdict)).containsExactly("lost-transfer");
  }

  @Test
  void a_read_without_an_acknowledged_transfer_is_stale_though_the_total_is_right() {
    Verdict verdict =
        bank(
            OPENED
                + """
                1.0s p1 invoke transfer from a to b amount 3
                1.1s p1 ok transfer from a to b amount 3
                2.0s p2 invoke read [a b]
                2.1s p2 ok read a 10 b 10
                3.0s p3 invoke read [a b]
                3.1s p3 ok read a 7 b 13
                """);
    assertThat(names(verdict)).containsExactly("stale-read");
    assertThat(verdict.anomalies().get(0).because())
        .isEqualTo(
            "p1's transfer of 3 from a to b was acknowledged before p2 began a read, but the"
                + " balances add up only without it");
  }

  @Test
  void a_read_of_a_transfer_includes_all_transfers_acknowledged_before_it_began() {
    Verdict verdict =
        bank(
            OPENED
                + """
                1.0s p1 invoke read [a b]
                1.1s p2 invoke transfer from a to b amount 3
                1.2s p2 ok transfer from a to b amount 3
                1.3s p3 invoke transfer from b to a amount 5
                1.4s p3 ok transfer from b to a amount 5
                1.5s p1 ok read a 15 b 5
                2.0s p1 invoke read [a b]
                2.1s p1 ok read a 12 b 8
                """);
    assertThat(names(verdict)).containsExactly("stale-read");
    assertThat(verdict.anomalies().get(0).because())
        .isEqualTo(
            "p2's transfer of 3 from a to b was acknowledged before p3's transfer of 5 from b to a"
                + " began, but p1 read balances that include only the later one");
  }

  @Test
  void an_indeterminate_transfer_that_was_read_must_appear_in_later_reads() {
    Verdict verdict =
        bank(
            OPENED
                + """
                1.0s p1 invoke transfer from a to b amount 3
                1.1s p1 info transfer from a to b amount 3
                2.0s p2 invoke read [a b]
                2.1s p2 ok read a 7 b 13
                3.0s p2 invoke read [a b]
                3.1s p2 ok read a 10 b 10
                4.0s p2 invoke read [a b]
                4.1s p2 ok read a 7 b 13
                """);
    assertThat(names(verdict)).containsExactly("wrong-balances");
  }

  @Test
  void reads_determine_the_outcomes_of_many_indeterminate_transfers() {
    var random = new SplittableRandom(7);
    var balances = new TreeMap<>(Map.of("a", 1_000L, "b", 1_000L, "c", 1_000L));
    var history = new StringBuilder();
    String open = "open" + words(balances);
    step(history, 0, 0, open, open, "ok");
    for (int round = 1; round <= 8; round++) {
      for (int i = 0; i < 8; i++) {
        String from = List.of("a", "b", "c").get(random.nextInt(3));
        String to = from.equals("a") ? "b" : "a";
        long amount = 1L + random.nextInt(40);
        if (random.nextBoolean()) {
          balances.merge(from, -amount, Long::sum);
          balances.merge(to, amount, Long::sum);
        }
        var transfer = "transfer from %s to %s amount %d".formatted(from, to, amount);
        step(history, round + i / 10.0, 10 * round + i, transfer, transfer, "info");
      }
      step(history, round + 0.9, round, "read [a b c]", "read" + words(balances), "ok");
    }
    Verdict verdict = bank(history.toString());
    assertThat(verdict.validity()).isEqualTo(Validity.VALID);
    assertThat(verdict.reason()).contains("was found and verified");
  }

  private static void step(
      StringBuilder history, double time, int process, String requested, String seen, String how) {
    history.append("%.2fs p%d invoke %s\n".formatted(time, process, requested));
    history.append("%.2fs p%d %s %s\n".formatted(time + 0.05, process, how, seen));
  }

  private static String words(Map<String, Long> balances) {
    var words = new StringBuilder();
    balances.forEach((account, balance) -> words.append(" %s %d".formatted(account, balance)));
    return words.toString();
  }

  @Test
  void an_account_below_zero_is_named() {
    Verdict verdict =
        bank(
            OPENED
                + """
                1.0s p1 invoke transfer from a to b amount 13
                2.0s p1 ok transfer from a to b amount 13
                5.0s p2 invoke read [a b]
                5.1s p2 ok read a -3 b 23
                """);
    assertThat(names(verdict)).containsExactly("negative-balance");
  }

  private static Verdict bank(String text) {
    return judge(TransactionCheckers.bank(), text);
  }

  @Test
  void transfers_preserve_the_total() {
    var history =
        History.parse(
            """
            p0 invoke open a 10 b 0
            p0 ok open a 10 b 0
            p1 invoke transfer from a to b amount 3
            p1 info transfer from a to b amount 3
            p0 invoke read [a b]
            p0 ok read a 7 b 2
            """);

    Verdict verdict = Linearizable.of(new Bank()).budget(1_000).check(history);

    assertThat(verdict.validity()).as(verdict.reason()).isEqualTo(Validity.INVALID);
    assertThat(names(verdict)).containsExactly("wrong-total");
    assertThat(verdict.anomalies().get(0).witness()).hasSize(2);
  }
}

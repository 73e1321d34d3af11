package dev.ordeal.checkers.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class TransactionCheckersTest {
  @Test
  void a_permanently_missing_half_of_a_transaction_is_a_fractured_commit() {
    Verdict verdict =
        appends(
            """
            1.0s p1 invoke txn [[append x 1] [append y 1]]
            3.0s p1 info txn [[append x 1] [append y 1]]
            4.0s p2 invoke txn [[r x nil] [r y nil]]
            4.1s p2 ok txn [[r x [1]] [r y nil]]
            """);
    assertThat(names(verdict)).containsExactly("fractured-commit");
  }

  @Test
  void half_of_a_transaction_that_comes_later_is_read_skew() {
    Verdict verdict =
        appends(
            """
            1.0s p1 invoke txn [[append x 1] [append y 1]]
            3.0s p1 info txn [[append x 1] [append y 1]]
            4.0s p2 invoke txn [[r x nil] [r y nil]]
            4.1s p2 ok txn [[r x [1]] [r y nil]]
            5.0s p2 invoke txn [[r x nil] [r y nil]]
            5.1s p2 ok txn [[r x [1]] [r y [1]]]
            """);
    assertThat(names(verdict)).containsExactly("read-skew");
  }

  @Test
  void failed_and_vanished_writes_are_distinguished() {
    String text =
        """
        1.0s p1 invoke txn [[append x 1]]
        4.0s p2 invoke txn [[r x nil]]
        4.1s p2 ok txn [[r x [1]]]
        %s
        6.0s p3 invoke txn [[r x nil]]
        6.1s p3 ok txn [[r x nil]]
        """;
    assertThat(names(appends(text.formatted("5.0s p1 fail txn [[append x 1]]"))))
        .contains("aborted-read");
    assertThat(names(appends(text.formatted("5.0s p1 info txn [[append x 1]]"))))
        .contains("dirty-read");
    assertThat(names(appends(text.formatted("5.0s p1 ok txn [[append x 1]]"))))
        .contains("lost-append");
  }

  @Test
  void orders_of_a_list_that_differ_are_incompatible() {
    Verdict verdict =
        appends(
            """
            1.0s p1 invoke txn [[append x 1]]
            1.0s p2 invoke txn [[append x 2]]
            2.0s p1 ok txn [[append x 1]]
            2.0s p2 ok txn [[append x 2]]
            3.0s p3 invoke txn [[r x nil]]
            3.1s p3 ok txn [[r x [1 2]]]
            4.0s p3 invoke txn [[r x nil]]
            4.1s p3 ok txn [[r x [2 1]]]
            """);
    assertThat(names(verdict)).contains("incompatible-order");
  }

  @Test
  void two_transactions_that_read_and_overwrite_one_version_lose_an_update() {
    String text =
        """
        1.0s p1 invoke txn [[r x nil] [%1$s x 1]]
        1.1s p2 invoke txn [[r x nil] [%1$s x 2]]
        2.0s p1 ok txn [[r x nil] [%1$s x 1]]
        2.1s p2 ok txn [[r x nil] [%1$s x 2]]
        """;
    assertThat(names(registers(text.formatted("w")))).containsExactly("lost-update");
    assertThat(names(appends(text.formatted("append")))).containsExactly("lost-update");
  }

  @Test
  void an_overwritten_value_is_stale_for_a_later_transaction() {
    Verdict verdict =
        registers(
            """
            1.0s p1 invoke txn [[w x 1]]
            1.1s p1 ok txn [[w x 1]]
            1.2s p1 invoke txn [[w x 2]]
            1.3s p1 ok txn [[w x 2]]
            1.4s p2 invoke txn [[r x nil]]
            1.5s p2 ok txn [[r x 1]]
            """);
    assertThat(names(verdict)).containsExactly("stale-read");
  }

  @Test
  void write_skew_breaks_no_single_law_and_is_named_all_the_same() {
    Verdict verdict =
        registers(
            """
            1.0s p1 invoke txn [[r x nil] [w y 1]]
            1.0s p2 invoke txn [[r y nil] [w x 2]]
            2.0s p1 ok txn [[r x nil] [w y 1]]
            2.0s p2 ok txn [[r y nil] [w x 2]]
            """);
    assertThat(names(verdict)).containsExactly("write-skew");
    assertThat(verdict.anomalies().get(0).witness()).hasSize(4);
  }

  @Test
  void the_search_decides_despite_many_indeterminate_transactions() {
    var text = new StringBuilder();
    for (int i = 0; i < 60; i++) {
      text.append("1.%02ds p%d invoke txn [[r x nil] [w x %d] [w y %d]]\n".formatted(i, i, i, i));
    }
    for (int i = 0; i < 60; i++) {
      text.append("2.%02ds p%d info txn [[r x nil] [w x %d] [w y %d]]\n".formatted(i, i, i, i));
    }
    for (int i = 0; i < 60; i += 2) {
      text.append("3.%02ds p99 invoke txn [[r x nil] [r y nil]]\n".formatted(i));
      text.append("3.%02ds p99 ok txn [[r x %2$d] [r y %2$d]]\n".formatted(i + 1, i));
    }
    Verdict verdict = registers(text.toString());
    assertThat(verdict.validity()).isEqualTo(Validity.VALID);
  }

  @Test
  void a_transaction_that_stays_in_doubt_after_the_heal_is_in_doubt_for_ever() {
    String text =
        """
        1.0s p1 invoke txn [[w x 1]]
        1.1s p1 ok txn [[w x 1]]
        2.0s nemesis invoke heal
        2.1s nemesis info heal
        2.2s p1 invoke doubts
        2.3s p1 ok doubts txns [n1.1.7]
        9.0s p1 invoke doubts
        9.1s p1 ok doubts txns [%s]
        9.2s p2 invoke txn [[r x nil]]
        9.3s p2 ok txn [[r x 1]]
        """;
    assertThat(names(registers(text.formatted("n1.1.7 n1.1.9"))))
        .containsExactly("in-doubt-for-ever");
    assertThat(registers(text.formatted("")).validity()).isEqualTo(Validity.VALID);
    Verdict other = registers(text.formatted("n1.1.9"));
    assertThat(other.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(other.reason())
        .isEqualTo("decided: 1 transactions were still in doubt when the run ended");
  }

  @Test
  void without_an_end_an_aborted_transaction_is_served_and_one_in_doubt_is_not_decided() {
    String text =
        """
        1.0s p1 invoke txn [[w x 1]]
        1.1s p1 ok txn [[w x 1]]
        1.2s p2 invoke txn [[w x 2]]
        1.3s p2 fail txn [[w x 2]] ! conflict
        """;
    assertThat(ended(text).validity()).isEqualTo(Validity.VALID);
    Verdict inDoubt = ended(text + "2s p1 invoke doubts\n3s p1 ok doubts txns [n1.1.7]\n");
    assertThat(inDoubt.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(inDoubt.reason()).contains("n1.1.7", "the final heal");
    Verdict broken = ended(text + "2s nemesis invoke kill n1\n3s nemesis info kill n1\n");
    assertThat(broken.validity()).isEqualTo(Validity.UNKNOWN);
  }

  private static Verdict ended(String text) {
    return TransactionCheckers.registers().check(History.parse(text));
  }

  @Test
  void a_value_that_is_written_twice_but_never_read_is_harmless() {
    Verdict verdict =
        registers(
            """
            1.0s p1 invoke txn [[w x 1]]
            1.1s p1 ok txn [[w x 1]]
            1.2s p1 invoke txn [[w x 1]]
            1.3s p1 ok txn [[w x 1]]
            """);
    assertThat(verdict.validity()).isEqualTo(Validity.VALID);
  }

  @Test
  void a_result_with_different_steps_is_malformed() {
    Verdict verdict =
        registers(
            """
            1.0s p1 invoke txn [[w x 1]]
            1.1s p1 ok txn [[w x 2]]
            """);
    assertThat(names(verdict)).containsExactly("malformed-answer");
  }

  private static Verdict registers(String text) {
    return judge(TransactionCheckers.registers(), text);
  }

  private static Verdict appends(String text) {
    return judge(TransactionCheckers.appends(), text);
  }

  /**
   * Checks a history. If it has no final heal, returns only the strict serializability part of the
   * verdict.
   */
  static Verdict judge(Checker checker, String text) {
    var history = History.parse(text);
    Verdict verdict = checker.check(history);
    return history.last(Op.Type.INFO, "heal").isPresent()
        ? verdict
        : Objects.requireNonNull(verdict.parts().get("strictly-serializable"));
  }

  static List<String> names(Verdict verdict) {
    return verdict.anomalies().stream().map(Anomaly::name).toList();
  }
}

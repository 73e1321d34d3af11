package dev.ordeal.checkers.transactions;

import static dev.ordeal.checkers.transactions.Script.append;
import static dev.ordeal.checkers.transactions.Script.r;
import static dev.ordeal.checkers.transactions.Script.w;
import static dev.ordeal.checkers.transactions.TransactionCheckersTest.names;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import dev.ordeal.history.Op.Type;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the transaction checkers on edge cases: dirty reads, deletes, lists and registers in one
 * history, and failed transactions with malformed steps.
 */
class UnusualTransactionsTest {

  @Test
  void read_uncommitted_allows_a_list_to_show_an_append_that_is_rolled_back() {
    for (Type outcome : List.of(Type.FAIL, Type.INFO)) {
      var script = new Script().ok(0, append("x", 1)).ended(outcome, append("x", 2));
      script.ok(1, r("x", List.of(1L, 2L))).ok(0, append("x", 3), r("x", List.of(1L, 3L)));
      History history = script.history();

      assertThat(check(Isolation.READ_UNCOMMITTED, history).validity()).isEqualTo(Validity.VALID);
      Verdict stronger = check(Isolation.READ_COMMITTED, history);
      assertThat(stronger.validity()).isEqualTo(Validity.INVALID);
      assertThat(KeptLevels.in(stronger).orElseThrow().strongest()).contains("read-uncommitted");
    }
  }

  @Test
  void read_uncommitted_still_forbids_two_orders_of_committed_appends() {
    var script = new Script().ok(0, append("x", 1)).ok(0, append("x", 2));
    script.ended(Type.FAIL, append("x", 3));
    script.ok(1, r("x", List.of(1L, 3L, 2L))).ok(1, r("x", List.of(2L, 1L)));

    assertThat(names(check(Isolation.READ_UNCOMMITTED, script.history())))
        .containsExactly("incompatible-order");
  }

  @Test
  void a_read_of_a_deleted_register_may_show_the_delete() {
    var script = new Script().ok(0, w("x", 1L), w("y", 1L)).ok(0, w("x", null), w("y", 2L));
    History history = script.ok(1, r("y", 2L), r("x", null)).history();

    assertThat(check(Isolation.READ_COMMITTED, history).validity()).isEqualTo(Validity.VALID);
    assertThat(TransactionCheckers.registers().check(history).validity()).isEqualTo(Validity.VALID);
  }

  @Test
  void a_repeated_value_limits_the_verdict_only_for_its_reads() {
    var script =
        new Script().ok(0, w("x", 1L)).ok(0, w("x", 1L)).ok(0, w("x", 2L)).ok(0, r("x", 1L));
    Verdict undecided = check(Isolation.STRICT_SERIALIZABLE, script.history());
    assertThat(undecided.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(undecided.reason()).contains("1 was written twice to key x", "only once");
    assertThat(check(Isolation.SERIALIZABLE, script.history()).validity())
        .isEqualTo(Validity.VALID);

    History history =
        new Script()
            .ok(0, w("x", 1L))
            .ok(0, w("x", 1L), w("y", 1L))
            .ok(1, r("x", 1L), r("y", null))
            .history();
    Verdict verdict = check(Isolation.STRICT_SERIALIZABLE, history);
    assertThat(names(verdict)).containsExactly("stale-read");
    assertThat(verdict.anomalies().get(0).witness()).contains(history.get(5));
    assertThat(KeptLevels.in(verdict).orElseThrow().strongest()).isEmpty();
  }

  @Test
  void a_failed_transaction_may_be_retried_with_its_values() {
    History history =
        new Script()
            .ended(Type.FAIL, append("x", 1))
            .ok(0, append("x", 1))
            .ended(Type.FAIL, append("x", 1))
            .ok(1, r("x", List.of(1L)))
            .history();
    for (Isolation level : Isolation.values()) {
      assertThat(IsolationCheckers.appends(level).check(history).validity())
          .isEqualTo(Validity.VALID);
    }
  }

  @Test
  void a_repeated_element_does_not_prove_that_its_indeterminate_writer_committed() {
    var script =
        new Script()
            .ended(Type.INFO, append("x", 1), append("y", 1))
            .ok(0, append("x", 1))
            .ok(0, r("x", List.of(1L)));
    History history = script.heal().ok(0, r("x", List.of(1L)), r("y", null)).history();
    assertThat(names(IsolationCheckers.appends(Isolation.SERIALIZABLE).check(history))).isEmpty();
  }

  @Test
  void a_list_has_all_appends_of_a_transaction_in_their_order() {
    for (List<Long> list : List.of(List.of(1L, 3L), List.of(2L, 3L), List.of(2L, 1L, 3L))) {
      var script = new Script().ok(0, append("x", 1), append("x", 2)).ok(0, append("x", 3));
      assertThat(names(check(Isolation.READ_COMMITTED, script.ok(1, r("x", list)).history())))
          .containsExactly("intermediate-read");
    }
  }

  @Test
  void a_transaction_reads_its_own_delete() {
    History history = new Script().ok(0, w("x", 1L)).ok(0, w("x", null), r("x", null)).history();

    assertThat(check(Isolation.SERIALIZABLE, history).validity()).isEqualTo(Validity.VALID);
  }

  @Test
  void lists_and_registers_may_share_a_history_but_not_a_key() {
    var whole =
        new Script().ok(0, w("x", 1L), append("y", 1)).ok(0, r("x", 1L), r("y", List.of(1L)));
    var half = new Script().ok(0, w("x", 1L), append("y", 1)).ok(0, r("x", 1L), r("y", null));
    var mixed = new Script().ok(0, w("x", List.of())).ok(0, append("x", 1), r("x", List.of(1L)));

    assertThat(check(Isolation.SERIALIZABLE, whole.history()).validity()).isEqualTo(Validity.VALID);
    assertThat(names(check(Isolation.SERIALIZABLE, half.history())))
        .containsExactly("fractured-commit");
    assertThat(check(Isolation.SERIALIZABLE, mixed.history()).reason()).contains("both written");
  }

  @Test
  void a_register_may_hold_a_list() {
    var script = new Script().invoke(1, List.of(r("x", null))).ok(0, w("x", List.of(1L, 2L)));
    script.event(1, Type.OK, "txn", List.of(r("x", List.of(1L, 2L))));

    assertThat(check(Isolation.SERIALIZABLE, script.history()).validity())
        .isEqualTo(Validity.VALID);
  }

  @Test
  void a_failed_transaction_may_use_other_names_or_have_any_shape() {
    var steps = List.of(List.of("read", "x"), List.of("write", "x", 1L));
    var script = new Script().call(0, "txn", steps, Type.FAIL, steps);
    History history = script.call(0, "txn", "?", Type.FAIL, "?").ok(1, r("x", 1L)).history();

    assertThat(names(check(Isolation.SERIALIZABLE, history))).containsExactly("aborted-read");
    assertThat(names(TransactionCheckers.registers().check(history))).contains("aborted-read");
  }

  private static Verdict check(Isolation level, History history) {
    return IsolationCheckers.any(level).check(history);
  }
}

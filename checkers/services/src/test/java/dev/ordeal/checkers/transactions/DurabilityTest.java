package dev.ordeal.checkers.transactions;

import static dev.ordeal.checkers.transactions.Script.append;
import static dev.ordeal.checkers.transactions.Script.r;
import static dev.ordeal.checkers.transactions.Script.w;
import static dev.ordeal.checkers.transactions.TransactionCheckersTest.names;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Count;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DurabilityTest {

  @ParameterizedTest
  @EnumSource(Isolation.class)
  void a_lost_transaction_is_counted_and_shown_with_its_power_loss(Isolation level) {
    History history =
        new Script()
            .ok(0, append("x", 1))
            .fault("kill")
            .ok(0, append("x", 2), append("y", 3))
            .ok(1, r("x", List.of(1L, 2L)))
            .ok(0, append("y", 4))
            .fault("partition")
            .fault("power-loss")
            .ok(0, append("x", 5))
            .fault("power-loss")
            .heal()
            .ok(0, r("x", List.of(1L, 5L)), r("y", null))
            .history();

    Verdict verdict = IsolationCheckers.appends(level).check(history);

    assertThat(names(verdict)).startsWith("lost-append").containsOnlyOnce("lost-append");
    assertThat(names(verdict)).doesNotContain("fractured-commit");
    assertThat(verdict.counts()).containsEntry("lost-append", Count.exactly(3));
    assertThat(verdict.anomalies().get(0).because()).contains("3 committed appends of 2 trans");
    assertThat(verdict.anomalies().get(0).witness().stream().filter(Op::isNemesis))
        .containsExactly(history.get(13));
  }

  @Test
  void isolation_alone_accepts_a_loss_and_notes_it() {
    History history =
        new Script().ok(0, append("x", 1)).fault("power-loss").heal().ok(1, r("x", null)).history();
    String optedOut = IsolationCheckers.nameWithoutDurability("list-append", Isolation.SNAPSHOT);

    for (String name : List.of("isolation-serializable", optedOut)) {
      Verdict verdict = Checkers.named(name).orElseThrow().check(history);
      assertThat(verdict.validity()).isEqualTo(Validity.VALID);
      assertThat(verdict.evidence().notes()).singleElement().asString().contains("1 committed");
    }
    assertThat(names(Checkers.named("list-append-serializable").orElseThrow().check(history)))
        .containsExactly("lost-append");
  }

  @Test
  void only_the_last_final_read_of_each_node_decides() {
    var script = new Script().ok(2, append("x", 1)).heal();
    script.ok(0, r("x", List.of(1L))).ok(1, r("x", null));
    assertThat(names(lists(script))).containsExactly("divergent-replicas");

    script = new Script().ok(2, append("x", 1)).heal();
    script.ok(0, r("x", List.of(1L))).ok(1, r("x", null)).ok(1, r("x", List.of(1L)));
    assertThat(lists(script).validity()).isEqualTo(Validity.VALID);
  }

  @Test
  void a_key_without_a_final_read_is_inconclusive() {
    var script = new Script().ok(0, append("x", 1), append("y", 2)).heal();
    Verdict verdict = lists(script.ok(0, r("x", List.of(1L))));

    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason()).contains("no read of y");
  }

  @Test
  void an_indeterminate_transaction_that_was_read_must_last_above_read_uncommitted() {
    var script = new Script().ended(Type.INFO, append("x", 1)).ok(0, r("x", List.of(1L)));
    History history = script.fault("kill").heal().ok(1, r("x", null)).history();

    assertThat(names(IsolationCheckers.appends(Isolation.SNAPSHOT).check(history)))
        .containsExactly("dirty-read");
    assertThat(IsolationCheckers.appends(Isolation.READ_UNCOMMITTED).check(history).validity())
        .isEqualTo(Validity.VALID);
  }

  @Test
  void half_of_an_indeterminate_transaction_is_a_fractured_commit() {
    var script = new Script().ended(Type.INFO, append("x", 1), append("y", 2)).heal();
    script.ok(0, r("x", List.of(1L))).later(Duration.ofSeconds(2)).ok(0, r("y", null));

    assertThat(names(lists(script))).containsExactly("fractured-commit");
  }

  @ParameterizedTest
  @EnumSource(names = {"READ_COMMITTED", "SNAPSHOT", "SERIALIZABLE", "STRICT_SERIALIZABLE"})
  void a_register_that_holds_a_replaced_value_has_lost_a_write(Isolation level) {
    var script = new Script().ok(0, w("x", 1L)).ok(2, w("x", 2L), w("y", 3L)).ok(4, r("x", 2L));
    script.fault("power-loss").heal().ok(1, r("x", 1L), r("y", null));

    Verdict verdict = IsolationCheckers.registers(level).check(script.history());

    assertThat(names(verdict)).startsWith("lost-write").doesNotContain("fractured-commit");
    assertThat(verdict.counts()).containsEntry("lost-write", Count.atLeast(2));
  }

  @Test
  void a_write_that_is_lost_and_then_overwritten_shows_where_updates_cannot_be_lost() {
    var script = new Script().ok(0, w("x", 1L)).ok(2, w("x", 2L)).fault("power-loss");
    History history = script.ok(1, r("x", 1L), w("x", 3L)).heal().ok(0, r("x", 3L)).history();

    assertThat(names(IsolationCheckers.registers(Isolation.SERIALIZABLE).check(history)))
        .containsExactly("lost-write");
    assertThat(IsolationCheckers.registers(Isolation.READ_COMMITTED).check(history).validity())
        .isEqualTo(Validity.VALID);
  }

  @Test
  void a_single_register_that_loses_a_write_is_named_as_a_loss() {
    var script = new Script();
    for (long value = 1; value <= 2; value++) {
      script.call(0, "write", List.of("s", value), Type.OK, List.of("s", value));
    }
    script
        .fault("kill")
        .heal()
        .call(0, "read", Arrays.asList("s", null), Type.OK, List.of("s", 1L));

    assertThat(names(TransactionCheckers.registers().check(script.history())))
        .startsWith("lost-write");
  }

  @Test
  void a_node_that_recovers_late_must_still_decide_within_the_recovery_time() {
    var doubts = Map.of("txns", List.of("t1"));
    var script = new Script().ok(0, append("x", 1)).heal();
    script.call(0, "doubts", null, Type.FAIL, null).later(Duration.ofSeconds(15));
    script.call(0, "doubts", null, Type.OK, doubts).ok(0, r("x", List.of(1L)));
    script.later(Duration.ofMillis(4_900)).call(0, "doubts", null, Type.OK, doubts);

    assertThat(names(lists(script))).containsExactly("in-doubt-for-ever");
  }

  private static Verdict lists(Script script) {
    return IsolationCheckers.appends(Isolation.SERIALIZABLE).check(script.history());
  }
}

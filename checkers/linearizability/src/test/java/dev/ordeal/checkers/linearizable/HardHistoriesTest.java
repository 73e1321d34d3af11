package dev.ordeal.checkers.linearizable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.models.Bank;
import dev.ordeal.checkers.models.CasRegister;
import dev.ordeal.checkers.models.Counter;
import dev.ordeal.checkers.models.FifoQueue;
import dev.ordeal.history.History;
import dev.ordeal.history.JsonLines.Limits;
import dev.ordeal.history.formats.HistoryFormat;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/**
 * Tests that histories for which the general search alone needs minutes are decided within a budget
 * of 1,000 steps.
 */
class HardHistoriesTest {
  private static final long FEW_STEPS = 1_000;

  private static Verdict check(Model<?> model, History history) {
    return Linearizable.of(model).budget(FEW_STEPS).check(history);
  }

  private static History recorded(String name) throws IOException {
    try (var in = HardHistoriesTest.class.getResourceAsStream("/corpora/hard/" + name)) {
      return HistoryFormat.readAny(in, Limits.standard());
    }
  }

  private static void forbids(Model<?> model, String name, int ops, History history) {
    var verdict = check(model, history);
    assertThat(verdict.validity()).as(verdict.reason()).isEqualTo(Validity.INVALID);
    assertThat(verdict.anomalies()).extracting(Anomaly::name).containsExactly(name);
    assertThat(verdict.anomalies().get(0).witness()).hasSize(ops);
  }

  @Test
  void balances_determine_which_of_55_indeterminate_transfers_took_effect() throws IOException {
    var verdict = check(new Bank(), recorded("bank-unanswered.edn"));
    assertThat(verdict.validity()).as(verdict.reason()).isEqualTo(Validity.VALID);
  }

  @Test
  void an_unexplainable_read_is_shown_alone() throws IOException {
    forbids(new CasRegister(), "thin-air-read", 2, recorded("cas-register-thin-air.edn"));
  }

  @Test
  void a_swap_explains_nothing_before_the_value_that_it_takes_is_there() {
    forbids(
        new CasRegister(),
        "thin-air-read",
        2,
        History.parse(
            """
            p1 invoke cas [7 8]
            p1 info cas [7 8]
            p2 invoke cas [8 9]
            p2 info cas [8 9]
            p0 invoke read
            p0 ok read 9
            """));
  }

  @Test
  void a_rewritten_value_is_stale_until_its_second_write() {
    forbids(
        new CasRegister(),
        "stale-read",
        6,
        History.parse(
            """
            p0 invoke cas [nil 1]
            p0 ok cas [nil 1]
            p0 invoke write 2
            p0 ok write 2
            p0 invoke read
            p0 ok read 1
            p0 invoke write 1
            p0 ok write 1
            p0 invoke read
            p0 ok read 1
            """));
  }

  @Test
  void increments_of_different_amounts_are_identified_by_the_sum() {
    var text = new StringBuilder();
    for (int i = 1; i <= 40; i++) {
      text.append("p%1$d invoke add %2$d\np%1$d info add %2$d\n".formatted(i, i * i));
    }
    var history = History.parse(text + "p0 invoke read\np0 ok read 1301\n");
    assertThat(check(new Counter(), history).validity()).isEqualTo(Validity.VALID);
  }

  @Test
  void a_value_that_was_never_put_is_detected_among_repeated_values() {
    var text = new StringBuilder();
    for (int i = 0; i < 60; i++) {
      text.append("p%1$d invoke enqueue %2$d\np%1$d info enqueue %2$d\n".formatted(i, i % 5));
    }
    var history = History.parse(text + "p99 invoke dequeue\np99 ok dequeue 77\n");
    assertThat(check(new FifoQueue(), history).anomalies().get(0).witness()).hasSize(2);
  }
}

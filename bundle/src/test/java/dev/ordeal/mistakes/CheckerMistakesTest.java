package dev.ordeal.mistakes;

import static dev.ordeal.mistakes.Store.CORRECT;
import static dev.ordeal.mistakes.Store.FORGETFUL;
import static dev.ordeal.mistakes.Store.LAST_WRITE;
import static dev.ordeal.mistakes.Store.item;
import static dev.ordeal.mistakes.Verdicts.assertFinding;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Step;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.harness.HarnessFailure;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Plan;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** No mistake in a model or a checker passes a broken system, or fails a correct one. */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class CheckerMistakesTest {
  private static final Checker BLIND = Store.model((last, _) -> Step.to(last));

  /** Requires that no read finds a key empty after an earlier read has found a value. */
  private static Checker keepsValues(String read) {
    return history -> {
      var found = new HashMap<@Nullable Object, Op>();
      for (Op op : history.oks(read).toList()) {
        Op earlier = found.get(item(op, 0));
        if (item(op, 1) != null) {
          found.putIfAbsent(item(op, 0), op);
        } else if (earlier != null && earlier.index() < history.invocation(op).index()) {
          return Verdict.of(List.of(Anomaly.of("lost-key", "the key is empty", earlier, op)));
        }
      }
      return Verdict.valid();
    };
  }

  @Test
  void the_right_checkers_pass_the_correct_store_and_fail_the_forgetful_one(Trial trial) {
    Checker both = Checker.compose("order", LAST_WRITE, "values", keepsValues("read"));
    Run run = CORRECT.checkedBy(both).trial(trial).run().assertValid();
    assertThat(run.text()).contains("checked:     order, values").doesNotContain("not tested");
    FORGETFUL.checkedBy(both).trial(trial).run().assertAnomaly("stale-read");
  }

  @Test
  void a_model_that_ignores_the_output_is_unconfirmed(Trial trial) {
    assertFinding(
        FORGETFUL.checkedBy(BLIND).trial(trial).run(),
        "checker-unconfirmed",
        "such as one in which p\\d+'s read at \\S+ returns \\[.*] instead of \\[.*]");
  }

  @Test
  void a_model_that_inverts_seen_is_unconfirmed(Trial trial) {
    Checker inverted =
        Store.model((last, call) ->
            call.f().equals("read") && call.seen() ? Step.to(last) : Store.step(last, call));
    assertFinding(FORGETFUL.checkedBy(inverted).trial(trial).run(), "checker-unconfirmed", "seen");
  }

  @Test
  void a_checker_of_a_misspelt_function_is_unconfirmed_in_a_list_too(Trial trial) {
    Trial list =
        FORGETFUL.checkedBy(keepsValues("Read")).trial(trial).faults(Plan.everything()).quick();
    assertFinding(list.run(), "checker-unconfirmed", "function names");
  }

  @Test
  void reads_of_other_keys_than_the_written_ones_are_unconfirmed(Trial trial) {
    var reads = Generators.forEach(i -> Op.invoke("read", i % 3, null)).rate(20);
    var writes = Generators.forEach(i -> Op.invoke("write", 3 + i % 3, i)).rate(20);
    Store apart = FORGETFUL.under(Generators.any(reads, writes));
    assertFinding(apart.trial(trial).run(), "checker-unconfirmed", "to the same key");
  }

  @Test
  void a_checker_that_returns_after_the_first_read_is_unconfirmed(Trial trial) {
    Checker hasty =
        history -> {
          Op first = history.oks("read").findFirst().orElseThrow();
          return item(first, 1) instanceof Long value && value < -1
              ? Verdict.of(List.of(Anomaly.of("negative", "no write is below -1", first)))
              : Verdict.valid();
        };
    assertFinding(
        FORGETFUL.checkedBy(hasty).trial(trial).run(), "checker-unconfirmed", "all results");
  }

  @Test
  void a_blind_part_is_named_as_not_tested(Trial trial) {
    Checker both = Checker.compose("order", LAST_WRITE, "values", keepsValues("Read"));
    assertThat(CORRECT.checkedBy(both.ignoring("ping")).trial(trial).run().assertValid().text())
        .contains("checked:     order\n", "not tested:  check values: it rejected none of");
  }

  @Test
  void a_composition_of_blind_parts_is_unconfirmed(Trial trial) {
    Checker both = Checker.compose("order", BLIND, "values", keepsValues("Read"));
    assertFinding(FORGETFUL.checkedBy(both).trial(trial).run(), "checker-unconfirmed", "none of");
  }

  @Test
  void a_model_that_allows_every_empty_read_does_not_test_for_a_loss(Trial trial) {
    Checker lenient =
        Store.model((last, call) ->
            call.seen() && call.outputAt(1) == null ? Step.to(last) : Store.step(last, call));
    assertThat(Verdicts.oneLine(FORGETFUL.checkedBy(lenient).trial(trial).run()))
        .containsPattern("not tested: Loss of data: .* returns \\[\\d nil] instead of");
  }

  @Test
  @SuppressWarnings("ReferenceEquality")
  void a_model_that_compares_identities_is_named(Trial trial) {
    Checker identical =
        Store.model((last, call) ->
            call.f().equals("read")
                    && call.seen()
                    && call.outputAt(1) != null
                    && last != call.outputAt(1)
                ? Step.illegal("stale-read", "the last write was " + last)
                : Store.step(last, call));
    var large = Generators.forEach(i -> Op.invoke("write", i % 3, i + 1000)).rate(20);
    Store store =
        CORRECT
            .under(Generators.any(large, Store.READS))
            .returning((key, value) ->
                Arrays.asList(key, value == null ? null : Long.valueOf("" + value)));
    assertFinding(
        store.checkedBy(identical).trial(trial).run(), "checker-defect", "with ==: use equals");
  }

  @Test
  void a_model_that_ignores_an_indeterminate_write_is_named() {
    Checker hasty =
        Store.model((last, call) -> call.seen() ? Store.step(last, call) : Step.to(last));
    var history =
        History.parse(
            """
            1.0s p0 invoke write [0 1]
            1.1s p0 ok     write [0 1]
            1.2s p0 invoke write [0 2]
            1.3s p0 info   write [0 2]
            1.4s p1 invoke read  [0 nil]
            1.5s p1 ok     read  [0 2]
            """);
    assertThat(hasty.check(history).reason()).contains("ignores an indeterminate write");
  }

  @Test
  void a_result_without_its_key_is_named(Trial trial) {
    Store bare = CORRECT.returning((_, value) -> Objects.requireNonNullElse(value, 0L));
    assertFinding(bare.trial(trial).run(), "unreadable-history", "must be a list with index 1");
  }

  private static final class Values {
    final Map<@Nullable Object, @Nullable Object> byKey = new HashMap<>();
  }

  @Test
  void a_mutable_state_without_a_text_is_named(Trial trial) {
    Model<Values> model =
        Model.of(
            "values",
            new Values(),
            (values, call) -> {
              if (call.f().equals("write")) {
                values.byKey.put(call.inputAt(0), call.inputAt(1));
                return Step.to(values);
              }
              return !call.seen()
                      || Objects.equals(values.byKey.get(call.inputAt(0)), call.outputAt(1))
                  ? Step.to(values)
                  : Step.illegal("another value was written");
            });
    assertFinding(
        CORRECT.checkedBy(Linearizable.of(model)).trial(trial).run(),
        "checker-defect",
        "return a modified copy");
  }

  /** Requires that each value is written once, but remembers the writes of earlier calls. */
  private static Checker rememberingWrites() {
    var written = new HashSet<@Nullable Object>();
    return history ->
        Verdict.of(
            history
                .oks("write")
                .filter(op -> !written.add(op.value()))
                .map(op -> Anomaly.of("repeated-write", "the value is not new", op))
                .toList());
  }

  @Test
  void a_checker_that_keeps_a_set_is_named_in_each_run(Trial trial) {
    Trial stateful = CORRECT.checkedBy(rememberingWrites()).trial(trial);
    assertFinding(stateful.run(), "checker-defect", "keeps state between calls");
    assertFinding(
        stateful.faults(Plan.everything()).quick().run(),
        "checker-defect",
        "keeps state between calls");
  }

  @Test
  void a_part_that_keeps_state_does_not_hide_the_violation_of_another(Trial trial) {
    Checker both = Checker.compose("order", LAST_WRITE, "once", rememberingWrites());
    Run run = FORGETFUL.checkedBy(both).trial(trial).run().assertAnomaly("stale-read");
    assertThat(run.verdict().counts()).containsOnlyKeys("stale-read");
  }

  @Test
  void a_number_that_is_read_as_text_is_named(Trial trial) {
    Store unparsed =
        CORRECT.returning((key, value) -> Arrays.asList(key, value == null ? null : "" + value));
    assertFinding(
        unparsed.trial(trial).run(),
        "unreadable-history",
        "read returned \\[\\d \"\\d+\"], and the checker accepts the history if");
  }

  private static Verdict throwing(History history) {
    return Verdict.of(List.of(Anomaly.of("never", "never", history.oks("Read").toList().get(0))));
  }

  @Test
  void a_part_that_throws_does_not_hide_the_violation_of_another(Trial trial) {
    Checker both = Checker.compose("broken", CheckerMistakesTest::throwing, "order", LAST_WRITE);
    Run run = FORGETFUL.checkedBy(both).trial(trial).run().assertAnomaly("stale-read");
    assertThat(Verdicts.oneLine(run))
        .contains("the checker broken failed at", ".throwing(", "IndexOutOfBoundsException");
    assertThatThrownBy(CORRECT.checkedBy(both).trial(trial)::run)
        .isInstanceOf(HarnessFailure.class);
  }

  @Test
  void a_checker_that_throws_does_not_hide_a_violation_of_the_nodes(Trial trial) {
    Trial broken = CORRECT.checkedBy(CheckerMistakesTest::throwing).trial(trial);
    Run run = broken.forbidLogLine("started").run().assertAnomaly("forbidden-log-line");
    assertThat(Verdicts.oneLine(run)).contains("the checker failed at", ".throwing(");
  }

  @Test
  void an_ignored_function_may_be_indeterminate(Trial trial) {
    var load = Generators.any(CORRECT.load(), Generators.invoke("ping").repeat().rate(500));
    Checker checker = LAST_WRITE.ignoring("ping");
    Run run = CORRECT.under(load).checkedBy(checker).trial(trial).run().assertValid();
    assertThat(run.history().clientOps())
        .anyMatch(op -> op.f().equals("ping") && op.type() == Op.Type.INFO);
    FORGETFUL.under(load).checkedBy(checker).trial(trial).run().assertAnomaly("stale-read");
  }
}

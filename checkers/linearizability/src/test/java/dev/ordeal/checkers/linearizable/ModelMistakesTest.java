package dev.ordeal.checkers.linearizable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.Model.Step;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.models.Independent;
import dev.ordeal.history.History;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the common mistakes in a custom model give neither a false pass nor a false alarm. */
class ModelMistakesTest {
  private static final String WRITE = "p0 invoke write [1 5]; p0 ok write [1 5];";
  private static final String READ_NIL = "p1 invoke read [1 nil]; p1 ok read [1 nil];";
  private static final String READ_5 = "p1 invoke read [1 nil]; p1 ok read [1 5];";

  private static Verdict check(Model<?> model, String history) {
    return Linearizable.of(model).check(parse(history));
  }

  private static History parse(String history) {
    return History.parse(history.replace(';', '\n'));
  }

  private static void assertUnknown(Verdict verdict, String advice) {
    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason()).contains(advice);
  }

  private static <S> Step<S> legalIf(boolean isLegal, S next) {
    return isLegal ? Step.to(next) : Step.illegal("wrong result");
  }

  private static Step<Object> register(Object held, Call call) {
    return call.f().equals("write")
        ? Step.to(call.inputAt(1))
        : legalIf(!call.seen() || Objects.equals(held, call.outputAt(1)), held);
  }

  private static Step<Set<Object>> mutating(Set<Object> written, Call call) {
    if (call.f().equals("write")) {
      written.add(call.inputAt(1));
    }
    return legalIf(!call.seen() || written.contains(call.outputAt(1)), written);
  }

  @Test
  void a_modified_initial_state_is_unknown() {
    var model = Model.of("m", new HashSet<>(), c -> c.inputAt(0), ModelMistakesTest::mutating);
    assertUnknown(
        check(model, WRITE + "p1 invoke read [2 nil]; p1 ok read [2 5]"), "return a modified copy");
  }

  private static final class Cell {
    @Nullable Object value;
  }

  private record Cells(List<Cell> all) {}

  @Test
  void a_modified_object_without_a_text_is_found_within_a_later_state() {
    Model<Cells> model =
        Model.of(
            "m",
            new Cells(List.of()),
            (before, call) -> {
              Cells cells = before.all().isEmpty() ? new Cells(List.of(new Cell())) : before;
              cells.all().getFirst().value = call.inputAt(1);
              return Step.to(cells);
            });
    assertUnknown(check(model, WRITE + WRITE.replace('5', '6')), "modifies its state in write");
  }

  @ParameterizedTest
  @ValueSource(strings = {"p2 invoke ping; ", "p2 invoke ping; p2 info ping; "})
  void an_ignored_function_never_reaches_the_model(String ping) {
    var model = Model.of("m", null, call -> call.inputAt(0), ModelMistakesTest::register);
    Checker checker = Linearizable.of(model).ignoring("ping");
    String read = "p1 invoke read [1 nil]; p1 ok read [1 %d]";
    assertThat(checker.check(parse(ping + WRITE + read.formatted(5))).validity())
        .isEqualTo(Verdict.Validity.VALID);
    assertThat(checker.check(parse(ping + WRITE + read.formatted(6))).validity())
        .isEqualTo(Verdict.Validity.INVALID);
  }

  @Test
  void a_modified_later_state_is_unknown() {
    Model<Set<Object>> model =
        Model.of("m", Set.of(), (set, c) -> mutating(set.isEmpty() ? new HashSet<>() : set, c));
    assertUnknown(check(model, WRITE + WRITE.replace('5', '6')), "modifies its state in write");
  }

  @Test
  void integer_and_long_keys_are_the_same_key() {
    var model =
        Model.of(
            "m",
            null,
            call -> List.of(call.f().equals("read") ? (Object) 1 : call.inputAt(0)),
            ModelMistakesTest::register);
    assertThat(check(model, WRITE + READ_NIL).validity()).isEqualTo(Validity.INVALID);
  }

  @Test
  void a_key_that_separates_reads_from_writes_is_unknown() {
    var model = Model.of("m", null, Call::input, ModelMistakesTest::register);
    assertUnknown(check(model, WRITE + READ_NIL), "[1, 5] for write and [1, null] for read");
  }

  @Test
  void a_result_that_is_compared_with_an_integer_is_unknown() {
    assertUnknown(check(Model.of("m", 5, ModelMistakesTest::register), READ_5), "use Long");
  }

  @Test
  void a_model_that_checks_only_longs_still_finds_a_violation() {
    var model =
        Model.of("m", 0, (n, c) -> legalIf(!(c.output() instanceof Long read) || read == 0, n));
    assertThat(check(model, "p0 invoke read; p0 ok read 5").validity()).isEqualTo(Validity.INVALID);
  }

  @Test
  void a_rejected_indeterminate_call_is_unknown() {
    var model = Model.of("m", 0L, (n, c) -> legalIf(Objects.equals(n + 1, c.output()), n + 1));
    String history =
        "p0 invoke inc; p0 ok inc 1; p0 invoke inc; p0 info inc; p1 invoke inc; p1 ok inc 3";
    assertUnknown(check(model, history), "call.seen()");
    assertThat(check(model, history.replace("info", "fail")).validity())
        .isEqualTo(Validity.INVALID);
  }

  @ParameterizedTest
  @CsvSource({",", "5"})
  void the_state_of_an_independent_key_may_be_null(Long initial) {
    Model<Object> one =
        Model.of(
            "one",
            initial,
            (held, call) ->
                call.f().equals("write")
                    ? Step.to(call.input())
                    : legalIf(!call.seen() || Objects.equals(held, call.output()), held));
    var model = new Independent<>("each", one);
    String cleared = WRITE.replace("5", "nil") + READ_NIL;
    assertThat(check(model, cleared + WRITE + READ_5).validity()).isEqualTo(Validity.VALID);
    assertThat(check(model, cleared + READ_5).validity()).isEqualTo(Validity.INVALID);
  }
}

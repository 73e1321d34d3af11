package dev.ordeal.checkers.vocabulary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.Models;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that a function or result format that a model does not understand never causes a wrong
 * verdict, and that the inconclusive verdict names the cause.
 */
class VocabularyTest {

  /** For each model, a valid and an invalid sequential history in the model's standard schema. */
  private static final String PLAIN =
      """
      register             | write 5; read 5                       | write 5; read 6
      cas-register         | write 5; cas [5 6]; read 6            | write 5; cas [5 6]; read 5
      knossos-cas-register | write 5; cas [5 6]; read 6            | write 5; cas [5 6]; read 5
      register-store       | write [x 5]; read [x 5]               | write [x 5]; read [x 6]
      cas-register-store   | write [x 5]; cas [x [5 6]]; read [x 6] | write [x 5]; read [x 6]
      fifo-queue           | enqueue 5; enqueue 6; dequeue 5       | enqueue 5; enqueue 6; dequeue 6
      stack                | push 5; push 6; pop 6                 | push 5; push 6; pop 5
      priority-queue       | insert 5; insert 6; poll 5            | insert 5; insert 6; poll 6
      append-log           | append 5; append 6; read [5 6]        | append 5; append 6; read [6 5]
      grow-only-set        | add 5; add 6; read [5 6]              | add 5; add 6; read [5]
      counter              | increment 5; read 5                   | increment 5; read 6
      unique-ids           | generate 5; generate 6                | generate 5; generate 5
      """;

  /** Ways in which a client might wrap or convert the results of its system. */
  private static final Map<String, UnaryOperator<@Nullable Object>> ENCODINGS =
      Map.of(
          "text", value -> value == null ? null : value.toString(),
          "a decimal",
              value -> value instanceof Long number ? (Object) number.doubleValue() : value,
          "a map", value -> value == null ? null : Map.of("value", value),
          "a list", value -> Arrays.asList(value),
          "a word for nothing", value -> value == null ? "null" : value);

  private record Sample(String model, String correct, String broken) {
    static Sample of(String line) {
      var fields = line.split("\\|");
      return new Sample(fields[0].strip(), fields[1].strip(), fields[2].strip());
    }
  }

  static Stream<Sample> samples() {
    return PLAIN.lines().map(Sample::of);
  }

  /** Builds a sequential history with converted results. The input of a read is at most its key. */
  private static History history(String operations, UnaryOperator<@Nullable Object> encoding) {
    var ops = new ArrayList<String>();
    for (String operation : operations.split(";")) {
      ops.add("p0 ok " + operation.strip());
    }
    var builder = History.builder();
    for (Op ok : History.parse(invoked(ops))) {
      boolean isResult = ok.type() == Type.OK && QUERIES.contains(ok.f());
      Object value = isResult ? encoded(ok.value(), encoding) : ok.value();
      builder.add(new Op(ok.index(), ok.time(), 0, ok.type(), ok.f(), value, null));
    }
    return builder.build();
  }

  /** Converts a result, but leaves the key of a {@code [key value]} pair unchanged. */
  private static @Nullable Object encoded(
      @Nullable Object value, UnaryOperator<@Nullable Object> encoding) {
    return value instanceof List<?> pair && "x".equals(pair.get(0))
        ? Arrays.asList("x", encoding.apply(pair.get(1)))
        : encoding.apply(value);
  }

  private static final Set<String> QUERIES = Set.of("read", "dequeue", "pop", "poll", "generate");

  private static String invoked(List<String> oks) {
    var text = new StringBuilder();
    for (String ok : oks) {
      String[] words = ok.split(" ", 4);
      boolean isKeyed = words[3].startsWith("[x");
      String input = !QUERIES.contains(words[2]) ? words[3] : isKeyed ? "[x nil]" : "";
      text.append("p0 invoke ").append(words[2]).append(' ').append(input).append('\n');
      text.append(ok).append('\n');
    }
    return text.toString();
  }

  private static Verdict judged(String model, History history) {
    return Linearizable.of(Models.named(model).orElseThrow()).check(history);
  }

  @ParameterizedTest
  @MethodSource("samples")
  void operations_in_the_standard_schema_are_checked(Sample sample) {
    assertThat(judged(sample.model(), history(sample.correct(), value -> value)).validity())
        .isEqualTo(Validity.VALID);
    assertThat(judged(sample.model(), history(sample.broken(), value -> value)).validity())
        .isEqualTo(Validity.INVALID);
  }

  @ParameterizedTest
  @MethodSource("samples")
  void the_encoding_of_a_result_never_makes_a_correct_system_invalid(Sample sample) {
    ENCODINGS.forEach((name, encoding) -> {
      var verdict = judged(sample.model(), history(sample.correct(), encoding));
      assertThat(verdict.validity()).as("%s: %s", name, verdict).isNotEqualTo(Validity.INVALID);
      if (verdict.validity() == Validity.UNKNOWN) {
        assertThat(verdict.reason()).as(name).contains("Hint: ");
      }
    });
  }

  @ParameterizedTest
  @MethodSource("samples")
  void the_encoding_of_a_result_never_makes_a_buggy_system_valid(Sample sample) {
    ENCODINGS.forEach((name, encoding) -> {
      var verdict = judged(sample.model(), history(sample.broken(), encoding));
      assertThat(verdict.validity()).as("%s: %s", name, verdict).isNotEqualTo(Validity.VALID);
    });
  }

  static Stream<String> models() {
    return Models.names().stream();
  }

  @ParameterizedTest
  @MethodSource("models")
  void a_function_that_no_model_knows_is_named(String model) {
    var verdict = judged(model, History.parse("p0 invoke metrics\np0 ok metrics 17"));
    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason())
        .startsWith(model + " knows ")
        .contains("not metrics", "--ignore metrics", ".ignoring(\"metrics\")");
  }

  @Test
  void a_function_is_not_left_out_since_another_checker_of_the_same_trial_may_know_it() {
    var checker =
        Checker.compose(
            Map.of(
                "register",
                Linearizable.of(Models.named("register").orElseThrow()),
                "own",
                (Checker) history -> Verdict.valid()));
    var get =
        checker.check(
            History.parse("p0 invoke write 1\np0 ok write 1\np0 invoke get\np0 ok get 2"));
    assertThat(get.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(get.reason()).contains("--rename get=read");
    var own =
        "p0 invoke write 1\n"
            + "p0 ok write 1\n"
            + "p0 invoke sync\n"
            + "p0 ok sync\n"
            + "p0 invoke read\n"
            + "p0 ok read 1";
    assertThat(checker.check(History.parse(own)).validity()).isEqualTo(Validity.VALID);
  }

  @Test
  void a_custom_model_reports_the_calls_that_it_does_not_define() {
    Model<Long> mark =
        new Model<>() {
          @Override
          public String name() {
            return "high-water-mark";
          }

          @Override
          public Long initial() {
            return 0L;
          }

          @Override
          public Step<Long> step(Long state, Call call) {
            return call.f().equals("raise")
                ? Step.to(Math.max(state, (Long) Objects.requireNonNull(call.input())))
                : Step.unknown(call);
          }
        };
    var history = "p0 invoke raise 3\np0 ok raise 3\n";
    assertThat(Linearizable.of(mark).check(History.parse(history)).validity())
        .isEqualTo(Validity.VALID);
    var verdict =
        Linearizable.of(mark).check(History.parse(history + "p0 invoke drop\np0 ok drop"));
    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason())
        .startsWith("high-water-mark does not know drop; found in: p0 invoke drop");
  }

  @Test
  void a_read_that_repeats_its_scalar_result_needs_no_copy_of_the_history() {
    Op read = Op.invoke("read", List.of("x", 5)).withProcess(0).withTime(0);
    var history = History.of(List.of(read, read.ok(List.of("x", 5)).withTime(1)));
    Checker checker = Linearizable.of(Models.named("register-store").orElseThrow());

    assertThat((Object) checker.vocabulary().read(history).plain()).isSameAs(history);
  }
}

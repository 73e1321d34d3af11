package dev.ordeal.checkers.internal.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Expectations;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.judge.EvidenceOf;
import dev.ordeal.history.History;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a load of gets and puts, whose final phase polls only with a get. */
class UnpolledFunctionTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "only puts hang, ok, info, 10, no-success:put",
    "they hang for a small part of the recovery time, ok, info, 3, no-success:put",
    "too few of them hang, ok, info, 2, ''",
    "gets are rejected meanwhile, fail, info, 10, no-success:put",
    "puts work, ok, ok, 10, ''",
    "puts are rejected, ok, fail, 10, ''",
    "gets hung too and recovered, info, info, 10, ''"
  })
  void a_function_that_stopped_must_be_seen_to_recover(
      String name, String get, String put, int seconds, String code) {
    var text = new StringBuilder(call(0, "get", "ok") + call(1, "put", "ok"));
    for (int tick = 2; tick < 2 + 2 * seconds; tick += 2) {
      text.append(call(tick, "get", get)).append(call(tick + 1, "put", put));
    }

    assertThat(findings(text, List.of("n1")))
        .extracting(Gap::code)
        .isEqualTo(code.isEmpty() ? List.of() : List.of(code));
  }

  @ParameterizedTest
  @CsvSource({"4, 0", "10, 1"})
  void an_outage_of_the_gets_stands_in_only_for_the_puts_during_it(int begin, int findings) {
    var text = new StringBuilder(call(0, "put", "ok"));
    for (int tick = 1; tick < 20; tick += 2) {
      text.append(call(tick, "put", "info"))
          .append(call(tick + 1, "get", tick < begin ? "ok" : "info"));
    }

    assertThat(findings(text, List.of("n1")))
        .extracting(Gap::code)
        .isEqualTo(Collections.nCopies(findings, "no-success:put"));
  }

  @ParameterizedTest
  @CsvSource({"8, 1, 0", "30, 1, 1", "30, 2, 1", "30, 3, 0"})
  void a_few_failed_gets_stand_in_only_for_a_short_outage(int ticks, int gets, int findings) {
    var text = new StringBuilder(call(0, "put", "ok"));
    for (int tick = 1; tick <= ticks; tick++) {
      text.append(call(tick, tick > 1 && tick <= 1 + gets ? "get" : "put", "info"));
    }

    assertThat(findings(text, List.of("n1")))
        .extracting(Gap::code)
        .isEqualTo(Collections.nCopies(findings, "no-success:put"));
  }

  @Test
  void scattered_errors_of_the_gets_do_not_stand_in_for_a_long_outage() {
    var text = new StringBuilder(call(0, "put", "ok"));
    for (int tick = 1; tick < 30; tick += 2) {
      text.append(call(tick, "put", "info"))
          .append(call(tick + 1, "get", tick % 4 == 1 ? "info" : "ok"));
    }

    assertThat(findings(text, List.of("n1")))
        .extracting(Gap::code)
        .containsExactly("no-success:put");
  }

  @Test
  void other_nodes_do_not_stand_in_for_one_whose_puts_hang() {
    var text = new StringBuilder();
    for (int tick = 0; tick < 22; tick++) {
      text.append(call(tick, "put", tick > 1 && tick % 2 == 1 ? "info" : "ok"));
    }

    assertThat(findings(text, List.of("n1", "n2")))
        .singleElement()
        .extracting(Gap::text)
        .asString()
        .startsWith("put on n2 was not seen to recover");
  }

  private static List<Gap> findings(CharSequence load, List<String> nodes) {
    String end = "20s nemesis invoke heal\n20s nemesis info heal\n";
    var history = History.parse(load + end + call(41, "get", "ok") + call(42, "get", "ok"));
    return EvidenceOf.complete(
            Verdict.valid(),
            history,
            Map.of(),
            Expectations.standard(),
            nodes,
            Duration.ofSeconds(20))
        .evidence()
        .causes();
  }

  private static String call(int tick, String f, String outcome) {
    return "%1$ss p%2$d invoke %3$s\n%1$ss p%2$d %4$s %3$s\n"
        .formatted(tick / 2.0, tick, f, outcome);
  }
}

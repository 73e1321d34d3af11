package dev.ordeal.checkers.linearizable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.models.Models;
import dev.ordeal.history.History;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that a violation is inconclusive if it depends on an ambiguous result that the model
 * ignores, and that violations which counting reveals are found without a long search.
 */
class MisleadingResultsTest {
  /** Checks operations that follow one another, each written as {@code f input>result}. */
  private static Verdict check(String model, String operations) {
    return Linearizable.of(Models.named(model).orElseThrow())
        .check(History.parse(sequential(operations)));
  }

  private static String sequential(String operations) {
    var text = new StringBuilder();
    int process = 1000;
    for (String operation : operations.split("; ")) {
      String[] sides = operation.split(">", -1);
      text.append("p%d invoke %s\n".formatted(++process, sides[0]));
      text.append("p%d ok %s %s\n".formatted(process, sides[0].split(" ")[0], sides[1]));
    }
    return text.toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mutex         | acquire>1; acquire>0; release>1                      | UNKNOWN
          mutex         | acquire>OK; acquire>; release>1                      | UNKNOWN
          mutex         | acquire>got 1; acquire>got 0                         | UNKNOWN
          mutex         | acquire [a nil]>[a 1]; acquire [a nil]>[a 0]         | UNKNOWN
          mutex         | acquire>1; release>1; release>0                      | UNKNOWN
          mutex         | acquire>0; acquire>0                                 | INVALID
          mutex         | acquire>1; acquire>1                                 | INVALID
          mutex         | acquire>0; release>; acquire>1; acquire>2            | INVALID
          mutex         | acquire>0; release>; acquire>1                       | VALID
          register      | write 5>1; write 6>1; write 7>0; read>6              | UNKNOWN
          register      | write 1>1; write 1>1; write 0>0; read>1              | INVALID
          grow-only-set | add>7; read>[7]                                      | UNKNOWN
          grow-only-set | add>id 7; read>[7]                                   | UNKNOWN
          append-log    | append>7; read>[7]                                   | UNKNOWN
          register      | write>7; read>7                                      | UNKNOWN
          register      | write 1>1; write>1; read>1                           | INVALID
          grow-only-set | add>7; read>[8]                                      | INVALID
          """)
  void a_violation_that_rests_on_an_ambiguous_result_is_inconclusive(
      String model, String operations, Validity expected) {
    assertThat(check(model, operations).validity()).isEqualTo(expected);
  }

  @Test
  void counts_that_increments_return_and_no_read_checks_are_noted() {
    assertThat(check("counter", "increment>1; increment>1; increment>1").evidence().notes())
        .singleElement()
        .asString()
        .contains("not checked", "last 3");
    assertThat(check("counter", "increment>1; increment>1; read>2").evidence().notes()).isEmpty();
    assertThat(check("counter", "add 5>5").evidence().notes()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "fifo-queue, enqueue, dequeue, 5",
    "stack, push, pop, 5",
    "fifo-queue, enqueue, dequeue, 1000000",
    "stack, push, pop, 1000000"
  })
  void a_value_that_is_taken_twice_is_found_behind_many_indeterminate_operations(
      String model, String put, String take, int values) {
    var random = new SplittableRandom(7);
    var text = new StringBuilder();
    for (int p = 0; p < 120; p += 2) {
      int value = random.nextInt(values);
      text.append("p%d invoke %s %d\np%d invoke %s\n".formatted(p, put, value, p + 1, take));
      text.append(p % 6 == 0 ? "" : "p%d ok %s %d\n".formatted(p + 1, take, value));
    }
    text.append(sequential("%1$s -1>; %2$s>-1; %2$s>-1".formatted(put, take)));
    Verdict verdict =
        Linearizable.of(Models.named(model).orElseThrow())
            .budget(1_000)
            .check(History.parse(text.toString()));
    assertThat(verdict.anomalies())
        .singleElement()
        .satisfies(
            found -> {
              assertThat(found.name()).isEqualTo("taken-twice");
              assertThat(found.witness()).hasSize(6);
            });
  }
}

package dev.ordeal.checkers.linearizable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.models.Models;
import dev.ordeal.checkers.services.ServiceCheckers;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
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
          grow-only-set | add>7; add>; read>[7 8]                              | UNKNOWN
          grow-only-set | add 7>; add>; read>[7 8]                             | INVALID
          grow-only-set | add name a>id 7; read>[7]                            | UNKNOWN
          grow-only-set | add 5>true; add 6>false; read>[5]                    | UNKNOWN
          grow-only-set | add 5>true; add 6>false; read>[]                     | INVALID
          mutex         | acquire>1; acquire>0; acquire>1                      | INVALID
          mutex         | acquire>17; acquire>0; release>; acquire>18          | UNKNOWN
          mutex         | acquire>abc; acquire>                                | UNKNOWN
          mutex         | acquire>0; acquire>-1                                | UNKNOWN
          mutex         | acquire>granted; acquire>busy                        | UNKNOWN
          mutex         | acquire>status 200; acquire>status 409               | UNKNOWN
          mutex         | acquire>399; acquire>400                             | INVALID
          fenced-lock   | acquire>5; acquire>0                                 | UNKNOWN
          fenced-lock   | acquire>5; acquire>4                                 | INVALID
          register      | write 5>1; write 0>0; read>5                         | UNKNOWN
          register      | write 5>OK; write 6>; read>5                         | UNKNOWN
          register      | write 5>1; write 6>0; write 7>0; read>6              | INVALID
          register      | write 5>; write 6>error full; read>5                 | UNKNOWN
          register      | write 5>; write 6>error 0; read>5                    | INVALID
          cas-register  | write 5>; cas [5 6]>true; cas [6 7]>false            | INVALID
          set           | add 5>true; add 6>false                              | INVALID
          append-log    | append 5>0; append 6>1; read>[6]                     | INVALID
          append-log    | append 5>0; append 6>1; append 7>2; read>[6 7]       | INVALID
          fifo-queue    | enqueue 5>full; dequeue>                             | UNKNOWN
          stack         | push 5>1; push 6>0; pop>5                            | UNKNOWN
          priority-queue | insert 5>201; insert 4>503; poll>5                  | UNKNOWN
          counter       | add 5>1; add 6>0; read>5                             | UNKNOWN
          counter       | add 5>1; add 6>0; read>4                             | INVALID
          """)
  void a_violation_that_rests_on_an_ambiguous_result_is_inconclusive(
      String model, String operations, Validity expected) {
    assertThat(check(model, operations).validity()).isEqualTo(expected);
  }

  @Test
  void counts_that_increments_return_and_no_read_checks_are_reported() {
    assertThat(check("counter", "increment>1; increment>1; increment>1").validity())
        .isEqualTo(Validity.UNKNOWN);
    assertThat(check("counter", "read>0; increment>1; increment>1; increment>1").evidence().notes())
        .singleElement()
        .asString()
        .contains("not checked", "last 3");
    assertThat(check("counter", "increment>1; increment>1; read>2").evidence().notes()).isEmpty();
    assertThat(check("counter", "add 5>5").evidence().notes()).isEmpty();
    assertThat(check("counter", "add [a 5]>[a 6]; read [b nil]>[b 0]").validity())
        .isEqualTo(Validity.UNKNOWN);
  }

  @Test
  void a_count_that_two_increments_return_is_inconclusive_unless_the_counter_can_shrink() {
    String twice = "increment>1; increment>2; %sincrement>2; read>%d";
    var history = History.parse(sequential(twice.formatted("", 3)));
    Verdict verdict = ServiceCheckers.exactCounter().check(history);
    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason()).contains("two updates returned 2");
    assertThat(check("counter", twice.formatted("decrement>1; ", 2)).validity())
        .isEqualTo(Validity.VALID);
  }

  @Test
  void a_violation_beside_a_rejection_is_shown_without_that_rejection() {
    Verdict verdict = check("mutex", "acquire>1; acquire>0; acquire>1");
    assertThat(verdict.anomalies().get(0).witness()).extracting(Op::value).doesNotContain(0L);
    assertThat(verdict.evidence().notes()).singleElement().asString().contains("answered 0");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rate-limit-1-in-1000ms | request>200; request>429; request>429 | UNKNOWN
          rate-limit-1-in-1000ms | request>200; request>429; request>200 | INVALID
          counter-durable  | add 5>1; add 6>0; read>5                    | UNKNOWN
          set-durable      | add 5>1; add 6>0; read>[5]                  | UNKNOWN
          jobs-once        | enqueue>7; dequeue>7; dequeue>              | UNKNOWN
          set-linearizable | add [a 5]>; add [b 6]>; read a>[a [5]]; read b>[b [6]]       | VALID
          set-linearizable | add [a 5]>; add [b 6]>; read a>[a [5]]; read b>[b []]        | INVALID
          set-linearizable | add [a 5]>; add [b 6]>; read [a nil]>[a [5]]                 | UNKNOWN
          log-linearizable | append [a 5]>; append [b 6]>; read a>[a [5]]; read b>[b [6]] | VALID
          """)
  void service_checkers_read_results_and_keys_as_the_models_do(
      String checker, String operations, Validity expected) {
    var history = History.parse(sequential(operations));
    assertThat(Checkers.named(checker).orElseThrow().check(history).validity()).isEqualTo(expected);
  }

  @Test
  void a_count_is_that_of_all_affected_elements_although_few_are_shown() {
    String adds =
        IntStream.range(0, 20)
            .mapToObj(i -> "add [k%d %d]>".formatted(i % 2, i / 2))
            .collect(Collectors.joining("; ", "", "; read [k0 nil]>[k0 []]"));
    var checker = ServiceCheckers.linearizableSet();
    assertThat(checker.check(History.parse(sequential(adds))).counts())
        .containsEntry("lost-element", Verdict.Count.atLeast(10));
    Verdict verdict = checker.check(History.parse(sequential(adds + "; read [k1 nil]>[k1 []]")));
    assertThat(verdict.counts()).containsEntry("lost-element", Verdict.Count.exactly(20));
    assertThat(verdict.anomalies()).hasSize(3);
  }

  @Test
  void every_expired_read_of_a_key_is_counted() {
    String reads = "; read [k nil]>[k 1]".repeat(40);
    var history = History.parse(sequential("write [k 1]>; write [k 2]>" + reads));
    Verdict verdict = ServiceCheckers.staleFor(Duration.ofMillis(10)).check(history);
    // Events are 1 ms apart, so the first five reads begin within the staleness bound.
    assertThat(verdict.counts()).containsEntry("expired-read", Verdict.Count.exactly(35));
  }

  /** A correct collection with indeterminate operations returns one value once too often. */
  @ParameterizedTest
  @CsvSource({"fifo-queue, enqueue, dequeue", "stack, push, pop", "priority-queue, insert, poll"})
  @Tag("ci")
  void a_value_that_is_taken_too_often_is_named_so(String model, String put, String take) {
    for (int seed = 0; seed < 24; seed++) {
      var random = new SplittableRandom(seed);
      String form = seed % 2 == 0 ? "%s" : "[k %s]";
      int values = seed % 4 < 2 ? 3 : 1_000;
      var held = new ArrayList<Integer>();
      var spare = new HashMap<Integer, Integer>();
      var text = new StringBuilder();
      int operations = seed < 20 ? 12 : 60;
      Integer last = null;
      for (int p = 0; p < operations || !held.isEmpty(); p++) {
        boolean isSeen = p >= operations || random.nextInt(5) > 0;
        if (p < operations && (held.isEmpty() || random.nextBoolean())) {
          int value = random.nextInt(values);
          held.add(value);
          spare.merge(value, 1, Integer::sum);
          text.append("p%d invoke %s %s\n".formatted(p, put, form.formatted(value)));
          text.append(isSeen ? "p%d ok %s %s\n".formatted(p, put, form.formatted(value)) : "");
          continue;
        }
        int first = model.equals("fifo-queue") ? 0 : held.indexOf(Collections.min(held));
        Integer value = held.remove(/* index */ model.equals("stack") ? held.size() - 1 : first);
        text.append("p%d invoke %s %s\n".formatted(p, take, form.formatted("nil")));
        if (isSeen) {
          text.append("p%d ok %s %s\n".formatted(p, take, form.formatted(value)));
          spare.merge(value, -1, Integer::sum);
          last = value;
        }
      }
      String again = "%s %s>%s".formatted(take, form.formatted("nil"), form.formatted(last));
      text.append(sequential(String.join("; ", Collections.nCopies(spare.get(last) + 1, again))));
      Verdict verdict =
          Linearizable.of(Models.named(model).orElseThrow())
              .budget(1_000)
              .check(History.parse(text.toString()));
      assertThat(verdict.validity()).as("seed %d: %s", seed, verdict).isEqualTo(Validity.INVALID);
      if (spare.get(last) == 0) {
        assertThat(verdict.counts()).as("seed %d: %s", seed, verdict).containsKey("taken-twice");
      }
    }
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
        .satisfies(found -> {
          assertThat(found.name()).isEqualTo("taken-twice");
          assertThat(found.witness()).hasSize(6);
        });
  }
}

package dev.ordeal.checkers.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests {@link ServiceCheckers} on minimal histories: one that violates each guarantee, and others
 * that are valid or inconclusive.
 */
class ServiceCheckersTest {

  /**
   * Checks a sequential history given in shorthand, as in {@code enqueue 1; dequeue > 1}. The
   * result {@code *} is indeterminate, {@code no} is a failure, and {@code wait} takes one second.
   */
  private static Verdict judged(String checker, String operations) {
    var text = new StringBuilder();
    int process = 1;
    int ms = 0;
    for (String operation : operations.split(";")) {
      var parts = operation.split(">");
      String invocation = parts[0].strip();
      String result = parts.length > 1 ? parts[1].strip() : "";
      String f = invocation.split(" ")[0];
      if (f.equals("wait")) {
        ms += 1_000;
        continue;
      }
      text.append("%.3fs p%d invoke %s\n".formatted(ms++ / 1e3, process, invocation));
      text.append("%.3fs ".formatted(ms++ / 1e3));
      switch (result) {
        case "*" -> text.append("p%d info %s\n".formatted(process++, invocation));
        case "no" -> text.append("p%d fail %s\n".formatted(process, invocation));
        case "" -> text.append("p%d ok %s\n".formatted(process, invocation));
        default -> text.append("p%d ok %s %s\n".formatted(process, f, result));
      }
    }
    return Checkers.named(checker).orElseThrow().check(History.parse(text.toString()));
  }

  @Test
  void the_certificate_of_a_set_counts_acknowledged_elements_apart_from_attempts() {
    assertThat(judged("set-durable", "add 1; add 2 > no; add 3 > no; read > [1]").stats())
        .containsEntry("elements", 3L)
        .containsEntry("acknowledged", 1L);
  }

  @ParameterizedTest
  @CsvSource({
    "set-durable, lost-element, add 1; add 2; read > [1]",
    "set-durable, lost-element, add 1; read > [1]; read > []",
    "log-durable, lost-append, append 1; read > [1]; read > []",
    "counter-durable, lost-increment, increment; read > 1; read > 0",
    "store-durable, lost-write, write [k 1]; read [k nil] > [k 1]; read [k nil] > [k nil]",
    "idempotent, lost-effect, request 7; request 7; effects > [7]; effects > []",
    "decisions, changed-decision, decide [7 a] > [7 a]; decide [7 b] > [7 nil]",
    "set-durable, duplicate-element, add 1; read > [1 1]",
    "set-durable, thin-air-read, add 1; read > [1 2]",
    "set-durable, aborted-read, add 1; add 2 > no; read > [1 2]",
    "set-linearizable, stale-read, add 1; read > []; add 2; read > [1 2]",
    "log-durable, lost-append, append 1; append 2; read > [1]",
    "log-durable, out-of-order, append 1; append 2; read > [2 1]",
    "log-durable, incompatible-order, append 1; append 2 > *; append 3 > *; read > [1 2]; read > [1"
        + " 3 2]",
    "log-linearizable, stale-read, append 1; read > []; append 2; read > [1 2]",
    "idempotent, repeated-effect, request 7 > *; request 7; effects > [7 7]",
    "idempotent, lost-effect, request 7; request 7; effects > []",
    "idempotent, changed-answer, request 7 > a; request 7 > b; effects > [7]",
    "decisions, changed-decision, decide [7 a] > [7 a]; decide [7 b] > [7 b]",
    "decisions, thin-air-read, decide [7 a] > [7 x]",
    "decisions, aborted-read, decide [7 a] > no; decide [7 b] > [7 a]",
    "jobs-once, taken-twice, enqueue 1; dequeue > 1; dequeue > 1",
    "jobs-once, lost-job, enqueue 1; dequeue > nil",
    "jobs-durable, lost-job, enqueue 1; dequeue > nil",
    "jobs-again-after-10ms, taken-after-ack, enqueue 1; dequeue > 1; ack 1; dequeue > 1",
    "jobs-again-after-10ms, lost-job, enqueue 1; dequeue > 1; wait; dequeue > nil",
    "rate-limit-1-in-10ms, limit-exceeded, request; request",
    "cache-stale-for-10ms, expired-read, write [k 1]; write [k 2]; wait; read [k nil] > [k 1]",
    "linearizable-unique-ids, duplicate-id, generate > 1; generate > 1"
  })
  void a_violation_is_reported(String checker, String anomaly, String operations) {
    var verdict = judged(checker, operations);
    assertThat(verdict.anomalies()).as(verdict.reason()).isNotEmpty();
    assertThat(verdict.anomalies().get(0).name()).isEqualTo(anomaly);
  }

  @ParameterizedTest
  @CsvSource({
    "set-durable, add 0; read > [0 0], contains 0 twice",
    "set-durable, add 0; read > [0 0 0], contains 0 a total of 3 times",
    "cache-stale-for-10ms, write [k 1]; write [k 2]; wait; read [k nil] > [k 1], 'returned 1,"
        + " although it began'"
  })
  void a_number_never_follows_a_value_directly(String checker, String operations, String text) {
    assertThat(judged(checker, operations).anomalies().getFirst().because()).contains(text);
  }

  @ParameterizedTest
  @CsvSource({
    "set-linearizable, add 1; add 2 > *; add 3 > no; read > [1 2]; read > [2 1]",
    "log-linearizable, append 1; append 2 > *; read > [1]; read > [1 2]",
    "idempotent, request 7 > *; request 7; request 8; effects > [7 8]",
    "jobs-once, enqueue 1; enqueue 2 > *; dequeue > 1; ack 1; dequeue > nil",
    "jobs-once, enqueue 1; dequeue > *; dequeue > nil",
    "jobs-durable, enqueue 1; dequeue > 1; ack 1; dequeue > 1; dequeue > nil",
    "jobs-again-after-10ms, enqueue 1; dequeue > 1; dequeue > 1; ack 1; dequeue > nil",
    "rate-limit-1-in-10ms, request; request > no",
    "linearizable-unique-ids, generate > 1; generate > 2"
  })
  void a_correct_history_is_valid(String checker, String operations) {
    var verdict = judged(checker, operations);
    assertThat(verdict.validity()).as("%s", verdict).isEqualTo(Validity.VALID);
  }

  @ParameterizedTest
  @CsvSource({
    "set-durable, read > [], no add was ever acknowledged",
    "set-durable, add 1, cannot decide whether anything is lost",
    "idempotent, request 1; effects > [1], no request was ever repeated",
    "jobs-once, dequeue > nil, no enqueue was ever acknowledged",
    "jobs-once, enqueue 1, cannot decide whether jobs are lost (1 outstanding)",
    "jobs-durable, enqueue 1; dequeue > *; dequeue > nil, waited for their redelivery",
    "rate-limit-9-in-1000ms, request, 'no request was ever rejected, and at most 1'",
    "cache-stale-for-500ms, write [k 1]; read [k nil] > [k 1], no key was read more than 0.5 s"
        + " after",
    "jobs-once, put 1, knows enqueue"
  })
  void a_history_without_evidence_is_unknown(String checker, String operations, String reason) {
    var verdict = judged(checker, operations);
    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason()).contains(reason);
  }

  @ParameterizedTest
  @ValueSource(strings = {"jobs-again-after-1500ms", "rate-limit-5-in-60000ms"})
  void parameters_are_parsed_from_a_checker_name(String name) {
    var checker = Checkers.named(name).orElseThrow();
    assertThat(checker.vocabulary().speaker()).isEqualTo(name);
    assertThat(Checkers.named(name + "s")).isEmpty();
  }

  @Test
  void unsatisfiable_limits_are_rejected() {
    assertThatThrownBy(() -> ServiceCheckers.rateLimit(0, Duration.ofSeconds(1)))
        .hasMessage("limit must be at least 1, but was 0");
    assertThatThrownBy(() -> ServiceCheckers.staleFor(Duration.ofNanos(1)))
        .hasMessageContaining("must be at least 10 ms");
  }
}

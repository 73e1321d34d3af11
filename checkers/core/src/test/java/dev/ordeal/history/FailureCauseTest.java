package dev.ordeal.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Progress;
import dev.ordeal.checkers.Verdict.Validity;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class FailureCauseTest {
  private static final Op ACQUIRE = Op.invoke("acquire").withProcess(0);

  private static History read(String lines) throws IOException {
    return JsonLines.read(new ByteArrayInputStream(lines.getBytes(UTF_8)));
  }

  /** ASCII lines go through the fast decoder, and all other lines through the JSON reader. */
  @ParameterizedTest
  @EnumSource(FailureCause.class)
  void a_stored_history_keeps_the_cause_regardless_of_the_text(FailureCause cause)
      throws IOException {
    var history =
        History.of(
            List.of(
                ACQUIRE, ACQUIRE.fail(cause, "cannot connect"),
                ACQUIRE, ACQUIRE.info(cause, "Zeit\u00fcberschreitung")));
    var stored = new ByteArrayOutputStream();
    JsonLines.write(history, stored);
    assertThat(read(stored.toString(UTF_8)).stream().map(Op::cause))
        .containsExactly(null, cause, null, cause);
  }

  @Test
  void an_unknown_cause_is_rejected() {
    var lines =
        """
        {"index":0,"time":0,"process":0,"type":"invoke","f":"a"}
        {"index":1,"time":0,"process":0,"type":"fail","f":"a","cause":"luck"}
        """;
    assertThatThrownBy(() -> read(lines)).hasMessageContaining("but was luck");
  }

  @ParameterizedTest
  @CsvSource({
    "FAIL, cannot connect to n1: refused, NOT_SENT",
    "FAIL, GET /x: ConnectException, NOT_SENT",
    "INFO, POST /x: ConnectException; an earlier one may have been carried out, NO_RESPONSE",
    "FAIL, GET /x: HttpTimeoutException: request timed out, NO_RESPONSE",
    "FAIL, no answer from n1 in time, NO_RESPONSE",
    "FAIL, GET /x: 503 upstream timed out, ERROR",
    "FAIL, held by p5, REJECTED",
    "INFO, who knows, NO_RESPONSE"
  })
  void a_missing_cause_is_inferred_from_the_error(Op.Type type, String error, FailureCause cause) {
    assertThat(new Op(0, 0, 0, type, "f", null, error).cause()).isEqualTo(cause);
  }

  @Test
  void the_verdict_on_progress_follows_the_cause_and_not_the_text() {
    assertThat(progress(ACQUIRE.fail("cannot connect you: the lock is held")))
        .isEqualTo(Validity.INVALID);
    assertThat(progress(ACQUIRE.fail(FailureCause.NOT_SENT, "POST /lock: ConnectException")))
        .isEqualTo(Validity.UNKNOWN);
  }

  private static Validity progress(Op failure) {
    var history = History.builder();
    History.parse("nemesis invoke heal\nnemesis info heal").forEach(history::add);
    long now = history.lastTime();
    history.add(ACQUIRE.withTime(now)).add(failure.withTime(now + 10_000_000_000L));
    return new Progress("acquire", "the lock").check(history.build()).validity();
  }
}

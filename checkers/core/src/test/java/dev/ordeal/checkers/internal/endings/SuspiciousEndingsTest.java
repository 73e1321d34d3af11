package dev.ordeal.checkers.internal.endings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.internal.judge.EvidenceOf;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SuspiciousEndingsTest {
  private final List<Op> ops = new ArrayList<>();
  private int process;

  @Test
  void a_history_of_usual_endings_is_not_suspicious() {
    does("write", 1, Op::ok);
    does("write", 2, op -> op.fail("no leader"));
    does("write", 3, op -> op.info("SocketTimeoutException: Read timed out"));
    does("read", null, op -> op.ok(1));
    does("read", null, op -> op.ok(3));
    assertThat(notes()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ConnectException",
        "java.net.ConnectException: Connection refused",
        "JedisConnectionException: Failed to connect: Connection refused (n1)",
        "UnknownHostException: n1",
        "HttpConnectTimeoutException: HTTP connect timed out",
        "SocketTimeoutException: Connect timed out"
      })
  void an_unsent_request_should_not_be_indeterminate(String error) {
    does("write", 1, Op::ok);
    does("write", 2, op -> op.info(error));
    assertThat(notes())
        .singleElement()
        .asString()
        .startsWith(
            "1 of 2 operations are indeterminate (info) although they were never sent, first write"
                + " at 0.004s")
        .contains(error.substring(0, 16), "Record them as fail");
  }

  @Test
  void reads_that_never_find_a_value_may_look_in_the_wrong_place() {
    does("write", List.of("k", 1), Op::ok);
    for (int i = 0; i < 20; i++) {
      assertThat(notes()).isEmpty();
      does("read", Arrays.asList("k", null), op -> op.ok(Arrays.asList("k", null)));
    }
    assertThat(notes()).singleElement().asString().startsWith("None of 20 reads found a value");
    does("read", Arrays.asList("k", null), op -> op.ok(List.of("k", 1)));
    assertThat(notes()).isEmpty();
  }

  @Test
  void a_refused_connection_after_a_sent_attempt_is_correctly_indeterminate() {
    does("add", 1, Op::ok);
    does(
        "add",
        1,
        op ->
            op.info("POST /x: ConnectException, at attempt 2; an earlier one may have been done"));
    assertThat(notes()).isEmpty();
  }

  @Test
  void a_function_that_is_always_indeterminate_is_reported() {
    for (int i = 0; i < 3; i++) {
      does("write", i, op -> op.info("NullPointerException"));
      does("read", null, op -> op.ok(null));
    }
    assertThat(notes())
        .containsExactly(
            "All 3 write operations are indeterminate (info), so they prove nothing: check which"
                + " exception the client throws.");
  }

  @Test
  void a_failed_write_that_is_read_later_is_reported() {
    does("write", "a", Op::ok);
    does("write", "b", op -> op.fail("timed out"));
    does("read", null, op -> op.ok("b"));
    assertThat(notes())
        .containsExactly(
            "The value b was read at 0.006s although its write failed at 0.004s: either the system"
                + " applied a request that it rejected, or the client records fail for an"
                + " indeterminate operation.");
  }

  @Test
  void the_first_of_several_visible_failed_writes_is_shown() {
    does("add", 11, op -> op.fail("timed out"));
    does("add", 12, op -> op.fail("timed out"));
    does("read", null, op -> op.ok(List.of(11, 12)));
    assertThat(notes()).singleElement().asString().contains("The value 11", "and 1 more like it");
  }

  @Test
  void a_failed_value_that_another_client_also_wrote_is_not_suspicious() {
    does("write", 2, op -> op.fail("no leader"));
    does("write", 2, Op::ok);
    does("read", null, op -> op.ok(2));
    assertThat(notes()).isEmpty();
  }

  @Test
  void a_failed_value_that_already_existed_is_not_suspicious() {
    does("read", null, op -> op.ok(2));
    does("write", 2, op -> op.fail("no leader"));
    does("read", null, op -> op.ok(2));
    assertThat(notes()).isEmpty();
  }

  @Test
  void a_token_that_equals_a_failed_value_is_a_coincidence() {
    does("write", Map.of("value", 7, "token", 4), op -> op.fail("stale token"));
    does("acquire", null, op -> op.ok(Map.of("token", 7)));
    assertThat(notes()).isEmpty();
    does("read", null, op -> op.ok(Map.of("value", 7, "token", 4)));
    assertThat(notes()).singleElement().asString().contains("was read at 0.006s");
  }

  @Test
  void a_sum_that_equals_a_failed_amount_is_a_coincidence() {
    does("add", 5, op -> op.fail("no leader"));
    for (int i = 0; i < 5; i++) {
      does("add", 1, Op::ok);
      int sum = i + 1;
      does("read", null, op -> op.ok(sum));
    }
    assertThat(notes()).isEmpty();
  }

  @Test
  void notes_are_part_of_the_evidence() {
    does("write", 1, Op::ok);
    does("write", 2, op -> op.info("ConnectException"));
    assertThat(EvidenceOf.history(History.of(ops), Map.of()).notes()).isEqualTo(notes());
  }

  private List<String> notes() {
    return SuspiciousEndings.of(History.of(ops));
  }

  /** Appends an operation that takes 1 ms, follows the previous one, and has its own process. */
  private void does(String f, @Nullable Object value, UnaryOperator<Op> ending) {
    Op op = Op.invoke(f, value).withProcess(process++);
    ops.add(op.withTime((ops.size() + 1) * 1_000_000L));
    ops.add(ending.apply(op).withTime((ops.size() + 1) * 1_000_000L));
  }

  @Test
  void a_number_in_another_field_or_of_an_unsent_request_was_not_read() {
    String revision =
        """
        p0 invoke take [3 64]
        p0 fail take [3 64]
        p1 invoke free [3]
        p1 ok free revision 64
        """;
    var unsent = History.builder();
    unsent.add(Op.invoke("write", 64).withProcess(0).withTime(0));
    unsent.add(
        Op.invoke("write", 64).fail(FailureCause.NOT_SENT, "refused").withProcess(0).withTime(1));
    unsent.add(Op.invoke("read").withProcess(0).withTime(2));
    unsent.add(Op.invoke("read").ok(64).withProcess(0).withTime(3));

    assertThat(SuspiciousEndings.of(History.parse(revision)))
        .noneMatch(note -> note.contains("was read"));
    assertThat(SuspiciousEndings.of(unsent.build())).noneMatch(note -> note.contains("was read"));
  }
}

package dev.ordeal.checkers.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.RunEvent.HealAll;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/**
 * Tests when an undelivered job is reported as lost and when the verdict is inconclusive. In the
 * histories, a queue on two nodes never delivers a job that n2 acknowledged, and n1 is always
 * empty.
 */
class LostJobsTest {
  private static final int N1 = 0;
  private static final int N2 = 1;
  private static final long STEP = Duration.ofMillis(250).toNanos();
  private static final UnaryOperator<Op> EMPTY = dequeue -> dequeue.ok(null);
  private static final UnaryOperator<Op> ERROR = dequeue -> dequeue.fail("unavailable");

  private final List<Op> ops = new ArrayList<>();

  @Test
  void a_job_is_lost_if_all_nodes_are_drained() {
    enqueue();
    poll(5, EMPTY);
    heal();
    poll(20, EMPTY);
    assertThat(verdict().anomalies())
        .singleElement()
        .satisfies(lost -> assertThat(lost.name()).isEqualTo("lost-job"))
        .satisfies(lost -> assertThat(lost.because()).contains("n2 finds no job left"));
  }

  @Test
  void a_node_that_only_returns_errors_may_still_hold_the_job() {
    enqueue();
    poll(5, EMPTY);
    heal();
    poll(20, ERROR);
    assertUndrained();
  }

  @Test
  void an_empty_response_right_after_the_heal_does_not_drain_a_node() {
    enqueue();
    poll(5, EMPTY);
    heal();
    poll(1, EMPTY);
    poll(19, ERROR);
    assertUndrained();
  }

  @Test
  void a_deposed_leader_need_not_be_drained() {
    enqueue();
    for (int round = 0; round < 5; round++) {
      call(N1, Op.invoke("dequeue"), ERROR);
      call(N2, Op.invoke("dequeue"), EMPTY);
    }
    heal();
    poll(20, ERROR);
    assertThat(verdict().anomalies())
        .singleElement()
        .satisfies(lost -> assertThat(lost.because()).contains("n1 finds no job left"));
  }

  private void assertUndrained() {
    assertThat(verdict().validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict().reason()).contains("be queued on n2, which was not drained");
  }

  private Verdict verdict() {
    return ServiceCheckers.durableJobs().check(History.of(ops));
  }

  private void enqueue() {
    call(N2, Op.invoke("enqueue", 1L), enqueue -> enqueue.ok(1L));
  }

  private void poll(int rounds, UnaryOperator<Op> atN2) {
    for (int round = 0; round < rounds; round++) {
      call(N1, Op.invoke("dequeue"), EMPTY);
      call(N2, Op.invoke("dequeue"), atN2);
    }
  }

  private void heal() {
    var input =
        new HealAll(Optional.of(new FinalHeal(List.of("n1", "n2"), Duration.ofSeconds(10))))
            .value();
    call(
        Op.NEMESIS,
        Op.invoke("heal", input),
        heal -> new Op(Op.UNPLACED, heal.time(), Op.NEMESIS, Op.Type.INFO, "heal", null, null));
  }

  private void call(int process, Op op, UnaryOperator<Op> completion) {
    Op invocation = op.withProcess(process).withTime(ops.size() / 2 * STEP);
    ops.add(invocation);
    ops.add(completion.apply(invocation));
  }
}

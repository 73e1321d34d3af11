package dev.ordeal.workloads.internal.actions;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Flows;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.actions.internal.Tracers;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.ProcessSet;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.internal.Goal;
import dev.ordeal.workloads.internal.Schedule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettlingTest {
  private static final History AT_CHECK =
      History.parse(
          """
          p0 invoke order 1
          p0 ok order 1
          nemesis invoke recovery-check {clients [n1], recovery-ms 60000, id a}
          nemesis info recovery-check
          """);
  private static final Declaration ROWS = new Declaration("rows", Rule.EXACTLY_ONCE, "order");
  private static final ActionKind ORDER =
      new ActionKind(Flows.Kind.plain("order"), node -> op -> op.ok(), 50, false);

  @Test
  void polls_that_are_always_due_do_not_hold_up_the_probes_and_tracers() {
    var load = History.parse("p0 invoke order 1\np0 ok order 1\np0 invoke order 2\np0 ok order 2");
    var schedule =
        new Schedule(FinalWindow.from(new FinalHeal(List.of("n1"), ofSeconds(60)), 4, 0), 4);
    Goal goal = Settling.of(List.of(ORDER), List.of(ROWS), Optional.empty()).create(load, schedule);
    var clients = ProcessSet.of(4, false);
    var sent = new ArrayList<Object>();

    // Each step takes longer than the pause between polls. Both orders of the load are lost.
    for (int i = 0; i < 12; i++) {
      long now = ofSeconds(2L * i).toNanos();
      var step = goal.due(new Context(now, clients, clients, 1), schedule).orElseThrow();
      Op invocation = step.op().withProcess(step.process()).withTime(now).withIndex(4 + 2 * i);
      boolean isPoll = invocation.f().equals(ROWS.f());
      Op completion = isPoll ? invocation.ok(List.copyOf(sent)) : invocation.ok();
      if (!isPoll) {
        sent.add(invocation.value());
      }
      goal = step.rest().after(invocation, completion.withIndex(5 + 2 * i), schedule);
    }

    assertThat(sent).hasSize(1 + (int) Tracers.all(2));
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "10, 10", "99, 30"})
  void the_first_check_waits_up_to_half_the_recovery_time_for_an_optional_effect(
      int effectSecond, long endSecond) {
    var mails = new Declaration("mails", Rule.AT_MOST_ONCE, "order");

    var schedule = new Schedule(FinalWindow.from(FinalHeal.in(AT_CHECK).orElseThrow(), 3, 0), 4);
    Goal goal =
        Settling.of(List.of(ORDER), List.of(mails), Optional.empty()).create(AT_CHECK, schedule);
    var clients = ProcessSet.of(4, false);
    var now = new Context(0, clients, clients, 1);

    for (int i = 0; i < 600 && !goal.isReached(now, schedule); i++) {
      now = new Context(ofMillis(100L * i).toNanos(), clients, clients, 1);
      goal = goal.at(now, schedule);
      var step = goal.due(now, schedule).orElse(null);
      if (step != null) {
        Op op = step.op().withProcess(step.process()).withTime(now.time()).withIndex(4 + 2 * i);
        var seen = i < 10 * effectSecond ? List.of() : List.of(1L);
        Op completion = op.f().equals(mails.f()) ? op.ok(seen) : op.ok();
        goal = step.rest().after(op, completion.withIndex(5 + 2 * i), schedule);
      }
    }

    assertThat(ofNanos(now.time()).toSeconds()).isBetween(endSecond, endSecond + 5);
  }

  /** The server has a backlog of 4 s, needs 2 s for each request, and serves abandoned ones too. */
  @Test
  void probes_let_the_queue_of_a_slow_server_drain() {
    var rows = new Declaration("rows", Rule.EXACTLY_ONCE, "order");
    var schedule = new Schedule(FinalWindow.from(FinalHeal.in(AT_CHECK).orElseThrow(), 3, 0), 8);
    Goal goal =
        Settling.of(List.of(ORDER), List.of(rows), Optional.empty()).create(AT_CHECK, schedule);
    var clients = ProcessSet.of(8, false);
    var commits = new TreeMap<Integer, Object>(Map.of(40, 1L));
    var timeouts = new HashMap<Integer, Op>();
    boolean isServed = false;

    for (int tenth = 0; tenth < 600 && !isServed; tenth++) {
      long now = ofMillis(100L * tenth).toNanos();
      Op late = timeouts.remove(tenth);
      if (late != null) {
        goal =
            goal.after(
                late,
                late.info(FailureCause.NO_RESPONSE, "timeout").withTime(now).withIndex(4 + tenth),
                schedule);
      }
      ProcessSet free = clients;
      for (Op busy : timeouts.values()) {
        free = free.without(busy.process());
      }
      var step = goal.due(new Context(now, clients, free, 1), schedule).orElse(null);
      if (step == null) {
        continue;
      }
      Op op = step.op().withProcess(step.process()).withTime(now).withIndex(4 + tenth);
      goal = step.rest();
      if (op.f().equals(rows.f())) {
        goal = goal.after(op, op.ok(List.copyOf(commits.headMap(tenth).values())), schedule);
      } else {
        commits.put(Math.max(tenth, commits.lastKey()) + 20, op.value());
        timeouts.put(tenth + 30, op);
        isServed = commits.lastKey() < tenth + 30;
      }
    }

    assertThat(isServed).as("commits at %s", commits.keySet()).isTrue();
  }
}

package dev.ordeal.workloads.internal;

import dev.ordeal.checkers.internal.facts.Requests;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.ActiveNodes;
import dev.ordeal.checkers.internal.timeline.ClientNodes;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.internal.Probes.Duty;
import dev.ordeal.workloads.internal.Probes.Probe;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/**
 * The goal that the system accepts writes again, which the final reads cannot show. It follows
 * those reads. An {@linkplain ActiveNodes active} node must accept a write. Any other node that
 * once accepted writes may now be a standby, and may reject it.
 *
 * <p>The reads may use up the recovery time, for example at a standby that rejects them. The probe
 * therefore has at least half of the recovery time, even if the final phase then lasts longer.
 *
 * @param writes for each function, returns a write for a number that no other operation uses
 * @param began when the reads ended
 */
public record WriteProbe(
    Map<String, LongFunction<Op>> writes, long number, Probes probes, long began) implements Goal {
  /** Greater than the numbers that the load uses, but within the range of an {@code int}. */
  private static final long FIRST_NUMBER = 2_000_000_000L;

  /** Returns a final generator that performs the final reads, and then probes. */
  public static Generator following(Factory reads, LongFunction<Op> write) {
    return following(reads, List.of(write));
  }

  /** Returns a final generator that performs the final reads, and then probes several functions. */
  public static Generator following(Factory reads, List<LongFunction<Op>> kinds) {
    var writes = new LinkedHashMap<String, LongFunction<Op>>();
    kinds.forEach(write -> writes.put(write.apply(FIRST_NUMBER).f(), write));
    Factory whole =
        (history, schedule) ->
            new Reading(
                reads.create(history, schedule),
                Set.of(),
                writes,
                writes.keySet().stream()
                    .flatMap(f -> probes(history, schedule, f).stream())
                    .toList());
    // The load shows that writes work after a fault, so a check needs no probe.
    return reads instanceof Repeatable polls
        ? new Repeatable(whole, polls.reads(), polls.consumes())
        : whole;
  }

  /** A write that has never succeeded is left out, because retrying it would show no recovery. */
  private static List<Probe> probes(History history, Schedule schedule, String f) {
    Requests all = Requests.in(history, ClientNodes.unnamed(schedule.nodes()));
    Requests written = all.succeeded().where(at -> ActiveNodes.function(history, at).equals(f));
    var active = new ActiveNodes(history, schedule.nodes());
    var probes = new ArrayList<Probe>();
    for (int node = 0; !written.isEmpty() && node < schedule.nodes(); node++) {
      Duty ofStandby = written.to(node).isEmpty() ? Duty.NONE : Duty.SUCCEED_OR_REJECT;
      Duty duty = active.isActive(node, f) ? Duty.SUCCEED : ofStandby;
      probes.add(new Probe(f, node, duty, Schedule.SHORTEST_PAUSE, 0));
    }
    return probes;
  }

  /**
   * The final reads before a probe.
   *
   * @param serving the nodes at which one of them has succeeded
   */
  private record Reading(
      Goal reads, Set<Integer> serving, Map<String, LongFunction<Op>> writes, List<Probe> probes)
      implements Goal {
    @Override
    public Goal at(Context context, Schedule schedule) {
      long now = context.time();
      Goal planned = reads.at(context, schedule);
      boolean isLate = now >= schedule.window().deadline();
      // The reads in flight should not see the probe, but one that hangs must not prevent it.
      boolean isOver =
          isLate
              ? Goal.isIdle(context) || now >= end(schedule.window())
              : planned.isReached(context, schedule);
      if (!isOver) {
        return new Reading(planned, serving, writes, probes);
      }
      // A node that served no read is a standby, or has an outage that a success must not hide.
      var owed =
          probes.stream()
              .filter(one -> schedule.isPolled(one.node(), context))
              .filter(one -> !isLate || serving.contains(one.node()))
              // A standby may block writes, so it is tried only if the other nodes keep failing.
              .map(one ->
                  one.duty() == Duty.NONE ? one.at(now + schedule.window().stability()) : one)
              .toList();
      return new WriteProbe(writes, FIRST_NUMBER, new Probes(owed, Set.of()), now);
    }

    @Override
    public boolean isReached(Context context, Schedule schedule) {
      return false;
    }

    @Override
    public Optional<Step> due(Context context, Schedule schedule) {
      return reads
          .due(context, schedule)
          .filter(any -> context.time() < schedule.window().deadline())
          .map(step ->
              new Step(
                  step.op(), step.process(), new Reading(step.rest(), serving, writes, probes)));
    }

    @Override
    public LongStream alarms() {
      return reads.alarms();
    }

    @Override
    public Goal after(Op invocation, Op completion, Schedule schedule) {
      var more = new HashSet<>(serving);
      if (completion.type() == Op.Type.OK) {
        more.add(schedule.node(completion.process()));
      }
      return new Reading(reads.after(invocation, completion, schedule), more, writes, probes);
    }

    @Override
    public long stuckAt(FinalWindow window) {
      return reads.stuckAt(window);
    }

    @Override
    public long end(FinalWindow window) {
      return window.deadline() + window.stability();
    }
  }

  @Override
  public boolean isReached(Context context, Schedule schedule) {
    return probes.isDone();
  }

  @Override
  public Optional<Step> due(Context context, Schedule schedule) {
    return probes
        .begin(context, schedule)
        .map(one ->
            new Step(
                Objects.requireNonNull(writes.get(one.f())).apply(number),
                one.process(),
                new WriteProbe(writes, number + 1, one.rest(), began)));
  }

  @Override
  public LongStream alarms() {
    return probes.alarms();
  }

  @Override
  public Goal after(Op invocation, Op completion, Schedule schedule) {
    return invocation.time() < began
        ? this
        : new WriteProbe(writes, number, probes.after(invocation, completion, schedule), began);
  }

  @Override
  public long end(FinalWindow window) {
    return Math.max(window.deadline(), began + window.recovery() / Thresholds.STUCK_DIVISOR);
  }
}

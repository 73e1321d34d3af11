package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.actions.internal.shared.Declaration;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.internal.Schedule;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The final phase. It polls every observer until the effects have been correct and unchanged for
 * the quiet period and actions have succeeded again, or until the recovery time is over.
 *
 * @param quiet the quiet period in nanoseconds
 * @param consistentSince since when the state has been consistent and unchanged
 */
public record Settling(
    Schedule schedule,
    long quiet,
    Ledger ledger,
    List<Poll> polls,
    Probes probes,
    long consistentSince)
    implements Generator {
  private static final long NEVER = Long.MAX_VALUE;

  /**
   * The state of one observer.
   *
   * @param due when to run it next; never while it is running
   * @param begun when its latest run began
   * @param confirmed when its latest successful run began
   */
  record Poll(Declaration observer, Op invocation, long due, long begun, long confirmed) {}

  /** Returns the final generator. */
  public static Generator of(
      List<ActionKind> kinds, List<Declaration> observers, Optional<Duration> quietPeriod) {
    return Schedule.whenFinal(
        (history, schedule) -> {
          long recovery = schedule.deadline() - schedule.start();
          Duration required = quietPeriod.orElse(Duration.ZERO);
          return new Settling(
              schedule,
              quietPeriod.map(Duration::toNanos).orElse(recovery / 4),
              Ledger.of(observers, history),
              observers.stream()
                  .map(one -> new Poll(one, one.invocation(required), 0, 0, 0))
                  .toList(),
              Probes.of(kinds, history, schedule),
              NEVER);
        });
  }

  @Override
  public Next next(Context context) {
    long now = context.time();
    if (now >= schedule.deadline() || isSettled()) {
      return new Exhausted();
    }
    Poll first = Collections.min(polls, Comparator.comparingLong(Poll::due));
    if (first.due <= now && !context.free().isEmpty()) {
      Op op = first.invocation.withProcess(context.free().pick(now)).withTime(now);
      var running =
          with(first, new Poll(first.observer, first.invocation, NEVER, now, first.confirmed));
      return new Emit(op, new Settling(schedule, quiet, ledger, running, probes, consistentSince));
    }
    var probe = probes.begin(context).orElse(null);
    if (probe != null) {
      return new Emit(
          probe.op(), new Settling(schedule, quiet, ledger, polls, probe.rest(), NEVER));
    }
    long wake = Math.min(schedule.deadline(), probes.wake(now));
    return new Pending(first.due > now ? Math.min(wake, first.due) : wake, this);
  }

  private boolean isSettled() {
    return probes.isDone()
        && consistentSince != NEVER
        && polls.stream().allMatch(poll -> poll.confirmed - consistentSince >= quiet);
  }

  @Override
  public Generator update(Context context, Op event) {
    if (event.isNemesis() || !event.type().completes()) {
      return this;
    }
    Long id = probes.inFlight().get(event.process());
    if (id != null) {
      return new Settling(
          schedule, quiet, ledger.withProbe(id, event), polls, probes.after(event), NEVER);
    }
    Poll poll =
        polls.stream().filter(one -> one.observer.f().equals(event.f())).findFirst().orElseThrow();
    long now = event.time();
    boolean isOk = event.type() == Op.Type.OK;
    var polled =
        new Poll(
            poll.observer,
            poll.invocation,
            schedule.nextPoll(now),
            0,
            isOk ? poll.begun : poll.confirmed);
    Ledger seen = isOk ? ledger.withResult(poll.observer, event) : ledger;
    boolean isUnchanged = seen == ledger && consistentSince != NEVER;
    long since = isUnchanged ? consistentSince : seen.isConsistent() ? now : NEVER;
    return new Settling(schedule, quiet, seen, with(poll, polled), probes, since);
  }

  private List<Poll> with(Poll old, Poll changed) {
    return polls.stream().map(poll -> poll.equals(old) ? changed : poll).toList();
  }
}

package dev.ordeal.workloads.internal;

import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * The updates of the final phase, which show that the system works again. Each function is repeated
 * on every node until it has succeeded somewhere, and then on each node until that node has done
 * what it must.
 *
 * @param owed the probes that are still to be repeated, the longest waiting first
 * @param succeeded the functions that have succeeded on some node
 */
public record Probes(List<Probe> owed, Set<String> succeeded) {
  /** Even a rare function must be tried often enough to cover the recovery time. */
  private static final int LEAST_ATTEMPTS = 40;

  /** What one node must do. */
  public enum Duty {
    SUCCEED,
    SUCCEED_OR_REJECT,
    /** It gets one request, whose outcome does not matter. */
    TRY,
    NONE
  }

  /**
   * One function on one node.
   *
   * @param pause the initial time between attempts, in nanoseconds
   */
  public record Probe(String f, int node, Duty duty, long pause, long notBefore) {
    Probe at(long time) {
      return new Probe(f, node, duty, pause, time);
    }
  }

  /** A function to invoke on a free process, and the state after that. */
  public record Begun(String f, int process, Probes rest) {}

  /** Returns whether no probe is left. */
  public boolean isDone() {
    return owed.isEmpty();
  }

  /** Returns the times at which probes become due. */
  public LongStream alarms() {
    return owed.stream().mapToLong(Probe::notBefore);
  }

  /**
   * Begins a probe that is due. One that hangs is repeated after the stability period, but not by
   * the last free client, which is left to the observers.
   */
  public Optional<Begun> begin(Context context, Schedule schedule) {
    for (Probe one : owed) {
      int[] free = context.free().stream().filter(p -> schedule.node(p) == one.node).toArray();
      boolean isTried =
          context.processes().stream().filter(p -> schedule.node(p) == one.node).count()
              > free.length;
      if (one.notBefore <= context.time()
          && free.length > 0
          && (context.free().size() > 1 || !isTried)) {
        var later = new ArrayList<>(owed);
        later.remove(one);
        later.add(one.at(context.time() + schedule.window().stability()));
        return Optional.of(new Begun(one.f, free[0], new Probes(later, succeeded)));
      }
    }
    return Optional.empty();
  }

  /** Returns a copy in which the probe of a function on a node, if it is owed, is due at a time. */
  public Probes dueAt(String f, int node, long time) {
    var changed =
        owed.stream().map(one -> one.node == node && one.f.equals(f) ? one.at(time) : one);
    return new Probes(changed.toList(), succeeded);
  }

  /** Returns the state after a probe. The pause between attempts grows with time. */
  public Probes after(Op invocation, Op completion, Schedule schedule) {
    FinalWindow window = schedule.window();
    var more = new HashSet<>(succeeded);
    var left = new ArrayList<Probe>();
    for (Probe one : owed) {
      if (one.node != schedule.node(completion.process()) || !one.f.equals(completion.f())) {
        left.add(one);
      } else if (completion.type() == Op.Type.OK) {
        more.add(one.f);
      } else {
        long grown = Math.max(one.pause, (invocation.time() - window.start()) / LEAST_ATTEMPTS);
        long next = invocation.time() + Math.min(window.recovery() / LEAST_ATTEMPTS, grown);
        boolean isExcused =
            one.duty == Duty.TRY
                || (one.duty == Duty.SUCCEED_OR_REJECT
                    && completion.cause() == FailureCause.REJECTED);
        left.add(new Probe(one.f, one.node, isExcused ? Duty.NONE : one.duty, one.pause, next));
      }
    }
    left.removeIf(one -> one.duty == Duty.NONE && more.contains(one.f));
    return new Probes(left, more);
  }
}

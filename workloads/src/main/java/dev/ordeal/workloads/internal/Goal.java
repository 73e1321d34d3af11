package dev.ordeal.workloads.internal;

import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * What a {@link FinalPoller} waits for, and which operations show it. Goals are immutable. All
 * times are in nanoseconds since the trial began.
 */
public interface Goal {
  /** An operation for a free process, and the goal once it has begun. */
  record Step(Op op, int process, Goal rest) {}

  /** A final generator that polls for a goal. */
  interface Factory extends Generator {
    /** Returns the goal, given the events before the final phase. */
    Goal create(History history, Schedule schedule);

    @Override
    default Next next(Context context) {
      return FinalPoller.begin(this, context).next(context);
    }
  }

  /** Returns the goal at the current time. The poller calls this before it looks for a step. */
  default Goal at(Context context, Schedule schedule) {
    return this;
  }

  /** Returns whether polling may end. */
  boolean isReached(Context context, Schedule schedule);

  /** Returns an operation that is due now, if a process is free for it. */
  Optional<Step> due(Context context, Schedule schedule);

  /** Returns the times at which an operation may become due. Past times are ignored. */
  LongStream alarms();

  /** Returns the goal after one of its operations. */
  Goal after(Op invocation, Op completion, Schedule schedule);

  /** Returns until when more progress is to be expected; by default, none is. */
  default long stuckAt(FinalWindow window) {
    return window.start();
  }

  /** Returns whether no operation is in flight. */
  static boolean isIdle(Context context) {
    return context.free().size() == context.processes().size();
  }

  /** Returns when to give up. */
  default long end(FinalWindow window) {
    return window.deadline();
  }

  /**
   * Returns until when operations that are in flight at the {@link #end} are awaited, because their
   * results may move it. By default, they are not.
   */
  default long awaitsResultsUntil(FinalWindow window) {
    return 0;
  }

  /** Returns the goal of a phase that must show every violation; by default, this one. */
  default Goal inFull() {
    return this;
  }
}

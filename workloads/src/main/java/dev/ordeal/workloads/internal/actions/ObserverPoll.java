package dev.ordeal.workloads.internal.actions;

import static java.util.stream.Collectors.toSet;

import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.OldestItems;
import dev.ordeal.checkers.actions.internal.Recurrence;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.internal.timeline.ProgressRate;
import dev.ordeal.history.Op;
import java.util.Optional;
import java.util.Set;

/**
 * The state of one observer in the final phase.
 *
 * @param due when to run it next; never while it is running
 * @param confirmed when its latest run began, or 0 if that failed
 * @param ended when its latest run ended
 * @param job its runs in this phase, if it observes a job
 */
record ObserverPoll(
    Source source, long due, long confirmed, long ended, Work work, Optional<Recurrence> job) {
  static final long NEVER = Long.MAX_VALUE;

  /** An observer, with its invocation and the time for which its consumer may be idle. */
  record Source(Declaration observer, Op invocation, long longestIdle) {}

  /**
   * The work that an observer shows.
   *
   * @param least its smallest {@linkplain Ledger#backlog backlog} so far
   * @param left the offending items of that backlog that its latest result still has
   */
  record Work(long least, Set<Object> left, OldestItems oldest, ProgressRate progress) {
    /**
     * Probes that keep failing can supply new items without end. Their turnover is no progress, and
     * neither is a chance minimum that follows it.
     */
    Work after(Declaration observer, Ledger changed, boolean isProbing, long now) {
      long backlog = changed.backlog(observer);
      boolean isEventual = observer.rule().isEventual();
      Set<Object> items = isEventual ? changed.state(observer).keySet() : Set.of();
      boolean hasTurnedOver = isEventual && least != Long.MAX_VALUE && left.isEmpty();
      // The size of a truncated result shows nothing, so any change of it counts.
      boolean isProgress =
          (backlog < least && !(isProbing && hasTurnedOver))
              || backlog >= ObservedIds.MOST_ITEMS
              || (!isProbing && oldest.shrinkIn(items));
      return new Work(
          Math.min(least, backlog),
          backlog < least ? items : left.stream().filter(items::contains).collect(toSet()),
          oldest.after(items),
          isProgress ? progress.at(now) : progress);
    }
  }

  static ObserverPoll first(Source source, long start, long due) {
    return new ObserverPoll(
        source,
        due,
        0,
        0,
        new Work(Long.MAX_VALUE, Set.of(), OldestItems.NONE, ProgressRate.since(start)),
        Optional.empty());
  }

  Declaration observer() {
    return source.observer;
  }

  ObserverPoll dueAt(long time) {
    return new ObserverPoll(source, time, confirmed, ended, work, job);
  }

  ObserverPoll notBefore(long time) {
    return dueAt(Math.max(due, time));
  }

  /**
   * Returns a copy that is due at once, unless it is running, has failed, or has begun since a
   * time.
   */
  ObserverPoll confirming(long since) {
    return due == NEVER || confirmed >= since || (confirmed == 0 && ended > 0)
        ? this
        : dueAt(since);
  }

  /** Returns whether this observes a job that is not seen to keep its period. */
  boolean awaitsJob() {
    if (observer().rule() != Rule.RECURRENCE) {
      return false;
    }
    long overdue = 2 * observer().period();
    return job.filter(one -> one.isRunning(overdue, overdue)).isEmpty();
  }

  ObserverPoll after(Op invocation, Op completion, Work seen, long next) {
    boolean isOk = completion.type() == Op.Type.OK;
    var runs =
        isOk && observer().rule() == Rule.RECURRENCE
            ? job.map(one -> one.after(invocation, completion))
                .or(() -> Optional.of(Recurrence.since(completion)))
            : job;
    return new ObserverPoll(
        source, next, isOk ? invocation.time() : 0, completion.time(), seen, runs);
  }
}

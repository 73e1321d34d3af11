package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.actions.internal.Action.Attempt;
import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Recurrence;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.checkers.internal.timeline.PassedCheck;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.internal.phases.Resumable;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.internal.Goal;
import dev.ordeal.workloads.internal.Schedule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The goal of the final phase of {@code Actions}: the effects have been correct and unchanged for
 * the quiet period, actions have succeeded again, also in an {@link IdleRound}, and jobs are
 * running. It is progress if the backlog of an observer is smaller than ever before, or loses its
 * oldest items.
 *
 * @param quietPeriod the one that the user has set
 * @param consistentSince since when the state has been consistent and unchanged
 */
public record Settling(
    Mode mode,
    Optional<Duration> quietPeriod,
    Ledger ledger,
    List<ObserverPoll> polls,
    FinalActions actions,
    IdleRound idle,
    long consistentSince)
    implements Goal {
  private static final long NEVER = ObserverPoll.NEVER;

  enum Mode {
    /** A tentative phase needs no quiet period, because a later phase will see a late duplicate. */
    CHECK,
    FINAL,
    /** The run has a violation. Duplicates are no reason to wait, but everything else is. */
    IN_FULL
  }

  /** Returns the final generator. */
  public static Factory of(
      List<ActionKind> kinds, List<Declaration> observers, Optional<Duration> quietPeriod) {
    return new Repeatable(kinds, observers, quietPeriod);
  }

  private record Repeatable(
      List<ActionKind> kinds, List<Declaration> observers, Optional<Duration> quietPeriod)
      implements Factory, Resumable {
    @Override
    public Goal create(History history, Schedule schedule) {
      FinalWindow window = schedule.window();
      boolean isTentative = FinalHeal.isTentative(history, window.heal());
      var checks = PassedCheck.in(history);
      var timeline = FaultTimeline.inferred(history);
      var polls = new ArrayList<ObserverPoll>();
      for (Declaration one : observers) {
        long pause =
            one.rule().isRequired() ? Cadence.longestIdle(one, history, checks, window) : 0;
        var source =
            new ObserverPoll.Source(one, one.invocation(quietPeriod.orElse(Duration.ZERO)), pause);
        // A check polls as soon as its actions have ended. An earlier result cannot end it.
        long due = isTentative ? duringActions(one, window.start(), schedule) : 0;
        polls.add(ObserverPoll.first(source, window.start(), due));
      }
      var actions = FinalActions.of(kinds, history, schedule, isTentative);
      return new Settling(
          isTentative ? Mode.CHECK : Mode.FINAL,
          quietPeriod,
          Ledger.of(ActionKind.flows(kinds), observers, timeline, window),
          polls,
          actions,
          isTentative || hasUncheckedFault(timeline, checks)
              ? IdleRound.of(actions)
              : IdleRound.NONE,
          NEVER);
    }

    private static boolean hasUncheckedFault(FaultTimeline timeline, List<PassedCheck> checks) {
      int checked = checks.isEmpty() ? -1 : checks.get(checks.size() - 1).ended();
      return timeline.faults().stream().anyMatch(fault -> fault.began().position() > checked);
    }
  }

  /** Returns when a check polls, unless its actions end earlier. */
  private static long duringActions(Declaration observer, long now, Schedule schedule) {
    return isTransient(observer) ? schedule.nextPoll(now) : schedule.nextInterimPoll(now);
  }

  /** Returns whether a rule can be violated between two polls without leaving a trace. */
  private static boolean isTransient(Declaration observer) {
    return observer.rule() == Rule.ALWAYS || observer.rule() == Rule.RECURRENCE;
  }

  @Override
  public Goal inFull() {
    return mode == Mode.IN_FULL
        ? this
        : new Settling(Mode.IN_FULL, quietPeriod, ledger, polls, actions, idle, NEVER);
  }

  /** A duplicate must have lasted for the stability period to be reported. */
  private long quiet(FinalWindow window) {
    return switch (mode) {
      case CHECK -> 0;
      case FINAL -> quietPeriod.map(Duration::toNanos).orElse(window.recovery() / 4);
      case IN_FULL ->
          Math.max(
              quietPeriod.map(Duration::toNanos).orElse(window.recovery()), window.stability());
    };
  }

  private boolean isConsistent(Ledger known) {
    return known.isConsistent(mode == Mode.IN_FULL);
  }

  /** Begins the idle round once the system has settled, even after the deadline. */
  @Override
  public Goal at(Context context, Schedule schedule) {
    FinalWindow window = schedule.window();
    long now = context.time();
    if (idle.owed().isEmpty() || !isSettled(now, window, 0) || mayBeDraining(window)) {
      return this;
    }
    FinalActions round = idle.owed().get().following(actions, now - window.start());
    if (round.isDone()) {
      return new Settling(
          mode, quietPeriod, ledger, polls, actions, IdleRound.NONE, consistentSince);
    }
    var postponed =
        polls.stream()
            .map(poll ->
                mode == Mode.CHECK
                    ? poll.notBefore(duringActions(poll.observer(), now, schedule))
                    : poll)
            .toList();
    return new Settling(
        mode, quietPeriod, ledger.inNextRound(), postponed, round, IdleRound.begunAt(now), NEVER);
  }

  /**
   * An optional effect may drop the newest action, so it is also idle once it has stopped growing.
   */
  private boolean mayBeDraining(FinalWindow window) {
    return polls.stream()
        .anyMatch(poll ->
            poll.observer().rule() == Rule.AT_MOST_ONCE
                && poll.confirmed() - poll.work().progress().last() < window.stability()
                && ledger.lacksNewest(poll.observer()));
  }

  @Override
  public boolean isReached(Context context, Schedule schedule) {
    FinalWindow window = schedule.window();
    return idle.owed().isEmpty()
        && isSettled(context.time(), window, quiet(window))
        && polls.stream().noneMatch(ObserverPoll::awaitsJob)
        && !ledger.awaitsForeignRows();
  }

  private boolean isSettled(long now, FinalWindow window, long quiet) {
    // Faults would miss a consumer that is still starting.
    boolean isEarly = mode == Mode.CHECK && now < window.start() + window.recovery() / 2;
    return actions.isDone()
        && !(isEarly && ledger.awaitsFirstOptionalEffect())
        && consistentSince != NEVER
        && polls.stream().allMatch(poll -> poll.confirmed() - consistentSince >= quiet);
  }

  /**
   * On a busy machine some poll is always due, so actions go first, unless they would take the last
   * free process.
   */
  @Override
  public Optional<Step> due(Context context, Schedule schedule) {
    return context.free().size() > 1
        ? action(context, schedule).or(() -> poll(context))
        : poll(context).or(() -> action(context, schedule));
  }

  private Optional<Step> poll(Context context) {
    var first = Collections.min(polls, Comparator.comparingLong(ObserverPoll::due));
    if (first.due() > context.time() || context.free().isEmpty()) {
      return Optional.empty();
    }
    var rest =
        new Settling(
            mode, quietPeriod, ledger, with(first.dueAt(NEVER)), actions, idle, consistentSince);
    return Optional.of(
        new Step(first.source().invocation(), context.free().pick(context.time()), rest));
  }

  private Optional<Step> action(Context context, Schedule schedule) {
    return actions
        .begin(context, schedule, ledger)
        .map(one ->
            new Step(
                one.op(),
                one.process(),
                new Settling(mode, quietPeriod, ledger, polls, one.rest(), idle, NEVER)));
  }

  @Override
  public LongStream alarms() {
    return LongStream.concat(polls.stream().mapToLong(ObserverPoll::due), actions.alarms());
  }

  @Override
  public long stuckAt(FinalWindow window) {
    long half = window.recovery() / 2;
    long least = isConsistent(ledger) || mode == Mode.IN_FULL ? quiet(window) + half : half;
    long stuck = ledger.lastAcknowledged() + least;
    if (mode == Mode.IN_FULL && consistentSince != NEVER) {
      // A late duplicate restarts the quiet period, but endless ones must not.
      stuck =
          Math.max(stuck, Math.min(consistentSince, window.start() + window.allowance()) + least);
    }
    for (ObserverPoll poll : polls) {
      Declaration observer = poll.observer();
      long pause =
          observer.rule().isRequired() && ledger.isBehind(observer)
              ? poll.source().longestIdle()
              : 0;
      stuck = Math.max(stuck, poll.work().progress().stuckAt(Math.max(least, pause)));
      stuck = Math.max(stuck, waitingSince(window) + pause);
      if (poll.awaitsJob()) {
        long lastRun = poll.job().map(Recurrence::lastRun).orElse(window.start());
        stuck = Math.max(stuck, lastRun + half + 2 * observer.period());
      }
    }
    boolean isWorkLeft =
        !actions.isDone()
            || !isConsistent(ledger)
            || polls.stream().anyMatch(ObserverPoll::awaitsJob);
    return isWorkLeft ? Math.max(stuck, waitingSince(window) + window.allowance()) : stuck;
  }

  /** Probes that keep failing would move this time without end. */
  private long waitingSince(FinalWindow window) {
    long round = Math.max(window.start(), idle.began());
    return Math.max(round, actions.probes().isDone() ? ledger.waitingSince() : 0);
  }

  /**
   * Polling goes on after the deadline or a later idle round, for at most one recovery time, if the
   * evidence is incomplete: an action of this phase has not had its time, the idle round is still
   * to come, or an observer has yet to return its last result.
   */
  @Override
  public long end(FinalWindow window) {
    long latest = latest(window);
    boolean isConfirming =
        (mode == Mode.CHECK || idle.owed().isPresent())
            && consistentSince != NEVER
            && actions.isDone()
            && polls.stream().allMatch(poll -> poll.confirmed() > 0 && !poll.awaitsJob());
    if (isConfirming || polls.stream().anyMatch(poll -> poll.ended() < window.closing())) {
      return latest;
    }
    // Nothing shows which action an offending item belongs to, so it may be the last.
    boolean awaitsLast =
        actions.probes().isDone()
            && ledger.waitingSince() == 0
            && (mode == Mode.CHECK || !isConsistent(ledger));
    long since = awaitsLast ? ledger.lastAcknowledged() : waitingSince(window);
    return Math.min(latest, Math.max(window.deadline(), since + window.recovery()));
  }

  /** If the last poll shows that all effects agree, the idle round must still follow. */
  @Override
  public long awaitsResultsUntil(FinalWindow window) {
    return idle.owed().isPresent() && actions.isDone() ? latest(window) : 0;
  }

  private long latest(FinalWindow window) {
    return Math.max(window.deadline(), idle.began()) + window.recovery();
  }

  @Override
  public Goal after(Op invocation, Op completion, Schedule schedule) {
    if (Observers.isObservation(invocation.f())) {
      Settling next = afterPoll(invocation, completion, schedule);
      return next.consistentSince == NEVER ? next : next.confirming(next.consistentSince);
    }
    var attempt = new Attempt(invocation, completion);
    var next =
        new Settling(
            mode,
            quietPeriod,
            ledger.with(attempt, actions.isPreparation(invocation)),
            polls,
            actions.after(attempt, schedule),
            idle,
            NEVER);
    return actions.isTracing() ? next : next.confirming(completion.time());
  }

  /** A check that may be complete reads all observers again at once. */
  private Settling confirming(long since) {
    return mode == Mode.CHECK && actions.isDone()
        ? new Settling(
            mode,
            quietPeriod,
            ledger,
            polls.stream().map(poll -> poll.confirming(since)).toList(),
            actions,
            idle,
            consistentSince)
        : this;
  }

  private Settling afterPoll(Op invocation, Op completion, Schedule schedule) {
    var poll =
        polls.stream()
            .filter(one -> one.observer().f().equals(invocation.f()))
            .findFirst()
            .orElseThrow();
    Declaration observer = poll.observer();
    long now = completion.time();
    boolean isOk = completion.type() == Op.Type.OK;
    Ledger seen = isOk ? ledger.with(observer, completion) : ledger;
    boolean isChanged = isOk && seen.hasChanged(observer, ledger);
    var work =
        isChanged
            ? poll.work().after(observer, seen, !actions.probes().isDone(), now)
            : poll.work();
    boolean isKept = consistentSince != NEVER && (!isChanged || mode == Mode.CHECK);
    long since = !isConsistent(seen) ? NEVER : isKept ? consistentSince : now;
    boolean isIdle = !isChanged && since == NEVER && !isTransient(observer);
    long next = isIdle ? schedule.nextIdlePoll(now) : schedule.nextPoll(now);
    if (mode == Mode.CHECK && !actions.isDone() && !isTransient(observer)) {
      next = Math.max(next, schedule.nextInterimPoll(now));
    } else if (mode == Mode.CHECK && since == NEVER) {
      next = Math.min(next, schedule.nextEagerPoll(now));
    }
    return new Settling(
        mode,
        quietPeriod,
        seen,
        with(poll.after(invocation, completion, work, next)),
        actions,
        idle,
        since);
  }

  private List<ObserverPoll> with(ObserverPoll changed) {
    return polls.stream()
        .map(poll -> poll.source().equals(changed.source()) ? changed : poll)
        .toList();
  }
}

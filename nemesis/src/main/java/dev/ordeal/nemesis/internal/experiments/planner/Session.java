package dev.ordeal.nemesis.internal.experiments.planner;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * One start of the stack, as far as it has got.
 *
 * @param number counted from 1
 * @param isCopy whether it runs beside another session
 * @param begun the groups that it has begun, in order
 * @param planned the groups that it must still run
 * @param times the trial time that it has used: before its first group, and then for each
 */
public record Session(
    int number,
    Purpose purpose,
    boolean isCopy,
    State state,
    List<Group> begun,
    List<Group> planned,
    List<Duration> times) {
  /** Why a session runs. */
  public enum Purpose {
    /** It continues the list, for as long as an experiment suits it. */
    LIST,
    /** It runs one group that shares no stack. */
    ALONE,
    /** It looks for the cause of a failure, so its experiments share no fault or check. */
    REPETITION
  }

  /** What a session does. */
  public enum State {
    /** It runs its baseline, or has passed the check of its latest group. */
    IDLE,
    /** It runs its latest group. */
    BUSY,
    /** No group was left for it, but its load may continue. */
    TRAILING,
    ENDED,
    /** It has ended, and does not count, so its experiments are due again. A repetition is not. */
    DISCARDED
  }

  static Session of(int number, Purpose purpose, boolean isCopy, List<Group> planned) {
    return new Session(number, purpose, isCopy, State.IDLE, List.of(), planned, List.of());
  }

  /** Returns whether it has only one group. */
  public boolean isSolitary() {
    return purpose != Purpose.LIST && begun.size() + planned.size() == 1;
  }

  boolean isRunning() {
    return state.compareTo(State.ENDED) < 0;
  }

  /** Returns the hosts of the groups that it has begun. */
  public List<Experiment> hosts() {
    return begun.stream().map(Group::host).toList();
  }

  /** Returns the groups whose result is still open. */
  Stream<Group> open() {
    return Stream.concat(
        begun.stream().skip(state == State.BUSY ? begun.size() - 1 : begun.size()),
        planned.stream().filter(any -> isRunning()));
  }

  /** Returns a copy whose baseline or latest group has ended after some trial time. */
  public Session after(Duration time) {
    return new Session(number, purpose, isCopy, State.IDLE, begun, planned, and(times, time));
  }

  /** Returns a copy that runs what the planner has chosen. */
  public Session running(Optional<Group> next) {
    var rest = planned.stream().skip(1).toList();
    return next.map(group ->
            new Session(number, purpose, isCopy, State.BUSY, and(begun, group), rest, times))
        .orElse(in(State.TRAILING));
  }

  /** Returns a copy in which its latest group has changed. */
  public Session withLatest(UnaryOperator<Group> change) {
    int last = begun.size() - 1;
    var groups = and(begun.subList(0, last), change.apply(begun.get(last)));
    return new Session(number, purpose, isCopy, state, groups, planned, times);
  }

  /**
   * Returns a copy that has ended. Its first group counts as begun, so that no repetition recurs.
   */
  public Session ended(boolean counts) {
    Session tried = begun.isEmpty() ? running(planned.stream().findFirst()) : this;
    return tried.in(counts ? State.ENDED : State.DISCARDED);
  }

  private Session in(State next) {
    return new Session(number, purpose, isCopy, next, begun, planned, times);
  }

  private static <T> List<T> and(List<T> some, T more) {
    return Stream.concat(some.stream(), Stream.of(more)).toList();
  }
}

package dev.ordeal.workloads.internal.actions;

import java.util.Optional;

/**
 * The repetition of the {@link FinalActions} once the system has finished its work. A consumer that
 * drains a backlog also takes the first probes, even if nothing can ever wake it again. Only an
 * action that arrives afterwards shows that.
 *
 * @param owed its actions, until it begins
 * @param began when it began, or 0
 */
record IdleRound(Optional<FinalActions> owed, long began) {
  static final IdleRound NONE = new IdleRound(Optional.empty(), 0);

  static IdleRound of(FinalActions actions) {
    return new IdleRound(Optional.of(actions), 0);
  }

  static IdleRound begunAt(long time) {
    return new IdleRound(Optional.empty(), time);
  }
}

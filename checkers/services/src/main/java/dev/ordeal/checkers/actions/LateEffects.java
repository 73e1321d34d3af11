package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.actions.internal.Action;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.Events.Recorded;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.events.RunEvent.Reaction;
import dev.ordeal.checkers.internal.experiments.Goals;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the optional effects that waited for the return of a dependency's old leader. The check
 * during the fault cannot wait for them, because a correct application may have dropped them.
 *
 * <p>Only the actions that began after the failover count. The old leader may still hold the
 * request of an earlier one, and execute it on its return.
 */
final class LateEffects {
  private LateEffects() {}

  /** Returns a finding for each such effect of each failover. */
  static List<Gap> in(ActionHistory run) {
    return Events.all(run.history(), Reaction.class)
        .filter(one -> one.event().kind() == Reaction.Kind.WORK_DONE)
        .flatMap(done ->
            run.observers().stream()
                .filter(observer -> observer.declared().rule() == Rule.AT_MOST_ONCE)
                .flatMap(observer -> after(done, observer, run)))
        .toList();
  }

  private static Stream<Gap> after(Recorded<Reaction> done, Observed observer, ActionHistory run) {
    History history = run.history();
    int end = done.op().index();
    List<Op> during = observer.before(end);
    if (during.isEmpty()) {
      return Stream.empty();
    }
    int failover = latest(history, RunEvent.Hit.class, end);
    int check = latest(history, RunEvent.Watch.class, end);
    var earlier = observer.counts(during.getLast());
    var later =
        observer.counts(observer.before(Events.next(history, end, RunEvent.Step.class)).getLast());
    List<Action> late =
        run.acknowledged(observer).stream()
            .filter(one -> one.invocation().index() > failover && one.last().index() < check)
            .filter(one -> later.containsKey(one.id()) && !earlier.containsKey(one.id()))
            .toList();
    return Events.all(history, RunEvent.Goals.class)
        .map(Recorded::event)
        .filter(goals -> goals.id().equals(done.event().id()) && !late.isEmpty())
        .map(goals ->
            Goals.lateWork(goals.service(), observer.declared().name(), late.getFirst().title()));
  }

  /** Returns the position of the latest event of a type before another position, or 0. */
  private static int latest(History history, Class<? extends RunEvent> type, int before) {
    return Events.all(history, type)
        .mapToInt(one -> one.op().index())
        .filter(at -> at < before)
        .max()
        .orElse(0);
  }
}

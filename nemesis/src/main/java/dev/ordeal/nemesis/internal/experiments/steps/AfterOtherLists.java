package dev.ordeal.nemesis.internal.experiments.steps;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.events.RunEvent.Agenda;
import dev.ordeal.checkers.internal.events.RunEvent.AgendaEnd;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.internal.schedule.Sequels;

/**
 * Announces a list at once, but runs it only when those that were announced before it have ended.
 * Concurrent lists would have to skip most checks, because the other one has an active fault. Only
 * lists that may prolong the trial take turns, because only those are certain to end.
 *
 * @param announcement emits the {@link Agenda}
 * @param isQueued whether it has its place, so that lists which are announced later do not precede
 *     it
 * @param ahead the number of lists for which it waits
 */
record AfterOtherLists(Generator announcement, boolean isQueued, int ahead, Generator list)
    implements Generator {
  static Generator of(Agenda agenda, Generator list) {
    return new AfterOtherLists(Sequels.mark(agenda), !agenda.mayOverrun(), 0, list);
  }

  @Override
  public Next next(Context context) {
    Next next = announcement.next(context);
    if (next instanceof Exhausted) {
      return ahead > 0 ? new Pending(Long.MAX_VALUE, this) : list.next(context);
    }
    boolean isOut = isQueued || next instanceof Emit;
    return next.withRest(rest -> new AfterOtherLists(rest, isOut, ahead, list));
  }

  @Override
  public Generator update(Context context, Op event) {
    RunEvent mark = event.type().completes() ? null : EventCodec.decode(event);
    int others = ahead;
    if (mark instanceof Agenda other && other.mayOverrun() && !isQueued) {
      others++;
    } else if (mark instanceof AgendaEnd end && end.mayOverrun()) {
      others = Math.max(0, others - 1);
    }
    return new AfterOtherLists(announcement.update(context, event), isQueued, others, list);
  }
}

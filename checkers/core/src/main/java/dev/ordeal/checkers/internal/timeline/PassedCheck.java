package dev.ordeal.checkers.internal.timeline;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.history.History;
import java.util.ArrayList;
import java.util.List;

/**
 * A tentative final phase that the system has passed.
 *
 * @param began the position at which it began
 * @param ended the position of the mark that follows it
 */
public record PassedCheck(int began, int ended) {
  /** Returns the checks that a system has passed, in order. */
  public static List<PassedCheck> in(History history) {
    var passed = new ArrayList<PassedCheck>();
    int began = -1;
    for (int at = history.nextOfNemesis(0);
        at < history.size();
        at = history.nextOfNemesis(at + 1)) {
      if (began >= 0 && EventCodec.mayHold(history.f(at), RunEvent.Recovered.class)) {
        passed.add(new PassedCheck(began, at));
        began = -1;
      } else if (history.type(at).completes() && FinalHeal.isTentative(history, at)) {
        began = at;
      }
    }
    return passed;
  }
}

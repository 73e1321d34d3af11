package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.events.UndeclaredRedirect;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.LinkedHashMap;

/**
 * Decides whether a checker could rely on the outcomes of writes that end in a redirect. Without a
 * declaration, a client takes the first page for that of a success, but it may be a login page. The
 * guess stands only if no other page occurred before the first fault, or after the last success.
 */
public final class RedirectRule {
  private RedirectRule() {}

  /** Returns the checker's verdict, or an undecided one if it is not valid and rests on a guess. */
  public static Verdict appliedTo(Verdict checked, FaultTimeline timeline) {
    if (checked.validity() == Verdict.Validity.VALID) {
      return checked;
    }
    History history = timeline.history();
    int firstFault =
        timeline.faults().isEmpty() ? history.size() : timeline.faults().get(0).began().position();
    var sinceSuccess = new LinkedHashMap<String, Integer>();
    for (int at = 0; at < history.size(); at++) {
      if (UndeclaredRedirect.isAt(history, at)) {
        if (at < firstFault) {
          return undecided(history.get(at));
        }
        sinceSuccess.putIfAbsent(history.f(at), at);
      } else if (!sinceSuccess.isEmpty() && history.type(at) == Op.Type.OK) {
        sinceSuccess.remove(history.f(at));
      }
    }
    return sinceSuccess.values().stream()
        .findFirst()
        .map(at -> undecided(history.get(at)))
        .orElse(checked);
  }

  private static Verdict undecided(Op redirected) {
    return Verdict.unknown(
        Gap.Cause.UNREADABLE_HISTORY,
        "it is unknown which redirect acknowledges %s: %s"
            .formatted(redirected.f(), redirected.error()));
  }
}

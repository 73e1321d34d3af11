package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.events.UndeclaredRedirect;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Doubts the outcomes of a function whose writes end in a redirect. Without a declaration, a client
 * takes the first page for that of a success, but it may be a login page. The guess stands only if
 * no other page occurred before the first fault, or after the function's last success.
 */
public final class RedirectRule {
  private RedirectRule() {}

  /**
   * Returns a doubt about each function with such a guess. It may explain the anomalies of the
   * checker, which relied on the outcomes, and is a finding if the checker is undecided.
   */
  public static Ruling check(Verdict checked, FaultTimeline timeline) {
    if (checked.validity() == Verdict.Validity.VALID) {
      return new Ruling(Verdict.valid());
    }
    var doubts = new ArrayList<Doubt>();
    var findings = new ArrayList<Gap>();
    guesses(timeline)
        .forEach((f, redirected) -> {
          String text = "it is unknown which redirect acknowledges %s: %s";
          var gap = new Gap(Gap.Cause.UNREADABLE_HISTORY, text.formatted(f, redirected.error()));
          findings.add(gap);
          doubts.add(
              new Doubt(
                  op -> !op.isNemesis() && op.f().equals(f),
                  checked.anomalies()::contains,
                  _ -> gap));
        });
    var evidence = Evidence.missing(checked.anomalies().isEmpty() ? findings : List.of());
    return new Ruling(Verdict.valid().withEvidence(evidence), doubts);
  }

  /** Returns, by function, a redirect that speaks against the guess. */
  private static Map<String, Op> guesses(FaultTimeline timeline) {
    History history = timeline.history();
    int firstFault =
        timeline.faults().isEmpty()
            ? history.size()
            : timeline.faults().getFirst().began().position();
    var redirects = new LinkedHashMap<String, Op>();
    for (int at = 0; at < history.size(); at++) {
      Op earlier = redirects.get(history.f(at));
      if (earlier == null && UndeclaredRedirect.isAt(history, at)) {
        redirects.put(history.f(at), history.get(at));
      } else if (earlier != null
          && earlier.index() >= firstFault
          && history.type(at) == Op.Type.OK) {
        redirects.remove(history.f(at));
      }
    }
    return redirects;
  }
}

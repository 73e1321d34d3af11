package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Flows;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.internal.facts.Requests;
import dev.ordeal.checkers.internal.progress.Liveness;
import dev.ordeal.checkers.internal.progress.Liveness.Legal;
import dev.ordeal.checkers.internal.progress.Liveness.Unserved;
import dev.ordeal.checkers.internal.timeline.ActiveNodes;
import dev.ordeal.checkers.internal.timeline.DamagedNodes;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.internal.Notation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that each kind of action succeeds again after the final heal, on every node that served it
 * concurrently with others. Any other node may be a standby.
 *
 * <p>It declares rejections legal, and leaves the decision to {@link Liveness}.
 */
final class ProgressCheck {
  private final ActionHistory run;
  private final Findings findings = new Findings();
  private final Doubts doubts = new Doubts();

  ProgressCheck(ActionHistory run) {
    this.run = run;
  }

  Verdict verdict() {
    if (run.attempts().isEmpty()) {
      return Verdict.unknown(
          Gap.Cause.NOTHING_TO_CHECK, "no action was invoked: raise the time of the trial");
    }
    FinalWindow end = run.end().orElse(null);
    if (end == null) {
      return EndPhase.untold("whether actions succeed again");
    }
    var active = new ActiveNodes(run.history(), end.settings().nodes().size());
    var byKind = Requests.in(run.history()).load().by(run.history()::f);
    byKind.forEach((kind, actions) -> check(kind, actions, active, end));
    var observed =
        run.observers().stream()
            .map(Observed::declared)
            .filter(one -> !one.rule().isInvariant() && one.rule() != Rule.COMPENSATION)
            .map(Declaration::subject);
    Stream.concat(observed, run.flows().kinds().stream().map(Flows.Kind::name))
        .filter(kind -> !byKind.containsKey(kind))
        .forEach(kind ->
            doubts.add(Gap.Cause.NOT_INVOKED, kind, "no " + kind + " was invoked: raise its rate"));
    return doubts.verdict(findings);
  }

  private void check(String kind, Requests all, ActiveNodes active, FinalWindow end) {
    if (!all.hasSuccess()) {
      String text = "no %s succeeded in the whole run, in %s. Check the request and the test data";
      doubts.add(Gap.Cause.NO_SUCCESS, kind, text.formatted(kind, all.summary()));
      return;
    }
    var liveness = new Liveness(all, Legal.REJECTIONS, end.heal(), Optional.of(end));
    if (require(liveness, kind, "", all)) {
      List<String> nodes = end.settings().nodes();
      var damaged = DamagedNodes.in(run.timeline());
      for (int node = 0; node < nodes.size(); node++) {
        if (active.isActive(node, kind) && !damaged.isOutOfService(nodes.get(node))) {
          require(liveness, kind, nodes.get(node), all.to(node));
        }
      }
    }
  }

  /** Returns whether a request succeeded in the final phase, and reports it if none did. */
  private boolean require(Liveness liveness, String kind, String node, Requests requests) {
    Requests last = requests.after(liveness.since());
    if (last.hasSuccess()) {
      return true;
    }
    String where = node.isEmpty() ? "" : " on " + node;
    String failure = "no %s succeeded%s after the final heal".formatted(kind, where);
    liveness.decide(
        new Unserved(node, failure, last),
        anomaly -> findings.add(failure, withOnset(anomaly, requests.succeeded())),
        gap -> doubts.add(gap.cause(), gap.subject(), gap.text()));
    return false;
  }

  /** Adds when the failures began, which points to the fault that caused them. */
  private Anomaly withOnset(Anomaly anomaly, Requests successes) {
    if (successes.isEmpty()) {
      return anomaly;
    }
    long time = successes.ended();
    String onset =
        ". The last success was at "
            + Notation.moment(time)
            + ", "
            + run.faults().during(time, time);
    return new Anomaly(anomaly.name(), anomaly.because() + onset, anomaly.witness());
  }
}

package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.actions.ActionHistory.Action;
import dev.ordeal.checkers.actions.internal.shared.Rule;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Notation;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.shared.ActiveNodes;
import dev.ordeal.history.internal.shared.FailedStart;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks that each kind of action succeeds again after the final heal, on every node that served it
 * concurrently with others. Any other node may be a standby.
 *
 * <p>It is a violation if attempts covered the second half of the recovery time, none succeeded,
 * and most of them timed out or ended in an error. Rejections are inconclusive, because a correct
 * application may reject everything, as a shop does when it is sold out.
 */
final class ProgressCheck {
  private final ActionHistory run;
  private final Findings findings = new Findings();
  private final List<String> doubts = new ArrayList<>();

  ProgressCheck(ActionHistory run) {
    this.run = run;
  }

  Verdict verdict() {
    if (run.actions().isEmpty()) {
      return Verdict.unknown(
          Gap.Cause.NOTHING_TO_CHECK, "no action was invoked: raise the time of the trial");
    }
    Ending end = run.end().orElse(null);
    if (end == null) {
      return EndPhase.untold("whether actions succeed again");
    }
    var active = new ActiveNodes(run.history(), end.nodes().size());
    var byKind = new LinkedHashMap<String, List<Action>>();
    run.actions()
        .forEach(one -> byKind.computeIfAbsent(one.kind(), any -> new ArrayList<>()).add(one));
    byKind.forEach((kind, actions) -> check(kind, actions, active, end));
    run.observers().stream()
        .map(Observed::declared)
        .filter(one -> !one.rule().isInvariant() && one.rule() != Rule.COMPENSATION)
        .filter(one -> !byKind.containsKey(one.subject()))
        .forEach(one -> doubts.add("no " + one.subject() + " was invoked: raise its rate"));
    return findings.isEmpty() && !doubts.isEmpty()
        ? Verdict.unknown(Gap.Cause.FINAL_STATE_UNKNOWN, doubts.get(0))
        : findings.verdict();
  }

  private void check(String kind, List<Action> all, ActiveNodes active, Ending end) {
    if (!anyOk(all)) {
      doubts.add(
          "no %s succeeded in the whole run%s. Check the request and the test data"
              .formatted(kind, errors(all)));
      return;
    }
    var last = all.stream().filter(one -> one.invocation().index() > end.heal()).toList();
    if (!anyOk(last)) {
      unserved(kind, "", last, end);
      return;
    }
    int nodes = end.nodes().size();
    for (int i = 0; i < nodes; i++) {
      int node = i;
      String name = end.nodes().get(node);
      var there = last.stream().filter(one -> one.invocation().process() % nodes == node).toList();
      if (!anyOk(there)
          && active.isActive(node, kind)
          && !FailedStart.explains(run.history(), name)) {
        unserved(kind, " on " + name, there, end);
      }
    }
  }

  private void unserved(String kind, String where, List<Action> attempts, Ending end) {
    String what = "no %s succeeded%s after the final heal".formatted(kind, where);
    var late = attempts.stream().filter(one -> one.last().time() >= end.halfway()).toList();
    long rejected =
        late.stream().filter(one -> one.last().cause() == FailureCause.REJECTED).count();
    if (rejected > 0 && 2 * rejected >= late.size()) {
      doubts.add(
          what
              + errors(late)
              + ". If these rejections are correct, supply enough test data, such as stock, for the"
              + " whole run");
      return;
    }
    Action last =
        late.stream().max(Comparator.comparingLong(one -> one.last().time())).orElse(null);
    if (last == null
        || last.last().time() < end.closing()
        || attempts.get(0).invocation().time() > end.halfway()) {
      doubts.add(what + ", but the attempts did not cover the recovery time" + errors(attempts));
      return;
    }
    String because =
        "%s, in %d attempts from %s to %s%s"
            .formatted(
                what,
                attempts.size(),
                Notation.moment(attempts.get(0).invocation().time()),
                Notation.moment(last.last().time()),
                errors(attempts));
    var witness =
        Stream.of(List.of(run.history().get(end.heal())), attempts.get(0).ops(), last.ops())
            .flatMap(List::stream);
    findings.add(
        kind + where,
        new Anomaly(
            "no-progress",
            because + onset(attempts.get(0), !where.isEmpty(), end),
            ActionHistory.witness(witness)));
  }

  /** Returns a sentence on when the failures began, which points to the fault that caused them. */
  private String onset(Action failed, boolean isOfNode, Ending end) {
    int nodes = isOfNode ? end.nodes().size() : 1;
    return run.actions().stream()
        .filter(one -> one.kind().equals(failed.kind()) && one.outcome() == Op.Type.OK)
        .filter(one -> one.invocation().process() % nodes == failed.invocation().process() % nodes)
        .map(one -> one.last().time())
        .max(Long::compare)
        .map(
            time ->
                ". The last success was at %s, %s"
                    .formatted(Notation.moment(time), run.faults().during(time, time)))
        .orElse("");
  }

  private static boolean anyOk(List<Action> actions) {
    return actions.stream().anyMatch(one -> one.outcome() == Op.Type.OK);
  }

  /** Returns the last error. The errors of different actions differ, because they contain ids. */
  private static String errors(List<Action> actions) {
    return actions.stream()
        .flatMap(one -> Stream.ofNullable(one.last().error()))
        .reduce((earlier, later) -> later)
        .map(error -> "; the last error was: " + error.toString().replaceAll("[.\\s]+$", ""))
        .orElse("");
  }
}

package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.catalogue.AnomalyTrait;
import dev.ordeal.checkers.internal.endings.Excerpts;
import dev.ordeal.checkers.internal.facts.Requests;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.facts.UnsentCalls;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Reports the calls that failed because of the test's own client: its handler has a programming
 * error, or it hung before it sent anything. Such calls hide results, and do not show that the
 * system has stopped.
 */
public final class ClientRule {
  private final History history;
  private final List<Gap> findings = new ArrayList<>();
  private final List<Doubt> doubts = new ArrayList<>();

  private ClientRule(History history) {
    this.history = history;
  }

  /** Returns the findings, each with a doubt about its calls. */
  public static Ruling check(RunFacts facts) {
    History history = facts.history();
    var rule = new ClientRule(history);
    Requests load = Requests.in(history, facts.clientNodes()).load();
    load.where(at ->
            history.partner(at) >= 0
                && history.cause(history.partner(at)) == FailureCause.CLIENT_DEFECT)
        .by(history::f)
        .forEach(rule::addDefect);
    for (String node : UnsentCalls.in(facts.recorded()).nodes()) {
      Requests calls = load.to(facts.nodes().indexOf(node));
      rule.addHang(node, UnsentCalls.unanswered(calls, facts.timeline().finalHeal()), calls);
    }
    return new Ruling(Verdict.valid().withEvidence(Evidence.missing(rule.findings)), rule.doubts);
  }

  private void addDefect(String f, Requests calls) {
    Op first = history.get(calls.end(calls.first()));
    String text =
        "The client's handler of %s has a programming error, so %s lost. The first, at %s: %s"
            .formatted(
                f,
                calls.size() == 1 ? "1 result was" : calls.size() + " results were",
                Notation.moment(first.time()),
                Excerpts.brief(first.error()));
    add(Gap.of(Gap.Cause.CLIENT_DEFECT, f, text), calls);
  }

  private void addHang(String node, Requests unsent, Requests all) {
    if (unsent.isEmpty()) {
      return;
    }
    String text =
        "The clients of %s sent nothing to it in %s. These calls hung inside the client%s: look for"
            + " a lock, a permit or a pooled connection that is not released after an exception.";
    String otherwise = all.hasSuccess() ? "" : ", unless it uses another address";
    add(
        Gap.of(Gap.Cause.CLIENT_HUNG, node, text.formatted(node, unsent.summary(), otherwise)),
        unsent);
  }

  private void add(Gap finding, Requests calls) {
    var positions = new BitSet();
    calls.invocations().forEach(positions::set);
    calls.completions().forEach(positions::set);
    findings.add(finding);
    doubts.add(
        new Doubt(
            op -> op.index() >= 0 && positions.get(op.index()),
            anomaly -> AnomalyTrait.LIVENESS.isOf(anomaly.name()),
            _ -> finding));
  }
}

package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Lease;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.NodeAnomalies;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.facts.Requests;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.progress.Liveness;
import dev.ordeal.checkers.internal.progress.Liveness.Legal;
import dev.ordeal.checkers.internal.progress.Liveness.Unserved;
import dev.ordeal.checkers.internal.recovery.NodeResponses;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.Crash;
import dev.ordeal.checkers.internal.timeline.DamagedNodes;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Checks the obligation of each node that serves clients, whatever the workload: it must
 * {@linkplain NodeResponses#works work} after the last fault that affected it, and must not fail
 * lastingly or crash after that.
 *
 * <p>It declares rejections legal, because only a workload's checker knows better, and leaves the
 * decision to {@link Liveness}. Errors are legal too, unless the trial requires availability.
 */
public final class RecoveryRule {

  private final FaultTimeline timeline;
  private final History history;
  private final NodeResponses responses;
  private final FinalWindow window;
  private final DamagedNodes damaged;
  private final Optional<Lease> lease;

  /** The position of the op that healed the last fault, or -1. */
  private final int lastFault;

  private final List<Anomaly> anomalies = new ArrayList<>();
  private final List<Gap> gaps = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  private RecoveryRule(RunFacts facts, NodeResponses responses) {
    this.timeline = facts.timeline();
    this.lease = facts.expected().lease();
    this.history = timeline.history();
    this.responses = responses;
    this.damaged = DamagedNodes.in(timeline);
    this.window =
        FinalWindow.in(
            history, timeline.finalHeal(), new FinalHeal(responses.nodes(), facts.recovery()));
    this.lastFault = lastHeal(any -> true);
  }

  /** Returns the anomalies, obligations and findings about recovery; none without a final heal. */
  public static Verdict check(RunFacts facts) {
    if (facts.timeline().finalHeal() < 0 || facts.recovery().isZero()) {
      return Verdict.valid();
    }
    var responses = new NodeResponses(facts.timeline(), facts.nodes(), facts.expected().exempt());
    var rule = new RecoveryRule(facts, responses);
    var obligations =
        IntStream.range(0, responses.nodes().size()).mapToObj(rule::checkNode).toList();

    rule.checkCluster();
    rule.checkUnpolled(obligations);
    return NodeAnomalies.addedTo(Verdict.valid(), rule.anomalies)
        .withEvidence(Evidence.missing(rule.gaps))
        .withEvidence(Evidence.noting(Evidence.NoteKind.CRASH, rule.notes))
        .withEvidence(Evidence.of(obligations));
  }

  /** Returns the node's obligation, and records a finding if it is unmet. */
  private Obligation checkNode(int node) {
    String name = responses.nodes().get(node);
    var obligation = Obligation.open(Obligation.Kind.RECOVERY, name);
    if (!responses.isMember(node)) {
      return obligation.notApplicable("it is no member of the cluster in the end");
    }
    if (damaged.failedStartExplains(name)) {
      return obligation.notApplicable("a node cannot start again");
    }
    Requests all = responses.requests().to(node);
    int affected = lastHeal(fault -> fault.targets().mayAffect(name));
    int worked = all.after(affected).lastCompletion(responses::works);
    Requests faultFree = all.after(lastFault);
    Requests failing = faultFree.after(faultFree.lastCompletion(responses::works));
    boolean isFailing = !failing.isEmpty() && !isSporadic(failing, worked);
    var finding = crashed(name, worked).or(() -> failingRequest(faultFree, name));
    var damage = damaged.cause(name);
    if (damage.isPresent() && (isFailing || finding.isPresent())) {
      notes.add(
          "%s did not serve all requests in the end, which is allowed after the %s at %s."
              .formatted(name, damage.get().kind(), Notation.moment(damage.get().began().time())));
      return obligation.notApplicable("its files are damaged");
    }
    if (isFailing && lease.filter(held -> mayWaitFor(held, failing)).isPresent()) {
      String why =
          "its clients timed out, but may only have waited for the " + lease.get().what() + ".";
      gaps.add(Gap.of(Gap.Cause.NODE_NOT_RECOVERED, name, notRecovered(name, why)));
      return obligation;
    }
    if (isFailing) {
      var unserved = new Unserved(name, notRecovered(name, "it served no request"), failing);
      Legal legal =
          Agenda.in(history).requiresService() ? Legal.REJECTIONS : Legal.ERRORS_AND_REJECTIONS;
      new Liveness(all, legal, lastFault, Optional.of(window))
          .decide(
              unserved,
              anomalies::add,
              gap -> gaps.add(Gap.of(gap.cause(), name, gap.text() + ".")));
      return obligation;
    }
    if (finding.isPresent()) {
      gaps.add(Gap.of(Gap.Cause.NODE_NOT_RECOVERED, name, finding.get()));
      return obligation;
    }
    if (worked >= 0) {
      return obligation.met("it worked at " + Notation.moment(history.time(worked)));
    }
    return affected < 0
        ? obligation.notApplicable("no fault affected it, and no client used it")
        : unused(obligation);
  }

  /**
   * Returns whether requests may have timed out because a lease was never returned. A service that
   * makes its clients wait, instead of rejecting them, then looks like one that hangs. Only the
   * workload's checker knows whether the lease had to expire. A grant to a client that was further
   * ahead in the queue does not show that the lease still changes hands.
   */
  private boolean mayWaitFor(Lease held, Requests failing) {
    Op last = history.get(failing.end(failing.last()));
    int since = Math.max(failing.first(), window.heal());
    return last.f().equals(held.gained())
        && last.cause() == FailureCause.NO_RESPONSE
        && history.last(Op.Type.OK, last.f()).isPresent()
        && history.oks(last.f()).allMatch(op -> history.partner(op.index()) < since)
        && history
            .clientOps()
            .noneMatch(op -> op.f().equals(last.f()) && op.cause() == FailureCause.REJECTED);
  }

  private Obligation unused(Obligation obligation) {
    if (FinalHeal.in(history).isEmpty()) {
      return obligation.notApplicable("the run is older than the polling of every node");
    }
    if (responses.requests().isEmpty()) {
      return obligation.notApplicable("no function of the run has to succeed");
    }
    String text =
        "No client used %s after its last fault, so its recovery was not checked: use at least one"
            + " client per node, and a final generator that polls each, such as FinalPolls.of(op).";
    gaps.add(
        Gap.of(Gap.Cause.NODE_UNUSED, obligation.subject(), text.formatted(obligation.subject())));
    return obligation;
  }

  /** Returns the position of the op that healed the last of some faults, or -1. */
  private int lastHeal(Predicate<AppliedFault> counts) {
    return timeline.faults().stream()
        .filter(counts)
        .mapToInt(fault -> fault.healed().position())
        .max()
        .orElse(-1);
  }

  /** A short series of failures is tolerated if the node has worked in the same phase. */
  private boolean isSporadic(Requests failing, int worked) {
    int phase = failing.last() > window.heal() ? window.heal() : -1;
    return worked > phase && !Liveness.isLasting(failing, window);
  }

  private Optional<String> crashed(String name, int worked) {
    return Crash.in(timeline).stream()
        .filter(crash -> crash.report().node().equals(name))
        .filter(crash -> worked < 0 || crash.time() >= history.time(history.partner(worked)))
        .findFirst()
        .map(crash -> Notation.moment(crash.time()))
        .map(
            time -> notRecovered(name, "it crashed at " + time + ", and served no later request."));
  }

  private static String notRecovered(String name, String why) {
    return name + " was not seen to recover: " + why;
  }

  /** Finds a request, such as the read of one key, that keeps failing while others succeed. */
  private Optional<String> failingRequest(Requests faultFree, String name) {
    if (!faultFree.hasSuccess()) {
      return Optional.empty();
    }
    var served = responses.requests().after(window.heal()).succeeded().by(this::request);
    return faultFree.after(window.heal()).by(this::request).values().stream()
        .map(Requests::sinceSuccess)
        .filter(failing -> !isServedElsewhere(failing, served))
        .flatMap(failing -> keepsFailing(failing, name).stream())
        .findFirst();
  }

  private String request(int at) {
    return history.f(at) + " " + history.value(at);
  }

  /** Returns whether a node has become a standby, and another has served its failing request. */
  private boolean isServedElsewhere(Requests failing, Map<String, Requests> served) {
    if (failing.lastCompletion(responses::works) < 0) {
      return false;
    }
    int node = failing.node(failing.last());
    Requests same = served.get(request(failing.last()));
    return same != null && same.invocations().anyMatch(at -> same.node(at) != node);
  }

  private void checkCluster() {
    if (window.isSlow() && !window.isCutShort()) {
      String text =
          "The final phase ended at its cap of %s, while the system was still making progress or"
              + " the machine was overloaded.";
      gaps.add(
          0, new Gap(Gap.Cause.STILL_RECOVERING, text.formatted(Notation.moment(window.length()))));
    }
    // Each node by itself may be a standby that returns errors, but not all of them.
    Requests failing = responses.requests().after(window.heal()).sinceSuccess();
    var failingNodes = failing.by(failing::node).keySet();
    boolean isEverywhere =
        IntStream.range(0, responses.nodes().size())
            .allMatch(
                at -> failingNodes.contains(at) || damaged.isTolerated(responses.nodes().get(at)));
    if (gaps.isEmpty() && anomalies.isEmpty() && isEverywhere) {
      keepsFailing(failing, "every node")
          .ifPresent(text -> gaps.add(Gap.of(Gap.Cause.NODE_NOT_RECOVERED, "", text)));
    }
  }

  /** Unless there is a finding already, checks the whole cluster, and then each working node. */
  private void checkUnpolled(List<Obligation> obligations) {
    if (!gaps.isEmpty() || !anomalies.isEmpty()) {
      return;
    }
    var unpolled = new UnpolledFunctions(timeline, window);
    gaps.addAll(unpolled.in(responses.requests(), "", Requests::isRejecting));
    for (int node = 0; node < obligations.size() && gaps.isEmpty(); node++) {
      String name = responses.nodes().get(node);
      if (obligations.get(node).status() == Obligation.Status.MET
          && damaged.cause(name).isEmpty()) {
        gaps.addAll(
            unpolled.in(
                responses.requests().to(node),
                " on " + name,
                failing -> failing.isRejecting() || failing.lastCompletion(responses::works) >= 0));
      }
    }
  }

  private Optional<String> keepsFailing(Requests failing, String where) {
    if (failing.size() < Thresholds.CONSECUTIVE_FAILURES
        || !Liveness.isLasting(failing, window)
        || failing.isRejecting()) {
      return Optional.empty();
    }
    Op last = history.get(failing.last());
    String request = last.f() + (last.value() == null ? "" : " " + Notation.value(last.value()));
    String text = "On %s, requests such as %s kept failing after the final heal, in %s.";
    return Optional.of(text.formatted(where, request, failing.summary()));
  }
}

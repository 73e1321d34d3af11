package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.internal.events.EndedCall;
import dev.ordeal.checkers.internal.events.FaultTargets.Link;
import dev.ordeal.checkers.internal.events.RunEvent.Release;
import dev.ordeal.checkers.internal.events.RunEvent.Released;
import dev.ordeal.checkers.internal.events.Stall;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.checkers.internal.judge.HangRule;
import dev.ordeal.checkers.internal.judge.Waivers;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Roles;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.internal.capabilities.LeftoverConnections;
import dev.ordeal.harness.internal.diagnosis.Diagnostics;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Frees a system from what its faults have left, so that a further check shows only lasting damage.
 * The interpreter's thread prepares a {@link Release}, and the nemesis then executes it.
 */
final class Releases {
  private final TrialSettings settings;
  private final Cluster cluster;
  private final Diagnostics diagnostics;
  private final LeftoverConnections connections;
  private volatile Supplier<Released> prepared = () -> new Released(List.of(), List.of());
  private volatile boolean isExecuted;
  private volatile boolean mayContinue;
  private volatile boolean hasRestarted;

  Releases(TrialSettings settings, Cluster cluster, Diagnostics diagnostics) {
    this.settings = settings;
    this.cluster = cluster;
    this.diagnostics = diagnostics;
    this.connections =
        cluster.capability(LeftoverConnections.class).orElse(LeftoverConnections.NONE);
  }

  CallWatch watch(Duration limit, long now) {
    return new CallWatch(connections, diagnostics, limit, now);
  }

  /**
   * Returns the release that must follow a check, if any. A failed check stands, unless a hung call
   * may explain it: a subscriber that ignores its silent connection must not be helped.
   *
   * @param isLast whether no further fault follows, so that idle connections do no harm
   */
  Optional<Release> after(WatchedCheck over, StepChecks checks, boolean isLast) {
    var overdue = over.calls().overdue();
    // The anomalies of a final phase that cannot be repeated stay in the verdict.
    boolean hasPassed = over.hasPassed() || (isLast && !checks.pausesLoad());
    boolean isNeeded =
        hasPassed
            ? overdue.isPresent() || (!isLast && checks.pausesLoad() && over.calls().hasLeftovers())
            : overdue.filter(CallWatch.Overdue::mayBeHung).isPresent();
    if (!isNeeded || over.isViolated()) {
      return Optional.empty();
    }
    List<Stall> stalls =
        !hasPassed && over.isComplete() && over.check() instanceof TentativeFinalPhase phase
            ? stalls(checks.anomalies(phase.window(), serving()), HangRule::mayEndWithHang)
            : List.of();
    mayContinue = false;
    // Only the final phase of other workloads shows a consumer that waits on an idle connection.
    prepared = () -> endCalls(over.calls(), hasPassed, hasPassed && !checks.pausesLoad());
    return Optional.of(new Release(hasPassed, stalls, false));
  }

  private Released endCalls(CallWatch watch, boolean hasPassed, boolean keepsOthers) {
    List<EndedCall> ended = watch.overdue().map(watch::end).orElse(List.of());
    boolean isHarmless = hasPassed && ended.stream().allMatch(this::isHarmless);
    if (!isHarmless) {
      watch.overdue().ifPresent(late -> diagnostics.keep(late.dumps()));
    }
    if (!keepsOthers) {
      connections.resetIdle();
    }
    if (!isHarmless && !keepsOthers) {
      connections.reset(connections.state().pending());
    }
    mayContinue = isHarmless;
    return new Released(ended, List.of());
  }

  private boolean isHarmless(EndedCall one) {
    var link = new Link(serviceOf(one.call().from()), serviceOf(one.call().to()));
    return HangRule.isHarmless(one, link.name(), new Waivers(settings.waivers()));
  }

  private String serviceOf(String node) {
    return cluster
        .capability(Services.class)
        .flatMap(all -> all.of(node))
        .map(Services.Member::name)
        .orElse(node);
  }

  /**
   * Returns the restart that must follow a final phase with an accepted stall, if any.
   *
   * @param before runs before the first node is stopped
   */
  Optional<Release> afterAcceptedStall(FinalWindow window, StepChecks checks, Runnable before) {
    if (settings.accepted().stream().map(Symptom::anomaly).noneMatch(HangRule::isStall)) {
      return Optional.empty();
    }
    var found = checks.anomalies(window, serving());
    if (found.stream()
        .noneMatch(one ->
            HangRule.isStall(one.name())
                && settings.accepted().stream().anyMatch(any -> any.covers(one)))) {
      return Optional.empty();
    }
    List<Node> nodes = checks.pausesLoad() ? applications() : List.of();
    prepared = () -> new Released(List.of(), nodes.isEmpty() ? List.of() : restart(nodes, before));
    return Optional.of(
        new Release(
            false,
            nodes.isEmpty() ? List.of() : stalls(found, one -> HangRule.isStall(one.name())),
            true));
  }

  /** Keeps one anomaly of each symptom. */
  private static List<Stall> stalls(List<Anomaly> anomalies, Predicate<Anomaly> which) {
    var symptoms = new HashSet<Symptom>();
    return anomalies.stream()
        .filter(one -> which.test(one) && symptoms.add(Symptom.of(one)))
        .map(one ->
            new Stall(
                one.name(),
                one.because(),
                one.witness().stream().map(Op::index).toList(),
                one.breaks().index()))
        .toList();
  }

  private List<String> serving() {
    return Roles.serving(cluster).stream().map(Node::name).toList();
  }

  private List<Node> applications() {
    var processes = cluster.capability(Processes.class);
    var services = cluster.capability(Services.class).orElse(new Services(List.of()));
    return cluster.nodes().stream()
        .filter(node ->
            services
                .of(node.name())
                .filter(one -> !one.isJob() && !one.isExempt())
                .filter(one -> !one.dependencies().isEmpty() || serving().contains(node.name()))
                .isPresent())
        .filter(node ->
            processes.filter(all -> all.objection(Processes.Deed.STOP, node).isEmpty()).isPresent())
        .toList();
  }

  private List<String> restart(List<Node> nodes, Runnable before) {
    var processes = cluster.capability(Processes.class).orElseThrow();
    diagnostics.keep(diagnostics.takeDumps());
    before.run();
    hasRestarted = true;
    // A graceful shutdown may wait for a call, and a dead client's session may hold locks.
    connections.reset(connections.state().pending());
    connections.resetIdle();
    nodes.forEach(processes::stop);
    try {
      processes.startTogether(nodes);
    } catch (IllegalStateException notReady) {
      // The final heal waits for the node again, and reports it.
    }
    return nodes.stream().map(Node::name).toList();
  }

  Released execute() {
    isExecuted = false;
    Released result = prepared.get();
    isExecuted = true;
    return result;
  }

  boolean isExecuted() {
    return isExecuted;
  }

  /** Returns whether the last release followed a passed check, and found nothing to report. */
  boolean mayContinue() {
    return mayContinue;
  }

  boolean hasRestarted() {
    return hasRestarted;
  }
}

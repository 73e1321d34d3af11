package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.FailedAssertion;
import dev.ordeal.checkers.internal.events.FailedStart;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.NodeCrash;
import dev.ordeal.checkers.internal.events.RunEvent.HealAll;
import dev.ordeal.checkers.internal.events.RunEvent.NodeReport;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.FaultTraits;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.internal.capabilities.Assertions;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.harness.internal.supervision.Supervision;
import dev.ordeal.harness.internal.time.CpuShare;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks node crashes and failed restarts during one run. It notifies the cluster's node supervisor
 * whether any fault is active, and records the nodes that crashed or cannot start.
 */
final class NodeWatch implements AutoCloseable {
  private final Map<String, String> heals;
  private final Optional<Supervision> supervision;
  private final Optional<Assertions> assertions;

  private final Optional<List<String>> fragile;

  private final Predicate<String> isExpected;

  /** The injections whose heal has not begun. */
  private final List<Op> active = new ArrayList<>();

  private final Set<String> unstartable = ConcurrentHashMap.newKeySet();
  private volatile boolean hasUnhealedFault;

  NodeWatch(TrialSettings settings, Cluster cluster) {
    this.fragile =
        settings
            .fragileNodes()
            .map(all ->
                all.stream().flatMap(name -> Services.nodesNamed(cluster, name).stream()).toList());
    this.isExpected = node -> settings.expectsFailedRestart(node, cluster);
    this.heals = settings.faults().kinds();
    this.supervision = cluster.capability(Supervision.class);
    this.assertions = cluster.capability(Assertions.class);
  }

  /**
   * Records a nemesis op before it runs. A fault stops counting as active when its heal begins, so
   * that it does not delay its own restart.
   */
  synchronized void begins(Op op) {
    active.removeIf(injection -> isHealOf(op, injection));
    if (heals.containsKey(op.f())) {
      active.add(op);
    }
    report();
  }

  /** Notes the result of an op. An injection that found no target may never be healed. */
  synchronized void ended(Op op, @Nullable Object result) {
    if (EventCodec.result(result).impact().hadNoTarget()) {
      active.remove(op);
      report();
    }
  }

  /** Notes an op that threw. A fault whose heal failed may still keep a node from starting. */
  synchronized void failed(Op op) {
    hasUnhealedFault |=
        heals.entrySet().stream()
            .filter(kind -> kind.getValue().equals(op.f()))
            .anyMatch(kind -> !FaultTraits.has(kind.getKey(), FaultTrait.ENDS_PROCESS));
  }

  private boolean isHealOf(Op op, Op injection) {
    InjectionId id = EventCodec.id(op);
    return EventCodec.is(op, HealAll.class)
        || (op.f().equals(heals.get(injection.f()))
            && (id.isEmpty() || id.equals(EventCodec.id(injection))));
  }

  private void report() {
    supervision.ifPresent(nodes -> nodes.faultsActive(!active.isEmpty()));
  }

  /** See {@link Supervision#beginFinalHeal}. */
  void beginFinalHeal(Duration recovery) {
    if (hasUnhealedFault) {
      supervision.ifPresent(nodes -> nodes.faultsActive(true));
    }
    supervision.ifPresent(nodes -> nodes.beginFinalHeal(recovery));
  }

  /**
   * See {@link Supervision#restoreNodes}. A late restart ends a plan with such checks, so from now
   * on a busy machine prolongs the start timeout.
   */
  boolean restoreNodes() {
    supervision.ifPresent(nodes -> nodes.stretchStarts(CpuShare::stretchedModerately));
    return supervision.map(Supervision::restoreNodes).orElse(true);
  }

  /** Ends the final heal, so that later starts get their whole timeout. */
  void reopen() {
    unstartable.clear();
    supervision.ifPresent(Supervision::endTrial);
  }

  boolean hasDeadNode() {
    return supervision.filter(Supervision::hasDeadNode).isPresent();
  }

  /** Returns whether the final heal could start none of these nodes. */
  boolean haveAllFailed(List<Node> some) {
    return some.stream().map(Node::name).allMatch(unstartable::contains);
  }

  /** Gives restarts more time if the machine turns out to be busy. */
  void allowForLoad() {
    supervision.ifPresent(nodes ->
        nodes.stretchRecovery(recovery ->
            Collections.min(List.of(CpuShare.stretched(recovery), Thresholds.DEFAULT_CAP))));
  }

  /** Discards crashes from before this run, in case several runs share the cluster. */
  void begin() {
    supervision.ifPresent(Supervision::newCrashes);
  }

  /** Returns whether the backend can detect that a node has crashed. */
  boolean seesCrashes() {
    return supervision.filter(Supervision::seesCrashes).isPresent();
  }

  /** Waits for all restarts, and returns the result of the final heal with the nodes' report. */
  @Nullable Object settled(@Nullable Object healed) {
    var failed = supervision.map(Supervision::settle).orElse(List.of());
    failed.forEach(start -> unstartable.add(start.node()));
    var report =
        new NodeReport(declared(failed), crashes(), List.of(), List.of(), Optional.empty());
    return EventCodec.withReport(healed, report);
  }

  /**
   * Returns the crashes and the extension of the final phase, and the assertions that failed or
   * were not covered in the run; empty if there are none.
   */
  NodeReport lateReport(FinalWindow window) {
    var failed = declared(supervision.map(Supervision::settleAfterFinalPhase).orElse(List.of()));
    var crashes = crashes();
    assertions.ifPresent(Assertions::requireEvaluated);
    var notCovered =
        assertions.map(Assertions::sometimes).orElse(Map.of()).entrySet().stream()
            .filter(held -> !held.getValue())
            .map(Map.Entry::getKey)
            .toList();
    return new NodeReport(failed, crashes, takeFailures(), notCovered, window.extension());
  }

  /** Returns a report of the failed assertions that no report has had yet; empty if none. */
  NodeReport failedAssertions() {
    return new NodeReport(List.of(), List.of(), takeFailures(), List.of(), Optional.empty());
  }

  private List<FailedAssertion> takeFailures() {
    return assertions.map(Assertions::takeFailures).orElse(List.of());
  }

  private List<FailedStart> declared(List<FailedStart> failed) {
    return failed.stream().map(one -> one.withExpected(isExpected.test(one.node()))).toList();
  }

  private List<NodeCrash> crashes() {
    return supervision.map(Supervision::newCrashes).orElse(List.of());
  }

  /** Throws a {@code SetupFailure} if the trial expects a failed restart of an unknown node. */
  void requireKnown(List<Node> nodes) {
    var names = nodes.stream().map(Node::name).toList();
    for (String name : fragile.orElse(List.of())) {
      if (!names.contains(name)) {
        throw new SetupFailure(
            "expectsFailedRestarts was given the node " + name + ", but the nodes are " + names);
      }
    }
  }

  @Override
  public void close() {
    supervision.ifPresent(Supervision::endTrial);
  }
}

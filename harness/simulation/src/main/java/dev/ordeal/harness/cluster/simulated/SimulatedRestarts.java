package dev.ordeal.harness.cluster.simulated;

import dev.ordeal.checkers.internal.events.FailedStart;
import dev.ordeal.checkers.internal.events.NodeCrash;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.internal.supervision.Supervision;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Restarts the simulated nodes that have crashed, after all faults have been healed at the end of a
 * run, and detects those that crash again.
 */
final class SimulatedRestarts implements Supervision {
  private final SimulatedCluster cluster;
  private final VirtualTime time;
  private final Set<String> damaged = new HashSet<>();
  private boolean isFinalHeal;

  SimulatedRestarts(SimulatedCluster cluster, VirtualTime time) {
    this.cluster = cluster;
    this.time = time;
  }

  /** Starts a node that is down. In the final heal, a crash is left to {@link #settle}. */
  void start(Member member) {
    try {
      member.start();
    } catch (Member.CrashAtStart crash) {
      if (!isFinalHeal && !damaged.contains(member.name())) {
        throw crash;
      }
    }
  }

  @Override
  public void damaged(Node node) {
    damaged.add(node.name());
  }

  @Override
  public void beginFinalHeal(Duration recovery) {
    isFinalHeal = true;
    cluster.links().flush();
    cluster
        .nodes()
        .forEach(node -> cluster.member(node).connections().forEach(SimulatedRpc::flush));
  }

  @Override
  public List<FailedStart> settle() {
    var members = cluster.nodes().stream().map(cluster::member).toList();
    var suspects =
        members.stream().filter(one -> one.hasCrashed() || one.restartCrash().isPresent()).toList();
    suspects.forEach(this::start);
    long limit = time.now() + Member.START_NANOS;
    while (time.now() < limit && suspects.stream().anyMatch(one -> one.incarnation() != null)) {
      time.runNext(limit);
    }
    var alsoDown =
        members.stream()
            .filter(one -> one.incarnation() == null && one.restartCrash().isEmpty())
            .map(Node::name)
            .toList();
    return suspects.stream()
        .flatMap(one ->
            one.restartCrash().stream()
                .map(why -> new FailedStart(one.name(), true, why, one.tail(), alsoDown, false)))
        .toList();
  }

  @Override
  public boolean seesCrashes() {
    return true;
  }

  @Override
  public List<NodeCrash> newCrashes() {
    var crashes = new ArrayList<NodeCrash>();
    cluster.nodes().forEach(node -> crashes.addAll(cluster.member(node).takeCrashes()));
    return crashes;
  }

  @Override
  public void endTrial() {
    isFinalHeal = false;
  }
}

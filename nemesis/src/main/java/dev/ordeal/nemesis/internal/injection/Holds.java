package dev.ordeal.nemesis.internal.injection;

import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.nemesis.internal.evidence.DisturbedLinks;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Records, for one nemesis, which active faults keep which nodes from running, and which network
 * links they affect. Thread-safe.
 */
public final class Holds {
  private final Set<Hold> holds = ConcurrentHashMap.newKeySet();

  private final DisturbedLinks links = new DisturbedLinks();
  private final Map<InjectionId, Network.Imposed> counted = new ConcurrentHashMap<>();
  private final HeldCalls calls = new HeldCalls();
  private final Set<InjectionId> rejected = ConcurrentHashMap.newKeySet();

  private record Hold(Outage holder, String node) {}

  /** Creates a record in which no node is held down. */
  public Holds() {}

  /** Records that the workload starts now. */
  public void runStarts() {
    links.runStarts();
  }

  DisturbedLinks links() {
    return links;
  }

  void add(Outage holder, Node node) {
    holds.add(new Hold(holder, node.name()));
  }

  void remove(Outage holder, Node node) {
    holds.remove(new Hold(holder, node.name()));
  }

  /** Returns whether a fault keeps a node down. */
  public boolean isHeld(Node node) {
    return holds.stream().anyMatch(hold -> hold.node().equals(node.name()));
  }

  /** Returns the nodes that wait at a point. */
  public HeldCalls calls() {
    return calls;
  }

  Set<InjectionId> rejected() {
    return rejected;
  }

  /** Returns whether the heal of an injection was rejected, and has not been seen to progress. */
  public boolean isHealRejected(InjectionId id) {
    return rejected.contains(id);
  }

  Map<InjectionId, Network.Imposed> counted() {
    return counted;
  }

  /** Returns how much an active fault has affected on each link; empty if no proxy counts it. */
  public Map<Grudge.Link, Long> affected(InjectionId id) {
    var fault = counted.get(id);
    return fault == null ? Map.of() : fault.affected();
  }
}

package dev.ordeal.nemesis.internal.injection;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The nodes that one injected fault keeps from running. Every fault restarts its nodes through this
 * class. This ensures that the nodes start together, and that healing one fault does not restart a
 * node that another active fault still keeps down.
 */
public final class Outage {
  private final Holds holds;
  private final Processes processes;
  private boolean isOver;

  Outage(Holds holds, Processes processes) {
    this.holds = holds;
    this.processes = processes;
  }

  /** Holds down nodes that the caller is about to end. */
  public void hold(List<Node> nodes) {
    nodes.forEach(node -> holds.add(this, node));
  }

  /** Holds a node down and ends it by {@code ending}, unless this outage is over. */
  public synchronized void takeDown(Node node, Runnable ending) {
    if (!isOver) {
      holds.add(this, node);
      ending.run();
    }
  }

  /** Releases the nodes, starts those that no other fault holds down, and waits for them. */
  public void start(List<Node> nodes) {
    nodes.forEach(node -> holds.remove(this, node));
    var free = new ArrayList<>(nodes.stream().filter(node -> !holds.isHeld(node)).toList());
    // The order must not change, because it affects which simulated run a seed reproduces.
    Collections.reverse(free);
    processes.startTogether(free);
  }

  /** Starts those of the nodes that have ended by themselves, and waits for no others. */
  public void startDead(List<Node> nodes) {
    start(nodes.stream().filter(node -> !processes.alive(node)).toList());
  }

  /** Ends this outage for good, and starts the nodes. */
  public void end(List<Node> nodes) {
    synchronized (this) {
      isOver = true;
    }
    start(nodes);
  }
}

package dev.ordeal.harness.cluster.simulated;

/** An event for a node's program. It is held back while the node is paused. */
abstract class NodeEvent extends Event {

  /** Calls the program. */
  abstract void act(Life life);
}

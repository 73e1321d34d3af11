package dev.ordeal.nemesis;

import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Selects which fault a {@link Cycle}, a plan that injects faults repeatedly, injects each time. A
 * choice is a single {@link Fault}, a weighted random {@link Mix} of faults, or a {@link Rolling}
 * fault that moves from node to node.
 */
public sealed interface Choice permits Fault, Mix, Rolling {

  /** Returns this choice as plan text, in the form that {@link Plan#parse} reads. */
  String words();

  /** Returns all faults that this choice can select. */
  List<Fault> faults();

  /**
   * Returns the fault to inject in the given turn of a cycle. A turn is one injection and its heal.
   *
   * @param turn the number of the turn, from 0
   * @param random the source of randomness for this turn
   * @param nodes the names of the cluster's nodes, in order
   */
  Fault pick(long turn, RandomGenerator random, List<String> nodes);
}

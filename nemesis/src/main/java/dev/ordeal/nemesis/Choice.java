package dev.ordeal.nemesis;

import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Selects the fault for each turn of a {@link Cycle}: a single {@link Fault}, a weighted {@link
 * Mix}, or a {@link Rolling} fault.
 */
public sealed interface Choice permits Fault, Mix, Rolling {

  /** Returns this choice as plan text, in the form that {@link Plan#parse} reads. */
  String words();

  /** Returns all faults that this choice can select. */
  List<Fault> faults();

  /**
   * Returns the fault to inject in a turn of the cycle.
   *
   * @param turn the number of the turn, from 0
   * @param random the source of randomness for this turn
   * @param nodes the names of the cluster's nodes, in order
   */
  Fault pick(long turn, RandomGenerator random, List<String> nodes);
}

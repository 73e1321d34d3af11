package dev.ordeal.results.run;

import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The timings that nodes logged for one phase of their work, such as prepare or recovery.
 *
 * @param name the name in the log lines
 * @param all the timings over all nodes
 * @param nodes the timings of each node that logged the phase
 */
public record Phase(String name, Times all, SortedMap<String, Times> nodes) {

  /** Creates a phase with a copy of the map. */
  public Phase {
    nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
  }

  /**
   * The distribution of a phase's duration. The median and p99 (nearest rank) are accurate to 1 %.
   *
   * @param count the number of samples
   */
  public record Times(long count, Duration median, Duration p99, Duration max) {}
}

package dev.ordeal.nemesis;

import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * Applies a fault to one node at a time. Each injection of the enclosing {@link Cycle} targets the
 * next node in the cluster's order, and starts again with the first node after the last.
 *
 * @param fault a fault whose targets are the nodes to go through
 */
public record Rolling(Fault fault) implements Choice {

  /**
   * Validates the fault.
   *
   * @throws IllegalArgumentException unless the fault targets all nodes or named nodes, or has the
   *     shape {@link Shape#ISOLATE_ONE}
   */
  public Rolling {
    if (!fault.goesThroughAll()) {
      throw new IllegalArgumentException(
          "a rolling fault affects one node after another, so it must target 'all', a list of node"
              + " names or 'isolate-one', but was "
              + fault.words());
    }
  }

  @Override
  public String words() {
    return "rolling " + fault.words();
  }

  @Override
  public List<Fault> faults() {
    return List.of(fault);
  }

  @Override
  public Fault pick(long turn, RandomGenerator random, List<String> nodes) {
    var through = fault.names(nodes, new SplittableRandom(0));
    return through.isEmpty() ? fault : fault.on(through.get((int) (turn % through.size())));
  }
}

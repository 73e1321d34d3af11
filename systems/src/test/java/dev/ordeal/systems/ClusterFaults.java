package dev.ordeal.systems;

import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Fault.leave;
import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Fault.pause;
import static dev.ordeal.nemesis.Fault.replace;
import static dev.ordeal.nemesis.Targets.leader;
import static dev.ordeal.nemesis.Targets.minority;
import static dev.ordeal.nemesis.Targets.one;
import static java.time.Duration.ofMillis;

import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Shape;

/** Fault plans shared by the tests of several leader-based systems. They work on every backend. */
public final class ClusterFaults {
  private ClusterFaults() {}

  /**
   * Returns a plan that pauses the leader, partitions the network and kills a minority of the
   * nodes.
   */
  public static Plan crashes() {
    return Plan.together(
        pause(leader()).every(ofMillis(4000)).lasting(ofMillis(1200)),
        partition(Shape.RANDOM_HALVES).every(ofMillis(5000)).lasting(ofMillis(2000)),
        kill(minority()).every(ofMillis(6000)).lasting(ofMillis(2000)));
  }

  /**
   * Returns a plan in which members leave and rejoin, or are replaced by empty nodes, while leaders
   * crash.
   */
  public static Plan memberChanges() {
    return Plan.together(
        leave(one()).every(ofMillis(3000)).lasting(ofMillis(1500)),
        replace(one()).every(ofMillis(5000)).lasting(ofMillis(500)).after(ofMillis(1000)),
        kill(leader()).every(ofMillis(4000)).lasting(ofMillis(500)).after(ofMillis(600)));
  }
}

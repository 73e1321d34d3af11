package dev.ordeal.nemesis;

import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Fault.powerLoss;
import static dev.ordeal.nemesis.Fault.slow;
import static dev.ordeal.nemesis.Fault.slowSync;
import static dev.ordeal.nemesis.Targets.all;
import static dev.ordeal.nemesis.Targets.leader;
import static java.time.Duration.ofMillis;

import dev.ordeal.nemesis.internal.text.TimeText;
import java.time.Duration;
import java.util.List;

/**
 * Partitions without a break, each as long as it takes to elect a leader who does a little: nobody
 * catches up in between, so that logs come to differ in many ways. Meanwhile links are slow, the
 * leader's disk is slower than all others, and leaders restart or all nodes lose power, each in a
 * rhythm of its own, so that in time everything meets everything.
 *
 * @param election how long it takes at most until another node leads
 * @param without the faults that are left out
 * @param exempt the names of the nodes that no fault targets
 */
public record Shifts(Duration election, List<Fault> without, List<String> exempt)
    implements NamedPlan {
  private static final Duration MOMENT = ofMillis(40);

  /** Copies the faults, and refuses an election that takes no time. */
  public Shifts {
    NamedPlans.requireTime("shifts", election);
    without = List.copyOf(without);
    exempt = List.copyOf(exempt);
  }

  /** Creates a plan that exempts no node. */
  public Shifts(Duration election, List<Fault> without) {
    this(election, without, List.of());
  }

  @Override
  public Shifts without(Fault fault) {
    return new Shifts(election, NamedPlans.and(without, List.of(fault)), exempt);
  }

  @Override
  public Shifts exempting(String... nodes) {
    return new Shifts(election, without, NamedPlans.and(exempt, List.of(nodes)));
  }

  @Override
  public String name() {
    return "shifts within " + TimeText.of(election);
  }

  @Override
  public List<Cycle> whole() {
    var shift = elections(1.5);
    return List.of(
        Mix.of(2, partition(Shape.RANDOM_HALVES))
            .or(2, partition(Shape.ONE_WAY))
            .or(1, partition(Shape.BRIDGE))
            .every(shift)
            .lasting(shift.multipliedBy(99).dividedBy(100)),
        slow(Shape.MAJORITIES_RING, ofMillis(60)).every(elections(6.7)).lasting(elections(3.2)),
        slowSync(leader(), ofMillis(60)).every(elections(2.8)).lasting(elections(2)),
        kill(leader()).every(elections(4.8)).lasting(MOMENT),
        powerLoss(all()).every(elections(6.2)).lasting(MOMENT));
  }

  private Duration elections(double count) {
    return ofMillis(Math.round(count * election.toMillis()));
  }
}

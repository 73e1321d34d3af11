package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.nemesis.internal.catalogue.Exclusions;
import dev.ordeal.nemesis.internal.catalogue.LeaderCycles;
import dev.ordeal.nemesis.internal.catalogue.NamedPlans;
import dev.ordeal.nemesis.internal.literals.TimeText;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * A plan of back-to-back network partitions that makes replicated logs diverge. Each partition
 * lasts long enough for a new leader to be elected and to do a little work, and no node has time to
 * catch up in between. Meanwhile links are slowed, the leader's fsync is slowed, leaders restart,
 * and all nodes lose power. Each of these faults has a different period, so that they eventually
 * overlap in all combinations.
 *
 * <p>The faults keep to their planned times, so on real nodes {@code election} must include a
 * restart. Otherwise injections are skipped or find no leader.
 *
 * <p>The plan finds more bugs in long runs with few operations per second, because the nodes'
 * replicated logs then differ by only a few entries. In simulation, with an {@code election} of 600
 * ms, try 150 s at 25 operations per second.
 *
 * @param election the longest time that the system needs to elect a new leader
 * @param without the faults that are left out
 * @param exempt the names of the nodes that no fault targets
 */
public record Shifts(Duration election, List<Fault> without, List<String> exempt)
    implements NamedPlan {

  /**
   * Makes defensive copies of the lists of omitted faults and exempt nodes.
   *
   * @throws IllegalArgumentException if {@code election} is less than 1 ms
   */
  public Shifts {
    NamedPlans.requireTime("shifts", election);
    without = List.copyOf(without);
    exempt = List.copyOf(exempt);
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
    return new LeaderCycles(election).shifts();
  }

  @Override
  public Plan fittedTo(Cluster cluster, Consumer<String> leftOut) {
    Exclusions.requireKnownNames(this, cluster, new TextSelector());
    return NamedPlans.supported(this, cluster, /* partitionsBackToBack= */ true, leftOut);
  }
}

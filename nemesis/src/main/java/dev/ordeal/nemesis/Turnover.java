package dev.ordeal.nemesis;

import dev.ordeal.nemesis.internal.catalogue.LeaderCycles;
import dev.ordeal.nemesis.internal.catalogue.NamedPlans;
import dev.ordeal.nemesis.internal.literals.TimeText;
import java.time.Duration;
import java.util.List;

/**
 * A plan that forces leader changes before a leader can finish its work. Each round has three
 * steps:
 *
 * <ol>
 *   <li>A network partition lasts long enough for one side to elect a new leader. In every second
 *       round, the leader also restarts during the partition.
 *   <li>The partition heals. While the nodes that were cut off catch up over bandwidth-limited
 *       links, the leader is killed and the messages in flight are lost.
 *   <li>Under the next leader, fsync is slowed on the leader or on all nodes. Then all nodes lose
 *       power.
 * </ol>
 *
 * <p>On real nodes, the next round starts when operations succeed again.
 *
 * <p>A round lasts about four times {@code election}. Within a round, faults keep to their planned
 * times, so on real nodes {@code election} must include a restart. Otherwise injections are skipped
 * or find no leader.
 *
 * <p>The plan finds more bugs in long runs with few operations per second, because the nodes'
 * replicated logs then differ by only a few entries. In simulation, with an {@code election} of 600
 * ms, try 45 s at 100 operations per second.
 *
 * @param election the longest time that the system needs to elect a new leader
 * @param without the faults that are left out
 * @param exempt the names of the nodes that no fault targets
 */
public record Turnover(Duration election, List<Fault> without, List<String> exempt)
    implements NamedPlan {
  /**
   * Makes defensive copies of the lists of omitted faults and exempt nodes.
   *
   * @throws IllegalArgumentException if {@code election} is less than 1 ms
   */
  public Turnover {
    NamedPlans.requireTime("turnover", election);
    without = List.copyOf(without);
    exempt = List.copyOf(exempt);
  }

  @Override
  public Turnover without(Fault fault) {
    return new Turnover(election, NamedPlans.and(without, List.of(fault)), exempt);
  }

  @Override
  public Turnover exempting(String... nodes) {
    return new Turnover(election, without, NamedPlans.and(exempt, List.of(nodes)));
  }

  @Override
  public String name() {
    return "turnover within " + TimeText.of(election);
  }

  @Override
  public List<Cycle> whole() {
    return new LeaderCycles(election).turnover();
  }
}

package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.nemesis.internal.catalogue.EverythingRounds;
import dev.ordeal.nemesis.internal.catalogue.Exclusions;
import dev.ordeal.nemesis.internal.catalogue.FirstStarts;
import dev.ordeal.nemesis.internal.catalogue.NamedPlans;
import dev.ordeal.nemesis.internal.experiments.steps.ScheduledList;
import dev.ordeal.nemesis.internal.injection.ClusterNames;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The plan that covers the faults that a correct system should tolerate. It waits for the system to
 * recover after each, and so adapts to the system's recovery time.
 *
 * <p>On a stack, or with {@link dev.ordeal.harness.Trial#allExperiments}, it is a finite list of
 * experiments, each with its own result. The trial's time caps that list. Otherwise it repeats a
 * fixed series of rounds. The verdict lists the faults that the cluster does not support.
 *
 * <p>As a part of another plan, it runs its experiments on one stack, with one verdict, until one
 * fails. A check is then skipped while another part has an active fault.
 *
 * @param without the faults that are left out
 * @param exempt the names of the nodes that no fault targets
 */
public record Everything(List<Fault> without, List<String> exempt) implements NamedPlan {

  /** Makes defensive copies of the lists of omitted faults and exempt nodes. */
  public Everything {
    without = List.copyOf(without);
    exempt = List.copyOf(exempt);
  }

  /** Creates a plan that omits the given faults, and whose other faults may target any node. */
  public Everything(List<Fault> without) {
    this(without, List.of());
  }

  @Override
  public Everything without(Fault fault) {
    return new Everything(NamedPlans.and(without, List.of(fault)), exempt);
  }

  /**
   * Returns a copy that does not crash the first start of a stack. In plan text, this is {@code
   * everything but crash-first-start}.
   */
  public Everything withoutFirstStart() {
    return without(FirstStarts.FAULT);
  }

  @Override
  public Everything exempting(String... nodes) {
    return new Everything(without, NamedPlans.and(exempt, List.of(nodes)));
  }

  @Override
  public Plan fittedTo(Cluster cluster, Consumer<String> leftOut) {
    if (cluster.capability(Services.class).isEmpty()) {
      Exclusions.requireKnownNames(this, cluster, new TextSelector());
      return timed(cluster, leftOut);
    }
    return StackPlan.experiments(this, cluster, leftOut, /* hasSessions= */ false)
        .<Plan>map(list -> new StackPlan(this, new ScheduledList(list, Optional.empty())))
        .orElseGet(() -> timed(cluster, leftOut));
  }

  private Plan timed(Cluster cluster, Consumer<String> leftOut) {
    if (!ClusterNames.toleratingDamage(cluster).isEmpty()) {
      leftOut.accept("Damage to files was left out: it needs Trial.allExperiments().");
    }
    return NamedPlan.super.fittedTo(cluster, leftOut);
  }

  @Override
  public String name() {
    return "everything";
  }

  @Override
  public List<Cycle> whole() {
    return EverythingRounds.SIMULATED;
  }
}

package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.nemesis.internal.catalogue.Exclusions;
import dev.ordeal.nemesis.internal.catalogue.StackFaults;
import dev.ordeal.nemesis.internal.experiments.catalogue.StackExperiments;
import dev.ordeal.nemesis.internal.schedule.CompiledPlan;
import dev.ordeal.nemesis.internal.schedule.ListPart;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A named plan that has been fitted to a stack of services. It prints as its source.
 *
 * @hidden
 */
public record StackPlan(NamedPlan source, StackFaults derived)
    implements NamedPlan, StackFaults.Fitted {
  /** Checks the exclusions of the default plan, and returns its experiments if any applies. */
  public static Optional<StackExperiments> experiments(
      NamedPlan plan, Cluster cluster, Consumer<String> leftOut, boolean hasSessions) {
    Exclusions.requireKnownNames(plan, cluster, new TextSelector());
    return StackExperiments.of(plan, cluster, leftOut, hasSessions);
  }

  /** Fits the parts of a combined plan. A sweep among them replaces that of the default plan. */
  static List<Plan> fitted(List<Plan> plans, Cluster cluster, Consumer<String> leftOut) {
    boolean hasSweep = plans.stream().anyMatch(plan -> !new CompiledPlan(plan).sweeps().isEmpty());
    return plans.stream()
        .map(plan -> plan.fittedTo(cluster, leftOut))
        .map(plan -> hasSweep ? withoutSweep(plan) : plan)
        .toList();
  }

  private static Plan withoutSweep(Plan plan) {
    return plan instanceof StackPlan stack && stack.derived instanceof ListPart list
        ? new StackPlan(stack.source, list.withoutSweep())
        : plan;
  }

  @Override
  public List<Fault> faults() {
    return derived.faults();
  }

  /** Returns one cycle for each fault. The times are not those of a run. */
  @Override
  public List<Cycle> whole() {
    return faults().stream().map(fault -> fault.once(Duration.ofSeconds(1))).toList();
  }

  @Override
  public Plan fittedTo(Cluster cluster, Consumer<String> leftOut) {
    return source.fittedTo(cluster, leftOut);
  }

  @Override
  public boolean endsTrial() {
    return derived instanceof ListPart;
  }

  @Override
  public List<Fault> without() {
    return source.without();
  }

  @Override
  public NamedPlan without(Fault fault) {
    return source.without(fault);
  }

  @Override
  public List<String> exempt() {
    return source.exempt();
  }

  @Override
  public NamedPlan exempting(String... nodes) {
    return source.exempting(nodes);
  }

  @Override
  public String name() {
    return source.name();
  }

  @Override
  public String toString() {
    return text();
  }
}

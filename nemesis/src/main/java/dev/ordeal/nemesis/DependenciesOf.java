package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.nemesis.internal.text.Quotes;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The named plan that tests how a service handles faults of its dependencies; see {@link
 * Plan#dependenciesOf(String)}. Its faults are derived from the cluster's services, so it has none
 * until it is {@linkplain #fittedTo fitted} to a cluster, which a trial does.
 */
public final class DependenciesOf implements NamedPlan {
  static final String WORD = "dependencies-of";

  private final String service;
  private final List<Fault> without;
  private final List<String> exempt;
  private final @Nullable DependencyStages stages;

  DependenciesOf(String service) {
    this(service, List.of(), List.of(), null);
  }

  private DependenciesOf(
      String service, List<Fault> without, List<String> exempt, @Nullable DependencyStages stages) {
    if (service.isBlank()) {
      throw new IllegalArgumentException("the name of the service must not be blank");
    }
    this.service = service;
    this.without = without;
    this.exempt = exempt;
    this.stages = stages;
  }

  /** Returns the name of the service under test. */
  public String service() {
    return service;
  }

  @Override
  public List<Fault> without() {
    return without;
  }

  /**
   * Returns a copy of this plan without its faults of the given kind on the given links or nodes.
   * Other values, such as a probability, are ignored. {@link Shape#EVERYBODY} and {@link
   * Targets#all()} exclude the kind altogether.
   */
  @Override
  public DependenciesOf without(Fault fault) {
    return new DependenciesOf(service, NamedPlans.and(without, List.of(fault)), exempt, null);
  }

  @Override
  public List<String> exempt() {
    return exempt;
  }

  @Override
  public DependenciesOf exempting(String... nodes) {
    return new DependenciesOf(service, without, NamedPlans.and(exempt, List.of(nodes)), null);
  }

  @Override
  public String name() {
    return WORD + " " + Quotes.word(service);
  }

  /** Returns one cycle for each derived fault. The times are not those of a run. */
  @Override
  public List<Cycle> whole() {
    return faults().stream().map(fault -> fault.once(Duration.ofSeconds(1))).toList();
  }

  @Override
  public List<Fault> faults() {
    return stages == null ? List.of() : stages.faults();
  }

  @Override
  public Plan fittedTo(Cluster cluster, Consumer<String> leftOut) {
    try {
      return new DependenciesOf(service, without, exempt, DependencyFit.of(this, cluster, leftOut));
    } catch (SetupFailure reportedByTheNemesis) {
      return this;
    }
  }

  /**
   * Checks that this plan was fitted to the cluster.
   *
   * @throws SetupFailure with the reason why it could not be
   */
  void requireFitted(Cluster cluster) {
    if (stages == null) {
      DependencyFit.of(this, cluster, any -> {});
      throw unfitted();
    }
  }

  DependencyStages stages() {
    return Optional.ofNullable(stages).orElseThrow(this::unfitted);
  }

  private SetupFailure unfitted() {
    return new SetupFailure(name() + " derives its faults from a cluster: call fittedTo first");
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof DependenciesOf plan
        && service.equals(plan.service)
        && without.equals(plan.without)
        && exempt.equals(plan.exempt);
  }

  @Override
  public int hashCode() {
    return Objects.hash(service, without, exempt);
  }

  @Override
  public String toString() {
    return text();
  }
}

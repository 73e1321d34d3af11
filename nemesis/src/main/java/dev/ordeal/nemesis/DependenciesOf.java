package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.nemesis.internal.catalogue.Exclusions;
import dev.ordeal.nemesis.internal.catalogue.NamedPlans;
import dev.ordeal.nemesis.internal.experiments.catalogue.DependencyList;
import dev.ordeal.nemesis.internal.experiments.catalogue.StackExperiments;
import dev.ordeal.nemesis.internal.experiments.steps.ScheduledList;
import dev.ordeal.nemesis.internal.literals.Quotes;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The named plan that tests how a service handles faults of its dependencies; see {@link
 * Plan#dependenciesOf(String)}. Its faults are derived from the cluster's services, so it has none
 * until it is {@linkplain #fittedTo fitted} to a cluster, which a trial does.
 *
 * <p>It runs a part of the experiments of {@link Everything}, on one stack and with one verdict,
 * until one fails. The links from the service to its dependencies get lost responses, HTTP errors,
 * latency, outages and silent connections. The service itself is killed and paused. If it cannot be
 * paused, each replica is cut off from the dependencies instead.
 *
 * <p>The experiments of the quick list, and one for each kind of fault on each link, run even if
 * they prolong the trial. The trial's time limits the others, and the verdict lists those that did
 * not fit. In a phase, all experiments must fit into its time.
 *
 * <p>Start with a time of one minute. The service needs time to replace broken connections, so make
 * the trial's recovery time longer than the sum of its socket timeout and its connection pool's
 * validation timeout. For timeouts of 30 s and 5 s, 45 s is enough.
 *
 * <p>Dependencies are neither killed nor paused, because a cache may lose its data in a crash by
 * design. To crash one, combine plans with {@link Plan#together}.
 *
 * <p>An undeclared link, or one of another service, is {@code link-unplanned} if it carried traffic
 * and met no fault; use {@link #exempting} to leave a service out on purpose. So is a link that
 * carries HTTP or TLS, unless its receiver is declared with {@code http()} or {@code https()}, or
 * is a common dependency. A server outside the trial, to which the service is connected for most of
 * the run, is {@code link-unplanned:app->undeclared}.
 */
public final class DependenciesOf implements NamedPlan {

  private final String service;
  private final List<Fault> without;
  private final List<String> exempt;

  DependenciesOf(String service) {
    this(service, List.of(), List.of());
  }

  private DependenciesOf(String service, List<Fault> without, List<String> exempt) {
    if (service.isBlank()) {
      throw new IllegalArgumentException("the name of the service must not be blank");
    }
    this.service = service;
    this.without = without;
    this.exempt = exempt;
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
    return new DependenciesOf(service, NamedPlans.and(without, List.of(fault)), exempt);
  }

  @Override
  public List<String> exempt() {
    return exempt;
  }

  @Override
  public DependenciesOf exempting(String... nodes) {
    return new DependenciesOf(service, without, NamedPlans.and(exempt, List.of(nodes)));
  }

  @Override
  public String name() {
    return "dependencies-of " + Quotes.word(service);
  }

  /** Returns no cycles. The plan that {@link #fittedTo} returns has one for each derived fault. */
  @Override
  public List<Cycle> whole() {
    return List.of();
  }

  @Override
  public Plan fittedTo(Cluster cluster, Consumer<String> leftOut) {
    Exclusions.requireKnownNames(this, cluster, new TextSelector());
    try {
      StackExperiments list = DependencyList.of(this, cluster, leftOut);
      return new StackPlan(this, new ScheduledList(list, Optional.empty()));
    } catch (SetupFailure reportedByTheNemesis) {
      return this;
    }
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

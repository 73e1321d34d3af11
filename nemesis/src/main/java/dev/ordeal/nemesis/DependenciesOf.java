package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.nemesis.internal.catalogue.DependencyFit;
import dev.ordeal.nemesis.internal.catalogue.Exclusions;
import dev.ordeal.nemesis.internal.catalogue.NamedPlans;
import dev.ordeal.nemesis.internal.literals.Quotes;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The named plan that tests how a service handles faults of its dependencies; see {@link
 * Plan#dependenciesOf(String)}. Its faults are derived from the cluster's services, so it has none
 * until it is {@linkplain #fittedTo fitted} to a cluster, which a trial does.
 *
 * <p>The stages run in this order. The times are those of a one-minute trial with three
 * dependencies and a restart of 8 s.
 *
 * <ol>
 *   <li>From 0 to 6 s, HTTP dependencies return 429 and 503 before processing, and 500 and 503
 *       after it. The others lose 10% of their responses, and get 20 ms of latency. This finds a
 *       retry without an idempotency key, a saga without compensation, and check-then-act across
 *       replicas.
 *   <li>From 6 to 17 s, two replicas are killed, each while a different dependency is stalled or
 *       slow. This finds a dual write, and an acknowledgement before processing. If restarts are
 *       fast, the kills repeat with other dependencies within the first 40% of a pass.
 *   <li>From 17 to 26 s, every link loses responses (30% for HTTP, otherwise 10%), and the HTTP
 *       errors recur. This finds a transaction that is retried after a lost COMMIT response, and a
 *       job that an error status ends.
 *   <li>From 26 to 33 s, one dependency after another refuses connections. This finds a lost cache
 *       invalidation.
 *   <li>From 33 to 47 s, two replicas are paused for 5 s each, the second as soon as the first
 *       resumes. This finds a leased job that runs twice.
 *   <li>From 47 to 60 s, the requests of one link after another are silenced four times, HTTP links
 *       first. This finds a pool without a socket timeout, which then fails the final phase.
 *       Silence comes last, because a restart would free a hung pool. One link is silenced at a
 *       time, because a thread that waits on one link does not use the others; many dependencies
 *       therefore need a longer trial.
 * </ol>
 *
 * <p>The stages stretch to fill the trial. A pause lasts about a twelfth of it, so a longer lease
 * needs a longer trial. A trial of more than three minutes repeats the stages, and only its last
 * pass has the silence.
 *
 * <p>Dependencies are neither killed nor paused, because a cache may lose its data in a crash by
 * design. To crash one, combine plans with {@link Plan#together}. If the service itself cannot be
 * killed or paused, it gets no kills, and its links stall instead of the pause.
 *
 * <p>Each kind of fault must take effect on each link after the last restart, because a restart
 * hides a dead thread. Otherwise the link is {@code link-untested}. The latency, and the stall
 * before a kill, need no confirmation. A link fault that met no traffic is repeated, and then
 * affects every request. To finish, the plan may prolong the trial to four times its time, unless
 * it runs in a phase.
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
      return new StackPlan(this, DependencyFit.of(this, cluster, leftOut));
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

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
 * <p>On a stack, in a trial without a time, or with {@link
 * dev.ordeal.harness.Trial#allExperiments}, it is a finite list of experiments, each with its own
 * result. The trial's time caps that list. Otherwise it repeats a fixed series of rounds. The
 * verdict lists the faults that the cluster does not support.
 *
 * <p>For the rounds, which {@link Plan#everything()} describes, set the trial's time to at least 20
 * s in simulation, and to at least a minute on real nodes. If the system needs 10 s to recover from
 * a crash, allow three to five minutes to reach the longest partition.
 *
 * <p>As a part of another plan, it runs its experiments on one stack, with one verdict, until one
 * fails. A check is then skipped while another part has an active fault. The reaction time of a
 * cluster without roles is not measured there, so declare it with {@code Trial.reactionTime}.
 *
 * <h2>Limits of the list</h2>
 *
 * <p>The list aims its kills and connection resets mainly at requests that may write. It assumes
 * that the following requests only read, even if the server changes data for them:
 *
 * <ul>
 *   <li>an SQL {@code SELECT} that calls only well-known built-in functions
 *   <li>the read-only commands of Redis and MongoDB
 *   <li>HTTP's {@code GET}, {@code HEAD} and {@code OPTIONS}
 *   <li>gRPC methods whose first word is {@code Get}, {@code List}, {@code Find}, {@code Search},
 *       {@code Range} or {@code Watch}, unless a later word is {@code Or} or {@code And}, as in
 *       {@code GetOrCreate}
 * </ul>
 *
 * <p>The list has these further limits:
 *
 * <ul>
 *   <li>The baseline ends once a round shows no new request and each request has recurred. That may
 *       be after 5.5 s, so a rarer request, such as that of an undeclared periodic job, gets no
 *       experiments of its own. Nor does a health check, or a commit that changed no row.
 *   <li>Only one change of each application gets {@code kill after}, and only one of each link gets
 *       {@code deliver late} and {@code silence the response to}. It is the first in alphabetical
 *       order that has a response.
 *   <li>Of the writes inside a transaction, only the first gets {@code delay and then burst} and
 *       {@code stop gracefully during}. To run one of these at a later write, pass its exact name
 *       to {@code -Dordeal.experiment}.
 *   <li>In a cluster that has no dependencies or declares its leader, only the I/O points of the
 *       baseline get experiments. Use {@link Plan#sweep()} for those of starts, elections and
 *       snapshots.
 *   <li>The first start is crashed after at most eight of its durable changes.
 *   <li>For a service that declares {@code mayLoseWrites}, the experiments that crash a node under
 *       load are left out.
 *   <li>A fault that does not take effect is injected at most three times, and only once if its
 *       experiment lasts 10 s or longer.
 * </ul>
 *
 * <p>A request gets experiments of its own if it occurs at least twice in the baseline, or is the
 * first on a connection. A <em>change</em> is a request whose effect can last, such as a {@code
 * COMMIT}. An {@code INSERT} inside a transaction is none, because a rollback undoes it.
 *
 * <p>An experiment that misses a required goal, such as a successor for an isolated leader, is
 * inconclusive. One that misses a goal that a correct system may refuse, such as a restart during a
 * partition, counts as not run.
 *
 * <p>A cluster's experiments name nodes instead of the leader and a follower if the baseline finds
 * no leader, or if only some nodes are exempt from a fault. A pattern of {@code Trial.accept} or
 * {@code Trial.exclude} may then stop matching: {@code db: isolate the leader} does not match
 * {@code db: isolate db-2 for 12 s}.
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

package dev.ordeal.harness.cluster.internal.capabilities;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A plan's request to crash JVM nodes during the first start of the cluster.
 *
 * @param targets returns the nodes, of which some may not be JVMs; no node runs yet
 * @param budget the time that the repeated starts may take; one crash is always made
 * @param changes the only durable changes after which to crash, counted from 1; empty to choose
 * @param isRequired whether the plan names this fault. A run without such a crash is then
 *     inconclusive, and a failed start ends it at once. Otherwise the trial continues on a fresh
 *     cluster, so that this failure hides no other.
 */
public record FirstStartCrashes(
    Function<Cluster, List<Node>> targets,
    Duration budget,
    List<Integer> changes,
    boolean isRequired) {

  /** A nemesis whose plan may make this request. */
  public interface Source {
    /** Returns the request for a trial of this length, if the plan makes one. */
    Optional<FirstStartCrashes> firstStartCrashes(Backend backend, Duration time);
  }

  /** Returns the request of a plan's nemesis, if it makes one. */
  public static Optional<FirstStartCrashes> of(Object nemesis, Backend backend, Duration time) {
    return nemesis instanceof Source source
        ? source.firstStartCrashes(backend, time)
        : Optional.empty();
  }
}

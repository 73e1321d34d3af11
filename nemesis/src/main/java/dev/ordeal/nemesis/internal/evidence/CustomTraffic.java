package dev.ordeal.nemesis.internal.evidence;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network.Disturbance;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.internal.time.RunClock;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks that the system uses the links that one injection of a custom fault disturbs, by the rule
 * for built-in faults; see {@link LinkTraffic}. Thread-safe.
 *
 * <p>This sees only the links that the injection disturbs through the cluster's network. Nothing is
 * checked for other means, such as a firewall rule.
 */
public final class CustomTraffic {
  private static final ProbeResult PROBED = new ProbeResult(true, "");

  private final Cluster cluster;
  private final DisturbedLinks run;
  private final Set<Link> links = new HashSet<>();
  private Optional<LinkTraffic> traffic = Optional.empty();
  private Optional<Traffic.Ear> monitor = Optional.empty();
  private long imposedAt;
  private boolean isUsed;

  /** Creates the check of an injection that has not disturbed a link yet. */
  public CustomTraffic(Cluster cluster, DisturbedLinks run) {
    this.cluster = cluster;
    this.run = run;
  }

  private long now() {
    return cluster
        .capability(VirtualTime.class)
        .map(VirtualTime::now)
        .orElseGet(RunClock::nanoTime);
  }

  /** Takes note of links that the injection is about to disturb. */
  public synchronized void before(Set<Link> disturbed, Disturbance disturbance) {
    if (traffic.isEmpty()) {
      traffic = Optional.of(LinkTraffic.shortlyBefore(cluster, run.sinceStart()));
      imposedAt = now();
    }
    links.addAll(disturbed);
    try {
      traffic.get().prepareFor(disturbance, disturbed);
    } catch (InterruptedException early) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Returns whether the fault needs no further traffic, and otherwise begins to listen. Call it
   * after the fault's probe, which a packet counter would count as traffic.
   */
  public synchronized boolean isShown() {
    traffic.ifPresent(seen -> seen.afterInjection(links));
    isUsed = traffic.map(seen -> seen.check(PROBED, links).isPresent()).orElse(true);
    if (!isUsed) {
      monitor = traffic.map(seen -> seen.since(Duration.ofNanos(now() - imposedAt)));
    }
    return isUsed;
  }

  /** Takes the traffic so far. Call it just before the heal. */
  public synchronized void look() {
    isUsed |= monitor.filter(ear -> !Collections.disjoint(ear.heard(), links)).isPresent();
  }

  /** Returns the result of the fault's probe, which counts only with traffic, after the heal. */
  public synchronized ProbeResult afterHeal(ProbeResult probed) {
    if (!probed.confirmed()
        || isUsed
        || traffic
            .orElseThrow()
            .afterHeal(links, Duration.ofNanos(now() - imposedAt))
            .confirmed()) {
      return probed;
    }
    return unused();
  }

  /** Returns the result of a fault whose links have had no traffic. */
  public synchronized ProbeResult unused() {
    return new ProbeResult(
        false,
        links.stream()
            .map(link -> link.from() + "->" + link.to())
            .sorted()
            .collect(
                Collectors.joining(
                    ", ",
                    "the system did not use the links that it disturbed, during the fault or"
                        + " shortly before: ",
                    "")));
  }
}

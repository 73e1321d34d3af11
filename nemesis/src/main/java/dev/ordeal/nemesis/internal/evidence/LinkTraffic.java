package dev.ordeal.nemesis.internal.evidence;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Traffic;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Checks that a network fault affects the system's own traffic. The system must use at least one of
 * the affected links shortly before or during the fault, and its traffic must not bypass any of
 * those links. A probe alone is not enough, because it also crosses links that the system never
 * uses.
 */
public final class LinkTraffic {
  /** Long enough to include a heartbeat. Earlier traffic may have been only a handshake. */
  private static final Duration SHORTLY = Duration.ofSeconds(1);

  /** The maximum number of times that a shape is evaluated to find links that are in use. */
  private static final int DRAWS = 200;

  private final Optional<Traffic> traffic;
  private final Set<Link> used;

  private LinkTraffic(Optional<Traffic> traffic) {
    this.traffic = traffic;
    this.used = traffic.map(links -> links.since(SHORTLY).heard()).orElse(Set.of());
  }

  /**
   * Records recent traffic, before the links are probed and disturbed. If the backend cannot
   * observe traffic, all links count as used.
   */
  public static LinkTraffic shortlyBefore(Cluster cluster) {
    return new LinkTraffic(cluster.capability(Traffic.class));
  }

  /** Returns an instance for which every link counts as used. */
  public static LinkTraffic ignored() {
    return new LinkTraffic(Optional.empty());
  }

  /**
   * Returns the first random grudge that includes a link in use, or the very first if none does.
   */
  public Grudge firstInUse(Supplier<Grudge> draws) {
    var first = draws.get();
    var drawn = first;
    for (int draw = 1; draw < DRAWS && !isInUse(drawn.links()); draw++) {
      drawn = draws.get();
    }
    return isInUse(drawn.links()) ? drawn : first;
  }

  /** Returns whether the backend can observe the system's traffic. */
  public boolean isObservable() {
    return traffic.isPresent();
  }

  private boolean isInUse(Set<Link> links) {
    return traffic.isEmpty() || !Collections.disjoint(used, links);
  }

  /**
   * Checks a probe's result against the traffic. Returns empty if the probe saw the fault, but the
   * system did not use the links shortly before; it may still use them during the fault.
   */
  Optional<ProbeResult> check(ProbeResult probed, Set<Link> disturbed) {
    if (traffic.isEmpty() || !probed.confirmed()) {
      return Optional.of(probed);
    }
    return new UnusedLinks(traffic.get(), disturbed)
        .past()
        .map(bypass -> new ProbeResult(false, bypass))
        .or(() -> isInUse(disturbed) ? Optional.of(probed) : Optional.empty());
  }

  /** Listens to the traffic since this long ago. Requires that it is observable. */
  Traffic.Ear since(Duration ago) {
    return traffic.orElseThrow().since(ago);
  }

  /** Explains why these links had no traffic. Requires that it is observable. */
  String silence(Set<Link> disturbed) {
    return new UnusedLinks(traffic.orElseThrow(), disturbed).silence();
  }
}

package dev.ordeal.nemesis.internal.evidence;

import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.harness.cluster.Network.Disturbance;
import dev.ordeal.harness.cluster.Network.Disturbance.Resetting;
import dev.ordeal.harness.cluster.Network.Disturbance.Severed;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests;
import dev.ordeal.nemesis.internal.time.Polling;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks that a network fault affects the system's own traffic. The system must use at least one of
 * the affected links shortly before or during the fault. A probe alone is not enough, because it
 * also crosses links that the system never uses.
 */
public final class LinkTraffic {

  /** The maximum number of times that a shape is evaluated to find links that are in use. */
  private static final int DRAWS = 200;

  /** The longest time by which a heal waits for a link from the startup to be used again. */
  private static final Duration AFTER_HEAL = Duration.ofSeconds(1);

  /** The longest such wait before a fault that hides the traffic on its links. */
  private static final Duration BEFORE_FAULT = Duration.ofMillis(250);

  private final Cluster cluster;
  private final Optional<Traffic> traffic;
  private final Optional<Traffic.Ear> recent;
  private volatile Set<Link> used;
  private volatile boolean mayBeHandshake;

  /**
   * Whether the fault ends the connections of services, and so also stops what a broker pushes to
   * its consumer.
   */
  private volatile boolean affectsBothWays;

  private LinkTraffic(Cluster cluster, Optional<Traffic> traffic, boolean mayBeHandshake) {
    this.cluster = cluster;
    this.traffic = traffic;
    this.recent = traffic.map(links -> links.since(Thresholds.RECENT_TRAFFIC));
    this.used = recent.map(Traffic.Ear::heard).orElse(Set.of());
    this.mayBeHandshake = mayBeHandshake;
  }

  /**
   * Records recent traffic, before the links are probed and disturbed. If the backend cannot
   * observe traffic, all links count as used.
   *
   * @param sinceStart the real time since the workload started
   */
  public static LinkTraffic shortlyBefore(Cluster cluster, Duration sinceStart) {
    boolean isReal = cluster.capability(VirtualTime.class).isEmpty();
    boolean isEarly =
        sinceStart.minus(Thresholds.RECENT_TRAFFIC).compareTo(Thresholds.HANDSHAKE_PERIOD) < 0;
    return new LinkTraffic(cluster, cluster.capability(Traffic.class), isReal && isEarly);
  }

  /** Returns an instance for which every link counts as used. */
  public static LinkTraffic ignored(Cluster cluster) {
    return new LinkTraffic(cluster, Optional.empty(), false);
  }

  /**
   * Waits briefly for links from the startup to be used again, if the disturbance closes their
   * connections. A proxy cannot observe attempts to use them while such a fault is active.
   */
  public void prepareFor(Disturbance disturbance, Set<Link> disturbed) throws InterruptedException {
    boolean closes =
        disturbance instanceof Resetting
            || (disturbance instanceof Severed severed && severed.style() == Cut.REFUSE);
    affectsBothWays = closes && cluster.capability(Services.class).isPresent();
    if (closes && isUsedAgain(disturbed, Duration.ZERO, BEFORE_FAULT)) {
      mayBeHandshake = false;
    }
  }

  /**
   * Adds the traffic that came while the fault was being injected, which may take a while. Only
   * Ordeal's proxies can tell it from the probes of that time.
   */
  public void afterInjection(Set<Link> disturbed) {
    if (!isInUse(disturbed)
        && traffic.orElseThrow().isAvoidable()
        && cluster.capability(LinkRequests.class).isPresent()) {
      used = recent.map(Traffic.Ear::heard).orElse(Set.of());
    }
  }

  /**
   * Waits for more traffic on those of the links whose recent traffic may have been a handshake.
   */
  private boolean isUsedAgain(Set<Link> disturbed, Duration ago, Duration timeout)
      throws InterruptedException {
    var doubtful = affected(disturbed).filter(used::contains).toList();
    if (!mayBeHandshake || doubtful.isEmpty()) {
      return false;
    }
    var monitor = since(ago);
    return Polling.until(cluster, timeout, () -> !Collections.disjoint(monitor.heard(), doubtful));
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

  /** Returns whether the backend can observe which links the system uses. */
  public boolean isObservable() {
    return traffic.isPresent();
  }

  private boolean isInUse(Set<Link> links) {
    return traffic.isEmpty() || affected(links).anyMatch(used::contains);
  }

  private Stream<Link> affected(Set<Link> links) {
    return Stream.concat(
        links.stream(), links.stream().filter(any -> affectsBothWays).map(UnusedLinks::back));
  }

  /**
   * Checks a probe's result against the traffic. Returns empty if the probe saw the fault, but the
   * system did not use the links shortly before; it may still use them during the fault.
   */
  Optional<ProbeResult> check(ProbeResult probed, Set<Link> disturbed) {
    if (traffic.isEmpty() || !probed.confirmed()) {
      return Optional.of(probed);
    }
    boolean isUsed = isInUse(disturbed) && !mayBeHandshake;
    return isUsed ? Optional.of(probed) : Optional.empty();
  }

  /** Listens to the traffic since this long ago. Requires that it is observable. */
  Traffic.Ear since(Duration ago) {
    return traffic.orElseThrow().since(ago);
  }

  /**
   * Returns the result of a healed fault during which no traffic was observed. Requires that
   * traffic is observable.
   *
   * @param ago the time since the injection
   */
  ProbeResult afterHeal(Set<Link> disturbed, Duration ago) {
    try {
      if (isUsedAgain(disturbed, ago, AFTER_HEAL)) {
        return new ProbeResult(true, "the system used these links before and after the injection");
      }
    } catch (InterruptedException early) {
      Thread.currentThread().interrupt();
    }
    var unused =
        new UnusedLinks(traffic.orElseThrow(), disturbed, cluster.capability(Services.class));
    return new ProbeResult(false, unused.silence());
  }
}

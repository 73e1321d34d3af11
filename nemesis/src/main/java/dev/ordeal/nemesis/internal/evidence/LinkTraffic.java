package dev.ordeal.nemesis.internal.evidence;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Traffic;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Whether a disturbance of links meets what the system itself says: over one of them at least,
 * shortly before or as long as it lasts, and past none of them. A probe alone crosses links that
 * the system may never use, and proves nothing of it then.
 */
public final class LinkTraffic {
  /** Long enough for a heartbeat; what was said before that may have been a greeting only. */
  private static final Duration SHORTLY = Duration.ofSeconds(1);

  /** So often a shape is drawn until somebody uses its links; in most clusters some do. */
  private static final int DRAWS = 200;

  private final Optional<Traffic> traffic;
  private final Set<Link> used;

  private LinkTraffic(Optional<Traffic> traffic) {
    this.traffic = traffic;
    this.used = traffic.map(links -> links.since(SHORTLY).heard()).orElse(Set.of());
  }

  /** Before links are disturbed, and probed; where nobody can hear, all count as used. */
  public static LinkTraffic shortlyBefore(Cluster cluster) {
    return new LinkTraffic(cluster.capability(Traffic.class));
  }

  /**
   * The first of these that disturbs a link in use: who is drawn by chance shall be one whom it
   * concerns. If there is none, the first.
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
   * What a probe saw, if the links are in use; else that is left to be seen at the heal.
   *
   * @param atHeal takes what ends the listening, just before the links are well again, and what
   *     then says whether the disturbance bit
   */
  public Bite judge(Bite probed, Set<Link> disturbed, BiConsumer<Runnable, Supplier<Bite>> atHeal) {
    if (traffic.isEmpty() || !probed.bit()) {
      return probed;
    }
    var links = traffic.get();
    var unused = new UnusedLinks(links, disturbed);
    var past = unused.past();
    if (past.isPresent()) {
      return new Bite(false, past.get());
    }
    if (isInUse(disturbed)) {
      return probed;
    }
    var ear = links.since(Duration.ZERO);
    var met = new HashSet<Link>();
    atHeal.accept(
        () -> met.addAll(ear.heard()),
        () -> {
          met.retainAll(disturbed);
          return met.isEmpty()
              ? new Bite(false, unused.silence())
              : new Bite(
                  true,
                  "the system spoke over " + met.size() + " of " + disturbed.size() + " links");
        });
    return new Bite(false, probed.how() + "; but the system has said nothing there of late");
  }

  /** Starts listening, and returns a function that checks a later probe against the traffic. */
  public UnaryOperator<Bite> judgeLater(Set<Link> disturbed) {
    if (traffic.isEmpty()) {
      return UnaryOperator.identity();
    }
    var unused = new UnusedLinks(traffic.get(), disturbed);
    var ear = traffic.get().since(Duration.ZERO);
    return probed -> {
      boolean isUsed = isInUse(disturbed) || !Collections.disjoint(ear.heard(), disturbed);
      var flaw = unused.past().or(() -> isUsed ? Optional.empty() : Optional.of(unused.silence()));
      return probed.bit() && flaw.isPresent() ? new Bite(false, flaw.get()) : probed;
    };
  }
}

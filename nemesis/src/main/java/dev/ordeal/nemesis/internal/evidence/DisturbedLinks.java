package dev.ordeal.nemesis.internal.evidence;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.internal.time.RunClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Records which network links are affected by each fault that a nemesis has injected. Thread-safe.
 */
public final class DisturbedLinks {
  private final List<Claim> active = new ArrayList<>();
  private volatile long startedAt = RunClock.nanoTime();

  /** Creates a record in which no link is disturbed. */
  public DisturbedLinks() {}

  /** Records that the workload starts now. */
  public void runStarts() {
    startedAt = RunClock.nanoTime();
  }

  /** Returns the real time since the workload started. */
  public Duration sinceStart() {
    return Duration.ofNanos(RunClock.nanoTime() - startedAt);
  }

  /** Records that the caller is about to disturb these links. */
  public synchronized Claim claim(Set<Link> links) {
    var claim = new Claim(links);
    active.forEach(other -> other.ofOthers.addAll(links));
    active.add(claim);
    return claim;
  }

  /** The links of one injection. */
  public final class Claim {
    private final Set<Link> links;
    private final Set<Link> ofOthers = new HashSet<>();

    private Claim(Set<Link> links) {
      this.links = links;
    }

    /** Records that the links are restored. */
    public void release() {
      synchronized (DisturbedLinks.this) {
        active.remove(this);
      }
    }

    /** Starts the period that {@link #isShared} covers. */
    void watch() {
      synchronized (DisturbedLinks.this) {
        ofOthers.clear();
        active.stream().filter(one -> one != this).forEach(one -> ofOthers.addAll(one.links));
      }
    }

    /**
     * Returns whether another injection disturbed a link at any time since {@link #watch}. Both
     * directions count, because a probe needs its response.
     */
    boolean isShared(Link link) {
      synchronized (DisturbedLinks.this) {
        return ofOthers.contains(link) || ofOthers.contains(new Link(link.to(), link.from()));
      }
    }
  }
}

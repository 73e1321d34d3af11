package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Traffic;
import java.time.Duration;
import java.util.Set;

/** The traffic of a system that never uses the proxies. */
record DirectTraffic(Set<Link> pastTheNetwork, boolean mayMissBypass) implements Traffic {
  @Override
  public Ear since(Duration ago) {
    return Set::of;
  }

  @Override
  public Set<Link> ever() {
    return Set.of();
  }

  @Override
  public boolean isAvoidable() {
    return true;
  }
}

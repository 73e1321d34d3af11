package dev.ordeal.harness.internal.nodes;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Traffic;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Adds a cluster's {@link DirectConnections} to the traffic that its proxies report. */
public final class BypassDetector {
  private final Supplier<DirectConnections> reader;
  private volatile @Nullable DirectConnections latest;

  /** Creates a detector that calls {@code reader} for the connections that exist at that time. */
  public BypassDetector(Supplier<DirectConnections> reader) {
    this.reader = reader;
  }

  /** Returns the proxies' traffic, together with the connections that bypass them. */
  public Traffic addTo(Traffic proxied) {
    return new Traffic() {
      @Override
      public Ear since(Duration ago) {
        return proxied.since(ago);
      }

      @Override
      public Set<Link> ever() {
        return proxied.ever();
      }

      @Override
      public boolean isAvoidable() {
        return proxied.isAvoidable();
      }

      @Override
      public Set<Link> pastTheNetwork() {
        return read().links();
      }

      @Override
      public Map<Link, List<Duration>> unanswered() {
        return proxied.unanswered();
      }

      @Override
      public boolean mayMissBypass() {
        var known = latest;
        return !(known == null ? read() : known).isComplete();
      }
    };
  }

  private DirectConnections read() {
    var now = reader.get();
    latest = now;
    return now;
  }
}

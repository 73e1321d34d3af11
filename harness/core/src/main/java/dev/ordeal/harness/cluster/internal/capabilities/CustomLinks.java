package dev.ordeal.harness.cluster.internal.capabilities;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.ForwardingCluster;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Network.Disturbance;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.BiConsumer;

/** Records the links that custom faults disturb, on any backend. Thread-safe. */
public final class CustomLinks {
  private final Set<Link> disturbed = new CopyOnWriteArraySet<>();

  /** A nemesis that names the links of its built-in faults, and watches its custom faults. */
  public interface Aware {}

  CustomLinks() {}

  /** Returns the links that were disturbed since the previous call. */
  public List<Link> take() {
    var links = List.copyOf(disturbed);
    disturbed.clear();
    return links;
  }

  /** Returns a view of a cluster whose {@link Network} records here, and first calls a listener. */
  public Cluster watching(Cluster cluster, BiConsumer<Set<Link>, Disturbance> listener) {
    return new ForwardingCluster(cluster) {
      @Override
      public <C> Optional<C> capability(Class<C> kind) {
        return kind == Network.class
            ? cluster
                .capability(Network.class)
                .map(inner -> kind.cast(new Watched(inner, listener)))
            : super.capability(kind);
      }
    };
  }

  private final class Watched implements Network {
    private final Network inner;
    private final BiConsumer<Set<Link>, Disturbance> listener;

    Watched(Network inner, BiConsumer<Set<Link>, Disturbance> listener) {
      this.inner = inner;
      this.listener = listener;
    }

    private void record(Set<Link> links, Disturbance disturbance) {
      disturbed.addAll(links);
      listener.accept(links, disturbance);
    }

    @Override
    public Optional<String> objection(Disturbance disturbance) {
      return inner.objection(disturbance);
    }

    @Override
    public Optional<String> objection(Set<Link> links, Disturbance disturbance) {
      return inner.objection(links, disturbance);
    }

    @Override
    public Imposed impose(Set<Link> links, Disturbance disturbance) {
      record(links, disturbance);
      return inner.impose(links, disturbance);
    }

    @Override
    public Imposed cut(Grudge grudge, Cut style) {
      record(grudge.links(), new Disturbance.Severed(style));
      return inner.cut(grudge, style);
    }

    @Override
    public Imposed slow(Grudge grudge, Duration latency, Duration jitter) {
      record(grudge.links(), new Disturbance.Slowed(latency, jitter));
      return inner.slow(grudge, latency, jitter);
    }

    @Override
    public void heal() {
      inner.heal();
    }
  }
}

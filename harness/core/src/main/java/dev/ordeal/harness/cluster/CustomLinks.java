package dev.ordeal.harness.cluster;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network.Disturbance;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.BiConsumer;
import org.apiguardian.api.API;

/**
 * Records the links that custom faults disturb, on any backend. Thread-safe.
 *
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public final class CustomLinks {
  private final Set<Link> disturbed = new CopyOnWriteArraySet<>();

  /**
   * A nemesis that names the links of its built-in faults, and watches its custom faults.
   *
   * @hidden
   */
  public interface Aware {}

  CustomLinks() {}

  /** Returns the links that were disturbed since the previous call. */
  public List<Link> take() {
    var links = List.copyOf(disturbed);
    disturbed.clear();
    return links;
  }

  /** Returns a view of a cluster whose {@link Network} records here. */
  public Cluster watching(Cluster cluster) {
    return watching(cluster, (links, disturbance) -> {}, () -> {});
  }

  /**
   * Returns a view of a cluster whose {@link Network} records here, and calls two listeners.
   *
   * @param listener is called before links are disturbed
   * @param onLift is called before any are restored
   */
  public Cluster watching(
      Cluster cluster, BiConsumer<Set<Link>, Disturbance> listener, Runnable onLift) {
    return new ForwardingCluster(cluster) {
      @Override
      public <C> Optional<C> capability(Class<C> kind) {
        return kind == Network.class
            ? cluster
                .capability(Network.class)
                .map(inner -> kind.cast(new Watched(inner, listener, onLift)))
            : super.capability(kind);
      }
    };
  }

  private final class Watched implements Network {
    private final Network inner;
    private final BiConsumer<Set<Link>, Disturbance> listener;
    private final Runnable onLift;

    Watched(Network inner, BiConsumer<Set<Link>, Disturbance> listener, Runnable onLift) {
      this.onLift = onLift;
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
      return new WatchedFault(inner.impose(links, disturbance), onLift);
    }

    @Override
    public Imposed cut(Grudge grudge, Cut style) {
      record(grudge.links(), new Disturbance.Severed(style));
      return new WatchedFault(inner.cut(grudge, style), onLift);
    }

    @Override
    public Imposed slow(Grudge grudge, Duration latency, Duration jitter) {
      record(grudge.links(), new Disturbance.Slowed(latency, jitter));
      return new WatchedFault(inner.slow(grudge, latency, jitter), onLift);
    }

    @Override
    public void heal() {
      onLift.run();
      inner.heal();
    }
  }

  private record WatchedFault(Network.Imposed inner, Runnable onLift) implements Network.Imposed {
    @Override
    public void lift() {
      onLift.run();
      inner.lift();
    }

    @Override
    public Map<Link, Long> affected() {
      return inner.affected();
    }

    @Override
    public Optional<String> obstacle() {
      return inner.obstacle();
    }

    @Override
    public Optional<String> unreadable() {
      return inner.unreadable();
    }

    @Override
    public boolean hasPassedReads() {
      return inner.hasPassedReads();
    }
  }
}

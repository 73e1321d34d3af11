package dev.ordeal.harness.cluster;

import dev.ordeal.harness.cluster.Grudge.Link;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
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
    return new ForwardingCluster(cluster) {
      @Override
      public <C> Optional<C> capability(Class<C> kind) {
        return kind == Network.class
            ? cluster.capability(Network.class).map(inner -> kind.cast(new Watched(inner)))
            : super.capability(kind);
      }
    };
  }

  private final class Watched implements Network {
    private final Network inner;

    Watched(Network inner) {
      this.inner = inner;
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
      disturbed.addAll(links);
      return inner.impose(links, disturbance);
    }

    @Override
    public Imposed cut(Grudge grudge, Cut style) {
      disturbed.addAll(grudge.links());
      return inner.cut(grudge, style);
    }

    @Override
    public Imposed slow(Grudge grudge, Duration latency, Duration jitter) {
      disturbed.addAll(grudge.links());
      return inner.slow(grudge, latency, jitter);
    }

    @Override
    public void heal() {
      inner.heal();
    }
  }
}

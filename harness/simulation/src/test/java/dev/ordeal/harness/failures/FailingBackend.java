package dev.ordeal.harness.failures;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Deaths;
import dev.ordeal.harness.cluster.ForwardingBackend;
import dev.ordeal.harness.cluster.ForwardingCluster;
import dev.ordeal.harness.cluster.Machines;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.VirtualTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A backend wrapper for injecting failures. It runs one action before a cluster opens and another
 * after it closes, and can replace capabilities.
 */
final class FailingBackend extends ForwardingBackend {
  private final Runnable open;
  private final Runnable close;
  private final Map<Class<?>, Object> other;

  FailingBackend(Backend inner, Runnable open, Runnable close) {
    this(inner, open, close, Map.of());
  }

  private FailingBackend(
      Backend inner, Runnable open, Runnable close, Map<Class<?>, Object> other) {
    super(inner);
    this.open = open;
    this.close = close;
    this.other = other;
  }

  /** Returns a backend whose virtual clock always has another event but never advances. */
  static FailingBackend withoutTime(Backend inner) {
    var still =
        new VirtualTime() {
          @Override
          public long now() {
            return 0;
          }

          @Override
          public boolean runNext(long limit) {
            return true;
          }

          @Override
          public void at(long time, Runnable task) {}
        };
    return new FailingBackend(inner, () -> {}, () -> {}, Map.of(VirtualTime.class, still));
  }

  /** Returns a backend whose clusters report that their infrastructure, not a node, has failed. */
  static FailingBackend withoutLinks(Backend inner, String message) {
    var deaths =
        new Deaths() {
          @Override
          public List<String> unasked() {
            return List.of();
          }

          @Override
          public Optional<String> broken() {
            return Optional.of(message);
          }
        };
    return new FailingBackend(inner, () -> {}, () -> {}, Map.of(Deaths.class, deaths));
  }

  /** Returns a backend whose clusters report that the machine {@code down} was unavailable. */
  static FailingBackend withoutMachine(Backend inner, String down) {
    var machines =
        new Machines() {
          @Override
          public SortedMap<String, Set<String>> nodes() {
            return new TreeMap<>(Map.of("e1", Set.of("n1")));
          }

          @Override
          public List<String> down() {
            return List.of(down);
          }
        };
    return new FailingBackend(inner, () -> {}, () -> {}, Map.of(Machines.class, machines));
  }

  @Override
  public Cluster open(Site site) {
    open.run();
    return super.open(site);
  }

  @Override
  protected Cluster stand(Cluster opened) {
    return new ForwardingCluster(opened) {
      @Override
      public <C> Optional<C> capability(Class<C> kind) {
        var replacement = other.get(kind);
        return replacement == null ? super.capability(kind) : Optional.of(kind.cast(replacement));
      }

      @Override
      public void close() {
        super.close();
        close.run();
      }
    };
  }
}

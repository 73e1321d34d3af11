package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.Signals;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.history.Op;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Gives a user's nemesis a view of the cluster that records the links that it disturbs. A nemesis
 * that casts the cluster or its network to its backend's own type gets the cluster itself instead.
 */
final class WatchedNemesis implements Nemesis {
  private final Nemesis inner;
  private final Cluster view;
  private volatile boolean casts;

  private interface Call<E extends Exception> {
    @Nullable Object on(Cluster cluster) throws E;
  }

  WatchedNemesis(Nemesis inner, Cluster view) {
    this.inner = inner;
    this.view = view;
  }

  private <E extends Exception> @Nullable Object watched(Cluster cluster, Call<E> call) throws E {
    if (!casts) {
      try {
        return call.on(view);
      } catch (ClassCastException needsOwnType) {
        casts = true;
      }
    }
    return call.on(cluster);
  }

  @Override
  public Set<String> fs() {
    return inner.fs();
  }

  @Override
  public void requireSupport(Cluster cluster) {
    watched(
        cluster,
        given -> {
          inner.requireSupport(given);
          return null;
        });
  }

  @Override
  public void connect(Signals signals) {
    inner.connect(signals);
  }

  @Override
  public @Nullable Object invoke(Op op, Cluster cluster) throws Exception {
    return watched(cluster, given -> inner.invoke(op, given));
  }

  @Override
  public void heal(Cluster cluster) throws Exception {
    healAndTell(cluster);
  }

  @Override
  public @Nullable Object healAndTell(Cluster cluster) throws Exception {
    return watched(cluster, inner::healAndTell);
  }
}

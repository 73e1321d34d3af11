package dev.ordeal.harness.cluster;

import dev.ordeal.harness.cluster.internal.DamageTolerance;
import java.util.Optional;

/** Adds the declaration of {@link Backend#toleratesFileDamage} to a backend. */
final class DamageTolerantBackend extends ForwardingBackend {
  DamageTolerantBackend(Backend inner) {
    super(inner);
  }

  @Override
  protected Cluster stand(Cluster opened) {
    var all = new DamageTolerance(opened.nodes().stream().map(Node::name).toList());
    return new ForwardingCluster(opened) {
      @Override
      public <C> Optional<C> capability(Class<C> kind) {
        return kind == DamageTolerance.class ? Optional.of(kind.cast(all)) : super.capability(kind);
      }
    };
  }
}

package dev.ordeal.workloads;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.ForwardingBackend;
import dev.ordeal.harness.cluster.ForwardingCluster;
import dev.ordeal.harness.cluster.VirtualTime;
import java.util.Optional;

/**
 * A backend wrapper that hides the virtual time of its clusters, so that clients run on threads in
 * real time and may block.
 */
final class RealTime extends ForwardingBackend {

  RealTime(Backend inner) {
    super(inner);
  }

  @Override
  protected Cluster stand(Cluster opened) {
    return new ForwardingCluster(opened) {
      @Override
      public <C> Optional<C> capability(Class<C> kind) {
        return kind == VirtualTime.class ? Optional.empty() : super.capability(kind);
      }
    };
  }
}

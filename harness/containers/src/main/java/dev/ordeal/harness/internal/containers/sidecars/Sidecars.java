package dev.ordeal.harness.internal.containers.sidecars;

import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.swarm.Fleet;
import dev.ordeal.harness.internal.packets.NetworkNamespace;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.testcontainers.containers.GenericContainer;

/** The {@link Sidecar} of each node. It is empty unless the cluster uses {@code packets()}. */
public final class Sidecars implements AutoCloseable {
  private final Map<String, Sidecar> byNode = new ConcurrentHashMap<>();

  /** Provides the image on each engine, and gives each node a sidecar that is not yet started. */
  public void prepare(Fleet fleet, List<String> nodes) {
    var images = new HashMap<Engine, String>();
    for (String node : nodes) {
      var engine = fleet.of(node).engine();
      byNode.put(node, new Sidecar(engine, node, images.computeIfAbsent(engine, SidecarImage::on)));
    }
  }

  /** Makes a node's container use the network of its sidecar, if it has one. */
  public void host(String node, GenericContainer<?> container) {
    Optional.ofNullable(byNode.get(node)).ifPresent(sidecar -> sidecar.host(container));
  }

  /** Returns the namespace of a node, whose container must have been created. */
  public NetworkNamespace namespace(String node) {
    return Objects.requireNonNull(byNode.get(node), node).namespace();
  }

  @Override
  public void close() {
    byNode.values().forEach(Sidecar::close);
  }
}

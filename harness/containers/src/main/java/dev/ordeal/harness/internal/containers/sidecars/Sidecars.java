package dev.ordeal.harness.internal.containers.sidecars;

import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.links.ForwarderCommand;
import dev.ordeal.harness.internal.containers.swarm.Fleet;
import dev.ordeal.harness.internal.packets.NetworkNamespace;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.testcontainers.containers.GenericContainer;

/** The {@link Sidecar} or the {@link Forwarder} of each node that needs one. */
public final class Sidecars implements AutoCloseable {
  private final Map<String, Sidecar> byNode = new ConcurrentHashMap<>();
  private final Map<String, Forwarder> forwarders = new ConcurrentHashMap<>();

  /** Provides the image on each engine, and gives each node a sidecar that is not yet started. */
  public void prepare(Fleet fleet, List<String> nodes) {
    var images = new HashMap<Engine, String>();
    for (String node : nodes) {
      var engine = fleet.of(node).engine();
      byNode.put(node, new Sidecar(engine, node, images.computeIfAbsent(engine, SidecarImage::on)));
    }
  }

  /** Gives a node a forwarder that is not yet started. */
  public void forward(Engine engine, String node, ForwarderCommand command) {
    forwarders.put(node, new Forwarder(engine, node, command));
  }

  /** Makes a node's container use the network of its sidecar, if it has one. */
  public void host(String node, GenericContainer<?> container) {
    Optional.<NetworkOwner>ofNullable(byNode.get(node))
        .or(() -> Optional.ofNullable(forwarders.get(node)))
        .ifPresent(owner -> owner.host(container));
  }

  /** Returns whether a node has a forwarder, and so keeps its address while it is down. */
  public boolean isForwarded(String node) {
    return forwarders.containsKey(node);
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

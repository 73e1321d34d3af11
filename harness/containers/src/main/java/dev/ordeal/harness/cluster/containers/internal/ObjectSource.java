package dev.ordeal.harness.cluster.containers.internal;

import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.nodes.ContainerRunner;
import dev.ordeal.harness.internal.containers.nodes.SuppliedSource;
import dev.ordeal.harness.internal.links.LinkLayout;
import dev.ordeal.harness.internal.nodes.NodeSettings;
import dev.ordeal.harness.internal.services.ServiceSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.GenericContainer;

/**
 * Runs a Testcontainers object of the user's as the only node of a service. If it is running when a
 * cluster opens, the cluster uses it as it is. Otherwise the cluster starts and removes it, and
 * leaves the object fit for another start.
 */
public final class ObjectSource implements ContainerRunner.Source {
  private final GenericContainer<?> container;

  /** Restores what a cluster has changed in the object; absent while no cluster runs it. */
  private @Nullable Runnable restore;

  public ObjectSource(GenericContainer<?> container) {
    this.container = container;
  }

  @Override
  public synchronized ServiceSpec resolve(ServiceSpec spec) {
    var options = spec.nodes().options();
    if (spec.nodes().count() > 1
        || options.contains(NodeSettings.Option.DISKS)
        || options.contains(NodeSettings.Option.CLOCKS)
        || options.contains(NodeSettings.Option.PACKETS)) {
      throw new SetupFailure(
          ("the service %s is one Testcontainers object, which cannot have replicas, withDisks(),"
                  + " withClocks() or packets(): pass Service.container a supplier of new objects"
                  + " instead")
              .formatted(spec.name()));
    } else if (restore != null) {
      throw new SetupFailure(
          ("another cluster is running the Testcontainers object of %s: pass"
                  + " Service.container a supplier of new objects instead")
              .formatted(spec.name()));
    }
    var described = SuppliedSource.described(spec, container);
    return container.isRunning() ? adopted(described) : described;
  }

  /** Only the main port of a container that runs already gets proxies. */
  private ServiceSpec adopted(ServiceSpec spec) {
    if (spec.ports().isEmpty() || !spec.dependencies().isEmpty()) {
      throw new SetupFailure(
          ("the container of %s is running already, so it must expose a port, and cannot"
                  + " have dependencies: let the trial start it")
              .formatted(spec.name()));
    }
    var adopted =
        new AdoptedContainers(
            spec.number(LinkLayout.FIRST), List.of(() -> container), spec.nodes().startTimeout());
    return spec.withPorts(List.of()).with(adopted.runner());
  }

  @Override
  public synchronized Function<NodePlace, GenericContainer<?>> on(Engine engine) {
    var network = container.getNetwork();
    var aliases = List.copyOf(container.getNetworkAliases());
    var labels = Map.copyOf(container.getLabels());
    var command = container.getCommandParts();
    var modifiers = Set.copyOf(container.getCreateContainerCmdModifiers());
    restore =
        () -> {
          container.setNetwork(network);
          container.setNetworkAliases(new ArrayList<>(aliases));
          container.setLabels(new HashMap<>(labels));
          container.setCommandParts(command);
          container.getCreateContainerCmdModifiers().retainAll(modifiers);
        };
    return place -> {
      container.stop();
      return container;
    };
  }

  @Override
  public synchronized void removed() {
    if (restore != null) {
      restore.run();
      restore = null;
      container.stop();
    }
  }

  @Override
  public boolean createsObjects() {
    return false;
  }

  @Override
  public Optional<String> obstacleToCopies() {
    return Optional.of("is one Testcontainers object, and not a supplier of new ones");
  }
}

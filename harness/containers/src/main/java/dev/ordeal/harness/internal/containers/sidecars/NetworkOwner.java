package dev.ordeal.harness.internal.containers.sidecars;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.NetworkSettings;
import com.github.dockerjava.api.model.Ports;
import dev.ordeal.harness.internal.containers.engine.ContainerInternals;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.engine.Labels;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.GenericContainer;

/**
 * A container that owns the network namespace of a node, as in a Kubernetes pod. The namespace thus
 * outlives a restart of the node. It starts when the node's container is first created, and takes
 * over its network settings.
 */
abstract class NetworkOwner {
  final Engine engine;
  final String node;
  final String image;
  private volatile @Nullable String id;
  private boolean isOpen;

  NetworkOwner(Engine engine, String node, String image) {
    this.engine = engine;
    this.node = node;
    this.image = image;
  }

  /** Calls {@link #start}, and returns when the node may use the namespace. */
  abstract void open(CreateContainerCmd ofNode);

  /** Makes a node's container join the namespace. */
  final void host(GenericContainer<?> container) {
    container.withCreateContainerCmdModifier(this::join);
    var _ = ContainerInternals.showPorts(container, () -> network().getPorts());
  }

  private synchronized void join(CreateContainerCmd command) {
    if (!isOpen) {
      open(command);
      isOpen = true;
    }
    command.withHostName("").withExposedPorts(List.of()).withAliases(List.of());
    Objects.requireNonNull(command.getHostConfig())
        .withNetworkMode(Sidecar.MODE + id)
        .withPortBindings(new Ports())
        .withPublishAllPorts(false)
        .withExtraHosts()
        .withDns()
        .withDnsSearch();
  }

  /** Starts the container without capabilities, unless it gets some, and returns its id. */
  final String start(CreateContainerCmd ofNode, Consumer<CreateContainerCmd> configure) {
    HostConfig host = Objects.requireNonNull(ofNode.getHostConfig());
    var labels = new HashMap<>(Objects.requireNonNullElse(ofNode.getLabels(), Map.of()));
    labels.put(Labels.NODE, node + "-network");
    var own =
        HostConfig.newHostConfig()
            .withNetworkMode(host.getNetworkMode())
            .withPortBindings(Objects.requireNonNullElseGet(host.getPortBindings(), Ports::new))
            .withExtraHosts(host.getExtraHosts())
            .withDns(host.getDns())
            .withDnsSearch(host.getDnsSearch())
            .withReadonlyRootfs(true)
            .withCapDrop(Capability.ALL);
    var command = engine.client().createContainerCmd(image).withHostConfig(own);
    if (ofNode.getExposedPorts() != null) {
      command.withExposedPorts(ofNode.getExposedPorts());
    }
    command
        .withLabels(labels)
        .withHostName(node)
        .withAliases(Objects.requireNonNullElse(ofNode.getAliases(), List.of(node)));
    configure.accept(command);
    String created = command.exec().getId();
    id = created;
    engine.client().startContainerCmd(created).exec();
    return created;
  }

  final NetworkSettings network() {
    var container = Objects.requireNonNull(id);
    return engine.call(
        "inspecting the network sidecar of " + node,
        () -> engine.client().inspectContainerCmd(container).exec().getNetworkSettings());
  }
}

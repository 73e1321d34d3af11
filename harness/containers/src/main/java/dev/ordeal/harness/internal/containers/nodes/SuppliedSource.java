package dev.ordeal.harness.internal.containers.nodes;

import com.github.dockerjava.api.model.AccessMode;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.containers.engine.ContainerInternals;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.links.LinkLayout;
import dev.ordeal.harness.internal.services.KnownServer;
import dev.ordeal.harness.internal.services.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.testcontainers.containers.GenericContainer;

/** Takes each container of a service from a supplier of the user's. */
public record SuppliedSource(Supplier<? extends GenericContainer<?>> containers)
    implements ContainerRunner.Source {
  /** Gives a service the ports, aliases, startup timeout and server of a Testcontainers object. */
  public static ServiceSpec described(ServiceSpec spec, GenericContainer<?> container) {
    var exposed = spec.ports().isEmpty() ? List.<Integer>of() : container.getExposedPorts();
    var aliases = container.getNetworkAliases().stream().filter(one -> !one.startsWith("tc-"));
    var all = spec.withAliases(aliases.toList());
    if (spec.number(LinkLayout.FIRST) == ServiceSpec.UNNUMBERED) {
      all = exposed.isEmpty() ? all.withoutPorts() : all.withPort(LinkLayout.FIRST, exposed.get(0));
    }
    var described =
        ContainerRunner.withTimeToStart(
            all.withPortNumbers(exposed), ContainerInternals.startupTimeout(container));
    return KnownServer.ofClass(container.getClass())
        .or(() -> KnownServer.ofImage(container.getDockerImageName()))
        .map(server -> server.appliedTo(described).onEngine(Engine.isLocal(container.getHost())))
        .orElse(described);
  }

  @Override
  public ServiceSpec resolve(ServiceSpec spec) {
    var example = containers.get();
    if (example == containers.get()) {
      throw new SetupFailure(
          ("the supplier of %s must return a new object each time; to use one object, pass"
                  + " it to Service.container itself")
              .formatted(spec.name()));
    }
    return described(spec, example);
  }

  @Override
  public Function<NodePlace, GenericContainer<?>> on(Engine engine) {
    return place -> containers.get();
  }

  @Override
  public Optional<String> obstacleToCopies() {
    var example = containers.get();
    return Stream.concat(
            example.getPortBindings().stream()
                .filter(one -> one.matches("(.*:)?[1-9]\\d*:[^:]+"))
                .map(one -> "has the fixed port " + one),
            example.getBinds().stream()
                .filter(one -> one.getAccessMode() != AccessMode.ro)
                .map(one -> "can write to " + one.getPath() + ", which all copies would share"))
        .findFirst();
  }
}

package dev.ordeal.harness.internal.containers.nodes;

import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.services.ServiceSpec;
import java.util.function.Function;
import java.util.function.Supplier;
import org.testcontainers.containers.GenericContainer;

/** Takes each container of a service from a supplier of the user's. */
public record SuppliedSource(Supplier<? extends GenericContainer<?>> containers)
    implements ContainerRunner.Source {
  @Override
  public ServiceSpec resolve(ServiceSpec spec) {
    var example = containers.get();
    if (example == containers.get()) {
      throw new SetupFailure(
          ("the supplier of %s must return a new object each time; to use one object, pass"
                  + " it to Service.container itself")
              .formatted(spec.name()));
    }
    return ObjectSource.described(spec, example);
  }

  @Override
  public Function<NodePlace, GenericContainer<?>> on(Engine engine) {
    return place -> containers.get();
  }
}

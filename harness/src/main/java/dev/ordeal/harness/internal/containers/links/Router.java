package dev.ordeal.harness.internal.containers.links;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.engine.Images;
import dev.ordeal.harness.internal.services.Runner;
import dev.ordeal.harness.internal.services.ServiceSpec;
import dev.ordeal.harness.internal.services.Topology;
import dev.ordeal.toxiproxy.internal.shared.RouterMain;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;

/**
 * A container that has the host names of some services, so that {@code db:5432} works in other
 * containers as it does in a Compose network. It passes each connection to the proxy of the link
 * from the sender. Services share a router unless they have a port number in common.
 */
final class Router {
  private final List<String> hostNames = new ArrayList<>();
  private final Set<Integer> ports = new HashSet<>();
  private final List<String> routes = new ArrayList<>();

  /**
   * Returns the routers that a cluster needs.
   *
   * @param entrances returns the proxy of a link and a port
   */
  static List<Router> of(Topology topology, BiFunction<Link, String, HostPort> entrances) {
    var routers = new ArrayList<Router>();
    var senders = topology.nodes(Runner.Kind.CONTAINERS);
    for (ServiceSpec service : topology.isNamed() ? topology.services() : List.<ServiceSpec>of()) {
      var numbered =
          service.ports().stream()
              .filter(port -> service.number(port) != ServiceSpec.UNNUMBERED)
              .toList();
      if (numbered.isEmpty() || senders.equals(List.of(service.name()))) {
        continue;
      }
      var router = withRoomFor(numbered.stream().map(service::number).toList(), routers);
      router.hostNames.add(service.name());
      router.hostNames.addAll(service.aliases());
      for (String port : numbered) {
        int number = service.number(port);
        for (String from : senders) {
          var sender = LinksContainer.hostName(topology, from);
          for (String to : service.nodeNames()) {
            var next =
                from.equals(to)
                    ? new HostPort(sender, number)
                    : entrances.apply(new Link(from, to), port);
            router.routes.add(RouterMain.route(number, sender, next.host(), next.port()));
          }
        }
      }
    }
    return routers;
  }

  private static Router withRoomFor(List<Integer> numbers, List<Router> routers) {
    var router =
        routers.stream()
            .filter(one -> Collections.disjoint(one.ports, numbers))
            .findFirst()
            .orElseGet(Router::new);
    if (router.ports.isEmpty()) {
      routers.add(router);
    }
    router.ports.addAll(numbers);
    return router;
  }

  List<String> hostNames() {
    return hostNames;
  }

  GenericContainer<?> container(Engine engine) {
    var command = Stream.concat(Stream.of(RouterMain.class.getName()), routes.stream());
    return Images.container(ProxyContainer.image(engine))
        .withCommand(command.toArray(String[]::new))
        .withCreateContainerCmdModifier(
            created -> ProxyContainer.limitLookups(Objects.requireNonNull(created.getHostConfig())))
        .waitingFor(Wait.forLogMessage(RouterMain.READY + "\\s*", 1));
  }

  static void start(GenericContainer<?> container) {
    try {
      container.start();
    } catch (RuntimeException failure) {
      throw new SetupFailure("the container for host names failed to start: " + failure, failure);
    }
  }
}

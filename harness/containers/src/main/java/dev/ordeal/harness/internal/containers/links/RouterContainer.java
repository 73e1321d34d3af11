package dev.ordeal.harness.internal.containers.links;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.engine.Images;
import dev.ordeal.harness.internal.containers.engine.OutputUntil;
import dev.ordeal.harness.internal.links.LinkLayout;
import dev.ordeal.harness.internal.nodes.NodeSettings;
import dev.ordeal.harness.internal.services.Runner;
import dev.ordeal.harness.internal.services.ServiceSpec;
import dev.ordeal.harness.internal.services.Topology;
import dev.ordeal.toxiproxy.internal.gateway.RouterMain;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;

/**
 * A container that has the host names of a service, so that {@code db:5432} works in other
 * containers as it does in a Compose network. It passes each connection to the proxy of the link
 * from the sender. Services cannot share a router, because they may open the same port later.
 */
final class RouterContainer {
  private final Engine engine;
  private final Topology topology;
  private final ServiceSpec service;
  private final BiFunction<Link, String, HostPort> entrances;
  private final GenericContainer<?> container;
  private final Map<String, Integer> added = new TreeMap<>();

  /**
   * Configures the container.
   *
   * @param entrances returns the proxy of a link and a port
   */
  RouterContainer(
      Engine engine,
      Topology topology,
      ServiceSpec service,
      BiFunction<Link, String, HostPort> entrances) {
    this.engine = engine;
    this.topology = topology;
    this.service = service;
    this.entrances = entrances;
    var command =
        Stream.concat(Stream.of(RouterMain.class.getName()), routes(numbered(service)).stream());
    this.container =
        Images.container(ProxyContainer.image(engine))
            .withCommand(command.toArray(String[]::new))
            .withCreateContainerCmdModifier(created ->
                ProxyContainer.limitLookups(
                    Objects.requireNonNull(created.withStdinOpen(true).getHostConfig())))
            .waitingFor(Wait.forLogMessage(RouterMain.READY + "\\s*", 1));
  }

  /** Returns whether other containers connect to a service by name, and through proxies. */
  static boolean isNeeded(Topology topology, ServiceSpec service) {
    return topology.isNamed()
        && !service.nodes().has(NodeSettings.Option.PACKETS)
        && !numbered(service).isEmpty()
        && !topology.nodes(Runner.Kind.CONTAINERS).equals(List.of(service.name()));
  }

  private static Map<String, Integer> numbered(ServiceSpec service) {
    return service.ports().stream()
        .filter(port -> service.number(port) != ServiceSpec.UNNUMBERED)
        .collect(Collectors.toMap(port -> port, service::number));
  }

  private List<String> routes(Map<String, Integer> ports) {
    var routes = new ArrayList<String>();
    for (var port : ports.entrySet()) {
      for (String from : topology.nodes(Runner.Kind.CONTAINERS)) {
        var sender = LinksContainer.hostName(topology, from);
        for (String to : service.nodeNames()) {
          var next =
              from.equals(to)
                  ? new HostPort(sender, port.getValue())
                  : entrances.apply(new Link(from, to), port.getKey());
          routes.add(RouterMain.route(port.getValue(), sender, next.host(), next.port()));
        }
      }
    }
    return routes;
  }

  String[] hostNames() {
    return Stream.concat(Stream.of(service.name()), service.aliases().stream())
        .toArray(String[]::new);
  }

  GenericContainer<?> container() {
    return container;
  }

  void start() {
    try {
      container.start();
    } catch (RuntimeException failure) {
      throw new SetupFailure("the container for host names failed to start: " + failure, failure);
    }
  }

  /** Returns when the router listens on further ports, given by name and number. */
  void add(Map<String, Integer> ports) {
    added.putAll(ports);
    String line = String.join(" ", routes(ports)) + "\n";
    String response =
        engine.call(
            "routing the ports " + ports.values() + " of " + service.name(), () -> send(line));
    if (!response.strip().equals(RouterMain.READY)) {
      throw new SetupFailure(
          "the container for host names cannot open the ports %s of %s: %s"
              .formatted(ports.values(), service.name(), container.getLogs().strip()));
    }
  }

  /** Returns the ports that were added after the start. */
  Map<String, Integer> added() {
    return added;
  }

  /** Returns the address of the main port. */
  HostPort address() {
    var networks = container.getContainerInfo().getNetworkSettings().getNetworks().values();
    return new HostPort(
        String.valueOf(networks.iterator().next().getIpAddress()),
        service.number(LinkLayout.FIRST));
  }

  /**
   * Closes all connections and ports, and gives up the host names. The container rejoins the
   * network, because its successors would otherwise get its address.
   */
  void retire(String network) {
    String id = container.getContainerId();
    engine.call(
        "closing the old address of " + service.name(),
        () -> {
          send(RouterMain.CLOSE + "\n");
          var client = engine.client();
          client.disconnectFromNetworkCmd().withNetworkId(network).withContainerId(id).exec();
          return client.connectToNetworkCmd().withNetworkId(network).withContainerId(id).exec();
        });
  }

  /** Uses the router's standard input, which no node can reach. */
  private String send(String line) throws IOException, InterruptedException {
    var attach =
        engine
            .client()
            .attachContainerCmd(container.getContainerId())
            .withStdIn(new ByteArrayInputStream(line.getBytes(StandardCharsets.UTF_8)))
            .withStdOut(true)
            .withFollowStream(true);
    return OutputUntil.read(attach, "\n");
  }
}

package dev.ordeal.harness.cluster.containers;

import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.internal.nodes.NodeSettings;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.testcontainers.containers.GenericContainer;

/**
 * What a {@link ContainerBackend} was told.
 *
 * @param what one phrase on what the nodes are made of
 * @param containers makes a node's container; asked once an engine is there
 * @param program what runs in it
 * @param proxies the server of the links
 * @param swarm the machines they run on; if there is none, the one that Testcontainers finds
 */
record ContainerSettings(
    NodeSettings nodes,
    String what,
    Source containers,
    Program program,
    ProxyServer proxies,
    Optional<Swarm> swarm) {

  /** Makes containers, and before that the image of them. */
  interface Source {
    Function<NodePlace, ? extends GenericContainer<?>> on(ContainerEngine engine);
  }

  /**
   * What a node runs.
   *
   * @param port where it listens in its container
   * @param command its arguments; empty: as its image says
   * @param environment variables beside those of its image
   * @param data its folder for durable data, in its container
   * @param more further ports, by name
   * @param files texts by their paths in its container
   */
  record Program(
      int port,
      Function<? super NodePlace, ? extends List<String>> command,
      Function<? super NodePlace, ? extends Map<String, String>> environment,
      String data,
      SortedMap<String, Integer> more,
      Map<String, String> files) {

    Program withPort(int port) {
      return new Program(port, command, environment, data, more, files);
    }

    Program withCommand(Function<? super NodePlace, ? extends List<String>> command) {
      return new Program(port, command, environment, data, more, files);
    }

    Program withEnvironment(
        Function<? super NodePlace, ? extends Map<String, String>> environment) {
      return new Program(port, command, environment, data, more, files);
    }

    Program withPort(String name, int port) {
      var ports = new TreeMap<>(more);
      ports.put(name, port);
      return new Program(this.port, command, environment, data, ports, files);
    }

    Program withFile(String path, String text) {
      var all = new LinkedHashMap<>(files);
      all.put(path, text);
      return new Program(port, command, environment, data, more, all);
    }

    Program withData(String data) {
      return new Program(port, command, environment, data, more, files);
    }
  }

  static ContainerSettings of(int nodes, String what, Source containers) {
    return new ContainerSettings(
        NodeSettings.of(nodes, Duration.ofSeconds(60)),
        what,
        containers,
        new Program(
            7000, place -> List.of(), place -> Map.of(), "/data", new TreeMap<>(), Map.of()),
        ProxyServer.embedded(),
        Optional.empty());
  }

  /** The engines for nodes of these names. */
  Fleet fleet(List<String> names) {
    return swarm
        .map(machines -> Fleet.of(machines, names))
        .orElseGet(() -> Fleet.of(ContainerEngine.find(), names));
  }

  ContainerSettings with(Swarm swarm) {
    return new ContainerSettings(nodes, what, containers, program, proxies, Optional.of(swarm));
  }

  ContainerSettings with(NodeSettings nodes) {
    return new ContainerSettings(nodes, what, containers, program, proxies, swarm);
  }

  ContainerSettings with(Program program) {
    return new ContainerSettings(nodes, what, containers, program, proxies, swarm);
  }

  ContainerSettings with(ProxyServer proxies) {
    return new ContainerSettings(nodes, what, containers, program, proxies, swarm);
  }
}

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
 * The configuration of a {@link ContainerBackend}.
 *
 * @param what a short description of the nodes' image
 * @param containers creates the nodes' containers once an engine is available
 * @param program the program that runs in each container
 * @param proxies the server that runs the links' proxies
 * @param swarm the machines to use; if empty, the engine that Testcontainers finds is used
 * @param mayBeDirect whether this JVM may use the containers' own addresses if it can reach them
 */
record ContainerSettings(
    NodeSettings nodes,
    String what,
    Source containers,
    Program program,
    ProxyServer proxies,
    Optional<Swarm> swarm,
    boolean mayBeDirect) {

  /** Pulls or builds the image on an engine, and returns a factory for the nodes' containers. */
  interface Source {
    Function<NodePlace, ? extends GenericContainer<?>> on(ContainerEngine engine);
  }

  /**
   * The program that a node runs.
   *
   * @param port the main port in the container
   * @param command the arguments; if empty, the image's own command is used
   * @param environment variables in addition to those of the image
   * @param data the folder for durable data in the container
   * @param more the additional ports, by name
   * @param files the contents of files, by their paths in the container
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
        Optional.empty(),
        true);
  }

  /** Returns the engines that will run the named nodes. */
  Fleet fleet(List<String> names) {
    return swarm
        .map(machines -> Fleet.of(machines, names))
        .orElseGet(() -> Fleet.of(ContainerEngine.find(), names));
  }

  ContainerSettings indirect() {
    return new ContainerSettings(nodes, what, containers, program, proxies, swarm, false);
  }

  ContainerSettings with(Swarm swarm) {
    return new ContainerSettings(
        nodes, what, containers, program, proxies, Optional.of(swarm), mayBeDirect);
  }

  ContainerSettings with(NodeSettings nodes) {
    return new ContainerSettings(nodes, what, containers, program, proxies, swarm, mayBeDirect);
  }

  ContainerSettings with(Program program) {
    return new ContainerSettings(nodes, what, containers, program, proxies, swarm, mayBeDirect);
  }

  ContainerSettings with(ProxyServer proxies) {
    return new ContainerSettings(nodes, what, containers, program, proxies, swarm, mayBeDirect);
  }
}

package dev.ordeal.systems.reference.internal;

import static java.time.Duration.ofMillis;

import dev.ordeal.harness.client.Rpc;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.containers.ContainerBackend;
import dev.ordeal.harness.cluster.containers.JavaImage;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.systems.Main;
import dev.ordeal.systems.port.NodeProgram;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs any system of this module on the simulated, process or container backend. */
public final class Backends {
  public static final int DEFAULT_NODES = 5;

  private Backends() {}

  /** Returns a simulated cluster whose nodes run the given programs. */
  public static SimulatedBackend simulated(int nodes, Supplier<NodeProgram> programs) {
    return SimulatedBackend.of(nodes, node -> new SimulatedProgram(programs.get()));
  }

  /**
   * Returns a cluster of child JVMs, whose class path holds only the node programs and {@code
   * main}.
   */
  public static ProcessBackend processes(int nodes, Class<?> main, String system) {
    String classPath =
        JavaImage.holding(main, Main.class).classPath().stream()
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator));
    var command =
        JavaCommand.of(main)
            .classPath(classPath)
            .arguments(place ->
                Stream.concat(arguments(system, place), Stream.of("--until-stdin-ends")).toList());
    return ProcessBackend.of(nodes, command).leader(Backends::leader);
  }

  /**
   * Returns a cluster with one container per node. The image is built from the current JDK and
   * classes.
   */
  public static ContainerBackend containers(int nodes, String system) {
    return ContainerBackend.of(nodes, JavaImage.holding(Main.class))
        .command(place ->
            Stream.concat(Stream.of(Main.class.getName()), arguments(system, place)).toList())
        .leader(Backends::leader);
  }

  private static Stream<String> arguments(String system, NodePlace place) {
    return Stream.of(
        "--system", system,
        "--name", place.name(),
        "--listen", place.listen().toString(),
        "--peers", place.peersText(),
        "--data", place.data());
  }

  private static Optional<Node> leader(List<Node> nodes) {
    return nodes.stream().filter(Backends::leads).findFirst();
  }

  private static boolean leads(Node node) {
    try (Rpc rpc = node.rpc()) {
      var response = rpc.call(Map.of("type", "role"), ofMillis(200)).toCompletableFuture().get();
      return "leader".equals(response.get("role"));
    } catch (ExecutionException unreachable) {
      return false;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}

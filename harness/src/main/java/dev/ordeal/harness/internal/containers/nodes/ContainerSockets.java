package dev.ordeal.harness.internal.containers.nodes;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Frame;
import dev.ordeal.harness.internal.InParallel;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.nodes.DirectConnections;
import dev.ordeal.harness.internal.platform.Proc;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads the TCP socket tables of the nodes' containers, without privileges. Each container has its
 * own network namespace, so all sockets in its tables belong to the node. The tables come from this
 * machine's {@code /proc} if the container runs here, and otherwise from {@code cat} in the
 * container.
 */
final class ContainerSockets {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private ContainerSockets() {}

  /** Returns the direct connections that exist now between the containers that are not paused. */
  static Map<String, Optional<List<String>>> tables(
      Proc proc, Map<String, NodeContainer> containers) {
    var tables = new ConcurrentHashMap<String, Optional<List<String>>>();
    InParallel.run(
        "reading sockets",
        containers.entrySet(),
        node -> tables.put(node.getKey(), tables(proc, node.getValue())));
    return tables;
  }

  /** Returns no lines for a node that is down or paused, and empty if they cannot be read. */
  private static Optional<List<String>> tables(Proc proc, NodeContainer container) {
    if (container.engine().isLost()) {
      return Optional.of(List.of());
    }
    try {
      var lines = container.activePid().flatMap(pid -> read(proc, container, pid));
      return lines.isEmpty() && container.activePid().isEmpty() ? Optional.of(List.of()) : lines;
    } catch (IllegalStateException engineFailure) {
      return Optional.empty();
    }
  }

  private static Optional<List<String>> read(Proc proc, NodeContainer container, long pid) {
    var id = container.id();
    // The process id of a remote engine would refer to an unrelated local process.
    boolean isHere = proc.lines(pid + "/cgroup").stream().anyMatch(line -> line.contains(id));
    return Optional.of(isHere ? DirectConnections.tables(proc, pid) : List.<String>of())
        .filter(ContainerSockets::isTable)
        .or(() -> Optional.of(cat(container.engine(), id)).filter(ContainerSockets::isTable));
  }

  /** The exit code is not used, because {@code cat} also fails if the kernel has no IPv6. */
  private static boolean isTable(List<String> lines) {
    return !lines.isEmpty() && lines.get(0).contains("local_address");
  }

  private static List<String> cat(Engine engine, String container) {
    try {
      return engine.call("listing the sockets of a node", TIMEOUT, () -> exec(engine, container));
    } catch (RuntimeException failure) {
      // The node may just have been killed or paused.
      return List.of();
    }
  }

  private static List<String> exec(Engine engine, String container)
      throws IOException, InterruptedException {
    var exec =
        engine
            .client()
            .execCreateCmd(container)
            .withCmd("cat", Proc.inContainer("net/tcp"), Proc.inContainer("net/tcp6"))
            .withAttachStdout(true)
            .exec();
    var text = new StringBuilder();
    try (var output =
        new ResultCallback.Adapter<Frame>() {
          @Override
          public void onNext(Frame frame) {
            text.append(new String(frame.getPayload(), StandardCharsets.ISO_8859_1));
          }
        }) {
      engine.client().execStartCmd(exec.getId()).exec(output).awaitCompletion();
    }
    return text.toString().lines().toList();
  }
}

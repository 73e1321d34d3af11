package dev.ordeal.harness.cluster.containers;

import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.packets.NetworkNamespace;
import java.util.Optional;

/** The network namespaces of containers that run on this machine. */
final class ContainerNamespaces {

  private ContainerNamespaces() {}

  /**
   * Returns the network namespace of a container that is running on this machine. For a remote
   * container it returns empty, because the process id would refer to an unrelated local process
   * whose traffic must not be filtered.
   */
  static Optional<NetworkNamespace> of(String node, String container, ContainerState state) {
    return Optional.ofNullable(state.getPidLong())
        .filter(pid -> Boolean.TRUE.equals(state.getRunning()))
        .filter(pid -> ContainerEngine.isHere(container, pid))
        .map(pid -> new NetworkNamespace(node, pid));
  }

  /**
   * Checks that packets can be filtered in the namespace.
   *
   * @throws SetupFailure if a prerequisite is missing
   */
  static void requireFilter(Optional<NetworkNamespace> namespace) {
    var obstacle =
        namespace
            .map(NetworkNamespace::filterObstacle)
            .orElse(Optional.of("their processes are not visible on this machine"));
    if (obstacle.isPresent()) {
      throw new SetupFailure(
          "cannot drop packets between containers ("
              + obstacle.get()
              + "): this requires Linux, root, the commands nsenter and iptables, and an engine on"
              + " this machine; remove .packets() to cut links with proxies instead");
    }
  }
}

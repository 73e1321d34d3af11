package dev.ordeal.harness.internal.containers.nodes;

import dev.ordeal.harness.internal.nodes.Redirection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the processes of a container that do not print to its terminal. Needs no privileges. */
final class ContainerRedirections {
  private static final String TERMINAL = "/dev/pts/0";

  private ContainerRedirections() {}

  static List<Redirection> of(NodeContainer container) {
    if (container.activePid().isEmpty()) {
      return List.of();
    }
    return measure(container, "", List.of())
        .map(all -> all.stream().flatMap(one -> asOwner(container, one)).toList())
        .orElseGet(() -> hasOneProcess(container) ? List.of() : Redirection.UNKNOWN);
  }

  /** Even a container's root may not inspect the processes of another user. */
  private static Stream<Redirection> asOwner(NodeContainer container, Redirection found) {
    return found
        .hiddenOwner()
        .flatMap(owner -> measure(container, owner, List.of(found.pid())))
        .orElse(List.of(found))
        .stream();
  }

  private static Optional<List<Redirection>> measure(
      NodeContainer container, String user, List<String> pids) {
    try {
      return container.tryExecAs(user, Redirection.command(TERMINAL, pids)).map(Redirection::parse);
    } catch (IllegalStateException rejected) {
      // Some engines report a missing program in this way.
      return Optional.empty();
    }
  }

  /** In an image without a shell, such a server has neither a wrapper nor a pipe. */
  private static boolean hasOneProcess(NodeContainer container) {
    var top = container.engine().client().topContainerCmd(container.id());
    return container.engine().call("listing processes", () -> top.exec().getProcesses()).length
        == 1;
  }
}

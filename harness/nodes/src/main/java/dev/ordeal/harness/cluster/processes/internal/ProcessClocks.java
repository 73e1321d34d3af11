package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.internal.Command;
import dev.ordeal.harness.internal.clock.AbandonedClocks;
import dev.ordeal.harness.internal.clock.Faketime;
import dev.ordeal.harness.internal.clock.FileClocks;
import dev.ordeal.harness.internal.clock.NodeClockReader;
import dev.ordeal.harness.internal.clock.SharedState;
import dev.ordeal.harness.internal.platform.Proc;
import dev.ordeal.harness.internal.reaper.ReaperHandle;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Controls the wall clocks of child processes with the libfaketime installed on this machine. */
final class ProcessClocks extends FileClocks {
  private static final Duration SHELL_TIMEOUT = Duration.ofSeconds(30);

  private final Function<Node, NodeProcess> processes;
  private final String label;
  private final Optional<SharedState> shared;

  ProcessClocks(
      Path folder,
      Collection<String> names,
      Function<Node, NodeProcess> processes,
      Function<Node, HostPort> homes,
      Question question) {
    this(folder, names, processes, homes, question, SharedState.create());
  }

  private ProcessClocks(
      Path folder,
      Collection<String> names,
      Function<Node, NodeProcess> processes,
      Function<Node, HostPort> homes,
      Question question,
      Optional<SharedState> shared) {
    super(shared.map(SharedState::clocks).orElse(folder), names, homes, question, shared);
    this.shared = shared;
    this.processes = processes;
    this.label = folder.toString();
    ReaperHandle.shared().entrust(AbandonedClocks.class, label);
  }

  /** Returns the user's environment variables merged with those that enable libfaketime. */
  Map<String, String> environment(String name, Map<String, String> users) {
    var environment = new HashMap<>(users);
    var ours = ours(name);
    environment.putAll(ours);
    // The user's libraries go between libfaketime and the C library.
    environment.computeIfPresent(
        "LD_PRELOAD",
        (key, both) ->
            users.containsKey(key)
                ? both.replace(library() + ":", library() + ":" + users.get(key) + ":")
                : both);
    return Map.copyOf(environment);
  }

  private Map<String, String> ours(String name) {
    var file = folder(name).resolve(FILE);
    var environment = new HashMap<>(Faketime.environment(library().toString(), file.toString()));
    shared.ifPresent(state -> environment.putAll(state.environment(name)));
    return environment;
  }

  @Override
  protected String procFolders(Node node) {
    return pids(node).stream()
        .map(pid -> Proc.LOCAL.of(pid).toString())
        .collect(Collectors.joining(" "));
  }

  @Override
  protected Optional<String> run(Node node, List<String> command) {
    try {
      return Optional.of(Command.run(SHELL_TIMEOUT, command).text());
    } catch (IOException noShell) {
      return Optional.empty();
    }
  }

  @Override
  protected List<Long> pids(Node node) {
    return processes.apply(node).pids();
  }

  @Override
  protected Optional<Reading> readByHelper(Node node) {
    return pids(node).stream()
        .findFirst()
        .flatMap(pid -> NodeClockReader.ofHelper(ours(node.name()), pid));
  }

  /** Removes libfaketime's shared state. All node processes must have exited. */
  void close() {
    shared.ifPresent(SharedState::delete);
    Faketime.sweep();
    ReaperHandle.shared().release(AbandonedClocks.class, label);
  }
}

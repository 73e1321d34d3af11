package dev.ordeal.harness.internal.containers.nodes;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.HostConfig;
import dev.ordeal.harness.cluster.Processes.Ending;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.internal.capabilities.LastWords;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.sidecars.Sidecar;
import dev.ordeal.harness.internal.containers.swarm.ContainerCleanup;
import dev.ordeal.harness.internal.nodes.Death;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.GenericContainer;

/**
 * Manages the container that runs one node. The same object is used across all restarts of the
 * node.
 */
final class NodeContainer {
  private static final int TAIL_LINES = 12;

  /** The exit code that an engine reports for a process that was killed by SIGKILL. */
  private static final long KILLED = 128 + 9;

  /** How long the engine may take to stop a container, beyond the grace period. */
  private static final Duration STOP_MARGIN = Duration.ofSeconds(90);

  private final Engine engine;
  private final String name;
  private final Supplier<GenericContainer<?>> make;
  private final ContainerLog log;
  private final List<Death> unexpectedDeaths = new ArrayList<>();
  private final AtomicInteger starts = new AtomicInteger();
  private final AtomicInteger takenStart = new AtomicInteger();
  private volatile GenericContainer<?> container;
  private boolean wasReady;

  /** Uses {@code make} to create the container, initially and after each removal. */
  NodeContainer(Engine engine, String name, Supplier<GenericContainer<?>> make, ContainerLog log) {
    this.engine = engine;
    this.name = name;
    this.make = make;
    this.container = make.get();
    this.log = log;
  }

  /** Returns the engine that runs this container. */
  Engine engine() {
    return engine;
  }

  /** Creates and starts the container, without waiting until the node is ready. */
  private void create() {
    markStart();
    try {
      // Testcontainers removes a container whose wait fails, and its log with it.
      StartedHook.during(() -> engine.start(container), container, this::followLog);
    } catch (RuntimeException failure) {
      log.finish();
      var words = innermost(failure);
      var why = SharedFolder.unseen(words).orElseGet(() -> words + "; " + explanation());
      throw new SetupFailure(name + " failed to start: " + why, failure);
    }
    if (!engine.runsWaitStrategies()) {
      followLog();
    }
  }

  private void markStart() {
    log.mark("start " + starts.incrementAndGet() + " of " + name);
  }

  private void followLog() {
    log.follow(engine.client(), id());
  }

  /** Applies the wait strategy to a restart; see {@link RestartWait}. */
  void awaitRestart(Duration startTimeout) {
    if (starts.get() > 1 && engine.runsWaitStrategies()) {
      // Testcontainers does not notice that a restart changes the mapped ports.
      var ports = container.getCurrentContainerInfo().getNetworkSettings().getPorts();
      container
          .getContainerInfo()
          .getNetworkSettings()
          .getPorts()
          .getBindings()
          .putAll(ports.getBindings());
      RestartWait.await(container, startTimeout);
    }
  }

  private static String innermost(Throwable failure) {
    var cause = failure;
    while (cause.getCause() != null && cause.getCause().getMessage() != null) {
      cause = cause.getCause();
    }
    return String.valueOf(cause.getMessage()).strip();
  }

  /** Starts the container, creating it if necessary, without waiting until the node is ready. */
  synchronized void start() {
    if (id() == null) {
      create();
      return;
    }
    noteDeath();
    log.finish();
    markStart();
    command("starting", () -> engine.client().startContainerCmd(id()).exec());
    followLog();
  }

  synchronized void kill() {
    if (running()) {
      log.mark("kill " + name);
      command("killing", this::sendKill);
    }
    noteDeath();
  }

  private @Nullable Void sendKill() {
    try {
      engine.client().killContainerCmd(id()).exec();
      wasReady = false;
    } catch (ConflictException notRunning) {
      // The container may have exited by itself since it was inspected.
      if (running()) {
        throw notRunning;
      }
    }
    return null;
  }

  /**
   * Removes the container and all data in it.
   *
   * @throws IllegalStateException if it is running
   */
  synchronized void remove() {
    if (running()) {
      throw new IllegalStateException(name + " is running: kill it before erasing its data");
    }
    recreate("erase");
  }

  /**
   * Replaces a container that is down with a new one, which gets a copy of the data folder and of
   * the anonymous volumes. Other mounts outlive the container, and need no copy.
   *
   * @param replaced the files that the new container gets from its version instead
   */
  synchronized void replace(String data, Collection<String> replaced) {
    var copies = new ArrayList<FolderCopy>();
    var omitted = new ArrayList<String>();
    InspectContainerResponse old = inspect().orElse(null);
    if (old != null) {
      List<String> external = ContainerMounts.external(old.getHostConfig());
      var folders = new TreeSet<String>();
      if (external.stream().noneMatch(mount -> ContainerMounts.isWithin(data, mount))) {
        folders.add(data);
      }
      for (var mount : Objects.requireNonNull(old.getMounts())) {
        folders.add(Objects.requireNonNull(mount.getDestination()).getPath());
      }
      folders.removeAll(external);
      for (String folder : folders) {
        if (folders.headSet(folder).stream()
            .noneMatch(up -> ContainerMounts.isWithin(folder, up))) {
          FolderCopy.of(engine, id(), folder).ifPresent(copies::add);
        }
      }
      omitted.addAll(replaced);
      for (String mount : external) {
        if (folders.stream().noneMatch(folder -> ContainerMounts.isWithin(folder, mount))) {
          omitted.add(mount);
        }
      }
    }
    recreate("replace");
    copies.forEach(copy -> copy.into(container, omitted));
  }

  private void recreate(String why) {
    noteDeath();
    log.finish();
    log.mark(why + " " + name);
    if (id() != null) {
      ContainerCleanup.removeContainers(engine, List.of(id()));
      container = make.get();
    }
  }

  /** Returns whether the container has written to a folder, or empty if that is unknown. */
  Optional<Boolean> changed(String folder) {
    if (id() == null) {
      return Optional.of(false);
    }
    return engine
        .call("inspecting " + name, () -> engine.client().containerDiffCmd(id()).exec())
        .stream()
        .filter(change -> change.getPath().startsWith(folder + "/"))
        .findAny()
        .map(change -> true);
  }

  /** Stops the container, and kills it after the timeout. The exit code shows which happened. */
  synchronized Ending stop(Duration timeout) {
    if (!running()) {
      noteDeath();
      return Ending.BY_ITSELF;
    }
    log.mark("stop " + name);
    resume();
    wasReady = false;
    int seconds = Math.toIntExact(timeout.plusMillis(999).toSeconds());
    engine.call(
        "stopping " + name,
        timeout.plus(STOP_MARGIN),
        () -> engine.client().stopContainerCmd(id()).withTimeout(seconds).exec());
    return exitCode().filter(code -> code == KILLED).isPresent() ? Ending.KILLED : Ending.BY_ITSELF;
  }

  /** Returns the container's exit code, if it has exited. */
  Optional<Long> exitCode() {
    return state()
        .filter(state -> !Boolean.TRUE.equals(state.getRunning()))
        .map(InspectContainerResponse.ContainerState::getExitCodeLong);
  }

  /** Waits for the rest of the log of a container that has ended. */
  synchronized void finishLog() {
    log.finish();
  }

  /** Returns the last lines of its log. */
  List<String> lastLines() {
    return LastWords.last(TAIL_LINES, log.tail(Integer.MAX_VALUE));
  }

  /** Notes that an exit from now on is unexpected. */
  synchronized void ready() {
    wasReady = true;
  }

  /** Returns true once after each restart. */
  boolean takeRestart() {
    int latest = starts.get();
    return takenStart.getAndSet(latest) != latest && latest > 1;
  }

  /** Returns the unrequested exits of the node that occurred after it had become ready. */
  synchronized List<Death> unexpectedDeaths() {
    noteDeath();
    return List.copyOf(unexpectedDeaths);
  }

  private void noteDeath() {
    if (wasReady) {
      end()
          .ifPresent(how -> {
            wasReady = false;
            log.finish();
            unexpectedDeaths.add(
                new Death(name, finishedAt(), how, log.tail(LastWords.TAIL_LINES)));
          });
    }
  }

  /** Returns the exit time that the engine reports, or the current time if it reports none. */
  private Instant finishedAt() {
    try {
      return state()
          .map(InspectContainerResponse.ContainerState::getFinishedAt)
          .map(text -> OffsetDateTime.parse(text).toInstant())
          .orElseGet(Instant::now);
    } catch (DateTimeParseException unknown) {
      return Instant.now();
    }
  }

  synchronized void pause() {
    var state = state();
    if (!Boolean.TRUE.equals(
        state.map(InspectContainerResponse.ContainerState::getRunning).orElse(false))) {
      throw new IllegalStateException(
          name + " cannot be paused: it is not running; start it first");
    }
    if (!Boolean.TRUE.equals(state.orElseThrow().getPaused())) {
      log.mark("pause " + name);
      command("pausing", () -> engine.client().pauseContainerCmd(id()).exec());
    }
  }

  /** Pauses the container if that is possible. A rootless engine may be unable to. */
  synchronized void freeze() {
    try {
      pause();
    } catch (IllegalStateException failure) {
      log.mark("not paused: " + innermost(failure));
    }
  }

  synchronized void resume() {
    if (state().filter(state -> Boolean.TRUE.equals(state.getPaused())).isPresent()) {
      log.mark("resume " + name);
      command("resuming", () -> engine.client().unpauseContainerCmd(id()).exec());
    }
  }

  private void command(String what, Callable<@Nullable Void> command) {
    engine.call(what + " " + name, command);
  }

  String id() {
    return container.getContainerId();
  }

  /** Returns the host process ids of the container, or an empty list if they are not visible. */
  List<Long> localPids() {
    return state()
        .filter(state -> Boolean.TRUE.equals(state.getRunning()))
        .map(InspectContainerResponse.ContainerState::getPidLong)
        .filter(pid -> Engine.isHere(id(), pid))
        .stream()
        .flatMap(NodeContainer::family)
        .toList();
  }

  /** Returns the process id on the engine's machine, or empty if the node is down or paused. */
  Optional<Long> activePid() {
    return state()
        .filter(state -> Boolean.TRUE.equals(state.getRunning()))
        .filter(state -> !Boolean.TRUE.equals(state.getPaused()))
        .map(InspectContainerResponse.ContainerState::getPidLong);
  }

  private static Stream<Long> family(long pid) {
    var children =
        ProcessHandle.of(pid).stream().flatMap(ProcessHandle::descendants).map(ProcessHandle::pid);
    return Stream.concat(Stream.of(pid), children);
  }

  /** Runs a command in the container and returns its output, or empty if it fails. */
  Optional<String> tryExec(String... command) {
    return tryExecAs("", List.of(command));
  }

  /** Like {@link #tryExec}, but as a user. An empty name selects that of the container. */
  Optional<String> tryExecAs(String user, List<String> command) {
    if (!running()) {
      return Optional.empty();
    }
    return engine.call(
        "running " + command.get(0) + " in " + name,
        () -> {
          try {
            var result = Exec.run(engine, id(), user, command);
            return result.isSuccess() ? Optional.of(result.output()) : Optional.empty();
          } catch (IOException lost) {
            return Optional.empty();
          }
        });
  }

  /** Returns the tmpfs mounts that the container had when it was created. */
  List<String> tmpfsMounts() {
    return Optional.ofNullable(container.getContainerInfo())
        .map(info -> ContainerMounts.tmpfs(info.getHostConfig()))
        .orElse(List.of());
  }

  Optional<HostConfig> hostConfig() {
    return inspect().map(InspectContainerResponse::getHostConfig);
  }

  /** Returns whether the container is running or paused. */
  boolean running() {
    return state().filter(state -> Boolean.TRUE.equals(state.getRunning())).isPresent();
  }

  /** Returns the container's IP address, or empty if it is down. A restart may change it. */
  Optional<String> address() {
    return inspect()
        .flatMap(this::networkOwner)
        .flatMap(found -> found.getNetworkSettings().getNetworks().values().stream().findFirst())
        .map(network -> String.valueOf(network.getIpAddress()))
        .filter(address -> !address.isEmpty());
  }

  /** Returns the container whose network a running container uses: its sidecar, or itself. */
  Optional<InspectContainerResponse> networkOwner(InspectContainerResponse container) {
    var mode = String.valueOf(container.getHostConfig().getNetworkMode());
    return mode.startsWith(Sidecar.MODE) && Boolean.TRUE.equals(container.getState().getRunning())
        ? inspect(mode.substring(Sidecar.MODE.length()))
        : Optional.of(container);
  }

  /** Describes how the container exited, or returns empty if it has not. */
  Optional<String> end() {
    return state()
        .filter(state -> !Boolean.TRUE.equals(state.getRunning()))
        .map(state -> "ended with exit code " + state.getExitCodeLong());
  }

  private Optional<InspectContainerResponse.ContainerState> state() {
    return inspect().map(InspectContainerResponse::getState);
  }

  Optional<InspectContainerResponse> inspect() {
    return Optional.ofNullable(id()).flatMap(this::inspect);
  }

  private Optional<InspectContainerResponse> inspect(String id) {
    return engine.call(
        "inspecting " + name,
        () -> {
          try {
            return Optional.of(engine.client().inspectContainerCmd(id).exec());
          } catch (NotFoundException gone) {
            return Optional.empty();
          }
        });
  }

  /** Returns the end of the log, for an error message. */
  String explanation() {
    var lines = log.tail(TAIL_LINES);
    return lines.isEmpty()
        ? "its log is empty"
        : "its log ends with:\n  " + String.join("\n  ", lines);
  }

  /** Closes the log. The container must have been removed. */
  synchronized void closeLog() {
    log.finish();
    log.close();
  }
}

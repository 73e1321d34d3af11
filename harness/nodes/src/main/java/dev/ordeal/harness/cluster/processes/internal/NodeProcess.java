package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.Pressure.Pressed;
import dev.ordeal.harness.cluster.Processes.Ending;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.internal.capabilities.LastWords;
import dev.ordeal.harness.internal.Command;
import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.harness.internal.debug.Debugging;
import dev.ordeal.harness.internal.nodes.Death;
import dev.ordeal.harness.internal.nodes.NodeLog;
import dev.ordeal.harness.internal.nodes.Redirection;
import dev.ordeal.harness.internal.nodes.TempFolder;
import dev.ordeal.harness.internal.nodes.Terminal;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.platform.Proc;
import dev.ordeal.harness.internal.reaper.OrphanSweep;
import dev.ordeal.harness.internal.reaper.ProcessTree;
import dev.ordeal.harness.internal.reaper.ReaperHandle;
import dev.ordeal.harness.internal.reaper.SharedMemory;
import dev.ordeal.harness.internal.time.RunClock;
import dev.ordeal.results.internal.secrets.Secrets;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Manages the child process that runs one node. The same object is used across all restarts of the
 * node.
 */
final class NodeProcess {
  private static final long END_SECONDS = 10;

  private static final ReaperHandle REAPER = ReaperHandle.shared();

  private final NodeLog log;
  private final SharedMemory sharedMemory = new SharedMemory();
  private final DetachedProcesses detached = new DetachedProcesses();
  private volatile Optional<Terminal> terminal = Optional.empty();
  private @Nullable Process process;
  private List<String> command = List.of();
  private @Nullable ProcessTree dying;
  private @Nullable KnownFamily known;
  private long startedAt;
  private final Set<DutyCycle> starving = ConcurrentHashMap.newKeySet();
  private int starts;
  private boolean paused;
  private boolean killSent;
  private boolean endWanted;
  private boolean wasReady;
  private CompletableFuture<Instant> exitedAt = new CompletableFuture<>();
  private final List<Death> unexpectedDeaths = new ArrayList<>();

  NodeProcess(Path logFile) {
    this.log = new NodeLog(logFile, this::flushLog);
  }

  /**
   * Makes the process print to a terminal from its next start on.
   *
   * @throws IOException if there is none; its message is the reason
   */
  synchronized void useTerminal() throws IOException {
    if (terminal.isEmpty()) {
      terminal = Optional.of(Terminal.open(log.file()));
    }
  }

  /** Waits until the log has all that the process has printed so far. */
  void flushLog() {
    terminal.ifPresent(Terminal::flush);
  }

  private Path sink() {
    return terminal.map(Terminal::device).orElse(log.file());
  }

  /** Measures where the processes print. A JVM without children needs no measurement. */
  List<Redirection> redirections() {
    var pids = pids();
    if (pids.size() < (terminal.isPresent() ? 1 : 2) || Platform.current().isWindows()) {
      return List.of();
    }
    try {
      var words = Redirection.command(sink().toString(), pids);
      var result = Command.run(Duration.ofSeconds(END_SECONDS), words);
      return result.isSuccess() ? Redirection.parse(result.output()) : Redirection.UNKNOWN;
    } catch (IOException failure) {
      return Redirection.UNKNOWN;
    }
  }

  /** Releases the terminal, if there is one. The process must have ended. */
  void closeLog() {
    terminal.ifPresent(Terminal::close);
  }

  /** Starts the process, without waiting until it is ready. */
  synchronized void spawn(NodePlace place, List<String> command, Map<String, String> environment) {
    spawn("start " + ++starts, place, command, environment);
  }

  /** Starts the process, under a title in the log. */
  synchronized void spawn(
      String title, NodePlace place, List<String> command, Map<String, String> environment) {
    noteDeath(place.name());
    this.command = List.copyOf(command);
    var builder =
        new ProcessBuilder(command)
            .directory(new File(place.data()))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(sink().toFile()));
    builder.environment().putAll(environment);
    Secrets.remember(command, builder.environment());
    OrphanSweep.mark(builder.environment());
    sharedMemory.beforeLaunch();
    paused = false;
    killSent = false;
    dying = null;
    endWanted = false;
    wasReady = false;
    log.mark(title + " of " + place.name() + " at " + place.listen());
    startedAt = log.size();
    try {
      detached.mark(builder.environment(), Path.of(place.data()));
      var child = builder.start();
      process = child;
      known = Proc.LOCAL.exists() ? new KnownFamily(child.pid(), detached::includes) : null;
      exitedAt = child.onExit().thenApply(ended -> Instant.now());
      var handle = child.toHandle();
      REAPER.watch(handle);
      var _ = child.onExit().thenRun(() -> REAPER.forget(handle));
    } catch (IOException failure) {
      throw new SetupFailure(
          place.name()
              + " cannot be started: "
              + failure.getMessage()
              + "; check the command "
              + NodeLog.commandText(command),
          failure);
    }
  }

  /** Starts a JVM whose JDWP agent listens at an address; see {@link Debugging#spawned}. */
  synchronized void spawnDebugged(
      NodePlace place,
      List<String> command,
      Map<String, String> environment,
      HostPort address,
      boolean isFirst) {
    if (!TempFolder.isJava(command)) {
      throw new SetupFailure(
          "-Dordeal.debug needs a command that begins with java, but "
              + place.name()
              + " runs "
              + command.get(0)
              + ": use Service.java");
    }
    var words = new ArrayList<>(command);
    words.add(1, Debugging.option(address));
    spawn(place, words, environment);
    Debugging.spawned(place.name(), isFirst, address, Objects.requireNonNull(process)::isAlive);
  }

  synchronized boolean alive() {
    return process != null && process.isAlive();
  }

  synchronized boolean paused() {
    return paused && alive();
  }

  /** Waits for the process to exit, and returns whether it did within the given time. */
  boolean ended(long time, TimeUnit unit) {
    Process current;
    synchronized (this) {
      current = process;
    }
    return current == null
        || Waiting.uninterruptibly(
            unit.toNanos(time), (left, nanos) -> current.waitFor(left, nanos));
  }

  /** Kills the process and its descendants with SIGKILL, even if they are paused. Idempotent. */
  synchronized void kill() {
    var current = process;
    prepareKill().run();
    if (dying != null) {
      dying.finish();
      dying = null;
    }
    if (current != null
        && !Waiting.uninterruptibly(TimeUnit.SECONDS.toNanos(END_SECONDS), current::waitFor)) {
      throw new IllegalStateException(
          "process "
              + current.pid()
              + " did not exit within "
              + END_SECONDS
              + " s of SIGKILL: it is blocked in the kernel");
    }
  }

  /**
   * Finds the processes, and returns the action that sends them SIGKILL. Unlike {@link #kill}, it
   * does not wait for them to exit.
   */
  synchronized Runnable prepareKill() {
    var current = process;
    if (current == null || !current.isAlive() || dying != null) {
      return new ProcessTree(detached.all())::kill;
    }
    var family = new ProcessTree(family(current));
    dying = family;
    if (!killSent) {
      log.mark("killed");
      killSent = true;
    }
    endWanted = true;
    return () -> {
      current.destroyForcibly();
      family.kill();
    };
  }

  /** Returns the process, its descendants, and those that have left its tree. */
  private List<ProcessHandle> family(Process root) {
    return Stream.concat(
            ProcessTree.of(root.toHandle()).members().stream(), detached.all().stream())
        .toList();
  }

  /**
   * Sends SIGTERM to the process and its descendants, and kills those that outlive the timeout.
   *
   * @param signal replaces SIGTERM, and goes only to the process, which ends its descendants
   */
  Ending stop(String name, Duration timeout, Optional<String> signal) {
    List<ProcessHandle> family;
    synchronized (this) {
      var current = process;
      if (current == null || !current.isAlive()) {
        return Ending.BY_ITSELF;
      }
      log.mark("sent SIG" + signal.orElse("TERM"));
      endWanted = true;
      family = family(current);
      if (signal.isPresent()) {
        PosixSignals.send(signal.get(), List.of(current.pid()));
      } else {
        family.forEach(ProcessHandle::destroy);
      }
      // A paused process handles the signal only after it is resumed.
      resume(name);
    }
    var ended = family.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new);
    if (Waiting.uninterruptibly(timeout.toNanos(), ends(CompletableFuture.allOf(ended)))) {
      // A handle reports the exit slightly before its Process does.
      ended(END_SECONDS, TimeUnit.SECONDS);
      return Ending.BY_ITSELF;
    }
    family.forEach(ProcessHandle::destroyForcibly);
    kill();
    return Ending.KILLED;
  }

  private static Waiting.Wait ends(CompletableFuture<?> end) {
    return (time, unit) -> {
      try {
        RunClock.get(end, unit.toNanos(Math.max(0, time)));
        return true;
      } catch (TimeoutException | ExecutionException no) {
        return false;
      }
    };
  }

  /** Sends SIGSTOP, and waits until all threads are stopped. */
  synchronized void pause(String name) {
    if (paused()) {
      return;
    }
    var pids = pids(name, "paused");
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(END_SECONDS);
    do {
      // Set first: the process must be resumed even if the stop cannot be confirmed.
      paused = true;
      PosixSignals.send("STOP", pids);
      while (!pids.stream().allMatch(PosixSignals::stopped)) {
        if (ended(1, TimeUnit.MILLISECONDS) || System.nanoTime() - deadline > 0) {
          throw new IllegalStateException(
              name + " could not be paused: it exited or is blocked in the kernel");
        }
      }
      // The process may have started children before it stopped.
      pids = pids(name, "paused");
    } while (!pids.stream().allMatch(PosixSignals::stopped));
    log.mark("paused");
  }

  /** Sends SIGCONT if the process is paused. */
  synchronized void resume(String name) {
    if (!paused()) {
      return;
    }
    log.mark("resumed");
    PosixSignals.send("CONT", pids(name, "resumed"));
    paused = false;
  }

  private List<Long> pids(String name, String what) {
    if (process == null || !process.isAlive()) {
      throw new IllegalStateException(name + " cannot be " + what + ": its process has exited");
    }
    return family(process).stream().map(ProcessHandle::pid).toList();
  }

  /** Limits the node to a share of CPU time, across restarts, until the limit is lifted. */
  Pressed starve(String name, double share) {
    if (!alive()) {
      throw new IllegalStateException(name + " is not running; start it first");
    }
    var cycle = new DutyCycle(this, name, share);
    starving.add(cycle);
    return () -> {
      if (starving.remove(cycle)) {
        cycle.close();
        letRun();
      }
    };
  }

  /** Stops or continues the process for a {@link DutyCycle}, unless it is paused or has exited. */
  synchronized void beat(SignalShell shell, boolean runs) {
    if (alive() && !paused) {
      shell.send(runs ? "CONT" : "STOP", pids());
    }
  }

  private synchronized void letRun() {
    if (alive() && !paused) {
      PosixSignals.send("CONT", pids());
    }
  }

  /** Returns the ids of the process and its descendants, or an empty list if it is not running. */
  synchronized List<Long> pids() {
    return process == null || !process.isAlive() ? List.of() : pids("it", "seen");
  }

  /** Returns the id of the process that was started, or empty if it is not running. */
  synchronized Optional<Long> mainPid() {
    return Optional.ofNullable(process).filter(Process::isAlive).map(Process::pid);
  }

  /** Like {@link #pids()}, but cheap enough for frequent samples, and not meant for signals. */
  synchronized List<Long> sampledPids() {
    return known != null && alive() ? known.pids() : pids();
  }

  /** Marks the node as ready. From now on, an exit that Ordeal did not request is reported. */
  synchronized void ready() {
    wasReady = true;
    surveySharedMemory();
    for (ProcessHandle one : detached.all()) {
      REAPER.watch(one);
      var _ = one.onExit().thenRun(() -> REAPER.forget(one));
    }
  }

  /** Records the node's shared memory, which cannot be determined after the node is killed. */
  synchronized void surveySharedMemory() {
    var current = process;
    if (current != null && current.isAlive()) {
      sharedMemory.survey(pids());
    }
  }

  void removeSharedMemory() {
    sharedMemory.remove();
  }

  /** Returns the unrequested exits of the node that occurred after it had become ready. */
  synchronized List<Death> unexpectedDeaths(String name) {
    noteDeath(name);
    return List.copyOf(unexpectedDeaths);
  }

  private void noteDeath(String name) {
    if (!wasReady || endWanted) {
      return;
    }
    end()
        .ifPresent(how -> {
          wasReady = false;
          var lines = log.tail(startedAt, LastWords.TAIL_LINES);
          unexpectedDeaths.add(new Death(name, exitedAt.getNow(Instant.now()), how, lines));
        });
  }

  /** Describes how the process exited, or returns empty if it has not. */
  synchronized Optional<String> end() {
    return exitCode().map(code -> "ended with exit code " + code);
  }

  synchronized Optional<Long> exitCode() {
    return process == null || process.isAlive()
        ? Optional.empty()
        : Optional.of((long) process.exitValue());
  }

  /** Returns the last lines that the current incarnation printed. */
  synchronized List<String> lastLines() {
    return log.lastLines(startedAt);
  }

  /** Returns whether the output of the current incarnation reports a port that is in use. */
  synchronized boolean portTaken() {
    return log.reportsTakenPort(startedAt);
  }

  /** Returns the command and the last log lines of this incarnation, for an error message. */
  synchronized String explanation() {
    return log.explanation(startedAt, command);
  }
}

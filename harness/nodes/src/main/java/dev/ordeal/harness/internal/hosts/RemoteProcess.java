package dev.ordeal.harness.internal.hosts;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Processes.Ending;
import dev.ordeal.harness.cluster.internal.capabilities.LastWords;
import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.harness.internal.nodes.Death;
import dev.ordeal.harness.internal.nodes.NodeLog;
import dev.ordeal.harness.internal.nodes.Redirection;
import dev.ordeal.harness.internal.nodes.Terminal;
import dev.ordeal.harness.internal.packets.Shell;
import dev.ordeal.harness.internal.time.RunClock;
import dev.ordeal.results.internal.secrets.Secrets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Manages the processes of one node on a host, across all its restarts. */
final class RemoteProcess {
  private static final Duration POLL = Duration.ofMillis(50);

  private final String node;
  private final String word;
  private final HostConnection host;
  private final NodeLog log;
  private final NodeOutput output;
  private final List<Death> unexpectedDeaths = new CopyOnWriteArrayList<>();
  private volatile Incarnation current =
      new Incarnation(0, List.of(), 0, CompletableFuture.completedFuture(Optional.empty()));

  /** One start of the node. Its state is read without waiting for a call to the host. */
  private static final class Incarnation {
    final int number;
    final List<String> command;
    final long logOffset;
    final CompletableFuture<Optional<Long>> exitCode;
    volatile boolean isPaused;
    volatile boolean isEndWanted;
    volatile boolean wasReady;

    Incarnation(
        int number, List<String> command, long logOffset, CompletableFuture<Optional<Long>> exit) {
      this.number = number;
      this.command = command;
      this.logOffset = logOffset;
      this.exitCode = exit;
    }
  }

  RemoteProcess(String node, HostConnection host, Path logFile) {
    this.node = node;
    this.word = Shell.quoteText(node);
    this.host = host;
    this.log = new NodeLog(logFile);
    this.output = new NodeOutput(node, host, log);
  }

  NodeOutput output() {
    return output;
  }

  /** Starts the process, without waiting until it is ready. */
  synchronized void spawn(HostPort address, List<String> command, Map<String, String> environment) {
    Secrets.remember(command, environment);
    int number = current.number + 1;
    log.mark("start %d of %s at %s on %s".formatted(number, node, address, host.name()));
    var next = new Incarnation(number, command, log.size(), new CompletableFuture<>());
    var started = output.expect("started", number);
    var _ = output.expect("exited", number).thenAccept(code -> exited(next, code));
    var variables = environment.entrySet().stream().map(one -> one.getKey() + "=" + one.getValue());
    String sink = output.hasTerminal() && Terminal.isNeededBy(command) ? "terminal" : "output";
    host.require(
        "start " + node,
        "words=(%s); launch %s %d %s %s"
            .formatted(quoted(command.stream()), word, number, sink, quoted(variables)));
    current = next;
    output.require(started);
  }

  private static String quoted(Stream<String> texts) {
    return texts.map(Shell::quoteText).collect(Collectors.joining(" "));
  }

  private void exited(Incarnation ended, String code) {
    synchronized (ended) {
      if (ended.wasReady && !ended.isEndWanted) {
        noteDeath(ended, code);
      }
      ended.exitCode.complete(Optional.of(Long.parseLong(code)));
    }
  }

  private void noteDeath(Incarnation ended, Object code) {
    var lines = log.tail(ended.logOffset, LastWords.TAIL_LINES);
    unexpectedDeaths.add(new Death(node, Instant.now(), "ended with exit code " + code, lines));
  }

  /** Marks the node as ready. From now on, an exit that Ordeal did not request is reported. */
  void ready() {
    var own = current;
    synchronized (own) {
      own.wasReady = true;
      exitCode().filter(any -> !own.isEndWanted).ifPresent(code -> noteDeath(own, code));
    }
  }

  /** Returns whether the process has not been seen to exit, as is the case on a lost host. */
  boolean alive() {
    return !current.exitCode.isDone();
  }

  boolean paused() {
    return current.isPaused && alive();
  }

  Optional<Long> exitCode() {
    return current.exitCode.getNow(Optional.empty());
  }

  List<Death> unexpectedDeaths() {
    return List.copyOf(unexpectedDeaths);
  }

  /** Finds the processes, and returns the action that sends them SIGSTOP. Run it at once. */
  Runnable prepareFreeze() {
    String pids = host.shell().run("of_node family " + word + "; echo \"${found[*]}\"").output();
    return pids.strip().matches("[0-9 ]+")
        ? () -> host.shell().run("kill -STOP " + pids.strip())
        : () -> {};
  }

  /** Measures where the processes print. */
  List<Redirection> redirections() {
    if (!host.responds()) {
      return Redirection.UNKNOWN;
    }
    var result = host.shell().run("redirections " + word + " " + Shell.quote(Redirection.script()));
    return result.code() == 0 ? Redirection.parse(result.output()) : Redirection.UNKNOWN;
  }

  private void signal(String signals) {
    host.shell().run("signal " + word + " " + signals);
  }

  /** Kills the processes with SIGKILL, and waits until none is left. Idempotent. */
  synchronized void kill() {
    if (alive()) {
      log.mark("killed");
    }
    current.isEndWanted = true;
    host.require(
        "kill " + node,
        "of_node finish %s || { echo \"the processes ${found[*]} do not end\"; false; }"
            .formatted(word));
    output.require(current.exitCode);
  }

  /** Sends SIGTERM to the processes, and kills those that outlive the timeout. */
  Ending stop(Duration timeout) {
    Incarnation stopped;
    synchronized (this) {
      stopped = current;
      if (!alive()) {
        return Ending.BY_ITSELF;
      }
      log.mark("sent SIGTERM");
      stopped.isEndWanted = true;
      // A paused process handles the signal only after it is resumed.
      signal("TERM CONT");
      stopped.isPaused = false;
    }
    long began = RunClock.nanoTime();
    boolean hasEnded = host.await(stopped.exitCode, timeout);
    while (hasEnded && stopped == current && host.shell().run("signal " + word).code() == 0) {
      Waiting.pause(POLL);
      hasEnded = RunClock.nanoTime() - began < timeout.toNanos();
    }
    if (hasEnded) {
      return Ending.BY_ITSELF;
    }
    kill();
    return Ending.KILLED;
  }

  /** Sends SIGSTOP, and waits until all threads are stopped. */
  synchronized void pause() {
    if (!paused()) {
      // Set first: the process must be resumed even if the stop cannot be confirmed.
      current.isPaused = true;
      host.require("pause " + node, "pause " + word);
      log.mark("paused");
    }
  }

  /** Sends SIGCONT if the process is paused. */
  synchronized void resume() {
    if (paused()) {
      log.mark("resumed");
      signal("CONT");
      current.isPaused = false;
    }
  }

  List<String> lastLines() {
    return log.lastLines(current.logOffset);
  }

  boolean reportsTakenPort() {
    return log.reportsTakenPort(current.logOffset);
  }

  /** Returns the command and the last log lines of this incarnation, for an error message. */
  String explanation() {
    return log.explanation(current.logOffset, current.command) + "\nhost: " + host.name();
  }
}

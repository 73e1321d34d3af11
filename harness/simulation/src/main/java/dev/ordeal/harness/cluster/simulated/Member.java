package dev.ordeal.harness.cluster.simulated;

import dev.ordeal.checkers.internal.events.NodeCrash;
import dev.ordeal.harness.client.Rpc;
import dev.ordeal.harness.cluster.Logs;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.internal.capabilities.LastWords;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One node of a simulated cluster, with its name, disk, log and client connections. The same object
 * represents the node across all restarts.
 */
final class Member implements Node {
  /** A crash within this time after a restart counts as a failure of that restart. */
  static final long START_NANOS = 1_000_000_000L;

  private static final int TAIL_LINES = 12;

  private final SimulatedCluster cluster;
  private final SimulatedNode.Factory factory;
  private final int index;
  private final String name;
  private final SimulatedLog log;
  private final Disk disk;
  private final Set<SimulatedRpc> connections = new LinkedHashSet<>();
  private final List<Consumer<String>> followers = new ArrayList<>();

  /** Unlike followers, these also receive the stack trace of a crash, as a real log has it. */
  private final List<Consumer<String>> readers = new ArrayList<>();

  /** What the program printed in its first start, before anything could read it. */
  private final List<String> firstLines = new ArrayList<>();

  private final WallClock wallClock;
  private @Nullable Incarnation incarnation;
  private int incarnations;
  private long eventNanos;
  private long startedAt;
  private boolean hasCrashed;
  private @Nullable String restartCrash;
  private final Deque<String> tail = new ArrayDeque<>();

  private final List<Thrown> crashes = new ArrayList<>();
  private long elections;

  private record Thrown(long time, String what, List<String> log) {}

  /** The program threw from its {@code start} method. */
  static final class CrashAtStart extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    CrashAtStart(String message, Throwable cause) {
      super(message, cause);
    }
  }

  Member(SimulatedCluster cluster, SimulatedNode.Factory factory, int index, SimulatedLog log) {
    this.cluster = cluster;
    this.factory = factory;
    this.index = index;
    this.name = "n" + (index + 1);
    this.log = log;
    this.wallClock = new WallClock(cluster::now, this::seen);
    this.disk = new Disk(cluster.random(RandomStream.DISK, index));
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public InetSocketAddress address() {
    throw new UnsupportedOperationException(
        name
            + " is simulated and has no address; use Node.rpc(), or a backend with real processes");
  }

  @Override
  public Rpc rpc() {
    return cluster.connect(this);
  }

  int index() {
    return index;
  }

  WallClock wallClock() {
    return wallClock;
  }

  Disk disk() {
    return disk;
  }

  @Nullable Incarnation incarnation() {
    return incarnation;
  }

  Set<SimulatedRpc> connections() {
    return connections;
  }

  /** Logs a line of the program, and passes it to the log's listeners. */
  void log(String text) {
    mark(text);
    print(text);
    if (!followers.isEmpty()) {
      text.lines()
          .forEach(line -> List.copyOf(followers).forEach(listener -> listener.accept(line)));
    }
  }

  private void print(String text) {
    if (incarnations == 1 && cluster.now() == 0) {
      text.lines().forEach(firstLines::add);
    }
    readers.forEach(reader -> text.lines().forEach(reader));
  }

  /** Logs a change that the node observes, if the node is running. */
  private void seen(String what) {
    if (incarnation != null) {
      log(what);
    }
  }

  /** Logs a line, such as a marker for a fault, without notifying the listeners. */
  void mark(String what) {
    log.write(cluster.now(), what);
    if (tail.size() == TAIL_LINES) {
      tail.remove();
    }
    tail.add(what);
  }

  /** Returns the last lines of its log since its last start. */
  List<String> tail() {
    return LastWords.last(TAIL_LINES, tail.stream().flatMap(String::lines).toList());
  }

  /** Returns whether it is down because its program threw, and has not been stopped since. */
  boolean hasCrashed() {
    return hasCrashed;
  }

  /** Returns how it crashed, if it is down because its last restart failed. */
  Optional<String> restartCrash() {
    return Optional.ofNullable(restartCrash);
  }

  /** Returns and forgets its crashes, apart from those of a restart. */
  List<NodeCrash> takeCrashes() {
    var taken = new ArrayList<NodeCrash>();
    for (Thrown one : crashes) {
      var ago = Duration.ofNanos(cluster.now() - one.time());
      taken.add(NodeCrash.of(name, ago, "threw " + one.what(), one.log()));
    }
    crashes.clear();
    return taken;
  }

  Logs.Following follow(Consumer<String> line) {
    // A new object, so that the same listener can be registered twice.
    Consumer<String> listener = line::accept;
    followers.add(listener);
    return () -> followers.remove(listener);
  }

  Logs.Following read(boolean fromStart, Consumer<String> line) {
    Consumer<String> reader = line::accept;
    if (fromStart) {
      firstLines.forEach(reader);
    }
    readers.add(reader);
    return () -> readers.remove(reader);
  }

  void start() {
    var random = cluster.random(RandomStream.NODE, index, incarnations++);
    var born = new Incarnation(this, cluster, factory.create(name), random);
    incarnation = born;
    mark("-- start");
    cluster.tracer().changed(this, "starts");
    tail.clear();
    startedAt = cluster.now();
    hasCrashed = false;
    restartCrash = null;
    try {
      born.begin();
    } catch (RuntimeException | AssertionError | StackOverflowError crash) {
      crash(crash);
      throw new CrashAtStart(
          name + " crashed during startup: " + crash + "; its log has the stack trace", crash);
    }
    cluster.assertions().afterEvent(this);
  }

  /** Handles an exception from the program. The node stays down until it is started again. */
  void crash(Throwable cause) {
    if (incarnation != null && incarnations > 1 && cluster.now() - startedAt <= START_NANOS) {
      restartCrash = "crashed during startup: " + cause;
    } else if (incarnation != null) {
      crashes.add(new Thrown(cluster.now(), cause.toString(), tail()));
    }
    if (incarnation != null) {
      print(trace(cause));
      end("crash: " + trace(cause));
      hasCrashed = true;
    }
  }

  /** Returns a stack trace with only the program's frames; the others differ between JVMs. */
  private static String trace(Throwable cause) {
    var whole = new StringWriter();
    cause.printStackTrace(new PrintWriter(whole));
    var text = new StringBuilder();
    boolean ours = false;
    for (String line : whole.toString().stripTrailing().split("\\R")) {
      boolean frame = line.startsWith("\tat ") || line.startsWith("\t... ");
      ours = frame && (ours || line.startsWith("\tat " + Incarnation.class.getName()));
      if (!ours && !line.startsWith("\t... ")) {
        text.append(text.isEmpty() ? "" : "\n").append(line);
      }
    }
    return text.toString();
  }

  /** Shuts the node down cleanly. All its writes become durable, whether synced or not. */
  void stop() {
    hasCrashed = false;
    if (incarnation != null) {
      disk.settle();
      end("stop");
    }
  }

  /** Ends the current incarnation, if there is one. Unsynced writes may be lost. */
  void end(String why) {
    hasCrashed = false;
    if (incarnation != null) {
      end(why, Disk::crash);
    }
  }

  /** Ends the current incarnation, if there is one, and applies the given effect to the disk. */
  void end(String why, Consumer<Disk> harm) {
    var ending = incarnation;
    if (ending != null) {
      incarnation = null;
      ending.end();
      mark("-- " + why);
      cluster.tracer().changed(this, "is down: " + why.lines().findFirst().orElse(""));
    }
    harm.accept(disk);
    if (ending != null) {
      List.copyOf(connections).forEach(connection -> connection.lose(ending));
    }
  }

  /** Returns the time that the program needs per event, which is zero unless its CPU is limited. */
  long eventNanos() {
    return eventNanos;
  }

  void takePerEvent(long nanos) {
    eventNanos = nanos;
  }

  /** Erases the node's disk. */
  void erase() {
    if (incarnation != null) {
      throw new IllegalStateException(name + " is running: kill it before erasing its data");
    }
    mark("-- erase");
    disk.erase();
  }

  void closeLog() {
    log.close();
  }

  @Override
  public String toString() {
    return name;
  }

  void countElection() {
    elections++;
  }

  /** Returns how often this node has begun to lead. */
  long elections() {
    return elections;
  }
}

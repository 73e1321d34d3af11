package dev.ordeal.harness.internal.nodes;

import dev.ordeal.checkers.internal.events.FailedStart;
import dev.ordeal.checkers.internal.events.NodeCrash;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.internal.capabilities.LastWords;
import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.harness.internal.nodes.NodeStart.Mode;
import dev.ordeal.harness.internal.nodes.StartFailure.Kind;
import dev.ordeal.harness.internal.supervision.FirstStartHook;
import dev.ordeal.harness.internal.supervision.Supervision;
import dev.ordeal.harness.internal.time.RunClock;
import dev.ordeal.results.internal.environment.Daemons;
import dev.ordeal.results.internal.secrets.Secrets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Manages the lifecycle of a cluster's nodes, for every backend except the simulation. When several
 * nodes are started together, all are launched before any is waited for, because a node may need
 * its peers in order to become ready. Each {@link NodeStart} runs in the background, and callers
 * only wait for it. Thread-safe.
 */
public final class Supervisor implements Supervision {
  private static final long LOOK = Duration.ofMillis(20).toNanos();

  private static final Duration EXIT_POLL = Duration.ofMillis(250);

  private final Supplier<List<Node>> nodes;
  private final Function<Node, Launcher> launchers;
  private final StartTimer timer = new StartTimer();

  /** The latest start of each node that should be up. A node that was ended on purpose has none. */
  private final Map<String, NodeStart> starts = new ConcurrentSkipListMap<>();

  /** The starts that were over when the final heal began. */
  private Set<NodeStart> beforeFinalHeal = Set.of();

  /** How many deaths of each node {@link #newCrashes} has returned. */
  private final Map<String, Integer> reported = new ConcurrentHashMap<>();

  /** The nodes that may refuse to start. */
  private final Set<String> damaged = ConcurrentHashMap.newKeySet();

  private volatile UnaryOperator<Duration> startStretch = UnaryOperator.identity();
  private boolean closed;

  /** Creates a supervisor for nodes that have not been started yet. */
  public Supervisor(Supplier<List<Node>> nodes, Function<Node, Launcher> launchers) {
    this.nodes = nodes;
    this.launchers = launchers;
  }

  /**
   * Waits until all nodes, which the caller has launched for the first time, are ready.
   *
   * @return false if a node does not start after the hook has crashed one
   * @throws SetupFailure if a node does not start for another reason
   */
  public boolean awaitFirstStart(List<Node> launched, FirstStartHook hook) {
    var all = new ArrayList<>(launched.stream().map(node -> register(node, Mode.FIRST)).toList());
    long began = RunClock.nanoTime();
    all.forEach(NodeStart::begin);
    var limit = hook.timeoutAfterCrash(launched, false);
    long stretch = 1;
    while (!areDone(all) && failures(all, NodeStart::failure).isEmpty()) {
      var crashed = hook.crash(launched);
      if (crashed.isPresent()) {
        all.set(launched.indexOf(crashed.get()), begin(crashed.get(), Mode.AFTER_FIRST_CRASH));
        began = RunClock.nanoTime();
        limit = hook.timeoutAfterCrash(launched, false);
      } else if (timer.isTimedOut(
          began, limit.orElse(hook.timeout(timeout(all)).multipliedBy(stretch)))) {
        limit = hook.timeoutAfterCrash(launched, true);
        stretch = hook.stretch();
        if (timer.isTimedOut(began, limit.orElse(timeout(all).multipliedBy(stretch)))) {
          break;
        }
      }
    }
    var waited = limit;
    var failures = failures(all, start -> start.failureAfter(waited));
    all.forEach(NodeStart::cancel);
    raise(limit.isPresent() ? StartFailure.ofHarness(failures) : failures, SetupFailure::new);
    if (isClosed()) {
      throw new SetupFailure("the cluster was closed before its nodes were ready");
    } else if (failures.isEmpty()) {
      hook.ready(launched);
    } else {
      hook.failed(failedStarts(failures, starts.values().stream().map(NodeStart::node).toList()));
    }
    return failures.isEmpty();
  }

  /**
   * Starts those of the nodes that are not up, and waits for them. It also returns for a node that
   * is ended again meanwhile, and after the start timeout while faults are active; the start then
   * continues in the background.
   *
   * @throws IllegalStateException if a node is not ready after a start timeout without faults
   */
  public void start(Collection<Node> wanted) {
    boolean isFinalHeal = timer.isFinalHeal();
    var all = wanted.stream().map(this::ensureStarted).toList();
    var failures = await(all);
    raise(
        failures.stream()
            .filter(
                one -> one.kind() == Kind.HARNESS || !(isFinalHeal || damaged.contains(one.node())))
            .toList(),
        IllegalStateException::new);
  }

  @Override
  public void damaged(Node node) {
    damaged.add(node.name());
  }

  /** Returns whether a node was starting at any moment since a {@link System#nanoTime}. */
  public boolean wasStarting(String node, long since) {
    NodeStart start = starts.get(node);
    return start != null && start.wasPending(since);
  }

  /** Cancels the start of a node that the caller is about to end. */
  public void ending(Node node) {
    NodeStart start;
    synchronized (this) {
      start = starts.remove(node.name());
    }
    if (start != null) {
      start.cancel();
    }
  }

  /** Cancels all starts, and rejects further ones. */
  public void close() {
    synchronized (this) {
      closed = true;
    }
    starts.values().forEach(NodeStart::cancel);
  }

  @Override
  public void faultsActive(boolean active) {
    timer.faultsActive(active);
  }

  @Override
  public synchronized void beginFinalHeal(Duration recovery) {
    if (!timer.isFinalHeal()) {
      boolean isDecided = hasOnlyOneStuckStart();
      timer.beginFinalHeal(recovery, !isDecided);
      beforeFinalHeal =
          starts.values().stream().filter(one -> !one.isPending()).collect(Collectors.toSet());
      starts.values().stream()
          .filter(start -> start.failure().isPresent() && !isDecided)
          .forEach(start -> begin(start.node(), Mode.RESTART));
      revive(dead());
    }
  }

  /**
   * Returns whether one node has had its whole start timeout, without a fault and with all others
   * up. The final heal then changes nothing for it, and need not grant that time again.
   */
  private boolean hasOnlyOneStuckStart() {
    var unready =
        starts.values().stream()
            .filter(one -> one.isPending() || one.failure().isPresent())
            .toList();
    return unready.size() == 1
        && starts.size() == nodes.get().size()
        && dead().isEmpty()
        && unready.get(0).hasUsedItsTime();
  }

  @Override
  public void stretchRecovery(UnaryOperator<Duration> stretch) {
    timer.stretchRecovery(stretch);
  }

  @Override
  public List<FailedStart> settle() {
    await(List.copyOf(starts.values()));
    return failedStarts(restore());
  }

  @Override
  public List<FailedStart> settleAfterFinalPhase() {
    var failures = new ArrayList<StartFailure>();
    var revived = new ArrayList<NodeStart>();
    for (NodeStart start : dead()) {
      if (isOfFinalHeal(start) && !launchers.apply(start.node()).restartsOnExit()) {
        failures.add(start.diedInFinalPhase());
      } else {
        revived.add(begin(start.node(), Mode.REVIVAL));
      }
    }
    failures.addAll(await(revived));
    return failedStarts(failures);
  }

  @Override
  public boolean restoreNodes() {
    return restore().isEmpty();
  }

  private List<StartFailure> restore() {
    revive(dead());
    var failures = await(List.copyOf(starts.values()));
    if (failures.isEmpty() && !timer.hasFaults()) {
      awaitRejoins();
    }
    return failures;
  }

  /**
   * Waits until all nodes that rejoin after a fault are ready at the same time, for at most their
   * start timeout. A cluster that stays degraded shows in the goals of the next failover.
   */
  private void awaitRejoins() {
    var members =
        starts.values().stream()
            .map(NodeStart::node)
            .filter(node -> launchers.apply(node).rejoinsAfterFaults())
            .toList();
    long began = RunClock.nanoTime();
    while (!members.stream().allMatch(node -> hasRejoined(node, began))
        && !isClosed()
        && !Thread.currentThread().isInterrupted()) {
      Waiting.pause(EXIT_POLL);
    }
  }

  private boolean hasRejoined(Node node, long began) {
    Launcher launcher = launchers.apply(node);
    long left = launcher.startTimeout().toNanos() - (RunClock.nanoTime() - began);
    return left <= 0
        || !launcher.alive(node)
        || launcher.question(node).passes(System.nanoTime() + left, this::isClosed);
  }

  @Override
  public void stretchStarts(UnaryOperator<Duration> stretch) {
    startStretch = stretch;
  }

  @Override
  public boolean hasDeadNode() {
    return !dead().isEmpty();
  }

  private synchronized boolean isOfFinalHeal(NodeStart start) {
    return !beforeFinalHeal.contains(start);
  }

  @Override
  public boolean seesCrashes() {
    return nodes.get().stream().map(launchers).anyMatch(Launcher::seesCrashes);
  }

  /** Returns all unrequested exits of the nodes. */
  public List<Death> deaths() {
    return nodes.get().stream()
        .flatMap(node -> launchers.apply(node).deaths(node).stream())
        .toList();
  }

  @Override
  public List<NodeCrash> newCrashes() {
    var deaths = new ArrayList<Death>();
    for (Node node : nodes.get()) {
      var all = launchers.apply(node).deaths(node);
      all.stream().skip(reported.getOrDefault(node.name(), 0)).forEach(deaths::add);
      reported.merge(node.name(), all.size(), Math::max);
    }
    var now = Instant.now();
    return deaths.stream()
        .map(one ->
            NodeCrash.of(
                one.node(),
                Duration.between(one.at(), now),
                one.how(),
                LastWords.last(LastWords.TAIL_LINES, one.log())))
        .toList();
  }

  private List<FailedStart> failedStarts(List<StartFailure> failures) {
    return failedStarts(failures, nodes.get());
  }

  private List<FailedStart> failedStarts(List<StartFailure> failures, List<Node> launched) {
    raise(StartFailure.ofHarness(failures), IllegalStateException::new);
    var failed = failures.stream().map(StartFailure::node).toList();
    var alsoDown =
        launched.stream()
            .filter(node -> !failed.isEmpty() && !failed.contains(node.name()))
            .filter(node -> !launchers.apply(node).alive(node))
            .map(Node::name)
            .toList();
    return failures.stream()
        .map(one ->
            new FailedStart(
                one.node(),
                one.kind() == Kind.EXITED,
                Secrets.redact(one.reason()),
                one.log().stream().map(Secrets::redact).toList(),
                alsoDown,
                false))
        .toList();
  }

  @Override
  public void endTrial() {
    timer.endTrial();
    startStretch = UnaryOperator.identity();
  }

  /** Returns the starts of the nodes that became ready, and then died. */
  private List<NodeStart> dead() {
    return starts.values().stream().filter(this::hasDied).toList();
  }

  /**
   * Starts a thread that restarts those nodes that ask for it when they exit by themselves. The
   * thread ends when this supervisor is closed.
   */
  public void restartOnExit() {
    if (nodes.get().stream().map(launchers).anyMatch(Launcher::restartsOnExit)) {
      Daemons.start("ordeal-restarts", this::watchExits);
    }
  }

  private void watchExits() {
    for (; !isClosed(); Waiting.pause(EXIT_POLL)) {
      try {
        starts.values().stream()
            .filter(start -> launchers.apply(start.node()).restartsOnExit() && hasDied(start))
            .forEach(this::restartUnlessReplaced);
      } catch (IllegalStateException engineFailure) {
        // The cluster is closing, or the next call from the trial reports the same failure.
      }
    }
  }

  /** A fault that has killed the node in the meantime has removed its start. */
  private synchronized void restartUnlessReplaced(NodeStart died) {
    if (starts.get(died.node().name()) == died) {
      begin(died.node(), Mode.RESTART);
    }
  }

  private boolean hasDied(NodeStart start) {
    return !start.isPending()
        && start.failure().isEmpty()
        && launchers.apply(start.node()).isDead(start.node());
  }

  private void revive(List<NodeStart> dead) {
    dead.forEach(start -> begin(start.node(), Mode.REVIVAL));
  }

  private synchronized NodeStart ensureStarted(Node node) {
    var latest = starts.get(node.name());
    return closed || latest == null || isObsolete(latest) ? begin(node, Mode.RESTART) : latest;
  }

  /** The final heal spends the start timeout on a node only once. */
  private boolean isObsolete(NodeStart start) {
    return !start.isPending()
        && start
            .failure()
            .map(failure -> !timer.isFinalHeal() || failure.thrown() != null)
            .orElseGet(() -> !launchers.apply(start.node()).alive(start.node()));
  }

  private NodeStart begin(Node node, Mode mode) {
    var start = register(node, mode);
    start.begin();
    return start;
  }

  private synchronized NodeStart register(Node node, Mode mode) {
    if (closed) {
      throw new IllegalStateException("the cluster is closed");
    }
    if (nodes.get().stream().noneMatch(known -> known.name().equals(node.name()))) {
      throw new IllegalArgumentException(node.name() + " is not a node of this cluster");
    }
    var start = new NodeStart(node, mode, launchers.apply(node), timer, this::allAreStuck);
    if (damaged.contains(node.name())) {
      start.allowRefusal();
    }
    starts.put(node.name(), start);
    return start;
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  private boolean allAreStuck() {
    return starts.values().stream().filter(NodeStart::isPending).allMatch(NodeStart::isStuck);
  }

  /** Waits for starts, and returns their failures. In the final heal, they end by themselves. */
  private List<StartFailure> await(List<NodeStart> all) {
    long began = RunClock.nanoTime();
    Duration stretched = null;
    while (!areDone(all)) {
      if (timer.isFinalHeal()) {
        continue;
      }
      if (timer.isTimedOut(began, timeout(all))) {
        stretched = stretched == null ? startStretch.apply(timeout(all)) : stretched;
        if (timer.isTimedOut(began, stretched)) {
          return failures(all, NodeStart::failureSoFar);
        }
      }
      // A nemesis that runs one op at a time cannot heal its faults while it waits here.
      if (timer.hasFaults()
          && (RunClock.nanoTime() - began > timeout(all).toNanos()
              || all.stream().filter(NodeStart::isPending).allMatch(NodeStart::hasRefused))) {
        break;
      }
    }
    return failures(all, NodeStart::failure);
  }

  /** Returns the longest start timeout among the starts that are still pending. */
  private Duration timeout(List<NodeStart> all) {
    return all.stream()
        .filter(NodeStart::isPending)
        .map(start -> launchers.apply(start.node()).startTimeout())
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  /** Waits a moment for the starts to end, and returns whether they have. */
  private static boolean areDone(List<NodeStart> all) {
    var results = all.stream().map(NodeStart::result).toArray(CompletableFuture<?>[]::new);
    try {
      Waiting.get(CompletableFuture.allOf(results), LOOK);
      return true;
    } catch (TimeoutException | ExecutionException notYet) {
      return false;
    }
  }

  private static List<StartFailure> failures(
      List<NodeStart> all, Function<NodeStart, Optional<StartFailure>> failure) {
    return all.stream()
        .flatMap(start -> failure.apply(start).stream())
        .sorted(Comparator.comparing(StartFailure::kind).thenComparing(StartFailure::node))
        .toList();
  }

  /** Throws the first failure, if there is one, with the others attached. */
  private static void raise(
      List<StartFailure> failures, Function<String, RuntimeException> exception) {
    if (failures.isEmpty()) {
      return;
    }
    var first = failures.get(0);
    if (first.thrown() instanceof Error error) {
      throw error;
    }
    var raised =
        first.thrown() instanceof RuntimeException own ? own : exception.apply(first.message());
    failures.stream().skip(1).forEach(one -> raised.addSuppressed(exception.apply(one.message())));
    throw raised;
  }
}

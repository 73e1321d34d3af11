package dev.ordeal.harness.internal.run.start;

import dev.ordeal.agent.Protocol.Ending;
import dev.ordeal.checkers.internal.events.FailedStart;
import dev.ordeal.checkers.internal.events.FirstStartReport.Crash;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.internal.capabilities.FirstStartCrashes;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints.Change;
import dev.ordeal.harness.internal.run.start.Baseline.Step;
import dev.ordeal.harness.internal.supervision.FirstStartHook;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Crashes nodes after chosen changes of their first start. A restarted node continues on the data
 * that it left, so one first start can meet many crashes.
 */
final class Crashing implements FirstStartHook {

  private final FirstStartCrashes request;
  private final Baseline baseline;
  private final Queue<Integer> chosen;
  private final Duration recovery;
  private final DoubleSupplier slowdown;

  /** The keys of the baseline's changes that have not been made yet, by their position. */
  private final Map<Integer, String> outstanding = new TreeMap<>();

  private final Set<String> known;
  private final Queue<Due> due = new ArrayDeque<>();
  private final List<Crash> crashes = new ArrayList<>();
  private List<FailedStart> failures = List.of();
  private @Nullable Processes processes;
  private Runnable detach = () -> {};
  private int position;
  private long deadline = Long.MAX_VALUE;

  private record Due(int position, Change change) {}

  /**
   * Creates the hook for one first start.
   *
   * @param chosen the positions of the changes after which to crash, counted from 1
   * @param slowdown measures how many times slower the machine is than during the baseline
   */
  Crashing(
      FirstStartCrashes request,
      Baseline baseline,
      List<Integer> chosen,
      Duration recovery,
      DoubleSupplier slowdown) {
    this.request = request;
    this.baseline = baseline;
    this.chosen = new ArrayDeque<>(chosen);
    this.recovery = recovery;
    this.slowdown = slowdown;
    for (Step step : baseline.steps()) {
      outstanding.put(outstanding.size() + 1, step.key());
    }
    this.known = new HashSet<>(outstanding.values());
  }

  @Override
  public void attach(Cluster cluster) {
    processes = cluster.capability(Processes.class).orElseThrow();
    detach =
        cluster
            .capability(JvmPoints.class)
            .orElseThrow()
            .watchChanges(request.targets().apply(cluster), this::reached);
  }

  /** A change that a restart repeats has had its turn. One that only recovery makes has not. */
  private synchronized void reached(Change change) {
    var same =
        outstanding.keySet().stream()
            .filter(at -> change.key().equals(outstanding.get(at)))
            .findFirst();
    same.ifPresent(outstanding::remove);
    boolean isProgress = same.isPresent() || known.add(change.key());
    position = same.orElse(isProgress ? position + 1 : position);
    if (isProgress && !chosen.isEmpty() && chosen.element() <= position && !isOverBudget()) {
      chosen.remove();
      due.add(new Due(position, change));
    } else {
      change.hit().end(Ending.CONTINUE);
    }
  }

  private boolean isOverBudget() {
    return request.changes().isEmpty() && !crashes.isEmpty() && System.nanoTime() - deadline > 0;
  }

  @Override
  public Optional<Node> crash(List<Node> stage) {
    Due next = nextDue();
    if (next == null || processes == null) {
      return Optional.empty();
    }
    var hit = next.change.hit();
    var node = stage.stream().filter(one -> one.name().equals(hit.node().name())).findFirst();
    if (node.isEmpty() || !hit.isHeld()) {
      hit.end(Ending.CONTINUE);
      return Optional.empty();
    }
    processes.kill(node.get());
    record(new Crash(node.get().name(), next.position, hit.point(), next.change.stack()));
    return node;
  }

  private synchronized @Nullable Due nextDue() {
    return due.poll();
  }

  private synchronized void record(Crash crash) {
    if (crashes.isEmpty()) {
      deadline = System.nanoTime() + request.budget().toNanos();
    }
    crashes.add(crash);
  }

  @Override
  public Optional<Duration> timeoutAfterCrash(List<Node> stage, boolean isOver) {
    if (crashes().isEmpty()) {
      return Optional.empty();
    }
    // A busy machine slows the node's work, but not a lease that it may wait for.
    double factor = Thresholds.START_FACTOR * (isOver ? Math.max(1, slowdown.getAsDouble()) : 1);
    return Optional.of(recovery.plusMillis((long) (factor * baseline.startOf(stage).toMillis())));
  }

  @Override
  public Duration timeout(Duration configured) {
    return AGAIN.timeout(configured);
  }

  @Override
  public void failed(List<FailedStart> failed) {
    failures = List.copyOf(failed);
  }

  void detach() {
    detach.run();
  }

  synchronized List<Crash> crashes() {
    return List.copyOf(crashes);
  }

  List<FailedStart> failures() {
    return failures;
  }
}

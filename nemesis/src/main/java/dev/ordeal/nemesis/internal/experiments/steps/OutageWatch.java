package dev.ordeal.nemesis.internal.experiments.steps;

import dev.ordeal.checkers.internal.events.FaultTargets;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.RunEvent.Outage;
import dev.ordeal.checkers.internal.events.Survival;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.cluster.internal.capabilities.Leaders;
import dev.ordeal.harness.internal.run.configure.ExperimentOptions.Tolerance;
import dev.ordeal.harness.internal.time.RunClock;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction;
import dev.ordeal.nemesis.internal.experiments.steps.ClientCalls.Call;
import dev.ordeal.nemesis.internal.experiments.steps.ClientCalls.Interval;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Measures the outage that one experiment causes for the clients of the nodes that it spares, and
 * the changes of leader. If the cluster is declared to survive the loss, it also decides how long
 * the fault must last to show that. Times are in nanoseconds. This class is mutable.
 *
 * <p>Such a fault lasts until three conditions hold at the other nodes. A sample of operations in a
 * row have ended as they do without faults. Ordinary failures are not significantly more frequent
 * than in the baseline, and each function that is frequent or has failed has succeeded again. And
 * no node has become the leader for twice the reaction time.
 *
 * <p>An outage that begins only after that is missed. So may be one of less than about 3 % of the
 * operations, or 10 % if it looks like ordinary failures. Real nodes are polled, so a leader's term
 * of less than a second may be missed too. The allowed outage is multiplied by the average slowdown
 * of the test machine.
 */
final class OutageWatch {
  /** Each evaluation of a wait reads all calls, so this pause grows by a twentieth of the wait. */
  private static final long PAUSE = Duration.ofMillis(100).toNanos();

  /** What the clients of all nodes but some have seen. */
  private record View(List<String> lost, ClientCalls calls, Interval longest, boolean isServing) {}

  private final Leaders leaders;
  private final boolean isSimulated;
  private final List<String> nodes;
  private final ClientWatch clients;
  private final Optional<Tolerance> tolerance;
  private final List<FaultTargets> faults = new ArrayList<>();
  private final List<Call> calls = new ArrayList<>();

  /** The position in {@link #calls} of each process's operation in flight. */
  private final Map<Integer, Integer> open = new HashMap<>();

  private final LeaderChanges changes = new LeaderChanges();
  private final SlowdownMeter machine = new SlowdownMeter();

  /** The choices of lost nodes; none if the faults spare too few. */
  private List<List<String>> losses = List.of();

  private Optional<Survival> survival = Optional.empty();

  /** The total of the changes of leader after each round of a fault that comes and goes. */
  private final List<Integer> rounds = new ArrayList<>(List.of(0));

  private boolean followsCatchUp;
  private long began = -1;
  private long waitBegan;
  private long now;
  private long nextEvaluation;

  /** Watches some nodes, which are those of one cluster, or none. */
  OutageWatch(
      Cluster cluster, List<String> nodes, ClientWatch clients, Optional<Tolerance> tolerance) {
    leaders = Leaders.of(cluster);
    isSimulated = cluster.capability(VirtualTime.class).isPresent();
    this.nodes = nodes;
    this.clients = clients;
    this.tolerance = tolerance;
  }

  /** Takes note that the injection of a main fault has begun. */
  void begin(long time) {
    began = began < 0 ? time : began;
  }

  /** Takes note of what a main fault has hit. */
  void add(FaultTargets fault) {
    faults.add(fault);
    int declared = Math.min(nodes.size() - 1, tolerance.map(Tolerance::nodes).orElse(0));
    losses = Loss.choices(faults, nodes, Math.max(minority(), declared));
  }

  void record(Op event) {
    if (began < 0 || nodes.isEmpty() || survival.isPresent()) {
      return;
    }
    now = event.time();
    sampleMachine();
    changes.record(leaders.latest(nodes), now);
    leaders.elections().ifPresent(total -> changes.recordTotal(total, now));
    if (!event.isNemesis() && !event.type().completes()) {
      open.put(event.process(), calls.size());
      calls.add(new Call(clients.nodeOf(event.process()), event, null));
    } else if (open.containsKey(event.process())) {
      int at = open.remove(event.process());
      calls.set(at, new Call(calls.get(at).node(), calls.get(at).invocation(), event));
    }
  }

  /** Returns whether the cluster is declared to survive the faults so far. */
  boolean mustSurvive() {
    int size = losses.isEmpty() ? 0 : losses.get(0).size();
    return size > 0 && size <= tolerance.map(Tolerance::nodes).orElse(0);
  }

  /**
   * Returns when to ask again, or 0 once the wait for the cluster to survive has ended.
   *
   * @param since when that wait began
   */
  long due(long since, long time, Reactions reactions) {
    if (survival.isPresent() || time < nextEvaluation) {
      return survival.isPresent() ? 0 : nextEvaluation;
    }
    now = time;
    waitBegan = since;
    nextEvaluation = time + PAUSE + (time - since) / 20;
    View view = bestView().orElseThrow();
    Duration timeout = reactions.atLeast(Instruction.FAILOVER);
    Duration allowed = allowed(reactions);
    // A further change may be the first of many, which a short reaction time would not show.
    Duration quiet =
        changes.count().orElse(0) > view.lost.size()
            ? reactions.toleration(Duration.ZERO)
            : reactions.atLeast(Duration.ZERO);
    boolean isSettled = time - Math.max(began, changes.latest()) >= quiet.toNanos();
    boolean hasSurvived = view.isServing && isSettled;
    long wait = Math.max(began + allowed.toNanos() - since, 0) + timeout.plus(quiet).toNanos();
    boolean isMissed =
        view.longest.length() > allowed.toNanos() || (time - since >= wait && !hasSurvived);
    sampleMachine();
    double slowdown = isMissed ? machine.slowdown(RunClock.nanoTime()) : 1;
    double stretch = Math.min(slowdown, Thresholds.MOST_STRETCH);
    boolean isFutile =
        view.longest.length() > stretch * allowed.toNanos()
            || losses.stream().noneMatch(clients::hasClientsBeside);
    if (!hasSurvived && !isFutile && time - since < stretch * wait) {
      return nextEvaluation;
    }
    // Only a wait that has run its full time shows that the leadership does not settle.
    survival =
        Optional.of(
            new Survival(view.lost, allowed, slowdown, view.isServing, isSettled || isFutile));
    return 0;
  }

  private Duration allowed(Reactions reactions) {
    Duration usual = reactions.atLeast(Instruction.FAILOVER);
    Duration declared = tolerance.flatMap(Tolerance::longestOutage).orElse(usual);
    return followsCatchUp ? Collections.max(List.of(declared, usual)) : declared;
  }

  /**
   * Ends a round of a fault that comes and goes, and returns whether another must follow. The fault
   * moves to another node if its own has become the leader.
   */
  boolean needsRound(Reactions reactions) {
    FaultTargets latest = faults.get(faults.size() - 1);
    if (!Loss.choices(List.of(latest), nodes, 1).equals(losses)) {
      forgetFaults();
      add(latest);
    }
    rounds.add(changes.count().orElse(0));
    long disturbed = rounds.stream().distinct().count() - 1;
    if (mustSurvive() && disturbed >= Thresholds.UNSETTLED_ROUNDS) {
      View view = bestView().orElseThrow();
      double slowdown = machine.slowdown(RunClock.nanoTime());
      survival =
          Optional.of(new Survival(view.lost, allowed(reactions), slowdown, view.isServing, false));
    }
    return mustSurvive() && survival.isEmpty() && rounds.size() - 1 <= 2 * disturbed;
  }

  /**
   * Returns whether the loss of a minority is declared, and if so, measures from the next fault.
   */
  boolean awaitNextLoss() {
    followsCatchUp = tolerance.filter(declared -> declared.nodes() >= minority()).isPresent();
    if (followsCatchUp) {
      forgetFaults();
      began = -1;
    }
    return followsCatchUp;
  }

  private int minority() {
    return Math.max(1, (nodes.size() - 1) / 2);
  }

  private void forgetFaults() {
    faults.clear();
    calls.clear();
    open.clear();
    losses = List.of();
  }

  private void sampleMachine() {
    if (mustSurvive() && !isSimulated) {
      machine.sample();
    }
  }

  /** The cluster may choose which end of a cut link it does without. */
  private Optional<View> bestView() {
    return losses.stream()
        .map(this::viewWithout)
        .min(
            Comparator.comparing((View view) -> view.calls.isEmpty())
                .thenComparing(view -> !view.isServing)
                .thenComparingLong(view -> view.longest.length()));
  }

  private View viewWithout(List<String> lost) {
    var seen =
        new ClientCalls(
            calls.stream().filter(one -> !lost.contains(one.node())).toList(),
            clients.frequent(),
            clients.baselineOutcomes(),
            Thresholds.SAMPLE_PER_NODE * nodes.size(),
            now);
    return new View(lost, seen, seen.longest(), seen.areServed(waitBegan));
  }

  /** Returns the measurement, if there is any. */
  Optional<Outage> result(InjectionId step, String service) {
    Optional<View> view = bestView().filter(one -> !one.calls.isEmpty());
    List<Call> witness = view.map(one -> one.longest.ends()).orElse(List.of());
    var outage =
        new Outage(
            step,
            service,
            view.map(one -> length(one.longest)),
            length(view.map(one -> one.calls.complete()).orElse(Interval.NONE)),
            witness.stream().map(one -> one.invocation().index()).toList(),
            changes.count(),
            survival);
    return Optional.of(outage)
        .filter(any -> view.isPresent() || changes.count().isPresent() || survival.isPresent());
  }

  /**
   * The history has whole milliseconds. Rounding up keeps an outage above a limit that it broke.
   */
  private static Duration length(Interval interval) {
    return Duration.ofMillis((long) Math.ceil(interval.length() / 1e6));
  }
}

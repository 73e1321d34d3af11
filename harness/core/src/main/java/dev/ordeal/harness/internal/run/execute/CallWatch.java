package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.internal.events.EndedCall;
import dev.ordeal.checkers.internal.events.SilencedCall;
import dev.ordeal.checkers.internal.events.TimeoutSettings;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.harness.cluster.internal.capabilities.LeftoverConnections;
import dev.ordeal.harness.cluster.internal.capabilities.LeftoverConnections.Pending;
import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.harness.internal.diagnosis.BlockedThreads;
import dev.ordeal.harness.internal.diagnosis.Diagnostics;
import dev.ordeal.harness.internal.time.CpuShare;
import dev.ordeal.harness.internal.time.RunClock;
import dev.ordeal.results.internal.environment.Daemons;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Follows the silenced calls during the checks of one step, or during the final phase. A call is
 * overdue once it has been pending for the whole limit since the first of these checks began.
 * Thread dumps at half of the limit and at its end show which threads were blocked meanwhile.
 */
final class CallWatch {
  private static final Duration POLL = Duration.ofMillis(50);

  private final LeftoverConnections connections;
  private final Diagnostics diagnostics;
  private final long limit;
  private final long began;
  private LeftoverConnections.State state;
  private long polled;

  /** The ids of the calls that were pending before the first dump. */
  private List<String> suspects = List.of();

  private final List<CompletableFuture<Diagnostics.Dumps>> dumps = new ArrayList<>();
  private Optional<Overdue> overdue = Optional.empty();

  /**
   * The overdue calls.
   *
   * @param blocked by node, if its threads are known
   */
  record Overdue(
      List<Pending> calls, Map<String, BlockedThreads> blocked, Diagnostics.Dumps dumps) {
    /** Returns whether ending the calls can show that one is hung. */
    boolean mayBeHung() {
      return calls.stream().map(Pending::call).anyMatch(this::mayBeHung);
    }

    private boolean mayBeHung(SilencedCall call) {
      return threads(call)
          .map(known -> known.caller(call).isPresent())
          .orElse(call.waiting() == SilencedCall.Wait.EXCLUSIVE);
    }

    /** Some thread of most applications waits for a result, so that alone is a weak sign. */
    boolean isLikelyHung() {
      return calls.stream()
          .map(Pending::call)
          .anyMatch(call ->
              call.waiting() == SilencedCall.Wait.EXCLUSIVE
                  ? mayBeHung(call)
                  : threads(call).flatMap(known -> known.reader(call)).isPresent());
    }

    Optional<BlockedThreads> threads(SilencedCall call) {
      return Optional.ofNullable(blocked.get(call.from()));
    }
  }

  CallWatch(LeftoverConnections connections, Diagnostics diagnostics, Duration limit, long now) {
    this.connections = connections;
    this.diagnostics = diagnostics;
    this.limit = limit.toNanos();
    this.began = now;
    this.polled = now;
    this.state = connections.state();
  }

  /** Returns when to poll again. No connection goes silent while no fault is active. */
  long nextPoll() {
    return hasLeftovers() ? polled + POLL.toNanos() : Long.MAX_VALUE;
  }

  /** Returns the number of connections and streams that faults have left. */
  int leftovers() {
    return state.count();
  }

  boolean hasLeftovers() {
    return state.count() > 0;
  }

  /** Returns whether calls are pending, of which none is overdue yet. */
  boolean isWaiting() {
    return !state.pending().isEmpty() && overdue.isEmpty();
  }

  Optional<Overdue> overdue() {
    return overdue;
  }

  void poll(long now) {
    state = hasLeftovers() ? connections.state() : state;
    polled = now;
    var old = olderThan(limit / 2);
    if (old.stream().map(Pending::id).noneMatch(suspects::contains)) {
      dumps.clear();
      suspects = old.isEmpty() ? List.of() : state.pending().stream().map(Pending::id).toList();
    }
    var late = olderThan(limit).stream().filter(one -> suspects.contains(one.id())).toList();
    boolean areDumped = dumps.stream().allMatch(CompletableFuture::isDone);
    var known = overdue.map(Overdue::blocked);
    overdue = Optional.empty();
    if (areDumped && dumps.size() < (old.isEmpty() ? 0 : late.isEmpty() ? 1 : 2)) {
      dumps.add(
          CompletableFuture.supplyAsync(
              diagnostics::takeDumps, task -> Daemons.start("ordeal-hangs", task)));
    } else if (areDumped && !late.isEmpty()) {
      overdue = Optional.of(new Overdue(late, known.orElseGet(this::blocked), dumps.get(1).join()));
    }
  }

  private List<Pending> olderThan(long age) {
    return state.pending().stream()
        .filter(one -> Math.min(one.call().age().toNanos(), polled - began) >= age)
        .toList();
  }

  private Map<String, BlockedThreads> blocked() {
    var blocked = new HashMap<String, BlockedThreads>();
    var first = dumps.get(0).join();
    for (String node : first.texts().keySet()) {
      first
          .blocked(node)
          .flatMap(early -> dumps.get(1).join().blocked(node).map(early::stillIn))
          .ifPresent(threads -> blocked.put(node, threads));
    }
    return blocked;
  }

  /** Ends the overdue calls, and returns how their senders reacted. */
  List<EndedCall> end(Overdue late) {
    connections.hangUp(late.calls);
    long deadline = RunClock.nanoTime() + CpuShare.stretched(Thresholds.REACTION_TIME).toNanos();
    while (!stillOpen(late).isEmpty() && RunClock.nanoTime() - deadline < 0) {
      Waiting.pause(POLL);
    }
    var ended = reactions(late);
    if (late.mayBeHung()
        && ended.stream().noneMatch(EndedCall::isHung)
        && RunClock.nanoTime() - deadline < 0) {
      Waiting.pause(Duration.ofNanos(deadline - RunClock.nanoTime()));
      ended = reactions(late);
    }
    connections.reset(late.calls);
    return ended;
  }

  private List<Pending> stillOpen(Overdue late) {
    var ids = connections.state().pending().stream().map(Pending::id).toList();
    return late.calls.stream().filter(one -> ids.contains(one.id())).toList();
  }

  private List<EndedCall> reactions(Overdue late) {
    var open = stillOpen(late);
    var after = late.mayBeHung() ? diagnostics.takeDumps() : late.dumps;
    var ended = new ArrayList<EndedCall>();
    for (Pending one : late.calls) {
      SilencedCall call = one.call();
      var freed =
          late.threads(call).flatMap(before -> after.blocked(call.from()).map(before::goneIn));
      // If the caller is not known, a client in any thread is still a good hint.
      var frames =
          freed.isPresent()
              ? freed.get().callerStack(call)
              : Optional.ofNullable(late.dumps.texts().get(call.from()));
      ended.add(
          new EndedCall(
              call,
              !open.contains(one),
              freed.isPresent(),
              freed.flatMap(threads -> threads.caller(call)),
              frames.flatMap(text -> TimeoutSettings.clientIn(text, call.protocol()))));
    }
    return ended;
  }
}

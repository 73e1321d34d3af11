package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.actions.internal.shared.ObservedIds;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.shared.Observers;
import dev.ordeal.workloads.internal.Schedule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The actions of the final phase, which show that the system works again. Each kind of action is
 * repeated on each node until it succeeds there.
 *
 * @param owed the attempts that have yet to succeed, the longest waiting first
 * @param inFlight the id of the action that each process is performing
 */
record Probes(Schedule schedule, List<Owed> owed, Map<Integer, Long> inFlight, IdSequence ids) {
  record Owed(ActionKind kind, int node, long notBefore) {}

  /** An invocation, and the state after it. */
  record Begun(Op op, Probes rest) {}

  /** Even a rare kind of action must be tried often enough to cover the recovery time. */
  private static final int LEAST_ATTEMPTS = 40;

  /** A kind that has never succeeded is left out, because retrying it would show no recovery. */
  static Probes of(List<ActionKind> kinds, History history, Schedule schedule) {
    var owed = new ArrayList<Owed>();
    for (ActionKind kind : kinds) {
      if (history.oks(kind.name()).findAny().isPresent()) {
        IntStream.range(0, schedule.nodes()).forEach(node -> owed.add(new Owed(kind, node, 0)));
      }
    }
    long last = 0;
    var existing = new HashSet<Object>();
    for (Op op : history) {
      if (Observers.isObservation(op.f())) {
        existing.addAll(ObservedIds.counts(op.value()).keySet());
      } else if (!op.isNemesis() && op.type() == Op.Type.INVOKE && op.value() instanceof Long id) {
        last = Math.max(last, id);
      }
    }
    return new Probes(schedule, owed, Map.of(), IdSequence.after(last, existing));
  }

  boolean isDone() {
    return owed.isEmpty() && inFlight.isEmpty();
  }

  /** Returns when the next action becomes due. */
  long wake(long now) {
    return owed.stream()
        .mapToLong(Owed::notBefore)
        .filter(at -> at > now)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** Begins an action that is due. The last free client is left to the observers, if possible. */
  Optional<Begun> begin(Context context) {
    long now = context.time();
    for (Owed one : owed) {
      var process = context.free().stream().filter(p -> schedule.node(p) == one.node).findFirst();
      boolean isTried = inFlight.keySet().stream().anyMatch(p -> schedule.node(p) == one.node);
      if (one.notBefore <= now && process.isPresent() && (context.free().size() > 1 || !isTried)) {
        long pause = pause(one.kind, now);
        var later = new ArrayList<>(owed);
        later.remove(one);
        later.add(new Owed(one.kind, one.node, now + pause));
        var more = new HashMap<>(inFlight);
        more.put(process.getAsInt(), ids.next());
        Op op =
            Op.invoke(one.kind.name(), ids.next()).withProcess(process.getAsInt()).withTime(now);
        return Optional.of(new Begun(op, new Probes(schedule, later, more, ids.rest())));
      }
    }
    return Optional.empty();
  }

  /** Returns the time between attempts on one node. It begins as under load, and then grows. */
  private long pause(ActionKind kind, long now) {
    long usual = Math.round(1e9 * schedule.nodes() / kind.rate());
    long longest = (schedule.deadline() - schedule.start()) / LEAST_ATTEMPTS;
    return Math.min(longest, Math.max(usual, (now - schedule.start()) / LEAST_ATTEMPTS));
  }

  Probes after(Op completion) {
    var fewer = new HashMap<>(inFlight);
    fewer.remove(completion.process());
    var left = new ArrayList<>(owed);
    if (completion.type() == Op.Type.OK) {
      int node = schedule.node(completion.process());
      left.removeIf(one -> one.node == node && one.kind.name().equals(completion.f()));
    }
    return new Probes(schedule, left, fewer, ids);
  }
}

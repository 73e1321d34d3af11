package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.actions.internal.shared.Declaration;
import dev.ordeal.checkers.actions.internal.shared.ObservedIds;
import dev.ordeal.checkers.actions.internal.shared.Tracers;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.shared.ActiveNodes;
import dev.ordeal.history.internal.shared.FinalWindow;
import dev.ordeal.history.internal.shared.Observers;
import dev.ordeal.workloads.internal.Probes;
import dev.ordeal.workloads.internal.Schedule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * The actions of the final phase: the {@link Probes}, and the {@link Tracers}.
 *
 * <p>Tracers are sent if an effect is still missing after a fifth of the recovery time.
 *
 * @param tracers how many tracers of each kind may still be sent
 * @param nextTracer when the next one is due
 */
record FinalActions(
    Probes probes, IdSequence ids, Map<String, Long> tracers, long nextTracer, int inFlight) {
  /** An action for a free process, and the state after it has begun. */
  record Begun(Op op, int process, FinalActions rest) {}

  /** A kind that has never succeeded is left out, because retrying it would show no recovery. */
  static FinalActions of(List<ActionKind> kinds, History history, Schedule schedule) {
    var active = new ActiveNodes(history, schedule.nodes());
    var owed = new ArrayList<Probes.Probe>();
    var tracers = new HashMap<String, Long>();
    for (ActionKind kind : kinds) {
      long acknowledged = history.oks(kind.name()).count();
      tracers.put(kind.name(), Tracers.all(acknowledged));
      long pause = Math.round(1e9 * schedule.nodes() / kind.rate());
      for (int node = 0; acknowledged > 0 && node < schedule.nodes(); node++) {
        var duty =
            active.isDeclaredStandby(node) ? Probes.Duty.SUCCEED_OR_REJECT : Probes.Duty.SUCCEED;
        owed.add(new Probes.Probe(kind.name(), node, duty, pause, 0));
      }
    }
    long first = schedule.window().start() + schedule.window().recovery() / 5;
    return new FinalActions(new Probes(owed, Set.of()), idsAfter(history), tracers, first, 0);
  }

  private static IdSequence idsAfter(History history) {
    long last = 0;
    var existing = new HashSet<Object>();
    for (Op op : history) {
      if (Observers.isObservation(op.f())) {
        existing.addAll(ObservedIds.counts(op.value()).keySet());
      } else if (!op.isNemesis() && op.type() == Op.Type.INVOKE && op.value() instanceof Long id) {
        last = Math.max(last, id);
      }
    }
    return IdSequence.after(last, existing);
  }

  boolean isDone() {
    return probes.isDone() && inFlight == 0;
  }

  LongStream alarms() {
    return LongStream.concat(probes.alarms(), LongStream.of(nextTracer));
  }

  Optional<Begun> begin(Context context, Schedule schedule, Ledger ledger) {
    return probes
        .begin(context, schedule)
        .map(
            one ->
                new Begun(
                    Op.invoke(one.f(), ids.next()),
                    one.process(),
                    new FinalActions(one.rest(), ids.rest(), tracers, nextTracer, inFlight + 1)))
        .or(() -> tracer(context, schedule, ledger));
  }

  private Optional<Begun> tracer(Context context, Schedule schedule, Ledger ledger) {
    long now = context.time();
    FinalWindow window = schedule.window();
    // A later tracer would not have the time to show anything.
    if (now < nextTracer
        || now >= window.cap() - window.recovery() / 2
        || 2 * context.free().size() <= context.processes().size()) {
      return Optional.empty();
    }
    for (Declaration effect : ledger.observers()) {
      String kind = effect.subject();
      if (effect.rule().isRequired()
          && tracers.getOrDefault(kind, 0L) > 0
          && probes.succeeded().contains(kind)
          && ledger.isSkipping(effect, window)) {
        var fewer = new HashMap<>(tracers);
        fewer.merge(kind, -1L, Long::sum);
        long next = now + window.recovery() / 8 / Tracers.DECISIVE;
        return Optional.of(
            new Begun(
                Op.invoke(kind, ids.next()),
                context.free().pick(ids.next()),
                new FinalActions(probes, ids.rest(), fewer, next, inFlight + 1)));
      }
    }
    return Optional.empty();
  }

  FinalActions after(Op invocation, Op completion, Schedule schedule) {
    return new FinalActions(
        probes.after(invocation, completion, schedule), ids, tracers, nextTracer, inFlight - 1);
  }
}

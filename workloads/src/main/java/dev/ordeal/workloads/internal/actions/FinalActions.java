package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.actions.internal.Action.Attempt;
import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Tracers;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.ActiveNodes;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.internal.Probes;
import dev.ordeal.workloads.internal.Schedule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * The actions of the final phase: the {@link Probes}, and the {@link Tracers}.
 *
 * <p>Tracers are sent if an effect is still missing after a fifth of the recovery time. Single ones
 * follow at doubling intervals, because a system that is still recovering may drop them too, and
 * all others once a later action has overtaken a missing one. An optional effect that has stopped
 * gets them throughout the phase, because it may drop each. A check also sends a small burst after
 * its probes, to reach more partitions, workers and pooled connections.
 *
 * @param burst the kinds of the burst's actions that have not begun
 * @param inFlight for each busy process, the kind for which its action was begun
 */
record FinalActions(
    Probes probes,
    FinalInputs inputs,
    Map<String, Tracing> tracers,
    List<String> burst,
    Map<Integer, String> inFlight) {
  /**
   * Each try of a step needs a new entity, so a step that keeps failing must not flood the system.
   */
  private static final long STEP_PAUSE = Duration.ofMillis(250).toNanos();

  /** The burst has the load of this time, but at most one action of a kind for each client. */
  private static final double BURST_SECONDS = 0.1;

  /** An action for a free process, and the state after it has begun. */
  record Begun(Op op, int process, FinalActions rest) {}

  /**
   * How many tracers of one kind may still be sent, and when the next one is due.
   *
   * @param since when their round began
   */
  record Tracing(long left, long due, boolean isFirst, long since) {
    boolean isNeeded(Ledger.Lag lag, FinalWindow window, long now) {
      long waited = now - since;
      boolean isRepeated =
          waited >= 2 * (due - since) && waited < window.allowance() / Thresholds.STUCK_DIVISOR;
      return lag == Ledger.Lag.OVERTAKEN || (lag == Ledger.Lag.WAITING && (isFirst || isRepeated));
    }
  }

  /** A kind that has never succeeded is left out, because retrying it would show no recovery. */
  static FinalActions of(
      List<ActionKind> kinds, History history, Schedule schedule, boolean isTentative) {
    var active = new ActiveNodes(history, schedule.nodes());
    var owed = new ArrayList<Probes.Probe>();
    var burst = new ArrayList<String>();
    var tracers = new HashMap<String, Tracing>();
    long first = schedule.window().start() + schedule.window().recovery() / 5;
    for (ActionKind kind : kinds) {
      long acknowledged = history.oks(kind.name()).count();
      tracers.put(
          kind.name(),
          new Tracing(Tracers.all(acknowledged), first, true, schedule.window().start()));
      if (isTentative && acknowledged > 0 && kind.role().isRoot()) {
        burst.addAll(
            Collections.nCopies(
                Math.min(schedule.clients(), (int) (BURST_SECONDS * kind.rate())), kind.name()));
      }
      long pause =
          Math.max(
              Math.round(1e9 * schedule.nodes() / kind.rate()),
              kind.role().isRoot() ? 0 : STEP_PAUSE);
      for (int node = 0; acknowledged > 0 && node < schedule.nodes(); node++) {
        var duty =
            active.isDeclaredStandby(node) ? Probes.Duty.SUCCEED_OR_REJECT : Probes.Duty.SUCCEED;
        // Each check would otherwise wait until its deadline for a standby that is not declared.
        boolean mayBeStandby = isTentative && !active.isActive(node, kind.name());
        owed.add(
            new Probes.Probe(kind.name(), node, mayBeStandby ? Probes.Duty.TRY : duty, pause, 0));
      }
    }
    return new FinalActions(
        new Probes(owed, Set.of()),
        FinalInputs.after(history, ActionKind.flows(kinds)),
        tracers,
        burst,
        Map.of());
  }

  /** Returns these actions, which have not begun, as a round that follows another after a time. */
  FinalActions following(FinalActions earlier, long delay) {
    var later = new HashMap<>(tracers);
    later.replaceAll(
        (kind, one) -> new Tracing(one.left, one.due + delay, true, one.since + delay));
    return new FinalActions(probes, earlier.inputs, later, burst, inFlight);
  }

  boolean isDone() {
    return probes.isDone() && burst.isEmpty() && inFlight.isEmpty();
  }

  boolean isTracing() {
    return tracers.values().stream().anyMatch(one -> !one.isFirst);
  }

  LongStream alarms() {
    return LongStream.concat(probes.alarms(), tracers.values().stream().mapToLong(Tracing::due));
  }

  Optional<Begun> begin(Context context, Schedule schedule, Ledger ledger) {
    // Further probes would keep a slow server's queue longer than their timeout.
    if (!probes.isDone() && ledger.hasQueue(context.time())) {
      return Optional.empty();
    }
    return probes
        .begin(context, schedule)
        .map(one ->
            new FinalActions(one.rest(), inputs, tracers, burst, inFlight)
                .begin(one.f(), one.process()))
        .or(() -> ofBurst(context))
        .or(() -> tracer(context, schedule, ledger));
  }

  private Optional<Begun> ofBurst(Context context) {
    return !probes.isDone() || burst.isEmpty() || context.free().isEmpty()
        ? Optional.empty()
        : Optional.of(
            new FinalActions(probes, inputs, tracers, burst.subList(1, burst.size()), inFlight)
                .begin(burst.get(0), anyFree(context)));
  }

  private int anyFree(Context context) {
    return context.free().pick(context.random(inputs.ids().next()).nextLong());
  }

  private Begun begin(String kind, int process) {
    FinalInputs.Taken taken = inputs.take(kind);
    var more = new HashMap<>(inFlight);
    more.put(process, kind);
    return new Begun(
        taken.op(), process, new FinalActions(probes, taken.rest(), tracers, burst, more));
  }

  private Optional<Begun> tracer(Context context, Schedule schedule, Ledger ledger) {
    long now = context.time();
    FinalWindow window = schedule.window();
    long half = window.recovery() / Thresholds.STUCK_DIVISOR;
    // A later tracer would not have the time to show anything.
    boolean isLate = now >= window.cap() - half && now >= ledger.waitingSince() + half;
    if (context.free().isEmpty() || 2 * inFlight.size() >= context.processes().size()) {
      return Optional.empty();
    }
    for (Declaration effect : ledger.observers()) {
      String kind = effect.subject();
      Tracing tracing = tracers.getOrDefault(kind, new Tracing(0, 0, false, 0));
      boolean isRequired = effect.rule().isRequired();
      if (tracing.left > 0
          && tracing.due <= now
          && probes.succeeded().contains(kind)
          && (isRequired
              ? !isLate && tracing.isNeeded(ledger.lag(effect, window.stability()), window, now)
              : now < tracing.since + window.allowance() && ledger.hasStopped(effect))) {
        long pause =
            (isRequired
                    ? window.recovery() / 8 / Thresholds.DECISIVE_TRACERS
                    : window.allowance() / (2 * Thresholds.REGULAR_STREAK))
                / (1 + inputs.flows().depth(kind));
        int sent = inputs.take(kind).op().f().equals(kind) ? 1 : 0;
        var fewer = new HashMap<>(tracers);
        fewer.put(
            kind,
            new Tracing(
                tracing.left - sent, now + pause, tracing.isFirst && sent == 0, tracing.since));
        return Optional.of(
            new FinalActions(probes, inputs, fewer, burst, inFlight).begin(kind, anyFree(context)));
      }
    }
    return Optional.empty();
  }

  /** Returns whether an action in flight only prepares an entity for a step. */
  boolean isPreparation(Op invocation) {
    return !invocation.f().equals(inFlight.get(invocation.process()));
  }

  /** A failed preparation counts as a failed probe. After one that succeeded, the probe is due. */
  FinalActions after(Attempt attempt, Schedule schedule) {
    Op invocation = attempt.invocation();
    Op last = attempt.last();
    var fewer = new HashMap<>(inFlight);
    String wanted = Objects.requireNonNull(fewer.remove(invocation.process()));
    Probes next =
        isPreparation(invocation) && last.type() == Op.Type.OK
            ? probes.dueAt(wanted, schedule.node(invocation.process()), last.time())
            : probes.after(
                invocation,
                new Op(
                    last.index(),
                    last.time(),
                    last.process(),
                    last.type(),
                    wanted,
                    last.value(),
                    last.error(),
                    last.cause()),
                schedule);
    // The entity of a probe or a tracer must stay, to show its effects.
    boolean isKept = !isPreparation(invocation) && inputs.flows().isDeletable(wanted);
    return new FinalActions(next, isKept ? inputs : inputs.after(attempt), tracers, burst, fewer);
  }
}

package dev.ordeal.checkers.internal.timeline;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.Impact;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.ProbeReport;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.events.RunEvent.FaultRequest;
import dev.ordeal.checkers.internal.events.RunEvent.FaultResult;
import dev.ordeal.checkers.internal.events.RunEvent.LateProbe;
import dev.ordeal.checkers.internal.timeline.FailedStep.Type;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Builds the timeline of a run's faults from the nemesis ops in its history. The ops are processed
 * in the order of their invocations. Each is paired with its own completion, so they may overlap.
 */
final class TimelineReader {
  private final History history;
  private final FaultRoles roles;
  private final List<AppliedFault> faults = new ArrayList<>();
  private final List<FailedStep> failures = new ArrayList<>();
  private final List<RunEvent.Skip> skips = new ArrayList<>();

  /** The indexes of the faults that are not healed. */
  private final List<Integer> active = new ArrayList<>();

  /** The nodes at which each fault is still active, by its index; empty if they are unknown. */
  private final List<Set<String>> unhealed = new ArrayList<>();

  private int finalHeal = -1;

  private TimelineReader(History history, FaultRoles roles) {
    this.history = history;
    this.roles = roles;
  }

  static FaultTimeline read(History history, FaultRoles roles, Map<String, String> kinds) {
    var reader = new TimelineReader(history, roles);
    Events.ops(history).stream().filter(op -> !op.type().completes()).forEach(reader::add);
    int last = FinalHeal.position(history).orElse(-1);
    return new FaultTimeline(
        history,
        kinds,
        ClientFailures.confirm(history, reader.faults),
        reader.failures,
        reader.skips,
        FinalHeal.isTentative(history, last) ? last : reader.finalHeal);
  }

  private void add(Op invocation) {
    String f = invocation.f();
    int done = roles.done(history, invocation.index());
    if (roles.begins(f)) {
      finalHeal = -1;
      if (done >= 0 && inject(invocation, done) && roles.ends(f, f)) {
        heal(invocation, done);
      }
    } else if (EventCodec.isMark(f)) {
      EventCodec.decode(invocation, RunEvent.Skip.class).ifPresent(skips::add);
    } else {
      heal(invocation, done);
    }
  }

  /** Returns whether the fault was applied. */
  private boolean inject(Op invocation, int done) {
    String kind = invocation.f();
    FaultRequest request = EventCodec.request(invocation);
    FaultResult result = EventCodec.result(history.value(done));
    Impact impact = result.impact();
    if (impact.failure().isPresent()) {
      Type missed = impact.down().isEmpty() ? Type.NO_TARGET : Type.TARGET_DOWN;
      Type type = impact.hadNoTarget() ? missed : Type.INJECTION;
      failures.add(
          new FailedStep(type, kind, kind, request.id(), at(done), impact.failure().get()));
      return false;
    }
    active.add(faults.size());
    unhealed.add(new HashSet<>(roles.nodes(history, invocation.index())));
    faults.add(
        new AppliedFault(
            request,
            result,
            invocation.time() - EventCodec.lateness(invocation).toNanos(),
            at(invocation.index()),
            at(done),
            Moment.NEVER,
            Moment.NEVER,
            Duration.ZERO,
            impact.targets(),
            Probe.NONE.then(result.probe(), at(done)),
            history.get(done)));
    return true;
  }

  /** A heal ends the fault with its id, or without an id those of its kinds and nodes. */
  private void heal(Op invocation, int done) {
    String f = invocation.f();
    InjectionId id = EventCodec.id(invocation);
    Duration lateness = EventCodec.lateness(invocation);
    boolean isAll = roles.endsAll(history, invocation.index());
    Set<String> nodes =
        isAll || !id.isEmpty() ? Set.of() : roles.nodes(history, invocation.index());
    var alike = active.stream().filter(i -> isAll || ends(f, id, faults.get(i))).toList();
    var ended =
        alike.stream().filter(i -> nodes.isEmpty() || nodes.containsAll(unhealed.get(i))).toList();
    ended.forEach(i -> faults.set(i, faults.get(i).healingFrom(at(invocation.index()), lateness)));
    if (done < 0) {
      return;
    }
    FaultResult result = EventCodec.result(history.value(done));
    var failure = result.impact().failure().or(() -> crash(history.get(done)));
    if (failure.isPresent()) {
      String kind = isAll || ended.isEmpty() ? "" : faults.get(ended.get(0)).kind();
      if (isAll || !ended.isEmpty()) {
        failures.add(new FailedStep(Type.HEAL, f, kind, id, at(done), failure.get()));
      }
      finalHeal = isAll ? -1 : finalHeal;
      return;
    }
    alike.forEach(i -> unhealed.get(i).removeAll(nodes));
    for (int i : ended) {
      AppliedFault fault = faults.get(i);
      faults.set(i, fault.healedAt(at(done), isAll ? lateProbe(fault, done) : result.probe()));
    }
    active.removeAll(new HashSet<>(ended));
    finalHeal = isAll ? done : finalHeal;
  }

  /** Jepsen completes an op whose nemesis threw with such an error. Others are only remarks. */
  private static Optional<String> crash(Op completion) {
    return Optional.ofNullable(completion.error())
        .map(String::valueOf)
        .filter(error -> error.startsWith("indeterminate"));
  }

  /** Returns what a heal of all faults reports about one of them. */
  private ProbeReport lateProbe(AppliedFault fault, int done) {
    return EventCodec.allHealed(history.value(done)).probes().stream()
        .filter(one -> one.kind().equals(fault.kind()) && one.id().equals(fault.id()))
        .map(LateProbe::probe)
        .reduce(ProbeReport.NONE, (first, next) -> first.isConfirmed() ? first : next);
  }

  private boolean ends(String f, InjectionId id, AppliedFault fault) {
    return roles.ends(f, fault.kind()) && (id.isEmpty() || id.equals(fault.id()));
  }

  private Moment at(int position) {
    return Moment.at(history, position);
  }
}

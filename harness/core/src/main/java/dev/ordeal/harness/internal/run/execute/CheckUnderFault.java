package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.events.RunEvent.Reaction;
import dev.ordeal.checkers.internal.events.RunEvent.Reaction.Kind;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generator.Emit;
import dev.ordeal.harness.generator.Generator.Exhausted;
import dev.ordeal.harness.generator.Generator.Next;
import dev.ordeal.harness.generator.Generator.Pending;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Runs the workload's check while a fault is active and the load is paused, to show that the system
 * finishes its work without the lost nodes. A check after the heal cannot show that.
 *
 * <p>The system does not owe that work during a fault, so a miss is no anomaly. The history
 * therefore has no mark of this check, and the checker takes its operations for a part of the load.
 * Only the result is recorded, as a {@link Reaction}. This class is mutable.
 */
final class CheckUnderFault {
  private final StepChecks checks;
  private final InjectionId step;
  private final long began;
  private final Set<Integer> inFlight = new HashSet<>();

  /** For each observer that was called, whether its latest completed call has succeeded. */
  private final SortedMap<String, Boolean> observers = new TreeMap<>();

  private @Nullable TentativeFinalPhase phase;

  /** The size of the history when the phase began. */
  private int position;

  private @Nullable Reaction result;
  private boolean isOver;

  /** Prepares the check of the experiment that has opened a watch. */
  CheckUnderFault(StepChecks checks, InjectionId watch, long now) {
    this.checks = checks;
    this.step = checks.stepOf(watch);
    this.began = now;
  }

  /** Returns the next op, with {@code rest} to follow it, or empty once the result is recorded. */
  Optional<Next> next(Context context, Generator rest) {
    if (isOver) {
      return Optional.empty();
    }
    long drained = began + checks.timeout().toNanos();
    if (result == null && phase == null) {
      if (context.free().size() < context.processes().size() && context.time() < drained) {
        return Optional.of(new Pending(drained, rest));
      }
      begin(context.time());
    }
    if (result == null && phase != null) {
      Next next = phase.next(context);
      if (next instanceof Emit emit && emit.op().time() <= context.time()) {
        inFlight.add(emit.op().process());
      }
      if (!(next instanceof Exhausted)) {
        return Optional.of(next.withRest(_ -> rest));
      }
      conclude(phase, context.time());
    }
    isOver = context.free().contains(Op.NEMESIS);
    return Optional.of(
        isOver && result != null
            ? new Emit(result.op().withProcess(Op.NEMESIS).withTime(context.time()), rest)
            : new Pending(Long.MAX_VALUE, rest));
  }

  private void begin(long now) {
    position = checks.position();
    phase = checks.phaseUnderFault(step).orElse(null);
    if (phase == null) {
      end(checks.defersWork() ? Kind.WORK_UNCHECKED : Kind.WORK_DONE, "", now);
    }
  }

  private void conclude(TentativeFinalPhase over, long now) {
    if (over.isReached()) {
      end(Kind.WORK_DONE, "", now);
      return;
    }
    Optional<Verdict> verdict = checks.verdictWithCheckAt(position, step);
    observers.values().removeIf(hasSucceeded -> hasSucceeded);
    // Reads may wait for more than the checker demands, so the checker has the last word on them.
    if (!checks.pausesLoad()
        && verdict.filter(one -> one.validity() == Validity.VALID).isPresent()) {
      end(Kind.WORK_DONE, "", now);
    } else if (observers.isEmpty()) {
      end(Kind.WORK_UNFINISHED, verdict.map(CheckUnderFault::observerIn).orElse(""), now);
    } else {
      end(Kind.WORK_UNOBSERVED, observers.firstKey(), now);
    }
  }

  private static String observerIn(Verdict verdict) {
    return verdict.anomalies().stream()
        .map(anomaly -> Symptom.of(anomaly).observer())
        .findFirst()
        .orElse("");
  }

  private void end(Kind kind, String observer, long now) {
    result = new Reaction(step, kind, "", observer, Duration.ofNanos(now - began));
  }

  /** Takes note of an event, and returns the context of the check if it is one of its own. */
  Optional<Context> record(Context context, Op event) {
    if (phase == null || !inFlight.contains(event.process())) {
      return Optional.empty();
    }
    if (event.type().completes()) {
      inFlight.remove(event.process());
    }
    if (Observers.isObservation(event.f())) {
      observers.merge(
          event.f().substring(Observers.PREFIX.length()),
          event.type() == Op.Type.OK,
          (earlier, isOk) -> event.type().completes() ? isOk : earlier);
    }
    return Optional.of(phase.update(context, event));
  }
}

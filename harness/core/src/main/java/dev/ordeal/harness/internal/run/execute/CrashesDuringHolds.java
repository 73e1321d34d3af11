package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Lease;
import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.RunEvent.Hit;
import dev.ordeal.checkers.internal.timeline.FaultTraits;
import dev.ordeal.checkers.lock.LockCheckers;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.internal.phases.LeaseHolder;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A fault schedule whose first crash of each kind and target waits until a client holds the lease.
 * Otherwise a server that forgets its holder would pass whenever that crash fell between two holds.
 * Later crashes may meet any step, and a crash that is aimed at an event keeps its moment.
 *
 * @param met the kinds and parameters of the crashes that have begun during a hold
 * @param isTriggered whether a trigger has fired or a request is held, and no other fault has
 *     followed
 * @param deadline when the crash that is due stops waiting, in nanoseconds, or {@link #NONE}
 */
record CrashesDuringHolds(
    Generator schedule,
    LeaseHolder holder,
    Set<List<Object>> met,
    boolean isTriggered,
    long deadline)
    implements Generator {
  private static final long NONE = -1;
  private static final String HOLD_REQUESTS = "hold";

  /** Another fault may prevent all grants, and its heal may come after the crash. */
  private static final long LONGEST_WAIT = Duration.ofSeconds(1).toNanos();

  static Generator of(Generator schedule, Optional<Lease> lease) {
    return lease.isEmpty()
        ? schedule
        : new CrashesDuringHolds(schedule, LeaseHolder.of(lease), Set.of(), false, NONE);
  }

  /** Returns the findings about crashes of an unfinished run that further ones may resolve. */
  static Evidence evidence(History soFar) {
    var parts = LockCheckers.exclusiveLeased().check(soFar).parts();
    return Objects.requireNonNull(parts.get("linearizable")).evidence();
  }

  @Override
  public Next next(Context context) {
    Next next = schedule.next(context);
    if (next instanceof Emit emit && emit.op().time() <= context.time() && mustWait(emit.op())) {
      long end = deadline == NONE ? context.time() + LONGEST_WAIT : deadline;
      if (context.time() < end) {
        return new Pending(end, with(schedule, end));
      }
    }
    return next.withRest(rest -> with(rest, NONE));
  }

  private boolean mustWait(Op op) {
    return holder.process().isEmpty()
        && !isTriggered
        && FaultTraits.isCrash(op)
        && !met.contains(identity(op));
  }

  @Override
  public Generator update(Context context, Op event) {
    Set<List<Object>> all = met;
    if (FaultTraits.isCrash(event) && !event.type().completes() && holder.process().isPresent()) {
      all = new HashSet<>(met);
      all.add(identity(event));
    }
    return new CrashesDuringHolds(
        schedule.update(context, event),
        holder.after(event),
        all,
        event.isNemesis() ? isTriggeredAfter(event.f()) : isTriggered,
        event.isNemesis() ? NONE : deadline);
  }

  private boolean isTriggeredAfter(String f) {
    return EventCodec.mayHold(f, Hit.class)
        || f.equals(HOLD_REQUESTS)
        || (isTriggered && EventCodec.isMark(f));
  }

  private static List<Object> identity(Op crash) {
    return List.of(crash.f(), EventCodec.request(crash).parameters());
  }

  private CrashesDuringHolds with(Generator rest, long end) {
    return new CrashesDuringHolds(rest, holder, met, isTriggered, end);
  }
}

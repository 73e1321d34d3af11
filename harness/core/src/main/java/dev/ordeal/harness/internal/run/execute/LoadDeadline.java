package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.events.RunEvent.AgendaEnd;
import dev.ordeal.checkers.internal.judge.VerdictPolicy;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Ends the main phase of a trial on real nodes. Its time counts from the first successful
 * operation, so that a slow start does not use it up. The phase lasts longer for two reasons:
 *
 * <ul>
 *   <li>A list of experiments is running. It keeps its own time, and always finishes.
 *   <li>The plan still runs, and a review finds that evidence is missing: see {@link Extension}.
 * </ul>
 */
final class LoadDeadline {
  /** The result of a review, with the multiple of its time to which a run may be extended. */
  enum Extension {
    NONE(1),
    /** A fault has not taken effect yet, or no crash has shown that a lock keeps its holder. */
    MISSED_FAULT(2),
    /** Faults or successes are missing, and the machine is busy. */
    BUSY_MACHINE(4);

    private final int cap;

    Extension(int cap) {
      this.cap = cap;
    }

    /** Returns the extension that the evidence of an unfinished run calls for. */
    static Extension of(Evidence soFar, BooleanSupplier isMachineBusy) {
      List<Gap> missing = VerdictPolicy.needingMoreLoad(soFar);
      if (!missing.isEmpty() && isMachineBusy.getAsBoolean()) {
        return BUSY_MACHINE;
      }
      return missing.stream().anyMatch(VerdictPolicy::needsMoreFaults) ? MISSED_FAULT : NONE;
    }
  }

  /** How long before the deadline the review begins, so that it delays no operation or heal. */
  private static final long LEAD = Duration.ofSeconds(1).toNanos();

  private final long time;
  private final Supplier<CompletableFuture<Extension>> reviewer;
  private @Nullable CompletableFuture<Extension> review;
  private long start;
  private long granted;
  private int openExperimentLists;
  private boolean hasSucceeded;
  private boolean hasPlanEnded;

  /**
   * Prepares one main phase.
   *
   * @param reviewer begins a review of the run so far
   */
  LoadDeadline(Duration time, Supplier<CompletableFuture<Extension>> reviewer) {
    this.time = time.toNanos();
    this.granted = this.time;
    this.reviewer = reviewer;
  }

  /** Returns the same schedule of faults, whose end this deadline notices. */
  Generator watch(Generator faults) {
    return new Watched(faults);
  }

  /** Returns a generator that runs the given one until the deadline. */
  Generator limit(Generator work) {
    return new Limited(work);
  }

  private long end() {
    return openExperimentLists > 0 ? Long.MAX_VALUE / 2 : start + granted;
  }

  private long reviewAt() {
    return end() - Math.min(LEAD, time / 10);
  }

  /** Returns whether an instant is before the deadline, which is first moved if need be. */
  private boolean admits(long now) {
    if (now < reviewAt()) {
      review = null;
    } else if (!hasPlanEnded && allows(Extension.BUSY_MACHINE, now)) {
      review = review == null ? reviewer.get() : review;
      if (now >= end() && allows(review.join(), now)) {
        granted = Math.min(now - start + time / 2, review.join().cap * time);
        review = null;
      }
    }
    return now < end();
  }

  private boolean allows(Extension extension, long now) {
    return (now - start) / extension.cap < time;
  }

  private void record(Op event, long now) {
    if (!hasSucceeded && event.type() == Op.Type.OK && !Observers.isObservation(event.f())) {
      hasSucceeded = true;
      start = now;
      granted = time;
    } else if (event.type().completes()) {
      RunEvent mark = EventCodec.decode(event);
      if (mark instanceof RunEvent.Agenda begun && begun.mayOverrun()) {
        openExperimentLists++;
      } else if (mark instanceof AgendaEnd ended && ended.mayOverrun()) {
        openExperimentLists--;
      }
    }
  }

  private final class Watched implements Generator {
    private final Generator faults;

    Watched(Generator faults) {
      this.faults = faults;
    }

    @Override
    public Next next(Context context) {
      Next next = faults.next(context);
      hasPlanEnded = next instanceof Exhausted;
      return next.withRest(Watched::new);
    }

    @Override
    public Generator update(Context context, Op event) {
      return new Watched(faults.update(context, event));
    }
  }

  private final class Limited implements Generator {
    private final Generator work;

    Limited(Generator work) {
      this.work = work;
    }

    @Override
    public Next next(Context context) {
      if (!admits(context.time())) {
        return new Exhausted();
      }
      long wake = context.time() < reviewAt() ? reviewAt() : end();
      Next next = work.next(context).withRest(Limited::new);
      if (next instanceof Pending pending) {
        return new Pending(Math.min(pending.wake(), wake), pending.rest());
      }
      return next instanceof Emit emit && emit.op().time() >= end()
          ? new Pending(wake, this)
          : next;
    }

    @Override
    public Generator update(Context context, Op event) {
      record(event, context.time());
      return new Limited(work.update(context, event));
    }
  }
}

package dev.ordeal.workloads;

import static dev.ordeal.harness.generator.Generators.nothing;
import static dev.ordeal.harness.generator.Generators.once;
import static dev.ordeal.harness.generator.Generators.sequence;
import static dev.ordeal.harness.generator.Generators.sleep;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import java.time.Duration;

/**
 * A generator that makes one client process release a distributed lock, with retries. A failed
 * release leaves the lock held, so without a retry the process would next try to acquire a lock
 * that it still holds.
 *
 * @param attempt emits the next release
 * @param rejections how many more times the release may be rejected before the lock's lease is
 *     assumed to have expired. Other failures say nothing about the lock and do not count
 * @param isOpen whether a release is in flight
 */
record LockRelease(Generator attempt, long rejections, boolean isOpen) implements Generator {
  private static final Duration RETRY = Duration.ofMillis(30);

  /** Returns a generator that repeats the release of {@code first} until it does not fail. */
  static Generator untilDone(Generator first) {
    return untilRejected(first, Long.MAX_VALUE);
  }

  /** Returns a generator like {@link #untilDone} that gives up after this many rejections. */
  static Generator untilRejected(Generator first, long rejections) {
    return new LockRelease(first, rejections, false);
  }

  @Override
  public Next next(Context context) {
    if (isOpen) {
      return new Pending(Long.MAX_VALUE, this);
    }
    Next next = attempt.next(context);
    return next.withRest(rest -> new LockRelease(rest, rejections, next instanceof Emit));
  }

  @Override
  public Generator update(Context context, Op event) {
    if (!isOpen) {
      return new LockRelease(attempt.update(context, event), rejections, false);
    }
    if (!event.type().completes()) {
      return this;
    }
    long left = event.cause() == FailureCause.REJECTED ? rejections - 1 : rejections;
    return event.type() == Op.Type.FAIL && left > 0
        ? untilRejected(sequence(sleep(RETRY), once(Op.invoke(event.f(), event.value()))), left)
        : nothing();
  }
}

package dev.ordeal.harness.internal.interpreter;

import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.internal.OwnTime;
import dev.ordeal.history.Op;
import dev.ordeal.results.internal.environment.Daemons;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs an interpreter on one thread in virtual time, which advances from event to event. */
final class VirtualPace implements Pace {
  /** The virtual time after which an unbounded wait fails. No simulated client needs that long. */
  private static final long HORIZON = Duration.ofHours(1).toNanos();

  /**
   * The duration of a call that completes immediately, such as a refused one; about one loopback
   * round trip. With a duration of zero, clients that retry at once would stop the clock forever.
   */
  private static final long SHORTEST = Duration.ofNanos(100_000).toNanos();

  /** More events than this at one instant mean an infinite loop. Normally there are only a few. */
  private static final long MOST_AT_ONCE = 10_000_000;

  private final VirtualTime time;
  private final long origin;
  private final Queue<Call.Completion> completions = new ArrayDeque<>();

  private final Queue<Op> signals = new ConcurrentLinkedQueue<>();
  private long moment = -1;
  private long atThisMoment;

  VirtualPace(VirtualTime time) {
    this.time = time;
    this.origin = time.now();
  }

  @Override
  public long now() {
    return time.now() - origin;
  }

  @Override
  public void begin(Call call) {
    var inPlace = new boolean[] {true};
    call.actor.begin(
        call,
        completion -> {
          if (inPlace[0]) {
            time.at(time.now() + SHORTEST, () -> completions.add(completion));
          } else {
            completions.add(completion);
          }
        });
    inPlace[0] = false;
  }

  @Override
  public Call.@Nullable Completion poll() {
    return completions.poll();
  }

  @Override
  public void signal(Op signal) {
    signals.add(signal);
  }

  @Override
  public @Nullable Op pollSignal() {
    return signals.poll();
  }

  @Override
  public void await(long wake) throws InterruptedException {
    long limit = origin + Math.min(wake, now() + HORIZON);
    while (isQuiet() && time.now() < limit && runNext(limit)) {
      if (Thread.interrupted()) {
        throw new InterruptedException("interrupted in virtual time");
      }
    }
    if (isQuiet() && wake == Long.MAX_VALUE && time.now() >= limit) {
      throw new IllegalStateException(
          "no operation completed for an hour of virtual time, and the generator is waiting for"
              + " one: give the clients' requests a timeout, or give the generator a time limit");
    }
  }

  /** Runs the next event, and fails if virtual time has stopped advancing. */
  private boolean runNext(long limit) {
    boolean isMore = time.runNext(limit);
    long now = time.now();
    atThisMoment = now == moment ? atThisMoment + 1 : 0;
    moment = now;
    if (atThisMoment > MOST_AT_ONCE || !isMore && now < limit) {
      throw new IllegalStateException(
          "virtual time is stuck at %.3f s after %d events: every response and every retry"
                  .formatted((now - origin) / 1e9, atThisMoment)
              + " must take some virtual time");
    }
    return isMore;
  }

  private boolean isQuiet() {
    return completions.isEmpty() && signals.isEmpty();
  }

  @Override
  public void abandon(Call call) {
    call.actor.close();
  }

  @Override
  public void retire(Actor actor) {
    actor.close();
  }

  @Override
  public Optional<String> close(Collection<Actor> actors, Collection<Call> open, Duration bound) {
    var closing = Daemons.thread("ordeal-close-clients", () -> actors.forEach(Actor::close));
    closing.start();
    var spent = new OwnTime(closing, bound);
    while (closing.isAlive() && spent.look() < bound.toNanos()) {
      long end = System.nanoTime() + spent.untilNextLook();
      RealPace.uninterruptibly(end, left -> TimeUnit.NANOSECONDS.timedJoin(closing, left));
    }
    if (!closing.isAlive()) {
      return Optional.empty();
    }
    var held = RealPace.held(bound, Workers.place(closing.getStackTrace()));
    closing.interrupt();
    return Optional.of(held);
  }
}

package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * A generator that delays a schedule of faults until each common type of client operation, such as
 * read and write, has succeeded. A type is common if it makes up at least 5 % of the invocations.
 * The reason is that a cluster may serve reads long before it accepts writes, and a crash during
 * that time could not lose any data.
 *
 * @param invocations how often each function has been invoked
 * @param firstSuccess the time of the first successful operation, in nanoseconds since the trial
 *     began; negative if there has been none
 */
public record AfterMainSuccesses(
    Generator schedule, Map<String, Long> invocations, Set<String> succeeded, long firstSuccess)
    implements Generator {
  /** Time after the first success in which clients invoke the other functions. */
  private static final long SHORTEST_WAIT = Duration.ofMillis(500).toNanos();

  /** Some functions never succeed by design. */
  private static final long LONGEST_WAIT = Duration.ofSeconds(15).toNanos();

  /** A main function has at least this share of the invocations. */
  private static final double MAIN_SHARE = 0.05;

  /** Returns a generator that has seen no operation yet. */
  public static Generator of(Generator schedule) {
    return new AfterMainSuccesses(schedule, Map.of(), Set.of(), -1);
  }

  @Override
  public Next next(Context context) {
    if (firstSuccess < 0) {
      return new Pending(Long.MAX_VALUE, this);
    }
    long due = firstSuccess + (haveMainFunctionsSucceeded() ? SHORTEST_WAIT : LONGEST_WAIT);
    return context.time() < due ? new Pending(due, this) : schedule.next(context);
  }

  private boolean haveMainFunctionsSucceeded() {
    long all = invocations.values().stream().mapToLong(Long::longValue).sum();
    return invocations.entrySet().stream()
        .allMatch(one -> one.getValue() < MAIN_SHARE * all || succeeded.contains(one.getKey()));
  }

  @Override
  public Generator update(Context context, Op event) {
    if (event.type() == Op.Type.INVOKE && !event.isNemesis()) {
      var counts = new HashMap<>(invocations);
      counts.merge(event.f(), 1L, Long::sum);
      return new AfterMainSuccesses(schedule, counts, succeeded, firstSuccess);
    }
    if (event.type() != Op.Type.OK) {
      return this;
    }
    var functions = new HashSet<>(succeeded);
    functions.add(event.f());
    long first = firstSuccess < 0 ? event.time() : firstSuccess;
    return new AfterMainSuccesses(schedule, invocations, functions, first);
  }
}

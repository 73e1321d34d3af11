package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/**
 * A generator that injects faults in rounds, and waits for the system to recover between rounds.
 * The system has recovered when each common type of client operation, such as read and write, has
 * succeeded again. If recovery takes longer than planned, the next round is postponed by a further
 * half of that delay, at most 5 s. During this fault-free time, the system acknowledges new data
 * that the next round can cause it to lose.
 *
 * @param rounds the rounds by their number, from 0
 * @param successes how often each function has succeeded so far
 */
public record Rounds(
    LongFunction<Round> rounds, long number, Stage stage, Map<String, Long> successes)
    implements Generator {
  /** A system that does not recover by itself may need a further fault, such as a restart. */
  private static final long LONGEST_WAIT = Duration.ofSeconds(20).toNanos();

  private static final long LONGEST_PAUSE = Duration.ofSeconds(5).toNanos();

  /** A main function has at least this share of the successes; a rarer one would delay rounds. */
  private static final double MAIN_SHARE = 0.1;

  /** The faults of one round, and its planned length. */
  public record Round(Generator faults, Duration length) {}

  /** The state of a round. Times are nanoseconds since the trial began. */
  sealed interface Stage {
    /** Its faults begin at this time. */
    record Due(long time) implements Stage {}

    /** Its faults are being injected and healed. */
    record Active(Generator faults, long plannedEnd) implements Stage {}

    /** Its faults are healed, and these functions have not succeeded since. */
    record Recovering(Set<String> awaited, long plannedEnd, long timeout) implements Stage {}
  }

  /** Returns rounds that begin at once. */
  public static Generator of(LongFunction<Round> rounds) {
    return new Rounds(rounds, 0, new Stage.Due(0), Map.of());
  }

  @Override
  public Next next(Context context) {
    long now = context.time();
    if (stage instanceof Stage.Active active) {
      Next next = active.faults().next(context);
      return next instanceof Exhausted
          ? in(new Stage.Recovering(mainFunctions(), active.plannedEnd(), now + LONGEST_WAIT))
              .next(context)
          : next.withRest(rest -> in(new Stage.Active(rest, active.plannedEnd())));
    }
    if (stage instanceof Stage.Recovering recovering) {
      return recovering.awaited().isEmpty() || now >= recovering.timeout()
          ? following(recovering.plannedEnd(), now).next(context)
          : new Pending(recovering.timeout(), this);
    }
    long due = ((Stage.Due) stage).time();
    if (now < due) {
      return new Pending(due, this);
    }
    Round round = rounds.apply(number);
    return in(new Stage.Active(round.faults(), now + round.length().toNanos())).next(context);
  }

  private Rounds following(long plannedEnd, long now) {
    long due =
        now <= plannedEnd ? plannedEnd : now + Math.min(LONGEST_PAUSE, (now - plannedEnd) / 2);
    return new Rounds(rounds, number + 1, new Stage.Due(due), successes);
  }

  private Set<String> mainFunctions() {
    long all = successes.values().stream().mapToLong(Long::longValue).sum();
    return successes.entrySet().stream()
        .filter(one -> one.getValue() >= MAIN_SHARE * all)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  @Override
  public Generator update(Context context, Op event) {
    if (event.type() == Op.Type.OK) {
      return succeeded(event.f());
    }
    return event.isNemesis() && stage instanceof Stage.Active active
        ? in(new Stage.Active(active.faults().update(context, event), active.plannedEnd()))
        : this;
  }

  private Rounds succeeded(String f) {
    var counts = new HashMap<>(successes);
    counts.merge(f, 1L, Long::sum);
    if (!(stage instanceof Stage.Recovering recovering)) {
      return new Rounds(rounds, number, stage, counts);
    }
    var awaited = new HashSet<>(recovering.awaited());
    awaited.remove(f);
    var rest = new Stage.Recovering(awaited, recovering.plannedEnd(), recovering.timeout());
    return new Rounds(rounds, number, rest, counts);
  }

  private Rounds in(Stage next) {
    return new Rounds(rounds, number, next, successes);
  }
}

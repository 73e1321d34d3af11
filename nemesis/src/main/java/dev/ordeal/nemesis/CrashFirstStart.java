package dev.ordeal.nemesis;

import dev.ordeal.checkers.internal.events.FirstStartReport;
import dev.ordeal.nemesis.internal.literals.Quotes;
import dev.ordeal.nemesis.internal.literals.TimeText;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A plan that crashes JVM nodes during their first start on empty data, when migrations run. Each
 * crash follows a durable change, such as a commit or a write to a file. The nodes must then start,
 * and pass the trial. {@link Plan#crashFirstStart()} creates it.
 *
 * <p>The crashes precede the load, wherever this plan stands among others.
 *
 * <p>The cluster first starts without crashes, and a node that cannot start then is a setup
 * failure. The durable changes are those before a node is ready: JDBC commits of updates,
 * statements that commit by themselves, and changes to files other than temporary ones. Changes
 * through other clients are not seen. A change that repeats in a loop counts three times. The
 * cluster then starts again on empty data. A node is killed right after a change, and restarted on
 * the data that it left, until it reaches the next chosen change. If the budget does not suffice
 * for all changes, the crashes are evenly spaced.
 *
 * <p>A node that is not ready within three times its normal start plus the trial's recovery time is
 * a {@code failed-restart}. The first part grows if the machine has become busier since. The run
 * then ends without load. The default plan instead gives each crash a fresh stack, so that this
 * failure hides no other.
 *
 * <p>A start with fewer than two durable changes is not crashed, unless {@link #after} names its
 * change. A run of this plan without any crash is inconclusive, with {@code sweep-incomplete}.
 *
 * @param nodes all nodes that are JVMs, or named nodes, services or roles
 * @param budget the time that the repeated starts may take, in addition to the trial's time
 * @param changes the only changes after which to crash, counted from 1; empty for as many as the
 *     budget allows
 */
public record CrashFirstStart(Targets nodes, Duration budget, List<Integer> changes)
    implements Plan {
  static final Duration DEFAULT_BUDGET = Duration.ofMinutes(1);

  /**
   * Creates the plan.
   *
   * @throws IllegalArgumentException if the nodes are chosen at random, or the budget or a change
   *     is not positive
   */
  public CrashFirstStart {
    if (!nodes.equals(Targets.all()) && !(nodes instanceof Targets.Named)) {
      throw new IllegalArgumentException(
          FirstStartReport.FAULT
              + " needs all nodes or named nodes, but was given "
              + nodes.word());
    } else if (budget.isNegative() || budget.isZero()) {
      throw new IllegalArgumentException("budget must be positive, but was " + budget);
    } else if (changes.stream().anyMatch(change -> change < 1)) {
      throw new IllegalArgumentException("changes are counted from 1, but were " + changes);
    }
    changes = changes.stream().sorted().distinct().toList();
  }

  /** Returns a copy that crashes only these nodes, services or roles. */
  public CrashFirstStart of(String... names) {
    return new CrashFirstStart(Targets.named(names), budget, changes);
  }

  /** Returns a copy with this budget. The default is 1 min. One crash is made in any case. */
  public CrashFirstStart within(Duration time) {
    return new CrashFirstStart(nodes, time, changes);
  }

  /** Returns a copy that crashes after exactly these durable changes, counted from 1. */
  public CrashFirstStart after(int... positions) {
    return new CrashFirstStart(nodes, budget, IntStream.of(positions).boxed().toList());
  }

  @Override
  public String text() {
    String list = changes.stream().map(String::valueOf).collect(Collectors.joining(","));
    return FirstStartReport.FAULT
        + " "
        + Quotes.value(nodes.word())
        + (budget.equals(DEFAULT_BUDGET) ? "" : " within " + TimeText.of(budget))
        + (changes.isEmpty() ? "" : " after change " + Quotes.value(list));
  }
}

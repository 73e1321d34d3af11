package dev.ordeal.nemesis.internal.experiments.sessions;

import dev.ordeal.nemesis.internal.experiments.planner.Experiment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.BinaryOperator;

/**
 * Predicts the cost of a list from its baseline, if no experiment fails. The result is a range,
 * because only the run shows which experiments can share a restart.
 *
 * @param start how long the stack took to start
 * @param check how long the last check of the baseline took
 * @param trailing how long the load continues after the last experiment
 * @param sharesChecks whether the experiments of one form have one check if they can
 */
record Estimate(
    Duration start, Duration check, Duration trailing, int copies, boolean sharesChecks) {
  /** The time for which an experiment waits for its requests and operations, roughly. */
  private static final Duration EVENTS = Duration.ofSeconds(1);

  /** Returns a text such as {@code 31 experiments, 4 to 6 restarts, about 4 to 5 min left}. */
  String text(List<Experiment> due) {
    var fewest = withSharedFaults(due);
    long least = seconds(fewest);
    long longest = seconds(due);
    String time =
        longest < 100
            ? range(roundedUp(least, 10) * 10, roundedUp(longest, 10) * 10) + " s"
            : range(roundedUp(least, 60), roundedUp(longest, 60)) + " min";
    return "%s, %s, about %s left"
        .formatted(
            counted(due.size(), due.size(), "experiment"),
            counted(restarts(fewest), restarts(due), "restart"),
            time);
  }

  /** Returns one experiment for each injection, if all share their faults that can. */
  private static List<Experiment> withSharedFaults(List<Experiment> due) {
    var faults = new HashSet<Experiment.Sharing>();
    return due.stream()
        .filter(one ->
            one.has(Experiment.Trait.NEEDS_OWN_STACK)
                || one.sharing()
                    .filter(Experiment.Sharing::isOfFault)
                    .map(faults::add)
                    .orElse(true))
        .toList();
  }

  private static long restarts(List<Experiment> rounds) {
    return rounds.stream().filter(Experiment::restartsApplication).count();
  }

  /** Copies overlap their waits, but compete for the processors when they start. */
  private long seconds(List<Experiment> rounds) {
    var checks = new HashSet<Experiment.Sharing>();
    var lengths = new ArrayList<Duration>();
    for (Experiment one : rounds) {
      boolean follows =
          sharesChecks
              && one.sharing().filter(what -> !what.isOfFault() && !checks.add(what)).isPresent();
      lengths.add(one.length().plus(EVENTS).plus(follows ? Duration.ZERO : check));
    }
    long freshStacks =
        rounds.stream().filter(one -> one.has(Experiment.Trait.PREFERS_OWN_STACK)).count();
    Duration share = lengths.stream().reduce(Duration.ZERO, Duration::plus).dividedBy(copies);
    return lengths.stream()
        .reduce(share, BinaryOperator.maxBy(Duration::compareTo))
        .plus(start.multipliedBy(restarts(rounds) + freshStacks + copies - 1))
        .plus(trailing)
        .toSeconds();
  }

  private static long roundedUp(long seconds, int unit) {
    return Math.max(1, (seconds + unit - 1) / unit);
  }

  private static String counted(long least, long most, String noun) {
    return range(least, most) + " " + noun + (most == 1 ? "" : "s");
  }

  private static String range(long least, long most) {
    return least == most ? Long.toString(most) : least + " to " + most;
  }
}

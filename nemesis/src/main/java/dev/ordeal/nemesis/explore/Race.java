package dev.ordeal.nemesis.explore;

import dev.ordeal.harness.cluster.internal.capabilities.Messages;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.Timeline.Step;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates faults that make two nodes compete at the same moment. Randomised timeouts make that
 * rare otherwise. In each <em>round</em>, two rivals are paused while the other nodes are down. All
 * return at once, so that only the timers and requests of the rivals are due. Often the rivals
 * cannot reach each other, and both need one arbiter for a majority. All times are in seconds.
 */
final class Race {
  private static final double RESTART = 0.001;

  /** The number of message delays that a contest, such as an election, is assumed to take. */
  private static final int HOPS = 7;

  private final Profile profile;
  private final Draws draws;
  private final FaultClass crash;
  private final boolean restartsRivals;
  private final boolean separatesRivals;
  private final double messageDelay;
  private final int arbiterCrashes;
  private final double stoppedShare;
  private final double roundsPerRun;

  /** Creates the generator; see {@link Faults} for the two sources of choices. */
  Race(Profile profile, Draws style, Draws draws) {
    this.profile = profile;
    this.draws = draws;
    crash = style.one(profile.crashesOfAnyNode());
    restartsRivals = style.chance(0.7);
    separatesRivals = profile.affectsAll(FaultClass.PARTITION) && style.chance(0.8);
    messageDelay = style.magnitude(0.003, 0.06);
    arbiterCrashes = style.below(4);
    stoppedShare = style.between(0.3, 0.6);
    roundsPerRun = style.magnitude(1.5, 12);
  }

  /** Returns the share of the runs that should be races. */
  static double share(Profile profile) {
    boolean isPossible =
        profile.layout().isSimulated()
            && !profile.isSparse()
            && profile.layout().nodes().size() >= 3
            && profile.affectsAll(FaultClass.PAUSE)
            && !profile.crashesOfAnyNode().isEmpty();
    return isPossible ? 0.15 : 0;
  }

  /** Returns the steps for a run of this number of seconds. */
  List<Step> during(double time) {
    double period = time / roundsPerRun;
    var steps = new ArrayList<Step>();
    for (double at = period * draws.between(0, 0.3); at < time - period / 2; at += period) {
      var order = draws.shuffled(profile.layout().nodes());
      double start = at + period * stoppedShare;
      steps.addAll(lineUp(order, at, start));
      steps.addAll(contest(order, start, (at + period - start) * draws.between(0.6, 1)));
    }
    return steps;
  }

  /** Stops all nodes until the start. The first and the last node of the order are the rivals. */
  private List<Step> lineUp(List<String> order, double at, double start) {
    var rivals = List.of(order.get(0), order.get(order.size() - 1));
    var steps = new ArrayList<Step>();
    steps.add(Steps.timed(at, crash(order.subList(1, order.size() - 1)), start - at - 2 * RESTART));
    if (restartsRivals) {
      steps.add(Steps.timed(at, crash(rivals), RESTART));
    }
    steps.add(
        Steps.timed(at + 3 * RESTART, Fault.pause(targets(rivals)), start - at - 3 * RESTART));
    return steps;
  }

  /** Disturbs the contest. The node in the middle of the order is the arbiter. */
  private List<Step> contest(List<String> order, double start, double lasting) {
    int middle = order.size() / 2;
    var steps = new ArrayList<Step>();
    if (separatesRivals) {
      String sides =
          Faults.allNodes(order.subList(0, middle), order.subList(middle + 1, order.size()));
      steps.add(Steps.timed(start - RESTART, Fault.partition(Shape.of(sides)), lasting));
    }
    double contest = HOPS * messageDelay;
    Shape links = Shape.of(Faults.allNodes(order, order));
    var delay = Draws.millis(messageDelay);
    if (profile.affectsAll(FaultClass.REORDERING)) {
      steps.add(
          Steps.timed(start - RESTART, Fault.delayMessages(links, Messages.ANY, delay), contest));
    } else if (profile.affectsAll(FaultClass.LATENCY)) {
      steps.add(Steps.timed(start - RESTART, Fault.slow(links, delay, delay), contest));
    }
    for (int count = 0; count < arbiterCrashes; count++) {
      double at = start + draws.between(messageDelay, contest);
      steps.add(Steps.timed(at, crash(List.of(order.get(middle))), RESTART));
    }
    return steps;
  }

  private Fault crash(List<String> nodes) {
    return Faults.crash(crash, targets(nodes));
  }

  private static Targets targets(List<String> nodes) {
    return Targets.named(nodes.toArray(String[]::new));
  }
}

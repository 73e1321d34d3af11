package dev.ordeal.nemesis.explore;

import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.Timeline.Step;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates outages that move from node to node, so that the cluster depends on nodes that have
 * only just caught up. Each <em>round</em> cuts off the leader or a minority. Members may leave or
 * join meanwhile, which the absent nodes miss, and messages may arrive rounds after they were sent.
 * All times are in seconds.
 */
final class Rotation {

  /** Limits the steps of a round in a system with many types of message. */
  private static final int MOST_TYPES = 8;

  /** The time by which a membership change follows the start of a round. */
  private static final double LAG = 0.002;

  private final Profile profile;
  private final Draws style;
  private final Draws draws;
  private final List<String> nodes;
  private final int minority;

  /** Creates the generator; see {@link Faults} for the two sources of choices. */
  Rotation(Profile profile, Draws style, Draws draws) {
    this.profile = profile;
    this.style = style;
    this.draws = draws;
    this.nodes = profile.layout().nodes();
    this.minority = (nodes.size() - 1) / 2;
  }

  /** Returns the steps for a run of this number of seconds. */
  List<Step> during(double time) {
    double period = time / style.magnitude(5, 12);
    // Each round lasts from one of these times to the next.
    var bounds = new ArrayList<Double>();
    for (double at = period * draws.between(0.3, 1);
        at < time;
        at += period * draws.between(0.5, 1.5)) {
      bounds.add(at);
    }
    bounds.add(time);
    var outages = outages(bounds);
    var steps = new ArrayList<>(outages);
    if (profile.affectsAll(FaultClass.MEMBERSHIP) && style.chance(0.65)) {
      steps.addAll(memberChanges(bounds));
    }
    if (profile.affectsAll(FaultClass.REORDERING) && style.chance(0.65)) {
      steps.addAll(lateMessages(bounds, period / 10));
    }
    if (profile.affectsAll(FaultClass.PAUSE) && style.chance(0.3)) {
      steps.addAll(pausesOfLeader(outages));
    }
    return steps;
  }

  private List<Step> outages(List<Double> bounds) {
    double ofLeader = profile.hasElections() ? style.one(List.of(0.0, 0.3, 0.7)) : 0;
    double endsEarly = style.one(List.of(0.0, 0.5, 1.0));
    var steps = new ArrayList<Step>();
    List<String> last = List.of();
    for (int round = 0; round + 1 < bounds.size(); round++) {
      var side = new ArrayList<>(draws.some(nodes, minority));
      while (side.equals(last)) {
        side = new ArrayList<>(draws.some(nodes, minority));
      }
      if (draws.chance(ofLeader)) {
        side.set(draws.below(minority), Targets.leader().word());
      }
      last = side;
      double length = bounds.get(round + 1) - bounds.get(round);
      steps.add(
          Steps.timed(
              bounds.get(round),
              Fault.partition(Shape.of(String.join("+", side) + "|rest")),
              draws.chance(endsEarly) ? length * draws.between(0.5, 1) : length));
    }
    return steps;
  }

  /** Pauses each leader that is cut off, so that it resumes before it can learn of a successor. */
  private List<Step> pausesOfLeader(List<Step> outages) {
    var steps = new ArrayList<Step>();
    for (Step outage : outages) {
      if (outage.fault().words().contains(Targets.leader().word())) {
        double lasting = Draws.seconds(outage.lasting()) * style.between(0.6, 1);
        steps.add(Step.of(outage.at(), Fault.pause(Targets.leader()), Draws.millis(lasting)));
      }
    }
    return steps;
  }

  /** Lets at most a minority leave during one round, and join again during a later one. */
  private List<Step> memberChanges(List<Double> bounds) {
    var steps = new ArrayList<Step>();
    int round = draws.below(2);
    while (round + 1 < bounds.size()) {
      int end = later(round, bounds);
      var leaving = draws.some(nodes, draws.chance(0.8) ? minority : 1);
      Fault leave = Fault.leave(Targets.named(leaving.toArray(String[]::new)));
      steps.add(Steps.timed(bounds.get(round) + LAG, leave, bounds.get(end) - bounds.get(round)));
      round = later(end, bounds);
    }
    return steps;
  }

  /** Holds the first messages of each type in each round, until just before a later round. */
  private List<Step> lateMessages(List<Double> bounds, double margin) {
    var steps = new ArrayList<Step>();
    for (int round = 0; round + 1 < bounds.size(); round++) {
      for (String type : draws.some(profile.messageTypes(), MOST_TYPES)) {
        double from = bounds.get(round) - draws.between(0, margin);
        int end = draws.chance(0.4) ? round + 1 : later(round, bounds);
        double to = bounds.get(end) - draws.between(0, margin);
        steps.add(
            Steps.timed(from, Fault.holdMessages(Shape.EVERYBODY, type, minority), to - from));
      }
    }
    return steps;
  }

  /** Returns one of the next four rounds, or the end of the run. */
  private int later(int round, List<Double> bounds) {
    return Math.min(round + 1 + draws.below(4), bounds.size() - 1);
  }
}

package dev.ordeal.nemesis.explore;

import dev.ordeal.harness.cluster.internal.capabilities.Messages;
import dev.ordeal.harness.cluster.internal.capabilities.Points;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.Timeline.Step;
import dev.ordeal.nemesis.Trigger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Generates restarts that are shorter than a request, on a network that keeps requests in flight. A
 * request thus meets two incarnations of a node, and the second lacks what the first kept only in
 * memory. All times are in seconds.
 */
final class Restarts {
  private final Profile profile;
  private final Draws style;
  private final Draws draws;
  private final List<String> nodes;
  private final FaultClass crash;

  /** Creates the generator; see {@link Faults} for the two sources of choices. */
  Restarts(Profile profile, Draws style, Draws draws) {
    this.profile = profile;
    this.style = style;
    this.draws = draws;
    this.nodes = profile.layout().nodes();
    // A power loss also erases everything that a kill does.
    this.crash =
        profile.affectsAll(FaultClass.POWER_LOSS) ? FaultClass.POWER_LOSS : FaultClass.CRASH;
  }

  /** Returns the steps for a run of this number of seconds. */
  List<Step> during(double time) {
    double gap = time / style.magnitude(15, 80);
    return style.chance(0.3) ? ofBridge(time, gap) : ofAnyNode(time, gap);
  }

  /** Restarts single nodes or all, while messages are lost, delayed, or both. */
  private List<Step> ofAnyNode(double time, double gap) {
    var faults = new ArrayList<Fault>();
    if (profile.affectsAll(FaultClass.MESSAGE_LOSS)) {
      double share = Draws.rounded(style.between(0.1, 0.5));
      faults.add(Fault.dropMessages(Shape.EVERYBODY, Messages.ANY, share));
    }
    if (profile.affectsAll(FaultClass.REORDERING)) {
      Duration mean = Draws.millis(gap * style.magnitude(0.1, 0.5));
      faults.add(Fault.delayMessages(Shape.EVERYBODY, Messages.ANY, mean));
    }
    var steps = new ArrayList<Step>();
    for (Fault fault : style.some(faults, style.chance(0.3) ? 2 : 1)) {
      steps.add(Steps.timed(0, fault, time));
    }
    int count = style.chance(0.6) ? nodes.size() : 1;
    for (double at = gap; at < time; at += draws.exponential(gap)) {
      steps.add(restart(at, Optional.empty(), draws.some(nodes, count)));
    }
    return steps;
  }

  /**
   * Restarts the only node that two sides share, right after it writes or sends. It then briefly
   * misses one of its peers, so that the other side reaches it first.
   */
  private List<Step> ofBridge(double time, double gap) {
    var peers = new ArrayList<>(style.shuffled(nodes));
    var bridge = List.of(peers.remove(0));
    int middle = peers.size() / 2;
    String sides = Faults.allNodes(peers.subList(0, middle), peers.subList(middle, peers.size()));
    var steps = new ArrayList<>(List.of(Steps.timed(gap, Fault.partition(Shape.of(sides)), time)));
    var when = point().map(point -> profile.watching(bridge, point));
    for (double at = gap; at < time; at += gap) {
      steps.add(restart(at, when, bridge));
      Fault cut = Fault.partition(Shape.pair(bridge.get(0), draws.one(peers)));
      steps.add(step(at, when, cut, gap * draws.between(0, 0.5)));
    }
    return steps;
  }

  private Optional<Trigger> point() {
    String prefix = style.chance(0.5) ? Points.WRITE : Points.SEND;
    var points =
        profile.events().stream()
            .filter(event -> event instanceof Trigger.OnPoint at && at.point().startsWith(prefix))
            .toList();
    return points.isEmpty() ? Optional.empty() : Optional.of(style.one(points));
  }

  private Step restart(double at, Optional<Trigger> when, List<String> names) {
    Fault fault = Faults.crash(crash, Targets.named(names.toArray(String[]::new)));
    return step(at, when, fault, draws.magnitude(0.001, 0.005));
  }

  private static Step step(double at, Optional<Trigger> when, Fault fault, double lasting) {
    return new Step(
        Draws.millis(at),
        when,
        Duration.ZERO,
        fault,
        Draws.millis(lasting),
        Optional.empty(),
        false);
  }
}

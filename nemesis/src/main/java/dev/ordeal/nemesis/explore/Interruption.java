package dev.ordeal.nemesis.explore;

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
 * Generates partitions that change in the middle of a failover. Each <em>round</em> cuts off the
 * leader until a node reaches a rare point, such as a vote or its election. That node then gets a
 * side of its own, with at most half of the members. With each of the two partitions, a member may
 * leave. Unlike in a {@link Chase}, the cluster is healed between rounds. All times are in seconds.
 */
final class Interruption {
  private final Draws draws;
  private final List<String> members;
  private final Optional<String> absent;
  private final boolean removesMembers;
  private final Optional<Trigger> event;
  private final double atOnce;
  private final double roundsPerRun;

  /** Creates the generator; see {@link Faults} for the two sources of choices. */
  Interruption(Profile profile, Draws style, Draws draws) {
    this.draws = draws;
    var nodes = profile.layout().nodes();
    boolean hasMembers = profile.affectsAll(FaultClass.MEMBERSHIP);
    // Only an even number of members splits into two sides that each lack one vote.
    boolean isMadeEven = hasMembers && nodes.size() > 3 && nodes.size() % 2 == 1;
    members = style.some(nodes, nodes.size() - (isMadeEven && style.chance(0.8) ? 1 : 0));
    absent = nodes.stream().filter(node -> !members.contains(node)).findAny();
    removesMembers = hasMembers && style.chance(0.75);
    var points = profile.rareEvents().stream().filter(Trigger.OnPoint.class::isInstance).toList();
    event = Optional.of(points.isEmpty() || style.chance(0.6) ? Profile.LEAD : style.one(points));
    atOnce = style.one(List.of(0.0, 0.5, 1.0));
    roundsPerRun = style.magnitude(3, 8);
  }

  /** Returns the steps for a run of this number of seconds. */
  List<Step> during(double time) {
    var steps = new ArrayList<Step>();
    absent.ifPresent(node -> steps.add(Steps.timed(0, leave(node), 2 * time)));
    double period = time / roundsPerRun;
    for (double at = period * draws.between(0.2, 0.5); at < time - period / 2; at += period) {
      steps.addAll(round(Draws.millis(at), period));
    }
    return steps;
  }

  private List<Step> round(Duration at, double period) {
    var order = draws.shuffled(members);
    var side = new ArrayList<>(List.of(Targets.it().word()));
    side.addAll(order.subList(0, members.size() / 2 - 1));
    // A leader that only cannot send still accepts requests, which it then cannot replicate.
    var first = new ArrayList<>(List.of(partition(draws.one(List.of("leader->", "leader|")))));
    var second = new ArrayList<>(List.of(partition(String.join("+", side) + "|")));
    if (removesMembers) {
      // Each side removes a node that is likely to be on the other side.
      first.add(leave(order.get(0)));
      second.add(leave(order.get(order.size() - 1)));
    }
    Duration delay =
        draws.chance(atOnce) ? Duration.ZERO : Draws.millis(draws.magnitude(0.001, period / 10));
    Duration lasting = Draws.millis(period * draws.between(0.5, 0.8));
    var steps = new ArrayList<Step>();
    for (Fault fault : second) {
      steps.add(new Step(at, event, delay, fault, lasting, Optional.empty(), false));
    }
    for (Fault fault : first) {
      steps.add(new Step(at, Optional.empty(), Duration.ZERO, fault, lasting, event, false));
    }
    return steps;
  }

  private static Fault partition(String sideAndDirection) {
    return Fault.partition(Shape.of(sideAndDirection + "rest"));
  }

  private static Fault leave(String node) {
    return Fault.leave(Targets.named(node));
  }
}

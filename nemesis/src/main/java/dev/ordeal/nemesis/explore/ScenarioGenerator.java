package dev.ordeal.nemesis.explore;

import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.internal.capabilities.Messages;
import dev.ordeal.harness.generator.Load;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.Timeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates a random scenario: its duration, its load, its background conditions and its faults.
 */
final class ScenarioGenerator {

  /** The load of the cheapest simulated runs: in all, and per second. */
  private static final double FEWEST_OPERATIONS = 100;

  private static final double LOW_RATE = 10;

  private static final double MOST_PACE = 4;

  private final Profile profile;
  private final Draws draws;
  private final boolean isSimulated;

  ScenarioGenerator(Profile profile, Draws draws) {
    this.profile = profile;
    this.draws = draws;
    this.isSimulated = profile.layout().isSimulated();
  }

  /** Returns a variation of the user's own settings, with faults. */
  Scenario swarm(Scenario own) {
    var style = new Draws(profile.loadSeed());
    var pattern = RecoveryPattern.choose(profile, new Draws(profile.loadSeed() + 2));
    if (pattern.isPresent()) {
      return ofRecovery(own, pattern.get(), style);
    }
    double time = Draws.seconds(own.time()) * relativeTime(style);
    Scenario loaded =
        isSimulated && style.chance(0.4) ? minimal(own, style) : loaded(own, time, style);
    var steps = new ArrayList<>(background(time, new Draws(profile.backgroundSeed())));
    steps.addAll(new FaultStreams(profile, draws).during(time));
    return scenario(loaded, time, steps);
  }

  /** Returns a run with so many clients that some are free while others wait for a cut-off node. */
  private Scenario ofRecovery(Scenario own, RecoveryPattern pattern, Draws style) {
    double time = Draws.seconds(own.time()) * pattern.relativeTime(style);
    double pace = Math.min(MOST_PACE, pattern.operations(style) / time / profile.rate());
    int clients = (int) Math.round(own.clients() * style.magnitude(1, 2));
    Scenario loaded = with(own, clients, pace, style.one(List.of(1, 2, 4, 8)));
    var steps = new ArrayList<Timeline.Step>();
    if (style.chance(0.3)) {
      steps.addAll(background(time, new Draws(profile.backgroundSeed())));
    }
    steps.addAll(pattern.during(time, profile, draws));
    return scenario(loaded, time, steps);
  }

  private Scenario scenario(Scenario loaded, double time, List<Timeline.Step> steps) {
    return new Scenario(
        draws.seed(),
        loaded.clients(),
        loaded.load(),
        Draws.millis(time),
        loaded.options(),
        new Timeline(steps));
  }

  /**
   * Returns the user's settings with one slow client per node, and few keys. Most bugs need only a
   * few operations, and others would often repair or hide the damage.
   */
  private Scenario minimal(Scenario own, Draws style) {
    double pace = Math.min(1, style.magnitude(LOW_RATE / 3, 3 * LOW_RATE) / profile.rate());
    return with(own, fewestClients(own), pace, style.one(List.of(2, 8, 100)));
  }

  private Scenario loaded(Scenario own, double time, Draws style) {
    double usual = Draws.seconds(own.time());
    // Long runs are slow runs, so that no run costs much more than the user's own.
    double rate = profile.rate();
    double least = Math.min(0.1, FEWEST_OPERATIONS / (rate * usual));
    double work =
        isSimulated
            ? style.size(least, style.chance(0.25) ? 1 : 10 * least)
            : style.magnitude(0.2, 1);
    double pace = Math.max(Math.min(1, LOW_RATE / rate), Math.min(MOST_PACE, work * usual / time));
    double clients = style.magnitude(fewestClients(own), own.clients() * (isSimulated ? 4 : 2));
    return with(own, (int) Math.round(clients), pace, style.one(List.of(1, 1, 2, 8, 100)));
  }

  private int fewestClients(Scenario own) {
    return Math.min(profile.layout().size(), own.clients());
  }

  private static Scenario with(Scenario own, int clients, double pace, int contention) {
    return own.withClients(clients)
        .withLoad(
            new Load(
                Math.max(0.001, Math.min(1_000, Draws.rounded(pace * own.load().pace()))),
                Math.max(own.load().contention(), contention)));
  }

  private double relativeTime(Draws style) {
    if (!isSimulated) {
      return style.magnitude(0.5, 1);
    }
    return profile.isSparse() ? style.size(1, 5) : style.size(0.2, 4);
  }

  /** Returns the user's own settings with all faults at one rate, to compare the search with. */
  Scenario plain(Scenario own) {
    double time = Draws.seconds(own.time());
    var steps = new ArrayList<Timeline.Step>();
    for (double at = draws.exponential(1); at < time; at += draws.exponential(1)) {
      FaultClass type = draws.one(profile.classes());
      var faults = new Faults(type, false, profile, draws, draws).stream(type);
      steps.add(
          Timeline.Step.of(Draws.millis(at), faults.get(), Draws.millis(draws.exponential(1))));
    }
    return own.withSeed(draws.seed()).withSteps(steps);
  }

  /**
   * Returns the conditions that last for the whole run. They are faults rather than settings of the
   * backend, so that they end before the final phase and can be shrunk away.
   */
  private List<Timeline.Step> background(double time, Draws style) {
    var faults = new ArrayList<Fault>();
    if (has(FaultClass.LATENCY, 0.6, style)) {
      Duration latency = Draws.millis(style.magnitude(0.001, 0.06));
      faults.add(
          Fault.slow(allNodes(FaultClass.LATENCY), latency, latency.multipliedBy(style.below(2))));
    }
    if (has(FaultClass.SLOW_DISK, 0.5, style)) {
      var victims = profile.victims(FaultClass.SLOW_DISK);
      var slow = style.chance(0.6) ? victims : style.some(victims, 1 + style.below(victims.size()));
      Duration sync = Draws.millis(style.magnitude(0.001, 0.15));
      faults.add(Fault.slowSync(Targets.of(String.join(",", slow)), sync));
    }
    if (isSimulated && has(FaultClass.MESSAGE_LOSS, 0.2, style)) {
      double share = Draws.rounded(style.magnitude(0.01, 0.4));
      faults.add(Fault.dropMessages(allNodes(FaultClass.MESSAGE_LOSS), Messages.ANY, share));
    }
    if (has(FaultClass.REORDERING, 0.3, style)) {
      Duration mean = Draws.millis(style.magnitude(0.001, 0.1));
      faults.add(Fault.delayMessages(allNodes(FaultClass.REORDERING), Messages.ANY, mean));
    }
    if (has(FaultClass.DUPLICATION, 0.4, style)) {
      var types = profile.messageTypes();
      String type = types.isEmpty() || style.chance(0.5) ? Messages.ANY : style.one(types);
      double share = Draws.rounded(style.magnitude(type.equals(Messages.ANY) ? 0.05 : 0.3, 1));
      faults.add(Fault.repeatMessages(allNodes(FaultClass.DUPLICATION), type, share));
    }
    if (profile.layout().nodes().size() > 3 && has(FaultClass.MEMBERSHIP, 0.3, style)) {
      // Majorities of an even number of members overlap in other ways than those of an odd one.
      faults.add(Fault.leave(Targets.named(style.one(profile.victims(FaultClass.MEMBERSHIP)))));
    }
    return faults.stream()
        .map(fault -> Timeline.Step.of(Duration.ZERO, fault, Draws.millis(time * 2)))
        .toList();
  }

  private boolean has(FaultClass type, double probability, Draws style) {
    return !profile.victims(type).isEmpty() && style.chance(probability);
  }

  private Shape allNodes(FaultClass type) {
    var nodes = profile.layout().nodes();
    if (nodes.size() == 1) {
      return Shape.pair(Network.CLIENTS, nodes.get(0));
    }
    boolean isWhole = !profile.layout().hasExempt() && profile.victims(type).equals(nodes);
    return isWhole ? Shape.EVERYBODY : Shape.of(Faults.allNodes(profile.victims(type), nodes));
  }
}

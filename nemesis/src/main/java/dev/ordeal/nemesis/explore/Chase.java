package dev.ordeal.nemesis.explore;

import dev.ordeal.harness.cluster.internal.capabilities.Messages;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.Timeline.Step;
import dev.ordeal.nemesis.Trigger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Generates faults that follow a role from node to node. Each <em>round</em> waits for a rare
 * event, such as an election, and then cuts off or stops the node at which it happened, which
 * causes the event at another node. A round ends when the next begins. A run thus consists of
 * failovers that interrupt each other. All times are in seconds.
 */
final class Chase {
  private static final int ROUNDS = 60;
  private static final int MOST_EXTRAS = 3;
  private static final Targets IT = Targets.of("it");

  private static final Set<FaultClass> STOPS =
      EnumSet.of(FaultClass.CRASH, FaultClass.POWER_LOSS, FaultClass.PAUSE);

  /** The classes that most often matter during a failover. */
  private static final List<FaultClass> USUAL_EXTRAS =
      List.of(FaultClass.PARTITION, FaultClass.POWER_LOSS, FaultClass.MEMBERSHIP);

  private final Profile profile;
  private final Draws style;
  private final Draws draws;
  private final List<String> nodes;
  private final Optional<Trigger> when;

  /**
   * A fault that accompanies some of the rounds.
   *
   * @param lasting its mean duration, or zero if it ends with the round
   * @param isEarly whether it follows the event at once, even if the round is delayed
   */
  private record Extra(
      Supplier<Fault> faults, double probability, double lasting, boolean isEarly) {}

  /** Creates the generator; see {@link Faults} for the two sources of choices. */
  Chase(Profile profile, Draws style, Draws draws) {
    this.profile = profile;
    this.style = style;
    this.draws = draws;
    this.nodes = profile.layout().nodes();
    Trigger event =
        profile.hasElections() && style.chance(0.8)
            ? Profile.LEAD
            : style.one(profile.rareEvents());
    this.when = Optional.of(profile.watching(nodes, event));
  }

  /** Returns the share of the runs that should be chases. */
  static double share(Profile profile) {
    if (!profile.layout().isSimulated() || profile.isSparse() || profile.events().isEmpty()) {
      return 0;
    }
    return profile.hasElections() ? 0.5 : 0.25;
  }

  /** Returns the steps for a run of this number of seconds. */
  List<Step> during(double time) {
    var ways = new ArrayList<Supplier<Fault>>();
    do {
      ways.add(way());
    } while (style.chance(0.5));
    var extras = new ArrayList<Extra>();
    while (extras.size() < MOST_EXTRAS && style.chance(0.55)) {
      extras.add(extra(time));
    }
    double atOnce = style.one(List.of(0.0, 0.3, 0.5, 0.7));
    double longest = style.magnitude(time / 300, time / 5);
    // The round must outlast a failover, however long that takes in this system.
    double timeout = style.magnitude(time / 6, time);
    // A frequent event must not use up all rounds at the start of the run.
    double gap = Math.max(0.001, time / ROUNDS / 4);
    var steps = new ArrayList<Step>();
    for (int round = 0; round < ROUNDS; round++) {
      double at = round * gap;
      double shortest = draws.chance(0.5) ? 0.001 : longest / 4;
      double delay = draws.chance(atOnce) ? 0 : draws.magnitude(shortest, longest);
      steps.add(step(at, delay, draws.one(ways).get(), timeout, true));
      for (Extra extra : extras) {
        if (draws.chance(extra.probability)) {
          boolean isReplaced = extra.lasting == 0;
          double lasting = isReplaced ? timeout : draws.exponential(extra.lasting);
          steps.add(step(at, extra.isEarly ? 0 : delay, extra.faults.get(), lasting, isReplaced));
        }
      }
    }
    return steps;
  }

  private Step step(double at, double delay, Fault fault, double lasting, boolean isReplaced) {
    return new Step(
        duration(at),
        when,
        duration(delay),
        fault,
        duration(lasting),
        Optional.empty(),
        isReplaced);
  }

  private static Duration duration(double seconds) {
    return seconds == 0 ? Duration.ZERO : Draws.millis(seconds);
  }

  /** Returns a way to take the role from the node that has it, as far as the model allows. */
  private Supplier<Fault> way() {
    double choice = style.between(0, 1);
    if (choice < 0.65 && profile.affectsAll(FaultClass.PARTITION) && nodes.size() > 1) {
      var links = linksToMajority();
      return () -> Fault.partition(links.get());
    } else if (choice < 0.73 && profile.affectsAll(FaultClass.REORDERING) && nodes.size() > 1) {
      var links = linksToMajority();
      return () -> Fault.holdMessages(links.get(), Messages.ANY);
    } else if (choice < 0.83 && profile.affectsAll(FaultClass.PAUSE)) {
      return () -> Fault.pause(IT);
    } else if (choice < 0.93 && profile.affectsAll(FaultClass.POWER_LOSS)) {
      return () -> Fault.powerLoss(IT);
    } else if (profile.affectsAll(FaultClass.CRASH)) {
      return () -> Fault.kill(IT);
    }
    return any(style.one(profile.classes()));
  }

  /** Returns the links between the node, alone or in the largest minority, and the other nodes. */
  private Supplier<Shape> linksToMajority() {
    int direction = style.below(8);
    int count = style.chance(0.5) ? 0 : Math.max(0, (nodes.size() - 1) / 2 - 1);
    return () -> {
      var companions = draws.some(nodes, count);
      String side =
          companions.stream()
              .map(node -> "+" + node)
              .collect(Collectors.joining("", IT.word(), ""));
      return Shape.of(Faults.directed(side, profile.others(companions), direction));
    };
  }

  private Extra extra(double time) {
    FaultClass usual = style.one(USUAL_EXTRAS);
    FaultClass type =
        style.chance(0.6) && profile.classes().contains(usual)
            ? usual
            : style.one(profile.classes());
    boolean isEarly = style.chance(0.3);
    if (STOPS.contains(type)) {
      // A second node that stays down would leave no majority.
      return new Extra(any(type), style.magnitude(0.2, 1), style.magnitude(0.001, 0.1), isEarly);
    }
    return style.chance(0.5)
        ? new Extra(any(type), style.magnitude(0.2, 1), 0, isEarly)
        : new Extra(
            any(type), style.magnitude(0.1, 0.5), style.magnitude(time / 20, time / 2), isEarly);
  }

  private Supplier<Fault> any(FaultClass type) {
    return new Faults(type, profile.affectsAll(type) && style.chance(0.3), profile, style, draws)
        .stream(type);
  }
}

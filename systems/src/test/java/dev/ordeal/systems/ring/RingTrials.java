package dev.ordeal.systems.ring;

import static dev.ordeal.nemesis.Fault.bumpClock;
import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Fault.leave;
import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Fault.pause;
import static dev.ordeal.nemesis.Fault.powerLoss;
import static dev.ordeal.nemesis.Fault.replace;
import static dev.ordeal.nemesis.Fault.skewClock;
import static dev.ordeal.nemesis.Fault.slow;
import static dev.ordeal.nemesis.Fault.slowSync;
import static dev.ordeal.nemesis.Fault.tornWrite;
import static dev.ordeal.nemesis.Targets.all;
import static dev.ordeal.nemesis.Targets.minority;
import static dev.ordeal.nemesis.Targets.named;
import static dev.ordeal.nemesis.Targets.one;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.workloads.Stores;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Defines the workloads and fault plans for the hash rings. The regular tests and the multi-seed
 * runs share them on every backend.
 */
public final class RingTrials {
  private static final Duration PERIOD = ofSeconds(6);

  private static final List<Shape> SHAPES =
      List.of(
          Shape.ISOLATE_ONE,
          Shape.RANDOM_HALVES,
          Shape.MINORITY_THIRD,
          Shape.MAJORITIES_RING,
          Shape.RING_CUTS,
          Shape.BRIDGE,
          Shape.ONE_WAY,
          Shape.ONE_PAIR,
          Shape.CLIENTS,
          Shape.EVERYBODY);

  /**
   * Options with rare gossip, so that a returning node learns of a new view from a rejected request
   * first.
   */
  public static final Map<String, String> SELDOM_GOSSIP = Map.of("gossip-ms", "2000");

  /** Enough clients that some make progress while others wait on slow links. */
  private static final int MANY = 40;

  private RingTrials() {}

  /** Adds support for membership changes to a backend. */
  public static Backend changing(Backend backend) {
    return backend.membership(RingMembership::new);
  }

  /**
   * Adds support for membership changes to a simulated backend, and keeps clients running during
   * each change. Do not use it with a fault that replaces nodes, which must wait before it erases a
   * node.
   */
  public static Backend changingMeanwhile(Backend simulated) {
    return simulated.membership(RingMembership::hasty);
  }

  private static Stores stores() {
    return Stores.of(RingClient.connector()).onRing();
  }

  /** For modulo placement with one copy of each key: replaces nodes. */
  public static Trial modulo(Trial trial) {
    return trial
        .workload(stores().linearizable())
        .faults(replace(one()).every(ofSeconds(3)).lasting(ofSeconds(1)))
        .time(ofSeconds(8))
        .recovery(ofSeconds(40));
  }

  /** For sloppy quorums: partitions the network, so that both sides read and write. */
  public static Trial sloppy(Trial trial) {
    return trial
        .workload(stores().linearizable())
        .faults(partition(Shape.RANDOM_HALVES).every(ofSeconds(4)).lasting(ofSeconds(2)))
        .time(ofSeconds(8))
        .recovery(ofSeconds(40));
  }

  /** For last write wins by wall-clock time: sets some clocks ahead. */
  public static Trial clocks(Trial trial) {
    return trial
        .workload(stores().durable())
        .faults(bumpClock(minority(), ofSeconds(5)).every(ofSeconds(4)).lasting(ofSeconds(2)))
        .time(ofSeconds(8))
        .recovery(ofSeconds(40));
  }

  /**
   * For overlapping quorums: slows half of the links, so that a write reaches some replicas long
   * before others.
   */
  public static Trial longWays(Trial trial) {
    return trial
        .workload(stores().writes(0.25).linearizable())
        .faults(
            slow(Shape.MAJORITIES_RING, ofMillis(200))
                .every(ofSeconds(4))
                .lasting(ofMillis(3500))
                .after(ofMillis(500)))
        .concurrency(MANY)
        .time(ofSeconds(16))
        .recovery(ofSeconds(40));
  }

  /**
   * For the correct ring: applies overlapping faults. In each period, links are slow, a partition
   * drops delayed messages, a member leaves just as another returns with stale state, one node is
   * paused, and two crash while the first member returns.
   */
  public static Trial atomic(Trial trial) {
    return atomic(trial, overlappingFaults());
  }

  /** Returns the plan of {@link #atomic(Trial)}. */
  static Plan overlappingFaults() {
    return Plan.together(
        in(slow(Shape.MAJORITIES_RING, ofMillis(200)), 200, 2_000),
        in(partition(Shape.RANDOM_HALVES), 1_500, 800),
        in(kill(one()), 2_000, 980),
        in(leave(one()), 3_000, 1_800),
        in(pause(one()), 4_000, 600),
        in(kill(minority()), 5_000, 700));
  }

  /** For the correct ring: applies {@code Plan.everything()}. */
  public static Trial everything(Trial trial) {
    return correct(trial, ofSeconds(30)).faults(Plan.everything());
  }

  /**
   * For the correct ring: changes the membership without some nodes' knowledge. First, a node
   * leaves and is isolated. It misses that two more nodes leave and that all others crash, and it
   * queries those two for their keys. Later, a node is removed by nodes that it is partitioned
   * from, and continues with another uninformed node. Finally, a node leaves just as n1 returns.
   * Use it only in simulation: on other backends the nemesis would wait for changes that cannot
   * complete yet.
   */
  public static Trial missedChanges(Trial trial) {
    return correct(trial, ofSeconds(13))
        .faults(
            Plan.together(
                once(leave(named("n3")), 300, 4_500),
                once(partition(Shape.apart("n3")), 900, 2_400),
                once(leave(named("n1", "n2")), 1_200, 3_300),
                once(partition(Shape.HALVES), 1_900, 1_000),
                once(kill(named("n1", "n2", "n4", "n5")), 2_200, 300),
                once(partition(Shape.HALVES), 5_500, 2_000),
                once(leave(named("n1")), 6_000, 2_300),
                once(kill(named("n1")), 8_700, 1_300),
                once(leave(named("n4")), 10_020, 1_800),
                once(kill(named("n1")), 10_700, 1_100)));
  }

  /**
   * For the correct ring: repeatedly cuts proposers off from their responses, so that a proposal
   * has long been overwritten when its outcome can be queried. Slow syncs keep many proposals
   * waiting.
   */
  public static Trial retries(Trial trial) {
    return trial
        .workload(stores().cas(0.2).hot(8).pace(1_000, 100).linearizable())
        .concurrency(2 * MANY)
        .time(ofSeconds(13))
        .recovery(ofSeconds(40))
        .faults(
            Plan.together(
                once(slowSync(all(), ofMillis(20)), 200, 12_500),
                partition(Shape.RANDOM_HALVES)
                    .every(ofMillis(600))
                    .lasting(ofMillis(300))
                    .after(ofMillis(500))));
  }

  /** Injects torn writes on some nodes and then power loss on all, while syncs are slow. */
  public static Trial onDisks(Trial trial) {
    return correct(trial, ofSeconds(13))
        .faults(
            Plan.together(
                in(slowSync(all(), ofMillis(5)), 500, 5_000),
                in(tornWrite(minority()), 2_000, 300),
                in(powerLoss(all()), 4_000, 300)));
  }

  /** Returns the single-fault plans that the correct ring must tolerate. */
  public static List<Plan> alone() {
    var plans = new ArrayList<Plan>();
    for (Shape shape : SHAPES) {
      plans.add(often(partition(shape)));
    }
    plans.add(often(slow(Shape.MAJORITIES_RING, ofMillis(150))));
    plans.add(often(kill(minority())));
    plans.add(often(kill(all())));
    plans.add(often(pause(minority())));
    plans.add(often(leave(one())));
    plans.add(often(powerLoss(all())));
    plans.add(often(bumpClock(minority(), ofSeconds(5))));
    plans.add(often(skewClock(all(), 1.5)));
    plans.add(often(replace(one())));
    return plans;
  }

  /** For the correct ring: applies the given plan. */
  public static Trial atomic(Trial trial, Plan plan) {
    return correct(trial, ofSeconds(13)).faults(plan);
  }

  private static Plan often(Fault fault) {
    return fault.every(ofSeconds(4)).lasting(ofSeconds(2)).after(ofSeconds(1));
  }

  private static Trial correct(Trial trial, Duration time) {
    return trial
        .workload(stores().cas(0.2).linearizable())
        .concurrency(MANY)
        .time(time)
        .recovery(ofSeconds(40));
  }

  /** Schedules a fault once, with the offset and duration in milliseconds. */
  private static Plan once(Fault fault, long from, long lasting) {
    return fault.once(ofMillis(lasting)).after(ofMillis(from));
  }

  /** Schedules a fault every 6 s, with the offset and duration in milliseconds. */
  private static Plan in(Fault fault, long from, long lasting) {
    return fault.every(PERIOD).lasting(ofMillis(lasting)).after(ofMillis(from));
  }
}

package dev.ordeal.systems.commit;

import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Fault.pause;
import static dev.ordeal.nemesis.Fault.powerLoss;
import static dev.ordeal.nemesis.Fault.skewClock;
import static dev.ordeal.nemesis.Fault.slow;
import static dev.ordeal.nemesis.Fault.slowSync;
import static dev.ordeal.nemesis.Fault.strobeClock;
import static dev.ordeal.nemesis.Targets.all;
import static dev.ordeal.nemesis.Targets.minority;
import static dev.ordeal.nemesis.Targets.named;
import static dev.ordeal.nemesis.Targets.one;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.nemesis.Trigger;
import dev.ordeal.workloads.Appends;
import dev.ordeal.workloads.Bank;
import dev.ordeal.workloads.Registers;
import dev.ordeal.workloads.TransactionClient;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Defines the workloads and fault plans for the two-phase commit variants. The regular tests and
 * the multi-seed runs share them on every backend.
 */
public final class CommitTrials {
  /** The correct variants. */
  static final List<String> CORRECT = List.of("2pc-durable", "2pc-replicated");

  /**
   * The timeout is longer than any pause, so that a paused node can still respond after it resumes.
   */
  private static final Client.Connector CLIENT = TransactionClient.connector(ofSeconds(3));

  private static final String COORDINATOR = "n1";

  /** The number of successful transactions that shows that the coordinator has recovered. */
  private static final int BUSY = 60;

  private CommitTrials() {}

  /** Returns the workloads by name. */
  static Map<String, Function<Client.Connector, Workload>> workloads() {
    var workloads = new LinkedHashMap<String, Function<Client.Connector, Workload>>();
    workloads.put("bank", Bank::transfers);
    workloads.put("registers", Registers::atomic);
    workloads.put("appends", Appends::lists);
    return workloads;
  }

  /**
   * For the variant without a log: kills the coordinator while slow links keep many transactions
   * between the two phases.
   */
  public static Trial forgetful(Trial trial) {
    return trial
        .workload(Appends.lists(CLIENT))
        .faults(
            Plan.together(
                slow(Shape.EVERYBODY, ofMillis(8)).once(ofSeconds(8)),
                Plan.whenever(
                    Trigger.ok(BUSY, "txn"), kill(named(COORDINATOR)).once(ofMillis(100)))))
        .time(ofSeconds(9));
  }

  /**
   * For the variant that aborts on timeout: delays the coordinator's messages to one shard, and
   * pauses the coordinator.
   */
  static Trial impatient(Trial trial) {
    return trial
        .workload(Appends.lists(CLIENT))
        .faults(
            Plan.together(
                slow(Shape.pair(COORDINATOR, "n3"), ofMillis(130))
                    .every(ofMillis(2000))
                    .lasting(ofMillis(1000))
                    .after(ofMillis(300)),
                pause(named(COORDINATOR))
                    .every(ofMillis(2000))
                    .lasting(ofMillis(400))
                    .after(ofMillis(1500))))
        .time(ofSeconds(8));
  }

  /** For the variant that holds no locks while in doubt: needs no faults. */
  static Trial unlocked(Trial trial) {
    return trial
        .faults(Plan.calm())
        .workload(Registers.updates(CLIENT, ofMillis(1)))
        .concurrency(20)
        .time(ofSeconds(4));
  }

  /**
   * For the correct variants: runs the named workload under one fault after another, with
   * fault-free periods between them.
   */
  public static Trial correct(Trial trial, String workload) {
    return trial
        .workload(workload(workload))
        .faults(
            Plan.together(
                pause(one()).every(ofMillis(6500)).lasting(ofMillis(800)).after(ofMillis(2000)),
                partition(Shape.RANDOM_HALVES)
                    .every(ofMillis(6500))
                    .lasting(ofMillis(1500))
                    .after(ofMillis(4000)),
                kill(one()).every(ofMillis(6500)).lasting(ofMillis(800)).after(ofMillis(6500))))
        .time(ofSeconds(12));
  }

  /**
   * For the correct variants: injects power loss, first on single nodes and then on all. Syncs and
   * one node's links are slow, so that many transactions are between the phases. One-way partitions
   * drop some responses, so that decisions are resent.
   */
  static Trial onDisks(Trial trial, String workload) {
    return trial
        .workload(workload(workload))
        .faults(
            Plan.together(
                in(slowSync(all(), ofMillis(10)), 100, 1700),
                in(slow(Shape.ISOLATE_ONE, ofMillis(40)), 100, 1700),
                in(powerLoss(one()), 400, 40),
                in(powerLoss(one()), 800, 40),
                in(powerLoss(one()), 1200, 40),
                in(partition(Shape.ONE_WAY), 600, 150),
                in(partition(Shape.ONE_WAY), 1000, 150),
                in(powerLoss(all()), 1600, 40)))
        .time(ofSeconds(10));
  }

  /**
   * For the correct variants: returns trials under {@code Plan.everything()} for both workloads
   * whose reads reveal each transaction's outcome. Each finds bugs that the other misses.
   */
  public static List<Trial> everything(Trial trial) {
    return Stream.of("registers", "appends")
        .map(name -> trial.workload(workload(name)).faults(Plan.everything()).time(ofSeconds(30)))
        .toList();
  }

  /** Schedules a fault every 2.5 s, with the offset and duration in milliseconds. */
  private static Plan in(Fault fault, long from, long lasting) {
    return fault.every(ofMillis(2500)).lasting(ofMillis(lasting)).after(ofMillis(from));
  }

  /**
   * For the correct variants: slows one node's links, so that its transactions stay in doubt for a
   * long time, while other nodes restart and responses are dropped. Use it only with workloads
   * whose reads reveal each transaction's outcome; the bank would have too many indeterminate
   * transfers.
   */
  static Trial farApart(Trial trial, String workload) {
    return trial
        .workload(workload(workload))
        .faults(
            Plan.together(
                slow(Shape.ISOLATE_ONE, ofMillis(50))
                    .every(ofMillis(1500))
                    .lasting(ofMillis(1300))
                    .after(ofMillis(300)),
                partition(Shape.ONE_WAY)
                    .every(ofMillis(900))
                    .lasting(ofMillis(400))
                    .after(ofMillis(600)),
                kill(one()).every(ofMillis(400)).lasting(ofMillis(40)).after(ofMillis(500))))
        .time(ofSeconds(10));
  }

  /** Kills only the first node, which may be the coordinator, for two seconds at a time. */
  static Trial withoutCoordinator(Trial trial, String workload) {
    return trial
        .workload(workload(workload))
        .faults(kill(named(COORDINATOR)).every(ofMillis(4000)).lasting(ofMillis(2000)))
        .time(ofSeconds(10));
  }

  /**
   * For the correct variants: applies one plan from {@link #faults}. The workload rotates with the
   * plan.
   */
  static Trial alone(Trial trial, String plan) {
    var workloads = List.copyOf(workloads().keySet());
    int turn = List.copyOf(faults().keySet()).indexOf(plan) % workloads.size();
    return trial
        .workload(workload(workloads.get(turn)))
        .faults(Objects.requireNonNull(faults().get(plan)))
        .time(ofSeconds(10));
  }

  /** Returns the plans for the seed sweeps by name: each fault separately, and combinations. */
  static Map<String, Plan> faults() {
    var plans = new LinkedHashMap<String, Plan>();
    for (Shape shape :
        new Shape[] {
          Shape.ISOLATE_ONE,
          Shape.HALVES,
          Shape.RANDOM_HALVES,
          Shape.MAJORITIES_RING,
          Shape.RING_CUTS,
          Shape.BRIDGE,
          Shape.ONE_WAY,
          Shape.ONE_PAIR
        }) {
      plans.put(
          "partition " + shape.word(),
          partition(shape).every(ofMillis(3000)).lasting(ofMillis(1500)));
    }
    // Slow links keep many transactions between the two phases.
    plans.put(
        "partition while links are slow",
        Plan.together(
            slow(Shape.EVERYBODY, ofMillis(15)).once(ofMillis(9000)).after(ofMillis(500)),
            partition(Shape.RANDOM_HALVES)
                .every(ofMillis(2200))
                .lasting(ofMillis(1400))
                .after(ofMillis(1000))));
    plans.put(
        "kill while links are slow",
        Plan.together(
            slow(Shape.EVERYBODY, ofMillis(15)).once(ofMillis(9000)).after(ofMillis(500)),
            kill(minority()).every(ofMillis(1500)).lasting(ofMillis(150)).after(ofMillis(1000)),
            kill(one()).every(ofMillis(1700)).lasting(ofMillis(700)).after(ofMillis(1050))));
    plans.put("kill one", kill(one()).every(ofMillis(2500)).lasting(ofMillis(800)));
    plans.put("kill minority", kill(minority()).every(ofMillis(4000)).lasting(ofMillis(1500)));
    plans.put("power", powerLoss(all()).every(ofMillis(4000)).lasting(ofMillis(500)));
    // Slow syncs leave unsynced data to lose.
    plans.put(
        "power while syncs are slow",
        Plan.together(
            slowSync(all(), ofMillis(30)).once(ofMillis(9000)).after(ofMillis(500)),
            powerLoss(one()).every(ofMillis(700)).lasting(ofMillis(60)).after(ofMillis(1200)),
            powerLoss(all()).every(ofMillis(2100)).lasting(ofMillis(60)).after(ofMillis(1500))));
    plans.put("pause", pause(minority()).every(ofMillis(3000)).lasting(ofMillis(1200)));
    plans.put(
        "slow",
        slow(Shape.RING_CUTS, ofMillis(50), ofMillis(45))
            .every(ofMillis(4000))
            .lasting(ofMillis(2500)));
    plans.put(
        "clocks",
        Plan.together(
            strobeClock(minority(), ofSeconds(5), ofMillis(100))
                .every(ofMillis(4000))
                .lasting(ofMillis(2000)),
            skewClock(one(), 1.5).every(ofMillis(5000)).lasting(ofMillis(2500))));
    plans.put(
        "mixed",
        Plan.together(
            pause(one()).every(ofMillis(3500)).lasting(ofMillis(800)),
            partition(Shape.ONE_WAY).every(ofMillis(5000)).lasting(ofMillis(1500)),
            slow(Shape.ONE_PAIR, ofMillis(100)).every(ofMillis(4500)).lasting(ofMillis(1500)),
            powerLoss(minority()).every(ofMillis(6000)).lasting(ofMillis(1000))));
    return plans;
  }

  /** Returns the workload with the given name. */
  static Workload workload(String name) {
    var workload = workloads().get(name);
    if (workload == null) {
      throw new IllegalArgumentException("no workload " + name + ", only " + workloads().keySet());
    }
    return workload.apply(CLIENT);
  }
}

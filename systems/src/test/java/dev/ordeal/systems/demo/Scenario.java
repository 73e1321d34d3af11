package dev.ordeal.systems.demo;

import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Fault.slow;
import static dev.ordeal.nemesis.Targets.named;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.systems.reference.ReferenceSystem;
import dev.ordeal.workloads.Appends;
import dev.ordeal.workloads.Locks;
import dev.ordeal.workloads.Stores;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The six trials of the default build and the demo. Both versions of a system get the same workload
 * and faults. Each plan holds the system in the state in which its bug shows, so that no fault has
 * to hit a short window.
 */
enum Scenario {
  BUGGY_LOCK("lock-lease", 3, Scenario::lock, "stale-token-write"),
  CORRECT_LOCK("lock-fenced", 3, Scenario::lock),
  BUGGY_RING("ring-sloppy", 4, Scenario::ring, "stale-read"),
  CORRECT_RING("ring-atomic", 4, Scenario::ring),
  BUGGY_2PC("2pc-forgetful", 3, Scenario::buggyCommit, "fractured-commit"),
  CORRECT_2PC("2pc-durable", 3, Scenario::commit);

  private final ReferenceSystem system;
  private final BiFunction<Trial, Client.Connector, Trial> setup;
  private final Set<String> anomalies;

  Scenario(
      String system,
      int nodes,
      BiFunction<Trial, Client.Connector, Trial> setup,
      String... anomalies) {
    this.system = ReferenceSystem.named(system).nodes(nodes);
    this.setup = setup;
    this.anomalies = Set.of(anomalies);
  }

  ReferenceSystem system() {
    return system;
  }

  /** Returns the ways in which the system's bug can show, or none if it is correct. */
  Set<String> anomalies() {
    return anomalies;
  }

  boolean isCorrect() {
    return anomalies.isEmpty();
  }

  /** Runs the scenario once. */
  Result run(Trial trial, Function<ReferenceSystem, Backend> backend) {
    return new Result(this, setup.apply(trial.on(backend.apply(system)), system.client()).run());
  }

  /**
   * A holder reads once and writes six times. If each request takes 220 ms, it begins its last
   * write after 1,320 ms. Its lease ends after 500 ms, and the next holder needs at most 660 ms
   * more to acquire, read and write.
   */
  private static Trial lock(Trial trial, Client.Connector client) {
    return trial
        .workload(Locks.fenced(client, ofMillis(500)))
        .faults(
            slow(Shape.link("clients", "n1+n2+n3"), ofMillis(220))
                .once(ofMillis(3500))
                .after(ofMillis(300))
                .then(partition(Shape.apart("n1")).once(ofMillis(800)))
                .then(kill(named("n1")).once(ofMillis(300)).after(ofMillis(300))))
        .time(ofMillis(6500));
  }

  /** Each half has the two nodes that a sloppy quorum needs, so both read and write every key. */
  private static Trial ring(Trial trial, Client.Connector client) {
    return trial
        .workload(Stores.of(client).onRing().pace(200, 5).writes(0.4).linearizable())
        .concurrency(20)
        .faults(
            partition(Shape.HALVES)
                .once(ofSeconds(3))
                .after(ofMillis(500))
                .then(kill(named("n1")).once(ofMillis(300)).after(ofMillis(300))))
        .time(ofMillis(5500));
  }

  /**
   * While no vote reaches the coordinator n1, the transaction of each of its 50 clients stays
   * partly executed. The coordinator crashes in that state. Many keys avoid waits for locks.
   *
   * <p>The crash can mask a slow probe of that partition, so a short one precedes it on its own.
   */
  private static Trial commit(Trial trial, Client.Connector client) {
    Fault withoutVotes = partition(Shape.link("n2+n3", "n1"));
    Plan crash =
        Plan.together(
            withoutVotes.once(ofMillis(2500)).after(ofMillis(500)),
            kill(named("n1")).once(ofMillis(300)).after(ofMillis(2500)));
    return trial
        .workload(Appends.of(client).keys(600, 0).pace(300).doubts().strictlySerializable())
        .concurrency(150)
        .faults(withoutVotes.once(ofMillis(300)).after(ofMillis(300)).then(crash))
        .time(ofMillis(6500));
  }

  /**
   * Lost writes are polled for until the recovery time is over, so that time is short. The correct
   * version keeps the default, because a busy machine does not extend a time that is set.
   */
  private static Trial buggyCommit(Trial trial, Client.Connector client) {
    return commit(trial, client).recovery(ofSeconds(6));
  }
}

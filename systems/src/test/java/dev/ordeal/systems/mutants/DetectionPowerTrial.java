package dev.ordeal.systems.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.blocks.BlockTrials;
import dev.ordeal.systems.checkpoint.CheckpointTrials;
import dev.ordeal.systems.commit.CommitTrials;
import dev.ordeal.systems.counter.CounterTrials;
import dev.ordeal.systems.cut.CutTrials;
import dev.ordeal.systems.detector.DetectorTrials;
import dev.ordeal.systems.election.ElectionTrials;
import dev.ordeal.systems.endpoint.EndpointClient;
import dev.ordeal.systems.endpoint.EndpointTrials;
import dev.ordeal.systems.lock.LockTrials;
import dev.ordeal.systems.network.NetworkTrials;
import dev.ordeal.systems.paxos.PaxosTrials;
import dev.ordeal.systems.port.NodeProgram;
import dev.ordeal.systems.raft.RaftTrials;
import dev.ordeal.systems.replicated.StoreTrials;
import dev.ordeal.systems.ring.RingTrials;
import dev.ordeal.systems.storage.DiskTrials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Measures how reliably the standard trials detect small injected bugs (mutants), and prints the
 * table of {@code docs/detection-power.md}. Run it with {@code mvn verify -Ptrials
 * -Dit.test=DetectionPowerTrial}.
 */
@Tag("long")
class DetectionPowerTrial {
  private static final double NEARLY_ALWAYS = 0.9;

  /**
   * The mutants that are harder to detect, each with the minimum fraction of seeds that must detect
   * it.
   */
  private static final Map<String, Double> SELDOM =
      Map.of(
          "backup-keeps-conflicting-tail", 0.0,
          "election-counts-its-lease-from-the-answer", 0.3,
          "lock-forgets-promises", 0.0,
          "paxos-forgets-promises", 0.0);

  @TempDir private Path folder;

  static List<Mutant> mutants() throws IOException {
    String some = System.getProperty("ordeal.mutants", ".*");
    return Mutant.all().stream().filter(mutant -> mutant.name().matches(some)).toList();
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void a_small_bug_is_convicted(Mutant mutant) throws Exception {
    var programs = mutant.programs(folder.resolve("mutant"), options(mutant.system()));
    List<Long> seeds = Seeds.configured().list();
    List<Trial> trials =
        trials(mutant.system(), simulated(mutant.system(), programs)).stream()
            .map(trial -> trial.store(RunStore.at(folder.resolve("runs")).withoutReports()).quiet())
            .toList();
    List<List<Run>> convictions = convictions(trials, seeds);
    long convicted = convictions.stream().filter(runs -> !runs.isEmpty()).count();
    System.out.printf(
        "| `%s` | `%s` | %s | %d of %d | %s |%n",
        mutant.name(),
        mutant.system(),
        mutant.promise(),
        convicted,
        seeds.size(),
        anomalies(convictions));
    double share = SELDOM.getOrDefault(mutant.name(), NEARLY_ALWAYS);
    assertThat(convicted)
        .as(
            "seeds that detected the bug, out of %d; violated guarantee: %s",
            seeds.size(), mutant.promise())
        .isGreaterThanOrEqualTo((long) (seeds.size() * share));
  }

  /**
   * Returns, for each seed, the runs that detected the bug. Uses its own thread pool, because the
   * checkers run in the common pool and waiting for them there would block other tasks.
   */
  private static List<List<Run>> convictions(List<Trial> trials, List<Long> seeds)
      throws Exception {
    var threads = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
    try {
      var begun =
          seeds.stream().map(seed -> threads.submit(() -> convictions(trials, seed))).toList();
      var convictions = new ArrayList<List<Run>>();
      for (var ofSeed : begun) {
        convictions.add(ofSeed.get());
      }
      return convictions;
    } finally {
      threads.shutdownNow();
    }
  }

  /** Returns the first invalid run, if any, and skips the remaining trials. */
  private static List<Run> convictions(List<Trial> trials, long seed) {
    return trials.stream()
        .map(trial -> trial.seed(seed).run())
        .filter(run -> run.outcome() == Outcome.INVALID)
        .limit(1)
        .toList();
  }

  /** Returns a simulated cluster, which has a single node for the endpoint. */
  private static SimulatedBackend simulated(String system, Supplier<NodeProgram> programs) {
    return system.equals("endpoint-idempotent")
        ? Clusters.simulatedAlone(programs)
        : Clusters.simulated(programs);
  }

  private static Map<String, String> options(String system) {
    return system.equals("raft") ? RaftTrials.SNAPSHOTS_SOON : Map.of();
  }

  /**
   * Returns the trials that the unmodified system must pass. A seed detects a mutant if one of them
   * is invalid.
   */
  private static List<Trial> trials(String system, SimulatedBackend simulated) {
    Trial trial = Trial.named(system);
    Backend nodes = Clusters.unreliable(simulated);
    return switch (system) {
      case "lock-fenced" -> List.of(LockTrials.everything(trial.on(nodes)));
      case "ring-atomic" ->
          List.of(RingTrials.everything(trial.on(RingTrials.changingMeanwhile(nodes))));
      case "paxos-single" ->
          List.of(PaxosTrials.everything(trial.on(nodes)), PaxosTrials.single(trial.on(nodes)));
      case "paxos-log", "backup-views" ->
          List.of(
              StoreTrials.turnover(trial.on(nodes)),
              StoreTrials.everything(trial.on(nodes)),
              StoreTrials.shifts(trial.on(Clusters.unreliable(Clusters.farApart(simulated)))));
      case "raft" ->
          List.of(
              StoreTrials.shifts(trial.on(Clusters.unreliable(Clusters.farApart(simulated)))),
              StoreTrials.turnover(trial.on(nodes)),
              StoreTrials.everything(trial.on(RingTrials.changingMeanwhile(nodes))));
      case "election-terms" ->
          List.of(
              ElectionTrials.terms(trial.on(nodes)),
              ElectionTrials.shifts(trial.on(Clusters.unreliable(Clusters.farApart(simulated)))),
              ElectionTrials.everything(trial.on(nodes)));
      case "detector-phi", "detector-timer", "detector-ask" ->
          List.of(
              DetectorTrials.sound(trial.on(nodes)),
              DetectorTrials.restarted(trial.on(nodes)),
              DetectorTrials.mistaken(trial.on(nodes)));
      case "2pc-durable", "2pc-replicated" -> CommitTrials.everything(trial.on(nodes));
      default -> surviving(system, simulated);
    };
  }

  /** Returns the trials for the routing, endpoint, checkpoint, counter and storage systems. */
  private static List<Trial> surviving(String system, SimulatedBackend simulated) {
    Trial trial = Trial.named(system);
    Backend nodes = Clusters.unreliable(simulated);
    return switch (system) {
      case "route-link-state" -> {
        Backend farApart = Clusters.unreliable(Clusters.farApart(simulated));
        yield List.of(
            NetworkTrials.restless(trial.on(farApart)),
            NetworkTrials.otherLink(trial.on(farApart)),
            NetworkTrials.crashes(trial.on(farApart)));
      }
      case "endpoint-idempotent" ->
          List.of(EndpointTrials.everything(trial.on(nodes), EndpointClient.MESSAGES));
      case "checkpoint-log" -> List.of(CheckpointTrials.listsOnDisks(trial.on(nodes)));
      case "counter-replicated" ->
          List.of(
              CounterTrials.everything(trial.on(nodes)),
              CounterTrials.crashes(trial.on(nodes)),
              CounterTrials.turnover(trial.on(nodes)));
      case "checkpoint-cut" -> List.of(CutTrials.losses(trial.on(nodes)));
      case "storage-mirrored" ->
          List.of(DiskTrials.mirrored(trial.on(nodes)), DiskTrials.everything(trial.on(nodes)));
      case "storage-parity" ->
          List.of(DiskTrials.parity(trial.on(nodes)), DiskTrials.everything(trial.on(nodes)));
      case "blocks-together", "blocks-rolled-back" ->
          List.of(
              BlockTrials.slowly(trial.on(nodes)),
              BlockTrials.shortLists(trial.on(nodes)),
              BlockTrials.damage(trial.on(nodes)),
              BlockTrials.onDisks(trial.on(nodes)),
              BlockTrials.everything(trial.on(nodes)));
      default ->
          throw new IllegalArgumentException(
              "no trials are defined for " + system + "; add them to DetectionPowerTrial");
    };
  }

  /** Formats the detected anomalies with their counts, the most frequent first. */
  private static String anomalies(List<List<Run>> convictions) {
    Map<String, Long> counts =
        convictions.stream()
            .flatMap(runs -> runs.stream().flatMap(DetectionPowerTrial::names).distinct())
            .collect(Collectors.groupingBy(name -> name, TreeMap::new, Collectors.counting()));
    return counts.entrySet().stream()
        .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder()))
        .map(one -> "`" + one.getKey() + "` " + one.getValue())
        .collect(Collectors.joining(", "));
  }

  private static Stream<String> names(Run run) {
    return run.verdict().anomalies().stream().map(Anomaly::name);
  }
}

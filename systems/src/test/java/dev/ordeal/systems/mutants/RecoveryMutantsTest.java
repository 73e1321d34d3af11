package dev.ordeal.systems.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.results.RunStore;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Systems;
import dev.ordeal.systems.port.NodeProgram;
import dev.ordeal.systems.ring.RingClient;
import dev.ordeal.testing.ExperimentSelection;
import dev.ordeal.workloads.Stores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an experiment finds each defect of availability and recovery in a simulated Raft. */
@Tag("ci")
class RecoveryMutantsTest {
  private static final Map<String, String> OPTIONS = Map.of("snapshot-entries", "10");
  private static final String SNAPSHOT = "receiving a snapshot";

  @TempDir private Path folder;

  /**
   * This Raft keeps up to twice as many entries as it has keys. With many new keys, it would thus
   * stop compacting its log, and no follower would need a snapshot.
   */
  private Trial list(long seed) {
    return list(seed, 2);
  }

  private Trial list(long seed, int keysPerSecond) {
    return Trial.named("raft")
        .seed(seed)
        .store(RunStore.at(folder.resolve("runs")).withoutReports())
        .quiet()
        .workload(Stores.of(RingClient.connector()).pace(50, keysPerSecond).linearizable())
        .survivesLossOf(1)
        .allExperiments();
  }

  private Run run(String experiment, Supplier<NodeProgram> programs) {
    return ExperimentSelection.only(experiment, list(1).on(Clusters.simulated(3, programs))::run);
  }

  private Supplier<NodeProgram> mutant(String name) throws IOException {
    Mutant mutant =
        Mutant.ofRecovery().stream().filter(one -> one.name().equals(name)).findAny().orElseThrow();
    return mutant.programs(folder.resolve("mutant"), OPTIONS);
  }

  @ParameterizedTest
  @CsvSource({
    "raft-waits-for-its-leader, cluster: kill the leader, unavailable",
    "raft-leads-with-stalled-disk, cluster: stall the disk of the leader, unavailable",
    "raft-elects-endlessly, cluster: partition with a bridge, unavailable",
    "raft-resets-log-before-snapshot, cluster: kill a follower while it catches up, failed-restart"
  })
  void only_the_mutant_fails(String name, String experiment, String anomaly) throws IOException {
    Run buggy = run(experiment, mutant(name));
    Run correct = run(experiment, Systems.named("raft", OPTIONS));

    assertThat(status(experiment, buggy.assertAnomaly(anomaly))).isEqualTo(Status.FAILED);
    assertThat(status(experiment, correct.assertValid())).isEqualTo(Status.PASSED);
  }

  /** On an open cluster, the experiment follows a long baseline and a failover. */
  @Test
  void a_half_installed_snapshot_is_found_with_each_seed_and_after_earlier_load()
      throws IOException {
    String experiment = "cluster: kill a follower while it catches up";
    Backend buggy = Clusters.simulated(3, mutant("raft-resets-log-before-snapshot"));
    for (long seed : Seeds.configured(2).list()) {
      Path logs = Files.createDirectory(folder.resolve("seed-" + seed));
      try (Cluster open = buggy.open(new Site(seed, logs, logs.resolve("data")))) {
        for (Trial list :
            List.of(
                list(seed).on(buggy),
                list(seed).snapshotLogLine(SNAPSHOT).on(buggy),
                list(seed).on(open))) {
          Run run = ExperimentSelection.only(experiment, list::run).assertAnomaly("failed-restart");
          assertThat(status(experiment, run)).isEqualTo(Status.FAILED);
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cluster: kill a follower while it catches up",
        "cluster: kill the leader while a follower catches up"
      })
  void a_declared_snapshot_must_be_logged_during_the_catch_up(String experiment) {
    Trial usual = list(1).snapshotLogLine(SNAPSHOT);
    Backend compacting = Clusters.simulated(3, Systems.named("raft", OPTIONS));
    Backend hoarding =
        Clusters.simulated(3, Systems.named("raft", Map.of("snapshot-entries", "100000")));

    Run shown = ExperimentSelection.only(experiment, usual.on(compacting)::run).assertValid();
    Run missed = ExperimentSelection.only(experiment, usual.on(hoarding)::run);

    assertThat(status(experiment, shown)).isEqualTo(Status.PASSED);
    assertThat(shown.text()).doesNotContain("snapshotLogLine", "installs a snapshot");
    assertThat(status(experiment, missed)).isEqualTo(Status.INCONCLUSIVE);
    assertThat(missed.text()).contains("goal-missed:cluster/snapshot");
  }

  /** After the earlier load, the log is long enough for the whole absence. */
  @Test
  void a_catch_up_from_the_log_is_no_test_of_snapshots() throws IOException {
    String experiment = "cluster: kill a follower while it catches up";
    Backend buggy = Clusters.simulated(3, mutant("raft-resets-log-before-snapshot"));
    var runs = new ArrayList<Run>();
    for (Trial list : List.of(list(1, 10), list(1, 10).snapshotLogLine(SNAPSHOT))) {
      Path logs = Files.createTempDirectory(folder, "logs");
      try (Cluster open = buggy.open(new Site(1, logs, logs.resolve("data")))) {
        runs.add(ExperimentSelection.only(experiment, list.on(open)::run));
      }
    }

    assertThat(runs.get(0).assertValid().text()).contains(".snapshotLogLine(...)");
    assertThat(status(experiment, runs.get(1))).isEqualTo(Status.INCONCLUSIVE);
  }

  private static Status status(String experiment, Run run) {
    return run.experiments().stream()
        .filter(one -> one.name().equals(experiment))
        .map(ExperimentResult::status)
        .findAny()
        .orElseThrow();
  }
}

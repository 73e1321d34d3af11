package dev.ordeal.systems.mutants;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.results.RunStore;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Systems;
import dev.ordeal.systems.port.NodeProgram;
import dev.ordeal.systems.ring.RingClient;
import dev.ordeal.workloads.Stores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the quick list does not depend on the election timeout of a simulated Raft. */
@Tag("benchmark")
class ElectionTimeoutsTrial {
  private static final List<Integer> MILLIS = List.of(300, 3_000, 30_000);

  @TempDir private Path folder;

  private static Map<String, String> options(int millis) {
    return Map.of("election-ms", "" + millis, "heartbeat-ms", "" + millis / 6);
  }

  private Run quickList(Supplier<NodeProgram> programs, int millis) {
    return Trial.named("raft")
        .seed(1)
        .store(RunStore.at(folder.resolve("runs")).withoutReports())
        .on(Clusters.simulated(3, programs))
        .workload(Stores.of(RingClient.connector()).cas(0.2).linearizable())
        .pace(0.05)
        .recovery(ofSeconds(20).plusMillis(6L * millis))
        .quick()
        .failFast()
        .quiet()
        .run();
  }

  private static List<String> with(Status status, Run run) {
    return run.experiments().stream()
        .filter(one -> one.status() == status)
        .map(ExperimentResult::name)
        .toList();
  }

  @Test
  void the_correct_version_reaches_the_same_goals() {
    var passed =
        MILLIS.stream()
            .map(millis -> quickList(Systems.named("raft", options(millis)), millis))
            .map(run -> with(Status.PASSED, run.assertValid()))
            .toList();

    assertThat(passed).containsOnly(passed.get(0));
    assertThat(passed.get(0)).contains("cluster: isolate the leader", "cluster: kill the leader");
  }

  /** The manual names two more, which need a race, and so depend on the seed. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "raft-acknowledges-before-synced",
        "raft-compares-terms-alone",
        "raft-minority-commits",
        "raft-reads-at-once"
      })
  void a_mutant_is_found_with_each_timeout(String name) throws IOException {
    Mutant mutant =
        Mutant.all().stream().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
    for (int millis : MILLIS) {
      Run run = quickList(mutant.programs(folder.resolve("of" + millis), options(millis)), millis);

      assertThat(with(Status.FAILED, run))
          .as("%d ms", millis)
          .hasSize(1)
          .doesNotContain("baseline");
    }
  }
}

package dev.ordeal.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Expectations;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.history.History;
import dev.ordeal.results.Journal;
import dev.ordeal.results.RunFolder;
import dev.ordeal.results.Samples;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.RunInfo;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests that {@code recheck} checks the liveness of each node, using the recovery time of the
 * stored run.
 */
class RecheckLivenessTest extends StoreCommands {
  private static final String HUNG_NODE =
      """
      0.1s p1 invoke read
      0.2s p1 ok     read
      1.0s nemesis invoke %1$s
      1.1s nemesis info   %1$s nodes [n2] bit true
      1.2s p0 invoke read
      1.3s p0 ok     read
      2.0s nemesis invoke heal
      2.1s nemesis info   heal
      2.2s p0 invoke read
      2.3s p0 ok     read
      2.4s p1 invoke read
      7.0s p1 fail   read ! timeout
      7.1s p1 invoke read
      12.2s p1 fail  read ! timeout
      """;

  private int recheck(String fault, String recovery) {
    RunInfo any = Samples.info("hung");
    RunFolder folder = store().create("hung", Samples.START);
    folder.describe(
        new RunInfo(
            "hung",
            any.started(),
            any.seed(),
            "reads",
            "linearizable-register",
            new RunInfo.ClusterInfo("processes", "2 JVMs", List.of("n1", "n2")),
            2,
            Duration.ofSeconds(2),
            new RunInfo.Faults(fault, Map.of(fault, "undo")),
            Expectations.standard(),
            Map.of("recovery", recovery),
            any.commit(),
            any.environment(),
            any.again(),
            Optional.empty()));
    try (Journal journal = folder.journal()) {
      History.parse(HUNG_NODE.formatted(fault)).forEach(journal::append);
    }
    folder.conclude(Conclusion.of(Verdict.valid(), Samples.END));
    return ordeal("recheck", "hung");
  }

  @Test
  void a_node_that_was_silent_for_the_whole_recovery_time_is_invalid() {
    assertThat(recheck("pause", "PT10S")).isEqualTo(ExitCode.INVALID);
    assertThat(out.toString()).contains("no-progress", "n2 did not respond");
  }

  @Test
  void a_node_that_had_time_left_is_inconclusive() {
    assertThat(recheck("pause", "PT30S")).isEqualTo(ExitCode.UNKNOWN);
  }

  @Test
  void a_node_that_joined_only_for_a_fault_is_not_expected_to_serve() {
    assertThat(recheck("join", "PT10S")).isEqualTo(ExitCode.VALID);
  }
}

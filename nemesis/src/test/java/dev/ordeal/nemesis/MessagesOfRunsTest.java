package dev.ordeal.nemesis;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.AsyncClient;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.results.RunStore;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a run repeats of the output of nodes and of setup hooks. */
class MessagesOfRunsTest {
  private static final class Careless implements SimulatedNode {
    @Override
    public void start(SimulatedHost host) {
      host.log("login with password=zebra-horse");
    }

    @Override
    public void receive(String client, Map<String, @Nullable Object> request) {}
  }

  private static Trial trial(Path store) {
    var pings = Generators.invoke("ping").repeat().rate(10);
    AsyncClient client = op -> CompletableFuture.completedFuture(op.ok());
    return Trial.named("careless")
        .on(SimulatedBackend.of(2, _ -> new Careless()))
        .workload(
            new Workload("pings", _ -> client, pings, pings.limit(1), "none", _ -> Verdict.valid()))
        .faults(
            Plan.parse(
                "kill n1, once for 1 s; and when all logs \"login\": pause n2, once for 1 s"))
        .time(ofSeconds(10))
        .store(RunStore.at(store))
        .quiet();
  }

  @Test
  void the_line_that_fires_a_trigger_is_stored_without_its_password(@TempDir Path store) {
    assertThat(trial(store).run().directory().resolve("history.jsonl"))
        .content()
        .contains("login with password=***")
        .doesNotContain("zebra-horse");
  }

  @Test
  void the_error_of_a_missing_right_names_the_option(@TempDir Path store) {
    Trial refused =
        trial(store)
            .setup(_ -> {
              throw new SQLException("permission denied to create extension");
            });
    assertThatThrownBy(refused::run).hasMessageContaining(".withAdminAccess()");
  }
}

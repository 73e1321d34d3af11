package dev.ordeal.nemesis;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.results.RunStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests service names in plans, in virtual time. */
@Tag("ci")
class ServiceTargetsTest {
  @TempDir private Path folder;

  private Run run(Plan plan, int seconds, Function<Testbed, Cluster> cluster) throws IOException {
    return SimulatedServices.run(folder, plan, seconds, cluster);
  }

  private Run run(String plan, int seconds) throws IOException {
    return run(Plan.parse(plan), seconds, testbed -> SimulatedServices.of(testbed, Duration.ZERO));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      value = {
        "kill app, once for 1 s ! n1,n2",
        "kill all, once for 1 s ! n1,n2,n3,n4",
        "stall all 1 s, once for 1 s ! n1,n2,n4",
        "rolling pause app, every 3 s ! n1 n2 n1",
        "rolling stall all 100 ms, every 2 s ! n1 n2 n4 n1 n2"
      })
  void targets_name_services_and_skip_the_nodes_that_cannot_take_the_fault(String plan, String hit)
      throws IOException {
    var hits =
        Rehearsal.hits(run(plan, 10)).stream()
            .filter(line -> line.matches("\\S+ (kill|stall|pause) .*"))
            .map(line -> line.split(" ")[2]);
    assertThat(hits).containsExactly(hit.split(" "));
  }

  @Test
  void a_power_loss_only_kills_the_nodes_without_disks() throws IOException {
    Run mixed = run("power-loss all, once for 1 s", 10);
    mixed.assertValid();
    assertThat(Rehearsal.hits(mixed)).contains("0.000 power-loss n1,n2,n3,n4");
    assertThat(mixed.verdict().evidence().obligations()).asString().doesNotContain("only killed");
    assertThat(run("power-loss cache, once for 1 s", 10).verdict().evidence().obligations())
        .asString()
        .contains("only killed");
  }

  @Test
  void failed_restarts_may_be_expected_of_a_service() throws IOException {
    try (var testbed = new Testbed(folder.resolve("world"))) {
      var store = RunStore.at(folder.resolve("runs")).withoutReports();
      var trial =
          Rehearsal.in(folder)
              .trial(Plan.calm())
              .on(
                  SimulatedServices.of(testbed, Duration.ZERO),
                  store.create("plan", Instant.now()));
      trial.expectsFailedRestarts("app").run().assertValid();
      assertThatThrownBy(trial.expectsFailedRestarts("ap")::run).isInstanceOf(SetupFailure.class);
    }
  }

  @Test
  void everything_spares_exempt_services() throws IOException {
    assertThat(Rehearsal.hits(run("everything exempting db", 120)))
        .anyMatch(line -> line.contains("n4"))
        .noneMatch(line -> line.contains("n3") || line.contains("n5"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      value = {
        "app->db ! {n3=[n1, n2]}",
        "app|db ! {n1=[n3], n2=[n3], n3=[n1, n2]}",
        "app|app ! {n1=[n2], n2=[n1]}",
        "app|rest ! {n1=[n3, n4, n5], n2=[n3, n4, n5], n3=[n1, n2], n4=[n1, n2], n5=[n1, n2]}"
      })
  void shapes_name_services(String shape, String links) throws IOException {
    try (var testbed = new Testbed(folder)) {
      var cluster = SimulatedServices.of(testbed, Duration.ZERO);
      assertThat(Shape.of(shape).grudge(cluster, new SplittableRandom(0)).plain())
          .hasToString(links);
    }
  }

  @Test
  void a_trigger_follows_the_logs_of_a_service() throws IOException {
    Run run =
        run(
            Plan.parse("when app logs \"leased\": pause it, once for 1 s"),
            10,
            testbed -> {
              testbed.logAfter(ofSeconds(1), "n3", "leased");
              testbed.logAfter(ofSeconds(2), "n2", "leased");
              return SimulatedServices.of(testbed, Duration.ZERO);
            });
    assertThat(Rehearsal.hits(run)).contains("2.000 pause n2");
  }
}

package dev.ordeal.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Clocks;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Processes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class OmissionsTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      value = {
        "dependencies-of app exempting pay ! HTTP errors were left out",
        "dependencies-of app but silence db->cache ! The exclusion of 'silence db->cache' had no",
        "sweep app ! The sweep does not target n3, n4, n5."
      })
  void a_plan_states_what_it_leaves_out(String plan, String note) throws IOException {
    var notes = new ArrayList<String>();
    try (var testbed = new Testbed(folder.resolve("world"))) {
      Plan.parse(plan).fittedTo(SimulatedServices.of(testbed, Duration.ZERO), notes::add);
    }

    assertThat(notes).singleElement().asString().startsWith(note);
  }

  /** Returns a cluster whose processes can only be killed, and whose clocks cannot be skewed. */
  private static Cluster asOnWindows(Cluster cluster) {
    return new Lacking(
        cluster,
        Map.of(
            Processes.class, objecting(cluster, Processes.class, "objection", "no signals"),
            Clocks.class, objecting(cluster, Clocks.class, "obstacle", "no agent")));
  }

  private static Optional<?> objecting(
      Cluster cluster, Class<?> type, String query, String reason) {
    Object real = cluster.capability(type).orElseThrow();
    return Optional.of(
        SimulatedServices.proxy(
            type,
            (self, method, args) ->
                method.getName().equals(query) && args[0] != Processes.Deed.KILL
                    ? Optional.of(reason)
                    : method.invoke(real, args)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      value = {
        "everything ! The faults deploy, stop, pause were left out: no signals.",
        "everything ! no agent",
        "dependencies-of app ! no signals"
      })
  void a_stack_is_valid_without_the_faults_that_its_platform_lacks(String plan, String note)
      throws IOException {
    var run =
        SimulatedServices.run(
            folder,
            Plan.parse(plan),
            90,
            testbed -> asOnWindows(SimulatedServices.of(testbed, Duration.ZERO)));

    assertThat(run.assertValid().verdict().evidence().notes()).anyMatch(one -> one.contains(note));
  }

  @ParameterizedTest
  @ValueSource(strings = {"everything", "turnover within 600 ms", "shifts within 600 ms"})
  void a_named_plan_needs_no_fault_that_the_platform_lacks(String text) throws IOException {
    var notes = new ArrayList<String>();
    try (var testbed = new Testbed(folder.resolve("world"))) {
      var cluster = asOnWindows(testbed.cluster());
      Plan plan = Plan.parse(text);
      Plan fitted = plan.fittedTo(cluster, notes::add);

      fitted.nemesis().requireSupport(cluster);
      assertThat(notes.toString().contains("no signals"))
          .isEqualTo(plan.faults().stream().anyMatch(one -> one.inject().matches("pause|stop")));
    }
  }
}

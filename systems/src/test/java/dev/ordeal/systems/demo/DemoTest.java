package dev.ordeal.systems.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.harness.Trial;
import dev.ordeal.results.RunStore;
import dev.ordeal.systems.reference.ReferenceSystem;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the scenarios of the demo in simulation. */
@Tag("ci")
class DemoTest {
  private static final String REPORT = "  report: ";

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final PrintStream out = new PrintStream(output, true, UTF_8);

  @Test
  void prints_each_expected_verdict_and_its_report() {
    assertThat(new Demo(ReferenceSystem::simulated, out).run(List.of(Scenario.values())))
        .as("%s", output)
        .isTrue();
    List<String> lines = output.toString(UTF_8).lines().toList();
    assertThat(lines).hasSizeLessThan(25).contains("lock-fenced (correct) is VALID");
    assertThat(lines)
        .filteredOn(line -> line.startsWith(REPORT))
        .map(line -> Path.of(URI.create(line.substring(REPORT.length()))))
        .hasSize(6)
        .allSatisfy(report -> assertThat(report).isNotEmptyFile());
  }

  @ParameterizedTest
  @EnumSource(names = "BUGGY_.*", mode = EnumSource.Mode.MATCH_ALL)
  @Tag("benchmark")
  void each_bug_shows_with_every_seed(Scenario scenario, @TempDir Path store) {
    Trial trial = Trial.named(scenario.name()).store(RunStore.at(store).withoutReports()).quiet();
    for (long seed = 1; seed <= 100; seed++) {
      scenario.run(trial.seed(seed), ReferenceSystem::simulated).assertExpected();
    }
  }

  @ParameterizedTest
  @EnumSource(names = "CORRECT_.*", mode = EnumSource.Mode.MATCH_ALL)
  void a_busy_machine_may_extend_the_recovery_of_a_correct_version(
      Scenario scenario, @TempDir Path store) {
    Trial trial = Trial.named(scenario.name()).store(RunStore.at(store).withoutReports()).quiet();

    Result result = scenario.run(trial.seed(1), ReferenceSystem::simulated);

    FinalHeal heal = FinalHeal.in(result.run().history()).orElseThrow();
    assertThat(heal.cap()).isGreaterThan(heal.recovery());
  }

  @Test
  void fails_if_the_correct_version_has_a_violation() {
    var demo = new Demo(system -> Scenario.BUGGY_LOCK.system().simulated(), out);
    assertThat(demo.run(List.of(Scenario.CORRECT_LOCK))).isFalse();
    assertThat(output.toString(UTF_8))
        .contains("(correct) is INVALID", "NOT AS EXPECTED", "Unexpected verdicts: 1");
  }
}

package dev.ordeal.systems.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.Clusters;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the scenarios of the demo in simulation. */
class DemoTest {
  private static final String REPORT = "    report: ";

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final PrintStream out = new PrintStream(output, true, UTF_8);

  @Test
  @Tag("long")
  void prints_each_expected_verdict_and_its_report() {
    assertThat(new Demo(Clusters::simulated, out).run(Demo.SCENARIOS)).as("%s", output).isTrue();
    List<String> lines = output.toString(UTF_8).lines().toList();
    assertThat(lines)
        .hasSizeLessThan(25)
        .contains("  lock-fenced (correct, fencing tokens): VALID, as expected");
    assertThat(lines)
        .filteredOn(line -> line.startsWith(REPORT))
        .map(line -> Path.of(URI.create(line.substring(REPORT.length()))))
        .hasSize(6)
        .allSatisfy(report -> assertThat(report).isNotEmptyFile());
  }

  @Test
  void fails_without_another_attempt_if_the_correct_version_has_a_violation() {
    var demo = new Demo(system -> Clusters.simulated("lock-lease"), out);
    assertThat(demo.run(Demo.SCENARIOS.subList(0, 1))).isFalse();
    assertThat(output.toString(UTF_8))
        .contains("fencing tokens): INVALID, NOT AS EXPECTED", "Unexpected verdicts: 1")
        .doesNotContain("repeating");
  }
}

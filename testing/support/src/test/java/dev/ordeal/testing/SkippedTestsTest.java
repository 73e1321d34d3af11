package dev.ordeal.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs sample tests with the services of this module, and checks the summary of their skips. */
class SkippedTestsTest {
  @TempDir Path directory;

  static class Mixed {
    @Test
    @Tag("servers")
    void always() {}

    @Test
    @Tag("ci")
    @Tag("fuse")
    void optional() {}
  }

  static class Unprepared {
    @BeforeAll
    static void prepare() {
      assumeTrue(false, "no browser:\n\tinstall one");
    }

    @Test
    void first() {}

    @Test
    void second() {}
  }

  @Test
  void lists_optional_tests_with_the_setting_that_runs_them() throws IOException {
    assertThat(run(Mixed.class, Map.of()).text().lines())
        .containsExactly(
            "Skipped tests: 1",
            "   1  disk faults on a FUSE file system: optional; run them with -Dtests.groups=fuse",
            "       Mixed");
  }

  @Test
  void runs_an_optional_test_if_its_group_or_its_name_is_selected() throws IOException {
    run(Mixed.class, Map.of("tests.groups", "all"));
    run(Mixed.class, Map.of("tests.groups", "slow, fuse"));
    SkipSummary summary = run(Mixed.class, Map.of("it.test", "Mixed"));
    assertThat(summary.text()).isEqualTo("No test was skipped.");
    summary.requireReasons(Pattern.compile(""));
  }

  @Test
  void fails_a_strict_build_if_an_assumption_skips_a_whole_class() throws IOException {
    SkipSummary summary = run(Unprepared.class, Map.of("tests.groups", "all"));
    assertThat(summary.text()).contains("   2  no browser: install one");
    summary.requireReasons(Pattern.compile("no browser.*"));
    assertThatIllegalStateException()
        .isThrownBy(() -> summary.requireReasons(Pattern.compile("")))
        .withMessageContaining("[Unprepared]");
  }

  @Test
  void rejects_an_unknown_group() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TestGroup.parse("fuse,browsers"))
        .withMessageContainingAll("'browsers'", "[swarm, hosts,");
  }

  private SkipSummary run(Class<?> sample, Map<String, String> settings) throws IOException {
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(sample))
                .enableImplicitConfigurationParameters(false)
                .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true")
                .configurationParameter("tests.skipped", directory.toString())
                .configurationParameters(settings)
                .build());
    return SkipSummary.read(directory);
  }
}

package dev.ordeal.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs sample tests with the services of this module, and checks what the build would print. */
class BuildOutputTest {
  @TempDir Path directory;

  static class Mixed {
    @Test
    @Tag("servers")
    void always() {}

    @Test
    @Tag("ci")
    @Tag("fuse")
    void optional() {}

    @Test
    @Tag("ci")
    void slow() {}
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

  static class Failing {
    @Test
    void fails() {
      fail("as intended");
    }
  }

  static class Launching {
    @RegisterExtension
    final BeforeEachCallback launch =
        context ->
            run(
                Failing.class,
                Map.of(),
                Path.of(context.getConfigurationParameter(TestRecorder.DIRECTORY).orElseThrow()));

    @Test
    void passes() {}
  }

  @Test
  void tests_of_another_level_are_left_out_and_not_skipped() throws IOException {
    Records records = run(Mixed.class, Map.of("tests.groups", ""), directory);

    assertThat(ModuleSummary.lines(records, "results: unit tests"))
        .singleElement()
        .asString()
        .matches("results: unit tests +1 passed +0 failed +0 skipped +\\d+ s");
    assertThat(ServiceLoader.load(PostDiscoveryFilter.class))
        .hasAtLeastOneElementOfType(GroupFilter.class);
  }

  @Test
  void an_optional_test_runs_if_its_group_or_its_name_is_selected() throws IOException {
    assertThat(counts(Map.of("tests.groups", "fuse"))).contains(" 2 passed");
    assertThat(counts(Map.of("tests.groups", "slow, fuse"))).contains(" 3 passed");
    assertThat(counts(Map.of("tests.groups", "all"))).contains(" 3 passed");
    assertThat(counts(Map.of("tests.groups", "", "it.test", "Mixed"))).contains(" 3 passed");
    assertThat(counts(Map.of("tests.groups", "", "test", "Mixed"))).contains(" 3 passed");
  }

  @Test
  void nothing_is_left_out_without_the_setting() throws IOException {
    assertThat(counts(Map.of())).contains(" 3 passed");
  }

  @Test
  void a_missing_prerequisite_is_reported_and_fails_a_strict_build() throws IOException {
    Records records = run(Unprepared.class, Map.of(), directory);

    assertThat(ModuleSummary.lines(records, ""))
        .endsWith("    2 skipped: no browser: install one", "        Unprepared");
    records.requireReasons(Pattern.compile("no browser.*"));
    assertThatIllegalStateException()
        .isThrownBy(() -> records.requireReasons(Pattern.compile("")))
        .withMessageContainingAll("no browser", "Unprepared");
  }

  @Test
  void a_build_adds_up_its_modules() throws IOException {
    run(Mixed.class, Map.of(), directory.resolve("one"));
    run(Failing.class, Map.of(), directory.resolve("other"));

    assertThat(Records.read(directory).counts("")).contains("3 passed   1 failed   0 skipped");
    assertThat(ModuleSummary.lines(Records.read(directory.resolve("absent")), "")).isEmpty();
  }

  @Test
  void the_samples_that_a_test_launches_do_not_count() throws IOException {
    assertThat(run(Launching.class, Map.of(), directory).counts(""))
        .contains(" 1 passed   0 failed");
  }

  @Test
  void a_module_shows_the_verdicts_only_if_the_build_ends_with_it() throws IOException {
    Files.writeString(directory.resolve(Records.VERDICTS), "lock VALID");

    assertThat(ModuleSummary.lines(run(Mixed.class, Map.of(), directory), "")).hasSize(1);
    assertThat(ModuleSummary.lines(run(Failing.class, Map.of(), directory), ""))
        .endsWith("lock VALID");
  }

  @Test
  void only_the_output_of_a_failed_test_is_shown() {
    var console = new ByteArrayOutputStream();
    var output = new TestOutput(directory.resolve("log"), new PrintStream(console, true, UTF_8));
    try (var log = output.log()) {
      output.begin("1", "A#passes");
      log.println("VALID");
      output.end("1", "A#passes", false);
      output.begin("2", "A#fails");
      log.println("INVALID after 5 \u00b5s");
      output.end("2", "A#fails", true);
    }

    assertThat(console.toString(UTF_8).lines())
        .containsExactly("A#fails failed, and printed:", "INVALID after 5 \u00b5s");
    assertThat(directory.resolve("log")).content(UTF_8).containsSubsequence("A#passes", "VALID");
  }

  @Test
  void a_long_output_loses_its_middle() {
    var console = new ByteArrayOutputStream();
    var output = new TestOutput(directory.resolve("log"), new PrintStream(console, true, UTF_8));
    try (var log = output.log()) {
      output.begin("1", "A#fails");
      IntStream.rangeClosed(1, 1000).forEach(log::println);
      output.end("1", "A#fails", true);
    }

    assertThat(console.toString(UTF_8).lines())
        .containsSequence("20", "... 780 more lines are in " + directory.resolve("log"), "801")
        .endsWith("1000");
  }

  @Test
  void an_unknown_group_is_rejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TestGroup.parse("fuse,browsers"))
        .withMessageContainingAll("'browsers'", "[swarm, hosts,");
  }

  private String counts(Map<String, String> settings) throws IOException {
    return run(Mixed.class, settings, Files.createTempDirectory(directory, "run")).counts("");
  }

  private static Records run(Class<?> sample, Map<String, String> settings, Path directory)
      throws IOException {
    var properties = new Properties();
    properties.putAll(settings);
    var launcher =
        LauncherConfig.builder()
            .enablePostDiscoveryFilterAutoRegistration(false)
            .addPostDiscoveryFilters(new GroupFilter(properties));
    LauncherFactory.create(launcher.build())
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(sample))
                .enableImplicitConfigurationParameters(false)
                .configurationParameter(TestRecorder.DIRECTORY, directory.toString())
                .build());
    return Records.read(directory);
  }
}

package dev.ordeal.projects;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A copy of a project in {@code examples} that uses this build's jars. */
record Example(Path folder, BuildTool tool) {
  static final Path ALL = Path.of("../../examples").toAbsolutePath().normalize();
  private static final Path TARGET = Path.of("target").toAbsolutePath();

  /** Finds the names of the tests of single experiments. */
  private static final Pattern EXPERIMENT = Pattern.compile("baseline|: (?!all experiments)");

  /** The version of Ordeal that the examples declare: the default of the root pom. */
  private static final Pattern REVISION = Pattern.compile("<revision>(.+)</revision>");

  /** What a run of an example in the checkout leaves behind. */
  private static final List<String> OUTPUT = List.of("target", "build", "results", ".gradle");

  /** Copies the example with the given name, as a user would. */
  static Example copy(String name) throws IOException {
    return copy(name, name);
  }

  /** Copies an example into a folder with another name. */
  static Example copy(String name, String copy) throws IOException {
    Path from = ALL.resolve(name);
    Path to = TARGET.resolve("examples").resolve(copy);
    Build.delete(to);
    String root = Files.readString(ALL.resolveSibling("pom.xml"));
    String declared = REVISION.matcher(root).results().findFirst().orElseThrow().group(1);
    var all = new StringBuilder();
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).map(from::relativize).toList()) {
        if (!OUTPUT.contains(file.getName(0).toString())) {
          String text = Files.readString(from.resolve(file));
          all.append(text);
          Files.createDirectories(to.resolve(file).getParent());
          Files.writeString(
              to.resolve(file), text.replace(declared, System.getProperty("projects.ordeal")));
        }
      }
    }
    assertThat(all).as("%s depends on the root pom's version", from).contains(declared);
    var tool = Files.exists(from.resolve("pom.xml")) ? BuildTool.MAVEN : BuildTool.GRADLE;
    tool.settle(to, TARGET.resolve("repository"));
    return new Example(to, tool);
  }

  /** Returns the text of the test classes whose names have the given suffix. */
  String sources(String suffix) throws IOException {
    var all = new StringBuilder();
    try (Stream<Path> files = Files.walk(folder.resolve("src/test"))) {
      for (Path file : files.filter(f -> f.toString().endsWith(suffix + ".java")).toList()) {
        all.append(Files.readString(file));
      }
    }
    return all.toString();
  }

  /** Asserts that the sources and the tests of a Maven project compile. */
  void assertCompiles() throws IOException, InterruptedException {
    var build = new Build(folder, tool.reports(folder), Map.of());
    build.run(List.of(tool.test().get(0), "test-compile"));
    assertThat(build.output()).contains("BUILD SUCCESS");
  }

  /** Runs the tests once with additional arguments, and returns their failure messages. */
  List<String> failures(String... arguments) throws IOException, InterruptedException {
    var command = Stream.concat(tool.test().stream(), Stream.of(arguments)).toList();
    var results = new Build(folder, tool, System.getProperty("ordeal.seed", "")).run(command);
    return results.values().stream().filter(failure -> !failure.isEmpty()).toList();
  }

  /** Adds the setting that selects the quick list of experiments. */
  static Map<String, String> quick(Map<String, String> environment) {
    var all = new HashMap<>(environment);
    all.put("ORDEAL_QUICK", "true");
    return all;
  }

  /** Asserts that every test in the classes named {@code *Test} passes. */
  void assertTestsPass(Map<String, String> environment) throws IOException, InterruptedException {
    assertPass("Test", tool.test(), tool.reports(folder), environment);
  }

  /** Asserts that every test in the classes named {@code *IT} of a Maven project passes. */
  void assertIntegrationTestsPass(Map<String, String> environment)
      throws IOException, InterruptedException {
    String maven = tool.test().get(0);
    var command =
        List.of(maven, "verify", "-Dtest=none", "-Dsurefire.failIfNoSpecifiedTests=false");
    assertPass("IT", command, folder.resolve("target/failsafe-reports"), environment);
  }

  private void assertPass(
      String suffix, List<String> command, Path reports, Map<String, String> more)
      throws IOException, InterruptedException {
    var environment = new HashMap<>(more);
    environment.put("ORDEAL_SEED", System.getProperty("ordeal.seed", ""));
    var build = new Build(folder, reports, environment);
    var failures = build.run(command);
    long tests = Pattern.compile("@Test(Factory)?\\b").matcher(sources(suffix)).results().count();
    assertThat(failures.keySet())
        .as(build.output())
        .filteredOn(EXPERIMENT.asPredicate().negate())
        .isNotEmpty()
        .hasSize((int) tests);
    if (sources(suffix).contains("@TestFactory")) {
      String experiment = typicalExperiment(sources(suffix));
      assertThat(failures.keySet()).anyMatch(name -> name.contains(experiment));
    }
    assertThat(failures)
        .allSatisfy((test, failure) ->
            assertThat(failure)
                .as(test)
                .matches(EXPERIMENT.matcher(test).find() ? "(?s)(skipped: .*)?" : ""));
    assertThat(Files.readString(folder.resolve("build.log")))
        .as("the output")
        .contains("VALID")
        .doesNotContain("WARNING: A restricted method");
  }

  /** Returns a part of the name of an experiment that the given tests must report. */
  private static String typicalExperiment(String tests) {
    if (tests.contains("Etcd.CLUSTER")) {
      return "etcd: isolate the leader";
    }
    boolean hasDatabase = tests.contains("Sql.at") || tests.contains("ShopInvariants");
    return hasDatabase ? "app->db: lose the response to COMMIT" : ": kill";
  }
}

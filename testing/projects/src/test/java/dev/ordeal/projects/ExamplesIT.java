package dev.ordeal.projects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.containers.ContainerEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Copies each project in {@code examples}, as a user would, and runs it on this build's jars. */
class ExamplesIT {
  private static final Path EXAMPLES = Path.of("../../examples").toAbsolutePath().normalize();
  private static final Path TARGET = Path.of("target").toAbsolutePath();

  private static final int ATTEMPTS = 3;
  private static final Pattern UNLUCKY = Pattern.compile(" is (VALID|INCONCLUSIVE)");

  /** The version of Ordeal that the examples declare: the default of the root pom. */
  private static final Pattern REVISION = Pattern.compile("<revision>(.+)</revision>");

  /** What a run of an example in the checkout leaves behind. */
  private static final List<String> OUTPUT = List.of("target", "build", "results", ".gradle");

  static List<String> examples() throws IOException {
    try (Stream<Path> files = Files.list(EXAMPLES)) {
      return files.filter(Files::isDirectory).map(f -> "" + f.getFileName()).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("examples")
  void every_test_of_an_example_passes(String name) throws IOException, InterruptedException {
    Path example = EXAMPLES.resolve(name);
    var tool = Files.exists(example.resolve("pom.xml")) ? BuildTool.MAVEN : BuildTool.GRADLE;
    Path copy = TARGET.resolve("examples").resolve(name);
    Build.delete(copy);
    String sources = copy(example, copy);
    if (sources.contains("@RequiresContainers")) {
      ContainerEngine.problem().ifPresent(Assumptions::abort);
    }
    tool.settle(copy, TARGET.resolve("repository"));

    var build = new Build(copy, tool, System.getProperty("ordeal.seed", ""));
    var failures = build.run(tool.test());
    for (int attempt = 2; attempt <= ATTEMPTS && isUnlucky(failures.values()); attempt++) {
      System.out.printf("%s, attempt %d, after %s%n", name, attempt, failures);
      failures = build.run(tool.test());
    }
    long tests = Pattern.compile("@Test\\b").matcher(sources).results().count();
    assertThat(failures).as(build.said()).isNotEmpty().hasSize((int) tests);
    assertThat(failures).allSatisfy((test, failure) -> assertThat(failure).as(test).isEmpty());
    assertThat(Files.readString(copy.resolve("build.log"))).as("the output").contains("VALID");
  }

  /**
   * Returns whether tests failed only because a trial was inconclusive or missed a race, as can
   * happen on a busy machine. A violation in a correct system is never retried.
   */
  private static boolean isUnlucky(Collection<String> results) {
    var failures = results.stream().filter(failure -> !failure.isEmpty()).toList();
    return !failures.isEmpty() && failures.stream().allMatch(UNLUCKY.asPredicate());
  }

  /**
   * Copies an example with this build's version of Ordeal, and returns the text of all its files.
   */
  private static String copy(Path from, Path to) throws IOException {
    String root = Files.readString(EXAMPLES.resolveSibling("pom.xml"));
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
    return all.toString();
  }
}

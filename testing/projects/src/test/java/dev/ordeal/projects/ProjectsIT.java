package dev.ordeal.projects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.internal.containers.engine.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that Ordeal works as a test dependency of projects that pin their own library versions.
 *
 * <p>The projects use Maven, Gradle, several versions of JUnit, Spring Boot and Java modules. In
 * each, a correct application must pass, a buggy one must fail, and the {@code reproduce:} command
 * must rerun the failure with its seed. Each project takes about a minute.
 *
 * <p>{@code -Dprojects=boot-3.2.12,junit-6.1.3} selects the projects, and may name versions outside
 * the default list.
 */
@Tag("benchmark")
class ProjectsIT {
  /** The ends of each supported range, and the first JUnit with report attachments. */
  private static final String DEFAULT =
      "boot-3.2.12,boot-3.5.16,boot-4.2.0,junit-5.9.3,junit-5.12.2,junit-6.1.3,"
          + "modular-5.13.4,requiring-5.14.4,place-5.13.4,gradle-5.13.4";

  private static final Path TARGET = Path.of("target").toAbsolutePath();

  static Stream<Project> projects() {
    var requested = System.getProperty("projects", "");
    return Arrays.stream((requested.isBlank() ? DEFAULT : requested).split(","))
        .map(Project::named);
  }

  @ParameterizedTest
  @MethodSource("projects")
  void a_correct_application_passes_and_a_buggy_one_fails_reproducibly(Project project)
      throws IOException, InterruptedException {
    var folder = emptied(project.in(TARGET.resolve("projects")));
    var repository = TARGET.resolve("repository");
    project.write(folder, Map.of("ordeal", System.getProperty("projects.ordeal")));
    project.tool().settle(folder, repository);
    // With a pinned seed, a reproduce command that lost its seed would go unnoticed.
    var build = new Build(folder, project.tool(), "");

    var tests = build.run(project.tool().test());
    assertThat(tests).as(build.output()).containsOnlyKeys("correct", "buggy", "contained");
    assertThat(tests.get("correct")).as("the correct one in %s", folder).isEmpty();
    if (Engine.problem().isEmpty()) {
      assertThat(tests.get("contained")).as("the one in a container in %s", folder).isEmpty();
    }
    var failure = tests.get("buggy");
    assertThat(failure).as("the buggy one in %s", folder).contains("INVALID: mutual-exclusion");
    assertThat(folder).isDirectoryRecursivelyContaining("glob:**/report.html");

    var again = again(failure);
    var pasted = build.run(List.of("sh", "-c", again));
    assertThat(pasted).as("%s%n%s", again, build.output()).containsOnlyKeys("buggy");
    assertThat(again(String.valueOf(pasted.get("buggy")))).isEqualTo(again);
  }

  /** Extracts the reproduce command from a failure message. The command may span several lines. */
  private static String again(String failure) {
    var command = Pattern.compile("reproduce: +((?:.*\\\\\n)*.*)").matcher(failure);
    assertThat(command.find()).as(failure).isTrue();
    return command.group(1);
  }

  private static Path emptied(Path folder) throws IOException {
    Build.delete(folder);
    return Files.createDirectories(folder);
  }
}

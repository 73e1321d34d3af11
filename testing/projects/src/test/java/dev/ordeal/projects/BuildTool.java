package dev.ordeal.projects;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

/** The build tools that the sample projects use. */
enum BuildTool {
  MAVEN("target/surefire-reports") {
    @Override
    void settle(Path folder, Path repository) throws IOException {
      // Maven searches parent directories for .mvn, and would otherwise find Ordeal's own.
      var settings = Files.createDirectories(folder.resolve(".mvn")).resolve("maven.config");
      Files.write(settings, List.of("-B", "-ntp", "-Dmaven.repo.local=" + repository));
    }

    @Override
    List<String> test() {
      return List.of(System.getProperty("projects.maven") + "/bin/mvn", "test");
    }
  },

  GRADLE("build/test-results/test") {
    @Override
    void settle(Path folder, Path repository) throws IOException {
      assumeTrue(
          isOnPath("gradle"), "needs Gradle: put the directory of a current gradle on the PATH");
      var settings = new Properties();
      settings.setProperty("org.gradle.daemon", "false");
      settings.setProperty("systemProp.maven.repo.local", repository.toString());
      try (var out = Files.newOutputStream(folder.resolve("gradle.properties"))) {
        settings.store(out, null);
      }
    }

    @Override
    List<String> test() {
      return List.of("gradle", "test");
    }
  };

  private final String reports;

  BuildTool(String reports) {
    this.reports = reports;
  }

  /**
   * Writes the tool's configuration into the project directory, so that it also applies to pasted
   * commands.
   */
  abstract void settle(Path folder, Path repository) throws IOException;

  /** Returns the command that runs all tests. */
  abstract List<String> test();

  private static boolean isOnPath(String program) {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
  }

  /** Returns the directory of the test reports. */
  Path reports(Path folder) {
    return folder.resolve(reports);
  }
}

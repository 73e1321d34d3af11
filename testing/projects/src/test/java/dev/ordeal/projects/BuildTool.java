package dev.ordeal.projects;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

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
      // The daemon of an old Gradle keeps the environment that it was started with.
      Files.writeString(folder.resolve("gradle.properties"), "org.gradle.daemon=false");
    }

    @Override
    List<String> test() {
      return List.of("gradle", "test");
    }

    /**
     * Removes the test filter, because Gradle cannot select JUnit 5 tests that run inside a JUnit 4
     * suite.
     */
    @Override
    String pasted(String again) {
      return again.replaceFirst("(?s)--tests.*", "");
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

  /** Adapts a reproduce command to what this tool supports. */
  String pasted(String again) {
    return again;
  }

  /** Returns the directory of the test reports. */
  Path reports(Path folder) {
    return folder.resolve(reports);
  }
}

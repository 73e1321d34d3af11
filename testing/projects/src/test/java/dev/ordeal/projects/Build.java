package dev.ordeal.projects;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs a build tool in a project's directory and writes its output to {@code build.log} there. */
final class Build {
  private static final int MINUTES_MAX = 180;

  private static final int LINES_SHOWN = 40;

  private final Path folder;
  private final Path reports;
  private final Path log;
  private final Map<String, String> environment;

  /** Creates a build whose trials use the given seed, or fresh seeds if it is empty. */
  Build(Path folder, BuildTool tool, String seed) {
    this(folder, tool.reports(folder), Map.of("ORDEAL_SEED", seed));
  }

  /** Creates a build with more environment variables, whose test reports are in a given folder. */
  Build(Path folder, Path reports, Map<String, String> environment) {
    this.environment = environment;
    this.folder = folder;
    this.reports = reports;
    this.log = folder.resolve("build.log");
  }

  /**
   * Runs a command to completion and ignores its exit code.
   *
   * @return the test results, as read by {@link Reports}
   */
  Map<String, String> run(List<String> command) throws IOException, InterruptedException {
    delete(reports);
    var builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("projects.jdk"));
    // Short-lived JVMs take half the CPU time without the optimising compiler.
    builder.environment().put("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
    // Maven's launcher adds Ordeal's .mvn/jvm.config to this, which would silence the build.
    builder.environment().remove("MAVEN_OPTS");
    builder.environment().putAll(environment);
    builder.redirectErrorStream(true).redirectOutput(log.toFile());
    var process = builder.start();
    try {
      if (!process.waitFor(MINUTES_MAX, TimeUnit.MINUTES)) {
        throw new IOException("no end after " + MINUTES_MAX + " minutes: " + output());
      }
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
    return Reports.below(reports);
  }

  /** Deletes a directory recursively. */
  static void delete(Path folder) throws IOException {
    if (Files.exists(folder)) {
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }

  /** Returns the last lines of the build log. */
  String output() throws IOException {
    var lines = new String(Files.readAllBytes(log), StandardCharsets.UTF_8).lines().toList();
    return lines.stream()
        .skip(Math.max(0, lines.size() - LINES_SHOWN))
        .collect(Collectors.joining("\n", log + " ends like this:\n", "\n"));
  }
}

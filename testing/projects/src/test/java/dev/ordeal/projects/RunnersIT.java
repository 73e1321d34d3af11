package dev.ordeal.projects;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that an invalid trial in the tutorial's form fails the build with each test runner, and
 * that no cache of the runner stands in for a run.
 *
 * <p>{@code -Drunners=3.5.3,3.7.0} selects other versions of Surefire for the benchmark.
 */
class RunnersIT {
  private static final String SUREFIRE =
      "2.22.0,2.22.1,2.22.2,3.0.0-M1,3.0.0-M2,3.0.0-M3,3.0.0-M4,3.0.0-M5,3.0.0-M6,3.0.0-M7,"
          + "3.0.0-M8,3.0.0-M9,3.0.0,3.1.0,3.1.2,3.2.1,3.2.2,3.2.3,3.2.5,3.3.0,3.3.1,3.4.0,3.5.0,"
          + "3.5.1,3.5.2,3.5.3,3.5.4,3.5.5,3.5.6,3.6.0-M1,3.6.0,3.6.1,3.7.0";

  /** Failsafe and reruns share Surefire's reporting, so its ends and its turning points suffice. */
  private static final List<String> SAMPLE =
      List.of("2.22.2", "3.0.0-M4", "3.5.3", "3.5.4", "3.7.0");

  private static final String MAVEN = "3.9.11";
  private static final Path TEMPLATES = Path.of("src/test/projects/runners");
  private static final Path TARGET = Path.of("target").toAbsolutePath();
  private static final String BUG = "-Dshop.mode=ship twice";
  private static final String VERDICT = "ships_once is INVALID";

  /** A module of one Maven build, which is cheaper than a build of its own. */
  private record Runner(String plugin, String version, int reruns) {
    String module() {
      return plugin + "-" + version + (reruns > 0 ? "-rerun" : "");
    }

    Path reports(Path project) {
      return project.resolve(module()).resolve("target/" + plugin + "-reports");
    }
  }

  @Test
  void the_surefire_that_loses_tests_without_a_method_fails_the_build() throws Exception {
    var runner = new Runner("surefire", "3.5.3", 0);
    Path project =
        assertAllFail("one", Path.of(BuildTool.MAVEN.test().get(0)), List.of(runner), "test");
    assertThat(rerun(Reports.below(runner.reports(project)))).contains("-Dshop.mode='ship twice'");
  }

  @Test
  @Tag("benchmark")
  void every_surefire_fails_the_build_and_reruns_the_same_configuration() throws Exception {
    var runners = new ArrayList<Runner>();
    for (String version : System.getProperty("runners", SUREFIRE).split(",", -1)) {
      runners.add(new Runner("surefire", version, 0));
    }
    Runner last = runners.get(runners.size() - 1);
    SAMPLE.forEach(version -> runners.add(new Runner("surefire", version, 1)));
    Path maven = currentMaven();
    Path project = assertAllFail("surefire", maven, runners, "test");

    String path = maven.getParent() + File.pathSeparator + System.getenv("PATH");
    var build = new Build(project, last.reports(project), Map.of("PATH", path));
    var pasted = build.run(List.of("sh", "-c", rerun(Reports.below(last.reports(project)))));
    assertThat(pasted.values()).as(build.output()).anyMatch(text -> text.contains(VERDICT));
  }

  @Test
  @Tag("benchmark")
  void failsafe_fails_the_build() throws Exception {
    var runners = SAMPLE.stream().map(version -> new Runner("failsafe", version, 0)).toList();
    assertAllFail(
        "failsafe", currentMaven(), runners, "failsafe:integration-test", "failsafe:verify");
  }

  @Test
  @Tag("benchmark")
  void gradle_fails_the_build_and_never_takes_a_rerun_from_its_cache() throws Exception {
    Path project = gradleProject("gradle");
    var build = new Build(project, BuildTool.GRADLE, "");
    String rerun = rerun(build.run(List.of("gradle", "test", BUG)));
    assertThat(build.output()).contains("BUILD FAILED");
    assertThat(rerun).contains("-Dshop.mode='ship twice'");

    for (int time = 0; time < 2; time++) {
      build.run(List.of("sh", "-c", rerun.replace("ship twice", "ship once")));
      assertThat(build.output()).contains("> Task :test\n", "BUILD SUCCESSFUL");
    }
  }

  @Test
  @Tag("benchmark")
  void under_gradle_no_shard_reuses_the_result_of_another() throws Exception {
    Path project = gradleProject("shards");
    var build = new Build(project, BuildTool.GRADLE, "");
    String command = "ORDEAL_EXPERIMENT='base*' ORDEAL_SHARD=%d/2 gradle test";
    var rejected = build.run(List.of("sh", "-c", command.formatted(1)));
    String line = find("(systemProperties\\(.*\\))", rejected);

    String task = "test { " + line + " }\n";
    Files.writeString(project.resolve("build.gradle"), task, StandardOpenOption.APPEND);
    for (int shard = 1; shard <= 2; shard++) {
      build.run(List.of("sh", "-c", command.formatted(shard)));
      assertThat(build.output()).contains("> Task :test\n", "BUILD SUCCESSFUL");
    }
  }

  /** Builds a project with a module for each runner, and returns its folder. */
  private static Path assertAllFail(String name, Path maven, List<Runner> runners, String... goals)
      throws IOException, InterruptedException {
    Path project = project(name, BuildTool.MAVEN);
    String modules =
        runners.stream()
            .map(runner -> "<module>" + runner.module() + "</module>")
            .collect(Collectors.joining());
    write("pom.xml", project.resolve("pom.xml"), Map.of("modules", modules));
    for (Runner runner : runners) {
      write(
          "module.xml",
          project.resolve(runner.module()).resolve("pom.xml"),
          Map.of(
              "module", runner.module(),
              "plugin", runner.plugin(),
              "version", runner.version(),
              "reruns", String.valueOf(runner.reruns())));
    }
    var command = new ArrayList<>(List.of(maven.toString(), "--fail-at-end", BUG));
    command.add("test-compile");
    command.addAll(List.of(goals));
    var build = new Build(project, BuildTool.MAVEN, "");
    build.run(command);

    String log = Files.readString(project.resolve("build.log"));
    var softly = new SoftAssertions();
    for (Runner runner : runners) {
      softly
          .assertThat(log.contains("on project " + runner.module() + ": There are test failures"))
          .as("%s fails the build: see %s", runner, project.resolve("build.log"))
          .isTrue();
      softly
          .assertThat(Reports.below(runner.reports(project)).values())
          .as("the failures with %s", runner)
          .anyMatch(text -> text.contains(VERDICT) && text.contains("rerun:"));
    }
    softly.assertAll();
    return project;
  }

  /** Returns the launcher of a Maven that the latest plugins accept. */
  private static Path currentMaven() throws IOException, InterruptedException {
    Path folder = project("maven", BuildTool.MAVEN);
    var build = new Build(folder, BuildTool.MAVEN, "");
    build.run(
        List.of(
            BuildTool.MAVEN.test().get(0),
            "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:unpack",
            "-Dartifact=org.apache.maven:apache-maven:" + MAVEN + ":tar.gz:bin",
            "-DoutputDirectory=" + folder,
            "-DmarkersDirectory=" + folder));
    Path launcher = folder.resolve("apache-maven-" + MAVEN + "/bin/mvn");
    assertThat(launcher).as(build.output()).exists();
    return launcher;
  }

  private static Path gradleProject(String name) throws IOException {
    Path project = project(name, BuildTool.GRADLE);
    for (String file : List.of("build.gradle", "settings.gradle")) {
      write(file, project.resolve(file), Map.of());
    }
    Files.writeString(
        project.resolve("gradle.properties"),
        "org.gradle.caching=true\n",
        StandardOpenOption.APPEND);
    return project;
  }

  private static Path project(String name, BuildTool tool) throws IOException {
    Path project = TARGET.resolve("runners").resolve(name);
    Build.delete(project);
    write(
        "VerdictTest.java",
        project.resolve("src/test/java/com/example/VerdictTest.java"),
        Map.of());
    tool.settle(project, TARGET.resolve("repository"));
    return project;
  }

  private static void write(String template, Path file, Map<String, String> values)
      throws IOException {
    var all = new HashMap<>(values);
    all.put("ordeal", System.getProperty("projects.ordeal"));
    String text = Files.readString(TEMPLATES.resolve(template));
    for (var value : all.entrySet()) {
      text = text.replace("@" + value.getKey() + "@", value.getValue());
    }
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  /** Returns the command that reruns the failed experiment, which may span several lines. */
  private static String rerun(Map<String, String> tests) {
    return find("rerun: +((?:.*\\\\\n)*.*)", tests);
  }

  private static String find(String regex, Map<String, String> tests) {
    var found = Pattern.compile(regex).matcher(String.join("\n", tests.values()));
    assertThat(found.find()).as("%s in %s", regex, tests).isTrue();
    return found.group(1);
  }
}

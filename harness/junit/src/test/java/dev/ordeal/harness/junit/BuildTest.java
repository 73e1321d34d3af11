package dev.ordeal.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.internal.environment.ShellSyntax;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the command that is printed to rerun a failed test, for Maven, Gradle and IDEs. */
class BuildTest {
  private static final TestName TEST = new TestName(BuildTest.class, "fails", "");
  private static final TestName NESTED = new TestName(Inner.class, "fails", "2");
  private static final String NO_UNIT_TESTS =
      " -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false";
  private static final Map<String, String> SEED = Map.of("ordeal.seed", "7");

  @TempDir private Path root;
  private Path module;

  static final class Inner {}

  @BeforeEach
  void a_project_has_a_module() throws IOException {
    module = Files.createDirectories(root.resolve("libs/the core"));
  }

  @Test
  void maven_runs_the_method_of_a_class() throws IOException {
    write("pom.xml", "<project/>");
    assertThat(again(root, TEST)).isEqualTo("mvn test -Dtest=BuildTest#fails -Dordeal.seed=7");
  }

  @Test
  void the_name_of_an_experiment_stays_one_argument_in_every_shell() {
    var only = Map.of("ordeal.experiment", "app->pay: reset at GET /a (2)");
    assertThat(
            new MavenBuild("mvn", "", Optional.empty(), ShellSyntax.POSIX, UserOptions.NONE)
                .again(TEST, only))
        .endsWith(" -Dordeal.experiment='app->pay: reset at GET /a (2)'");
    assertThat(
            new MavenBuild("mvn", "", Optional.empty(), ShellSyntax.WINDOWS, UserOptions.NONE)
                .again(TEST, only))
        .endsWith(" \"-Dordeal.experiment=app->pay: reset at GET /a (2)\"");
    assertThat(
            new GradleBuild("gradle", "", "test", ShellSyntax.POSIX, UserOptions.NONE)
                .again(TEST, only))
        .startsWith("ORDEAL_EXPERIMENT='app->pay: reset at GET /a (2)' gradle ");
    assertThat(
            new GradleBuild("gradle", "", "test", ShellSyntax.WINDOWS, UserOptions.NONE)
                .again(TEST, only))
        .startsWith("cmd /c \"set ORDEAL_EXPERIMENT=app-^>pay: reset at GET /a (2)&& gradle ");
  }

  @Test
  void a_nested_class_is_named_with_those_around_it_and_quoted() throws IOException {
    write("pom.xml", "<project/>");
    assertThat(again(root, NESTED))
        .isEqualTo("mvn test '-Dtest=BuildTest$Inner#fails' -Dordeal.invocation=2 -Dordeal.seed=7");
  }

  @Test
  void a_module_is_built_with_what_it_needs_from_where_the_build_begins() throws IOException {
    write("pom.xml", "<project><modules><module>libs</module></modules></project>");
    write("libs/pom.xml", "<project><modules>\n<module> the core </module></modules></project>");
    write("libs/the core/pom.xml", "<project/>");
    write("mvnw", "");
    assertThat(again(module, TEST))
        .isEqualTo(
            "./mvnw test -pl 'libs/the core' -am -Dtest=BuildTest#fails"
                + " -Dsurefire.failIfNoSpecifiedTests=false -Dordeal.seed=7");
  }

  @Test
  void a_module_whose_build_began_in_its_own_folder_is_run_from_there() throws IOException {
    write("pom.xml", "<project><modules><module>libs/the core</module></modules></project>");
    write("libs/the core/pom.xml", "<project/>");
    var environment = Map.of("MAVEN_PROJECTBASEDIR", module.toString());
    assertThat(Build.of(jvm(module), List.of(), environment).again(TEST, SEED))
        .startsWith("mvn test -Dtest=");
  }

  @Test
  void failsafe_runs_again_what_it_ran_and_in_an_ide_what_is_named_for_it() throws IOException {
    write("pom.xml", "<project/>");
    assertThat(again(root, new TestName(ClockIT.class, "fails", "")))
        .isEqualTo("mvn verify -Dit.test=ClockIT#fails" + NO_UNIT_TESTS + " -Dordeal.seed=7");
    Files.createDirectories(root.resolve("target/surefire"));
    write("target/surefire/surefire-1_1tmp", "reportsDirectory=/a b/target/failsafe-reports");
    var jvm = jvm(root);
    jvm.setProperty(
        "sun.java.command",
        "/a b/booter.jar /a b/target jvmRun1 surefire-1_1tmp surefire_0-1_2tmp");
    assertThat(Build.of(jvm, List.of(), Map.of()).again(TEST, SEED))
        .isEqualTo("mvn verify -Dit.test=BuildTest#fails" + NO_UNIT_TESTS + " -Dordeal.seed=7");
  }

  @Test
  void a_pom_above_that_does_not_name_the_project_is_not_its_build() throws IOException {
    write("pom.xml", "<project><modules><module>other</module></modules></project>");
    write("libs/the core/pom.xml", "<project/>");
    assertThat(again(module, TEST)).startsWith("mvn test -Dtest=");
  }

  @Test
  void a_name_that_means_something_to_maven_is_matched_by_a_pattern() throws IOException {
    write("pom.xml", "<project/>");
    assertThat(again(root, new TestName(BuildTest.class, "reads, then writes", "")))
        .contains("'-Dtest=BuildTest#reads? then writes'");
  }

  @Test
  void gradle_hands_on_the_environment_but_no_property() throws IOException {
    write("settings.gradle.kts", "");
    write("gradlew", "");
    write("libs/the core/build.gradle.kts", "");
    var jvm = jvm(module);
    jvm.setProperty("org.gradle.test.worker", "1");
    jvm.setProperty(
        "org.gradle.internal.worker.tmpdir", module.resolve("build/tmp/chaosTest/work").toString());
    var settings = new LinkedHashMap<>(SEED);
    settings.put("ordeal.plan", "kill one");
    assertThat(Build.of(jvm, List.of(), Map.of()).again(NESTED, settings))
        .isEqualTo(
            "ORDEAL_INVOCATION=2 ORDEAL_SEED=7 ORDEAL_PLAN='kill one' ./gradlew -p 'libs/the core'"
                + " cleanChaosTest chaosTest"
                + " --tests 'dev.ordeal.harness.junit.BuildTest$Inner.fails' --no-build-cache");
  }

  @Test
  void on_windows_maven_gets_whole_arguments_in_double_quotes() throws IOException {
    write("pom.xml", "<project/>");
    write("mvnw", "");
    var jvm = jvm(root);
    jvm.setProperty("os.name", "Windows 11");
    assertThat(Build.of(jvm, List.of(), Map.of()).again(NESTED, SEED))
        .isEqualTo(
            ".\\mvnw test \"-Dtest=BuildTest?Inner#fails\" \"-Dordeal.invocation=2\""
                + " \"-Dordeal.seed=7\"");
  }

  @Test
  void on_windows_gradle_gets_its_variables_from_cmd() throws IOException {
    write("build.gradle", "");
    var jvm = jvm(root);
    jvm.setProperty("os.name", "Windows 11");
    assertThat(
            Build.of(jvm, List.of(), Map.of()).again(NESTED, Map.of("ordeal.plan", "cut n1 | n2")))
        .isEqualTo(
            "cmd /c \"set ORDEAL_INVOCATION=2&& set ORDEAL_PLAN=cut n1 ^| n2&& gradle cleanTest"
                + " test --tests dev.ordeal.harness.junit.BuildTest*Inner.fails"
                + " --no-build-cache\"");
  }

  @Test
  void an_ide_runs_what_the_build_would_run() throws IOException {
    write("build.gradle", "");
    assertThat(again(root, TEST))
        .isEqualTo(
            "ORDEAL_SEED=7 gradle cleanTest test --tests dev.ordeal.harness.junit.BuildTest.fails"
                + " --no-build-cache");
  }

  @Test
  void where_no_build_is_known_the_test_and_the_options_are_named() {
    assertThat(again(root, TEST))
        .isEqualTo(
            "dev.ordeal.harness.junit.BuildTest#fails, run the same way, with the JVM options"
                + " -Dordeal.seed=7");
  }

  @Test
  void maven_repeats_the_options_of_the_user_but_not_the_selection() throws IOException {
    write("pom.xml", "<project/>");
    var jvm = surefire();
    jvm.putAll(Map.of("shop.mode", "dual write", "fast", "true", "db[0]", "a", "fromPom", "x"));
    jvm.putAll(Map.of("test", "Shop*", "ordeal.shard", "1/2", "ordeal.seed", "3"));
    var environment =
        Map.of(
            "MAVEN_CMD_LINE_ARGS",
            " -B test -Dshop.mode=dual write -P chaos,!slow -D fast --define=db[0]=a -Dtest=Shop*"
                + " -Dordeal.shard=1/2 -Dordeal.seed=3",
            "ORDEAL_COPIES",
            "4",
            "ORDEAL_SEEDS",
            "20");
    assertThat(Build.of(jvm, List.of("-DofArgLine=1"), environment).again(TEST, SEED))
        .isEqualTo(
            "mvn test '-Pchaos,!slow' -Dtest=BuildTest#fails -Dshop.mode='dual write' -Dfast=true"
                + " -D'db[0]'=a -Dordeal.copies=4 -Dordeal.seed=7");
  }

  @Test
  void on_windows_the_options_of_maven_have_quotes() throws IOException {
    write("pom.xml", "<project/>");
    var jvm = surefire();
    jvm.putAll(Map.of("os.name", "Windows 11", "shop.mode", "dual write", "shop.dir", "C:\\a"));
    var environment =
        Map.of("MAVEN_CMD_LINE_ARGS", "test \"-Dshop.mode=dual write\" -D\"shop.dir\"=C:\\a");
    assertThat(Build.of(jvm, List.of(), environment).again(TEST, SEED))
        .endsWith(" \"-Dshop.mode=dual write\" \"-Dshop.dir=C:\\a\" \"-Dordeal.seed=7\"");
  }

  @Test
  void gradle_repeats_the_properties_that_reached_the_test() throws IOException {
    write("build.gradle", "");
    var arguments =
        List.of(
            "-Dorg.gradle.internal.worker.tmpdir=/a",
            "-Dfile.encoding=UTF-8",
            "-Duser.variant",
            "-DORDEAL_COPIES=4",
            "-Dshop.size=2",
            "-Dshop.mode=a b",
            "-Dordeal.seed=3",
            "-ea");
    var environment = Map.of("ORDEAL_COPIES", "4", "ORDEAL_SHARD", "1/2");
    var jvm = jvm(root);
    assertThat(Build.of(jvm, arguments, environment).again(TEST, SEED))
        .startsWith("ORDEAL_COPIES=4 ORDEAL_SEED=7 gradle ")
        .endsWith(" --no-build-cache -Dshop.size=2 -Dshop.mode='a b' -Dordeal.seed=7");
    jvm.setProperty("os.name", "Windows 11");
    assertThat(Build.of(jvm, arguments, environment).again(TEST, SEED))
        .endsWith(" --no-build-cache -Dshop.size=2 \"\"-Dshop.mode=a b\"\" -Dordeal.seed=7\"");
  }

  @ParameterizedTest
  @CsvSource({
    "db.password, s3cr3t, ***",
    "db.pass, s3cr3t and more, ***",
    "dbPass, s3cr3t, ***",
    "DB_PW, s3cr3t, ***",
    "password.admin, s3cr3t, ***",
    "githubToken, s3cr3t, ***",
    "stripe.key, s3cr3t, ***",
    "db.url, postgres://me:s3cr3t@db/shop, postgres://me:***@db/shop",
    "db.url, jdbc:h2:shop?password=s3cr3t&a=b, jdbc:h2:shop?password=***&a=b",
    "argLine, -Xmx1g -Dapi.key=s3cr3t, -Xmx1g -Dapi.key=***",
  })
  void a_credential_is_masked(String name, String value, String shown) {
    var build = Build.of(jvm(root), List.of("-D" + name + "=" + value), Map.of());
    assertThat(build.again(TEST, SEED)).contains(" -D" + name + "='" + shown + "' ");
  }

  private Properties surefire() {
    var jvm = jvm(root);
    jvm.setProperty("surefire.test.class.path", "");
    return jvm;
  }

  private static String again(Path folder, TestName test) {
    return Build.of(jvm(folder), List.of(), Map.of()).again(test, SEED);
  }

  private static Properties jvm(Path folder) {
    var jvm = new Properties();
    jvm.setProperty("user.dir", folder.toString());
    return jvm;
  }

  private void write(String file, String text) throws IOException {
    Files.writeString(root.resolve(file), text);
  }
}

/** A class whose name matches Failsafe's naming convention. */
final class ClockIT {

  private ClockIT() {}
}

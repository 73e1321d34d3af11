package dev.ordeal.harness.internal.classpath;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgramClassPathTest {
  private static final Path TESTS = Path.of("/shop/target/test-classes").toAbsolutePath();
  private static final Path MAIN = Path.of("/shop/target/classes").toAbsolutePath();
  private static final Path H2 = Path.of("/m2/h2-2.2.224.jar").toAbsolutePath();
  private static final Path SERVER = Path.of("/m2/h2-server-1.0.jar").toAbsolutePath();
  private static final List<Path> ALL = List.of(TESTS, MAIN, H2, SERVER);

  @ParameterizedTest
  @CsvSource({
    "/shop/target/classes, /shop/target/test-classes",
    "/shop/build/classes/java/main, /shop/build/classes/java/test",
    "/shop/build/classes/kotlin/main, /shop/build/resources/test",
    "/shop/build/classes/java/main, /shop/build/classes/java/integrationTest",
    "/shop/build/classes/java/main, /shop/build/resources/testFixtures",
    "/shop/build/classes/kotlin/jvm/main, /shop/build/classes/kotlin/jvm/test",
    "/shop/out/production/shop, /shop/out/test/shop",
    "/shop/out/production/classes, /shop/out/test/resources",
    "/shop/bin/main, /shop/bin/test",
    "/shop/target/shop-1.0.jar, /shop/target/test-classes",
    "/shop/build/libs/shop.jar, /shop/build/classes/java/test",
    "/shop/target/classes, /m2/stock-1.0-tests.jar",
  })
  void a_program_runs_without_test_classes(Path main, Path tests) {
    assertThat(ProgramClassPath.deployed(main, List.of(tests, main, H2))).containsExactly(main, H2);
  }

  @Test
  void a_test_program_gets_the_test_class_path() {
    assertThat(ProgramClassPath.deployed(TESTS, ALL)).isEqualTo(ALL);
  }

  @Test
  void the_program_of_a_library_may_find_its_settings_among_the_tests_but_after_its_own() {
    assertThat(ProgramClassPath.deployed(SERVER, ALL)).containsExactly(MAIN, H2, SERVER, TESTS);
  }

  @ParameterizedTest
  @CsvSource({"/latest/target/classes", "/test/build/classes/java/main", "/test/bin/main"})
  void a_project_named_test_is_not_mistaken_for_test_output(Path main) {
    assertThat(ProgramClassPath.deployed(main, List.of(main))).containsExactly(main);
    assertThat(TestOutput.isTests(main)).isFalse();
  }

  @Test
  void the_tools_that_spring_boot_does_not_package_are_left_out() {
    var tools =
        Stream.of("devtools", "docker-compose")
            .map(tool -> Path.of("/m2/spring-boot-" + tool + "-3.2.0.jar"))
            .toList();
    assertThat(
            ProgramClassPath.deployed(MAIN, Stream.concat(ALL.stream(), tools.stream()).toList()))
        .containsExactly(MAIN, H2, SERVER);
  }

  @Test
  void a_library_that_only_tests_have_can_be_left_out() {
    var classPath = ClassPathEntries.join(ALL);
    assertThat(ClassPathEntries.of(ProgramClassPath.without("h2", classPath)))
        .containsExactly(TESTS, MAIN, SERVER);
    assertThatThrownBy(() -> ProgramClassPath.without("h3", classPath))
        .hasMessageContaining("neither h3.jar nor h3-VERSION.jar is on the class path")
        .hasMessageContaining("h2-2.2.224.jar");
  }
}

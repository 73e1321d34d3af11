package dev.ordeal.harness.internal.containers.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.api.Test;

class MixedLibrariesTest {

  @Test
  void the_libraries_of_this_project_go_together() {
    assertThatCode(MixedLibraries::require).doesNotThrowAnyException();
  }

  @Test
  void a_missing_method_is_reported_with_the_jars_and_the_pom_fix() {
    var text = MixedLibraries.explain(new NoSuchMethodError("withCpuQuota(Long)"));
    assertThat(text)
        .containsPattern("testcontainers-[\\d.]+\\.jar, docker-java-api-[\\d.]+\\.jar")
        .contains("withCpuQuota(Long)", "com.github.docker-java from the project's POM")
        .doesNotContain("\n");
  }

  @Test
  void a_missing_junit_4_is_reported_with_the_lines_to_add() {
    assertThat(MixedLibraries.explain(new NoClassDefFoundError("org/junit/rules/TestRule")))
        .contains("<artifactId>junit</artifactId><version>4.13.2</version>")
        .doesNotContain("\n");
  }
}

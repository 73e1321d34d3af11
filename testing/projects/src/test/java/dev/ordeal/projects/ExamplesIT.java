package dev.ordeal.projects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.internal.containers.engine.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Copies each project in {@code examples}, as a user would, and runs it on this build's jars. The
 * examples whose trials take minutes are in {@link OrdersIT}, {@link ShopIT}, {@link BookingIT} and
 * {@link SpringBootExampleIT}.
 */
class ExamplesIT {
  private static final List<String> WITH_OWN_TEST =
      List.of("booking", "cluster", "orders", "shop", "spring-boot");

  /**
   * The manual's tutorials take their code from these, so every CI build runs them. The trials of
   * {@code cluster} take minutes, so CI only compiles that example.
   */
  private static final List<String> TUTORIALS = List.of("custom-workload", "simulation");

  static List<String> others() throws IOException {
    try (Stream<Path> files = Files.list(Example.ALL)) {
      var names = files.filter(Files::isDirectory).map(f -> "" + f.getFileName());
      return names
          .filter(name -> !name.startsWith("."))
          .filter(name -> !WITH_OWN_TEST.contains(name) && !TUTORIALS.contains(name))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @FieldSource("TUTORIALS")
  void every_test_of_a_tutorial_passes(String name) throws IOException, InterruptedException {
    assertPasses(name, Map.of());
  }

  @Test
  void the_custom_workload_fails_on_the_buggy_ring() throws IOException, InterruptedException {
    assertThat(Example.copy("custom-workload").failures("-Dtest=RingTest", "-Dring=ring-sloppy"))
        .singleElement()
        .asString()
        .contains("ring is INVALID", "stale-read");
  }

  @ParameterizedTest
  @MethodSource("others")
  @Tag("benchmark")
  void every_test_of_another_example_passes(String name) throws IOException, InterruptedException {
    assertPasses(name, Example.quick(Map.of()));
  }

  @Test
  @Tag("benchmark")
  void every_test_of_the_etcd_cluster_passes() throws IOException, InterruptedException {
    Programs.assumeEtcd();
    Example.copy("cluster").assertTestsPass(Map.of());
  }

  @ParameterizedTest
  @ValueSource(strings = {"client", "cluster", "counter", "notes", "shop", "spring-boot"})
  void an_example_that_the_guide_quotes_compiles(String name)
      throws IOException, InterruptedException {
    Example.copy(name).assertCompiles();
  }

  private static void assertPasses(String name, Map<String, String> environment)
      throws IOException, InterruptedException {
    var example = Example.copy(name);
    String tests = example.sources("Test");
    if (tests.contains("@RequiresContainers")) {
      Engine.problem().ifPresent(Assumptions::abort);
    }
    if (tests.contains("Service.postgres")) {
      Programs.assumeInstalled();
    }
    example.assertTestsPass(environment);
  }
}

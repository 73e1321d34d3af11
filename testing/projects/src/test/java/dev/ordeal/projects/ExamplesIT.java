package dev.ordeal.projects;

import dev.ordeal.harness.cluster.containers.ContainerEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Copies each project in {@code examples}, as a user would, and runs it on this build's jars. The
 * shop's trials take over a minute, so they run beside the other examples.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ExamplesIT {
  private static final FutureTask<Path> SHOP = new FutureTask<>(ExamplesIT::testShop);
  private static final Thread BESIDE = new Thread(SHOP, "shop");

  @BeforeAll
  static void startShop() {
    BESIDE.start();
  }

  @AfterAll
  static void stopShop() throws InterruptedException {
    SHOP.cancel(true);
    BESIDE.join();
  }

  static List<String> examples() throws IOException {
    try (Stream<Path> files = Files.list(Example.ALL)) {
      var names = files.filter(Files::isDirectory).map(f -> "" + f.getFileName());
      return names.filter(name -> !name.equals("shop")).sorted().toList();
    }
  }

  @Order(1)
  @ParameterizedTest
  @MethodSource("examples")
  void every_test_of_an_example_passes(String name) throws IOException, InterruptedException {
    var example = Example.copy(name);
    if (example.sources("Test").contains("@RequiresContainers")) {
      ContainerEngine.problem().ifPresent(Assumptions::abort);
    }
    example.assertTestsPass(Map.of());
  }

  @Order(2)
  @Test
  void the_shop_passes_as_processes() throws Throwable {
    try {
      Build.delete(SHOP.get());
    } catch (ExecutionException failure) {
      throw failure.getCause();
    }
  }

  /** Returns the folder of the stored runs. */
  private static Path testShop() throws IOException, InterruptedException {
    Programs.assumeInstalled();
    // Under root, PostgreSQL runs as another user, who may be unable to reach the checkout.
    var readable =
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-xr-x"));
    Path runs = Files.createTempDirectory("ordeal-shop", readable);
    var shop = Example.copy("shop");
    var environment = Map.of("ORDEAL_RESULTS", runs.toString());
    if (Boolean.getBoolean("projects.wholeShop")) {
      shop.assertTestsPass(environment);
    } else {
      shop.assertTestPasses("ShopTest#the_correct_shop_keeps_its_invariants", environment);
    }
    return runs;
  }
}

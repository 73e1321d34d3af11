package dev.ordeal.runner.applications;

import dev.ordeal.testing.PropertyTests;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs generated applications, whose damage is known, through the real observers and the list of
 * experiments. {@code -Dordeal.applications.first=N} sets the first seed.
 */
@Tag("ci")
class GeneratedApplicationsTest {
  @TempDir private Path store;

  static LongStream seeds() {
    long first = Long.getLong("ordeal.applications.first", 1);
    return LongStream.range(first, first + PropertyTests.cases(15));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void the_verdict_agrees_with_the_damage(long seed) throws IOException {
    Blueprint plan = Blueprint.of(seed);
    System.out.println(plan + ": " + ApplicationConformance.check(plan, store));
  }
}
